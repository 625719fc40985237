package org.orrery.sql.job;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.kernel.Errors;

/** The configuration of a job: a JSON object. Immutable. */
public record JobConfig(Map<String, JsonValue> members) {

  /** An empty one. */
  public static final JobConfig EMPTY = new JobConfig(Map.of());

  /**
   * Reads one.
   *
   * @param jsonb a value of type jsonb, or null
   * @throws OrreryException {@code 22023} when it is no object
   */
  public static JobConfig of(@Nullable Object jsonb) {
    if (jsonb instanceof byte[] bytes
        && JsonParser.parse(new String(bytes, StandardCharsets.UTF_8))
            instanceof JsonObject(var members)) {
      return new JobConfig(members);
    }
    throw Errors.invalidParameter("config must not be NULL");
  }

  /**
   * With one more member; the same without a value.
   *
   * @param value a String, Boolean, Long, or an Interval, which is written in the session's style
   */
  public JobConfig with(String key, @Nullable Object value, FormatSettings format) {
    return value == null
        ? this
        : with(
            key,
            switch (value) {
              case Boolean flag -> new JsonBoolean(flag);
              case Long number -> new JsonNumber(Numeric.of(number));
              case Interval interval -> new JsonString(readable(interval, format));
              default -> new JsonString(value.toString());
            });
  }

  /** This configuration with one more member, which is null. */
  public JobConfig withNull(String key) {
    return with(key, JsonNull.INSTANCE);
  }

  private JobConfig with(String key, JsonValue value) {
    var more = new LinkedHashMap<>(members);
    more.put(key, value);
    return new JobConfig(more);
  }

  /** Jobs read in the default style, where a leading minus does not reach all fields. */
  private static String readable(Interval interval, FormatSettings format) {
    String styled = text(interval, format);
    return interval(styled.getBytes(StandardCharsets.UTF_8)).equals(interval)
        ? styled
        : text(interval, FormatSettings.DEFAULT);
  }

  private static String text(Interval interval, FormatSettings format) {
    Vector value = Vector.of(BuiltinTypes.INTERVAL.kind(), interval);
    var sink = new ByteSink(32);
    BuiltinTypes.INTERVAL.codec().formatText(value, 0, format, sink);
    return sink.toString();
  }

  /** The value of type jsonb. */
  public byte[] toJsonb() {
    return JsonObject.of(members).toText().getBytes(StandardCharsets.UTF_8);
  }

  /** Whether there is a member that is not null. */
  public boolean has(String key) {
    JsonValue value = members.get(key);
    return value != null && !(value instanceof JsonNull);
  }

  private OrreryException missing(String key) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "could not find %s in config for job", key);
  }

  /** A whole number; {@code 22023} when there is none. */
  public long number(String key) {
    Long number = numberOrNull(key);
    if (number == null) {
      throw missing(key);
    }
    return number;
  }

  /** A whole number of 64 bits, which may stand in quotes, or null. */
  public @Nullable Long numberOrNull(String key) {
    if (!has(key)) {
      return null;
    }
    if (members.get(key) instanceof JsonNumber(var number)
        && number.value().stripTrailingZeros().scale() <= 0
        && number.value().compareTo(BigDecimal.valueOf(number.value().longValue())) == 0) {
      return number.value().longValue();
    }
    if (members.get(key) instanceof JsonString(String quoted) && quoted.matches("-?[0-9]{1,18}")) {
      return Long.valueOf(quoted);
    }
    throw invalid(key);
  }

  private static OrreryException invalid(String key) {
    return Errors.invalidParameter("invalid value for " + key + " in config for job");
  }

  /** A text, or null. */
  public @Nullable String text(String key) {
    return members.get(key) instanceof JsonString(var text) ? text : null;
  }

  /** Whether a member is true, in quotes or not. */
  public boolean isOn(String key, boolean otherwise) {
    return switch (members.get(key)) {
      case JsonBoolean(boolean value) -> value;
      case JsonString(String text) when text.matches("true|false") -> text.equals("true");
      case null, default -> otherwise;
    };
  }

  /** An interval; {@code 22023} when there is none, {@code 22007} when it reads as none. */
  public Interval interval(String key) {
    String text = text(key);
    if (text == null) {
      throw has(key) ? invalid(key) : missing(key);
    }
    return interval(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A member that says how old something is: a Long or an Interval; null when there is none. */
  public @Nullable Object age(String key) {
    if (!has(key)) {
      return null;
    }
    return text(key) == null ? (Object) number(key) : interval(key);
  }

  /** Whether some {@link #age ages} are as long as another configuration's, however written. */
  public boolean agreesWith(JobConfig other, List<String> ages) {
    return ages.stream()
        .allMatch(
            key ->
                (age(key) instanceof Interval own && other.age(key) instanceof Interval theirs)
                    ? own.compareTo(theirs) == 0
                    : Objects.equals(age(key), other.age(key)));
  }

  /** An interval from its text in any style. */
  public static Interval interval(byte[] text) {
    Vector value = Vector.allocate(BuiltinTypes.INTERVAL.kind(), 1);
    BuiltinTypes.INTERVAL
        .codec()
        .parseText(text, 0, text.length, -1, FormatSettings.DEFAULT, value, 0);
    return (Interval) Objects.requireNonNull(value.get(0));
  }
}

package org.orrery.sql.function.json.path;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.format.ParsedDatetime;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/**
 * Dates and times within paths: strings that {@code .datetime()} has made and that are told apart
 * from others by identity.
 */
final class PathDatetimes {

  private static final Pattern DATE = Pattern.compile(" *\\d+-\\d+-\\d+ *");
  private static final Pattern TIME =
      Pattern.compile(" *(\\d+-\\d+-\\d+[ T])?\\d+:\\d+:\\d+(\\.\\d+)?( *[+-]\\d+(:\\d+)?)? *");

  private static final int ZONE_DAYS_MAX = 14;
  private static final Comparator<ParsedDatetime> LOCAL_ORDER =
      Comparator.comparingLong(ParsedDatetime::days).thenComparingLong(ParsedDatetime::time);

  private final EvaluationContext context;
  private final boolean usesZone;
  private final IdentityHashMap<JsonValue, ParsedDatetime> known = new IdentityHashMap<>(1);

  PathDatetimes(EvaluationContext context, boolean usesZone) {
    this.context = context;
    this.usesZone = usesZone;
  }

  boolean isDatetime(JsonValue value) {
    return !known.isEmpty() && known.containsKey(value);
  }

  /** The SQL type of a value that is a datetime. */
  String type(JsonValue value) {
    return Objects.requireNonNull(known.get(value)).type().title();
  }

  JsonValue parse(String text, @Nullable String template) {
    ParsedDatetime parsed = template == null ? iso(text) : ParsedDatetime.parse(text, template);
    var value = new JsonString(parsed.toString());
    known.put(value, parsed);
    return value;
  }

  private static ParsedDatetime iso(String text) {
    String template = isoTemplate(text);
    if (template == null) {
      throw notRecognized(text);
    }
    try {
      return ParsedDatetime.parse(text, template);
    } catch (OrreryException e) {
      throw notRecognized(text).causedBy(e);
    }
  }

  private static OrreryException notRecognized(String text) {
    return OrreryException.of(
            SqlState.INVALID_ARGUMENT_FOR_SQL_JSON_DATETIME_FUNCTION,
            "datetime format is not recognized: \"%s\"",
            text)
        .withHint("Use a datetime template argument to specify the input data format.");
  }

  private static @Nullable String isoTemplate(String text) {
    if (DATE.matcher(text).matches()) {
      return "yyyy-mm-dd";
    }
    var time = TIME.matcher(text);
    if (!time.matches()) {
      return null;
    }
    return (time.group(1) == null ? "" : "yyyy-mm-dd\"" + text.charAt(time.end(1) - 1) + "\"")
        + "HH24:MI:SS"
        + (time.group(2) == null ? "" : ".US")
        + (time.group(3) == null ? "" : time.group(4) == null ? "TZH" : "TZH:TZM");
  }

  /** The order of two items; null when they cannot be compared. */
  @Nullable Integer compare(JsonValue a, JsonValue b) {
    ParsedDatetime left = known.get(a);
    ParsedDatetime right = known.get(b);
    if (left == null || right == null || left.type().hasDate() != right.type().hasDate()) {
      return null;
    }
    boolean isZoned = left.type().hasZone() || right.type().hasZone();
    if (isZoned && !usesZone && left.type().hasZone() != right.type().hasZone()) {
      ParsedDatetime plain = left.type().hasZone() ? right : left;
      ParsedDatetime zoned = left.type().hasZone() ? left : right;
      throw OrreryException.notSupported(
              "cannot convert value from %s to %s without time zone usage",
              plain.type().shortName(), zoned.type().shortName())
          .withHint("Use *_tz() function for time zone support.");
    }
    // No zone bridges so many days, and a date may lie beyond all timestamps.
    return Math.abs(left.days() - right.days()) > ZONE_DAYS_MAX || !isZoned
        ? LOCAL_ORDER.compare(left, right)
        : Long.compare(micros(left), micros(right));
  }

  private long micros(ParsedDatetime value) {
    if (value.type().hasZone()) {
      return value.localMicros() - value.zoneMicros();
    }
    if (value.type().hasDate()) {
      return Zones.toUtc(value.localMicros(), context.format().timeZone());
    }
    long now = context.transactionMicros();
    long offset = Zones.toLocal(now, context.format().timeZone()) - now;
    return value.localMicros() - offset / Timestamps.SECOND * Timestamps.SECOND;
  }
}

package org.orrery.sql.function.format;

import java.util.List;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.format.DateTemplate.Part;

/**
 * A date or time that a template read whole, as SQL/JSON does it: what the template has decides of
 * which type it is.
 *
 * @param days since 1970-01-01; 0 without a date
 * @param time µs since midnight
 * @param zoneMicros µs east of UTC; 0 without a zone
 */
public record ParsedDatetime(Type type, long days, long time, long zoneMicros) {

  /** The types that a template may give. */
  public enum Type {
    DATE("date", "date", true, false, false),
    TIME("time", "time without time zone", false, true, false),
    TIMETZ("timetz", "time with time zone", false, true, true),
    TIMESTAMP("timestamp", "timestamp without time zone", true, true, false),
    TIMESTAMPTZ("timestamptz", "timestamp with time zone", true, true, true);

    private final String shortName;
    private final String title;
    private final boolean hasDate;
    private final boolean hasTime;
    private final boolean hasZone;

    Type(String shortName, String title, boolean hasDate, boolean hasTime, boolean hasZone) {
      this.shortName = shortName;
      this.title = title;
      this.hasDate = hasDate;
      this.hasTime = hasTime;
      this.hasZone = hasZone;
    }

    /** {@code pg_type.typname}. */
    public String shortName() {
      return shortName;
    }

    /** The type's name in SQL. */
    public String title() {
      return title;
    }

    /** Whether it has a date. */
    public boolean hasDate() {
      return hasDate;
    }

    /** Whether it has a zone. */
    public boolean hasZone() {
      return hasZone;
    }

    private static Type of(List<Part> template) {
      boolean hasDate = false;
      boolean hasTime = false;
      boolean hasZone = false;
      for (Part part : template) {
        if (part.field() != null) {
          switch (part.field()) {
            case FIXED -> {}
            case ZONE, OFFSET, ZONE_HOUR, ZONE_MINUTE -> hasZone = true;
            case AM,
                AM_DOTS,
                HOUR_12,
                HOUR_24,
                MINUTE,
                SECOND,
                SECOND_OF_DAY,
                MILLISECOND,
                MICROSECOND,
                FRACTION ->
                hasTime = true;
            default -> hasDate = true;
          }
        }
      }
      if (!hasDate && !hasTime) {
        throw OrreryException.of(
            SqlState.INVALID_DATETIME_FORMAT, "datetime format is not dated and not timed");
      }
      if (!hasTime) {
        if (hasZone) {
          throw OrreryException.of(
              SqlState.INVALID_DATETIME_FORMAT, "datetime format is zoned but not timed");
        }
        return DATE;
      }
      if (hasDate) {
        return hasZone ? TIMESTAMPTZ : TIMESTAMP;
      }
      return hasZone ? TIMETZ : TIME;
    }
  }

  /**
   * Reads a text by a template.
   *
   * @throws OrreryException {@code 22007} or {@code 22008}, also when either is longer
   */
  public static ParsedDatetime parse(String text, String template) {
    List<Part> parts = DateTemplate.of(template);
    Type type = Type.of(parts);
    ScannedDate scanned = DateScanner.scanWhole(text, parts);
    long days = type.hasDate ? scanned.days(text) : 0;
    long time = type.hasTime ? scanned.time(text) : 0;
    scanned.checkZone(text);
    return new ParsedDatetime(type, days, time, scanned.zoneMicros());
  }

  /** µs since 1970-01-01 00:00 of its own zone; since midnight without a date. */
  public long localMicros() {
    return days * Dates.MICROS_PER_DAY + time;
  }

  /** In ISO 8601, as JSON has it. */
  @Override
  public String toString() {
    String date = type.hasDate ? text(BuiltinTypes.DATE, days) : "";
    String clock = type.hasTime ? text(BuiltinTypes.TIME, time) : "";
    String separator = type.hasDate && type.hasTime ? "T" : "";
    long minutes = Math.abs(zoneMicros) / Dates.MICROS_PER_MINUTE;
    String zone =
        type.hasZone
            ? String.format(
                Locale.ROOT, "%s%02d:%02d", zoneMicros < 0 ? "-" : "+", minutes / 60, minutes % 60)
            : "";
    return date + separator + clock + zone;
  }

  private static String text(SqlType type, long value) {
    var vector = new LongVector(1);
    vector.setLong(0, value);
    var sink = new ByteSink(16);
    type.codec().formatText(vector, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }
}

package org.orrery.sql.function.time;

import static java.time.ZoneOffset.UTC;
import static org.orrery.sql.function.kernel.Kernels.doubleAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.ValueWriter;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.time.Dates;
import org.orrery.data.time.IntervalTypmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NamedArgument;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/** The clock, zones, {@code age}, {@code justify_…} and {@code make_…}. */
public final class TimeFunctions {

  /** As C's {@code ctime}, with µs. */
  private static final DateTimeFormatter TIME_OF_DAY =
      DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss.SSSSSS yyyy", Locale.ROOT);

  private static final long SECONDS_BEFORE_2000 = 946_684_800;

  private TimeFunctions() {}

  public static void bind(Bindings to) {
    bindClock(to);
    bindZones(to);
    bindIntervals(to);
    bindMakers(to);
    to.scalar(
        Kernels.test((_, a, row) -> Timestamps.isFiniteDate(longAt(a, 0, row))), "isfinite(date)");
    to.scalar(
        Kernels.test((_, a, row) -> Timestamps.isFinite(longAt(a, 0, row))),
        "isfinite(timestamp)",
        "isfinite(timestamptz)");
    to.scalar(Kernels.test((_, _, _) -> true), "isfinite(interval)");
    to.scalar(
        Kernels.toLong((_, a, row) -> fromEpoch(doubleAt(a, 0, row))), "to_timestamp(float8)");
  }

  private static void bindClock(Bindings to) {
    to.scalar(
        Kernels.toLong((context, _, _) -> context.transactionMicros()),
        "now()",
        "transaction_timestamp()");
    to.scalar(
        Kernels.toLong((context, _, _) -> context.statementMicros()), "statement_timestamp()");
    to.scalar(Kernels.toLong((context, _, _) -> context.clock().wallMicros()), "clock_timestamp()");
    to.scalar(
        Kernels.toText(
            (context, _, _) ->
                timeOfDay(context.clock().wallMicros(), context.format().timeZone())),
        "timeofday()");
  }

  private static String timeOfDay(long micros, ZoneOffsets zone) {
    var local = Instant.EPOCH.plus(zone.toLocal(micros), ChronoUnit.MICROS).atOffset(UTC);
    return TIME_OF_DAY.format(local) + " " + zone.abbreviation(micros);
  }

  private static void bindZones(Bindings to) {
    to.scalar(inZone(true), "timezone(text,timestamptz)");
    to.scalar(inZone(false), "timezone(text,timestamp)");
    to.scalar(
        Kernels.toLong((_, a, row) -> shift(longAt(a, 1, row), offset(intervalAt(a, 0, row)))),
        "timezone(interval,timestamptz)");
    to.scalar(
        Kernels.toLong((_, a, row) -> shift(longAt(a, 1, row), -offset(intervalAt(a, 0, row)))),
        "timezone(interval,timestamp)");
  }

  private static ScalarKernel inZone(boolean isToLocal) {
    return Kernels.withShortcut(
        0,
        inZones(isToLocal),
        (context, a, selection, count, result) ->
            Zones.convertAll(
                isToLocal,
                context.format().zone(Kernels.textAt(a, 0, selection == null ? 0 : selection[0])),
                ((LongVector) a[1]).values(),
                selection,
                count,
                ((LongVector) result).values()));
  }

  private static ScalarKernel inZones(boolean isToLocal) {
    return Kernels.forBatch(
        context -> {
          var zone = NamedArgument.zone(0, context);
          return Kernels.toLong(
              (_, a, row) ->
                  isToLocal
                      ? Zones.toLocal(longAt(a, 1, row), zone.at(a, row))
                      : Zones.toUtc(longAt(a, 1, row), zone.at(a, row)));
        });
  }

  private static long shift(long micros, long offset) {
    return Timestamps.isFinite(micros) ? Timestamps.plus(micros, offset) : micros;
  }

  static long offset(Interval interval) {
    if (interval.months() != 0 || interval.days() != 0) {
      var shown = new IntervalVector(1);
      shown.setInterval(0, interval.months(), interval.days(), interval.micros());
      var text = new ByteSink(32);
      BuiltinTypes.INTERVAL.codec().formatText(shown, 0, FormatSettings.DEFAULT, text);
      throw Errors.invalidParameter(
          "interval time zone \"" + text + "\" must not include months or days");
    }
    return interval.micros() / Timestamps.SECOND * Timestamps.SECOND;
  }

  private static void bindIntervals(Bindings to) {
    to.scalar(
        Kernels.toInterval(
            (_, a, row) -> IntervalTypmods.apply(intervalAt(a, 0, row), intAt(a, 1, row))),
        "interval(interval,int4)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> age(longAt(a, 0, row), longAt(a, 1, row))),
        "age(timestamp,timestamp)");
    to.scalar(
        Kernels.toInterval(
            (context, a, row) -> {
              ZoneOffsets zone = context.format().timeZone();
              return age(
                  Zones.toLocal(longAt(a, 0, row), zone), Zones.toLocal(longAt(a, 1, row), zone));
            }),
        "age(timestamptz,timestamptz)");
    to.scalar(
        Kernels.toInterval(
            (context, a, row) ->
                age(
                    today(context.transactionMicros(), context.format().timeZone()),
                    longAt(a, 0, row))),
        "age(timestamp)");
    to.scalar(
        Kernels.toInterval(
            (context, a, row) -> {
              ZoneOffsets zone = context.format().timeZone();
              return age(
                  today(context.transactionMicros(), zone), Zones.toLocal(longAt(a, 0, row), zone));
            }),
        "age(timestamptz)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> Timestamps.justifyHours(intervalAt(a, 0, row))),
        "justify_hours(interval)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> justifyDays(intervalAt(a, 0, row))),
        "justify_days(interval)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> justify(intervalAt(a, 0, row))),
        "justify_interval(interval)");
  }

  private static long today(long micros, ZoneOffsets zone) {
    return Dates.dayOf(Zones.toLocal(micros, zone)) * Timestamps.DAY;
  }

  /** The difference in years, months, days and time, as a calendar shows it. */
  private static Interval age(long a, long b) {
    if (!Timestamps.isFinite(a) || !Timestamps.isFinite(b)) {
      throw Timestamps.outOfRange();
    }
    if (a < b) {
      return Timestamps.negate(ageForward(b, a));
    }
    return ageForward(a, b);
  }

  /**
   * The age from {@code earlier} to {@code later}. Missing days are borrowed from the earlier
   * time's month.
   */
  private static Interval ageForward(long later, long earlier) {
    long to = Dates.civil(Dates.dayOf(later));
    long from = Dates.civil(Dates.dayOf(earlier));
    long months =
        (Dates.year(to) - (long) Dates.year(from)) * 12 + Dates.month(to) - Dates.month(from);
    int days = Dates.day(to) - Dates.day(from);
    long micros = Dates.timeOf(later) - Dates.timeOf(earlier);
    if (micros < 0) {
      micros += Timestamps.DAY;
      days--;
    }
    while (days < 0) {
      days += Dates.daysInMonth(Dates.year(from), Dates.month(from));
      months--;
    }
    return new Interval(Errors.intervalPart(months), days, micros);
  }

  private static Interval justifyDays(Interval interval) {
    long months = interval.months() + (long) (interval.days() / 30);
    int days = interval.days() % 30;
    if (months > 0 && days < 0) {
      days += 30;
      months--;
    } else if (months < 0 && days > 0) {
      days -= 30;
      months++;
    }
    return new Interval(Errors.intervalPart(months), days, interval.micros());
  }

  private static Interval justify(Interval interval) {
    long wholeDays = interval.days() + interval.micros() / Timestamps.DAY;
    long micros = interval.micros() % Timestamps.DAY;
    long months = interval.months() + wholeDays / 30;
    long days = wholeDays % 30;
    if (months > 0 && (days < 0 || (days == 0 && micros < 0))) {
      days += 30;
      months--;
    } else if (months < 0 && (days > 0 || (days == 0 && micros > 0))) {
      days -= 30;
      months++;
    }
    if (days > 0 && micros < 0) {
      micros += Timestamps.DAY;
      days--;
    } else if (days < 0 && micros > 0) {
      micros -= Timestamps.DAY;
      days++;
    }
    return new Interval(Errors.intervalPart(months), (int) days, micros);
  }

  private static void bindMakers(Bindings to) {
    to.scalar(
        Kernels.toLong((_, a, row) -> date(intAt(a, 0, row), intAt(a, 1, row), intAt(a, 2, row))),
        "make_date(int4,int4,int4)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> time(intAt(a, 0, row), intAt(a, 1, row), doubleAt(a, 2, row))),
        "make_time(int4,int4,float8)");
    to.scalar(
        Kernels.toLong((_, a, row) -> timestamp(a, row)),
        "make_timestamp(int4,int4,int4,int4,int4,float8)");
    to.scalar(
        Kernels.toLong(
            (context, a, row) -> Zones.toUtc(timestamp(a, row), context.format().timeZone())),
        "make_timestamptz(int4,int4,int4,int4,int4,float8)");
    to.scalar(
        Kernels.toLong(
            (context, a, row) -> inZone(timestamp(a, row), textAt(a, 6, row), context.format())),
        "make_timestamptz(int4,int4,int4,int4,int4,float8,text)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> interval(a, row)),
        "make_interval(int4,int4,int4,int4,int4,int4,float8)");
  }

  private static long date(int year, int month, int day) {
    int astronomical = year < 0 ? year + 1 : year;
    boolean isValid =
        year != 0
            && month >= 1
            && month <= 12
            && day >= 1
            && day <= Dates.daysInMonth(astronomical, month);
    if (!isValid) {
      throw OrreryException.of(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "date field value out of range: %d-%02d-%02d",
          year,
          month,
          day);
    }
    return Timestamps.checkedDate(Dates.daysFromCivil(astronomical, month, day));
  }

  private static long time(int hour, int minute, double second) {
    boolean isValid =
        hour >= 0
            && minute >= 0
            && minute <= 59
            && second >= 0
            && second <= 60
            && hour * Timestamps.HOUR + minute * Timestamps.MINUTE + Math.rint(second * 1e6)
                <= Timestamps.DAY;
    if (!isValid) {
      String seconds = ValueWriter.significant(second);
      throw OrreryException.of(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "time field value out of range: %d:%02d:%s%s",
          hour,
          minute,
          seconds.length() < 2 ? "0" : "",
          seconds);
    }
    return hour * Timestamps.HOUR + minute * Timestamps.MINUTE + (long) Math.rint(second * 1e6);
  }

  private static long timestamp(Vector[] a, int row) {
    long date = date(intAt(a, 0, row), intAt(a, 1, row), intAt(a, 2, row));
    long time = time(intAt(a, 3, row), intAt(a, 4, row), doubleAt(a, 5, row));
    if (!Dates.isTimestampDay(date)) {
      throw Timestamps.outOfRange();
    }
    return Timestamps.plus(date * Timestamps.DAY, time);
  }

  /** The instant of a local time; the zone is an offset as in the text of a date, or a name. */
  private static long inZone(long local, String zone, FormatSettings format) {
    Integer displacement = TimeZones.displacement(zone);
    if (displacement == null) {
      if (!zone.isEmpty() && Character.isDigit(zone.charAt(0))) {
        throw Errors.invalidParameter(
                "invalid input syntax for type numeric time zone: \"" + zone + "\"")
            .withHint("Numeric time zones must have \"-\" or \"+\" as first character.");
      }
      return Zones.toUtc(local, format.zone(zone));
    }
    if (displacement == TimeZones.OUT_OF_RANGE) {
      throw Errors.invalidParameter("numeric time zone \"" + zone + "\" out of range");
    }
    return shift(local, -displacement * Timestamps.SECOND);
  }

  private static Interval interval(Vector[] a, int row) {
    double seconds = doubleAt(a, 6, row);
    double micros = Math.rint(seconds * 1e6);
    if (!(Math.abs(micros) < 0x1p63)) {
      throw Errors.intervalOutOfRange();
    }
    double whole =
        intAt(a, 4, row) * (double) Timestamps.HOUR
            + intAt(a, 5, row) * (double) Timestamps.MINUTE
            + micros;
    if (Math.abs(whole) >= 0x1p63) {
      throw Errors.intervalOutOfRange();
    }
    return new Interval(
        Errors.intervalPart(intAt(a, 0, row) * 12L + intAt(a, 1, row)),
        Errors.intervalPart(intAt(a, 2, row) * 7L + intAt(a, 3, row)),
        intAt(a, 4, row) * Timestamps.HOUR + intAt(a, 5, row) * Timestamps.MINUTE + (long) micros);
  }

  private static long fromEpoch(double seconds) {
    if (Double.isInfinite(seconds)) {
      return seconds < 0 ? Timestamps.NEGATIVE_INFINITY : Timestamps.INFINITY;
    }
    if (Double.isNaN(seconds)) {
      throw OrreryException.of(SqlState.DATETIME_FIELD_OVERFLOW, "timestamp cannot be NaN");
    }
    // PostgreSQL rounds the distance from 2000, which decides the last digit.
    double since2000 = Math.rint((seconds - SECONDS_BEFORE_2000) * 1e6);
    double micros = since2000 + SECONDS_BEFORE_2000 * 1e6;
    if (!(micros >= Timestamps.MIN && micros < 0x1p63)) {
      throw OrreryException.of(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "timestamp out of range: \"%s\"",
          ValueWriter.significant(seconds));
    }
    return Timestamps.plus((long) since2000, SECONDS_BEFORE_2000 * Timestamps.SECOND);
  }
}

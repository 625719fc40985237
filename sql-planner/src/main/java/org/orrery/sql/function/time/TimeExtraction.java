package org.orrery.sql.function.time;

import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.time.Dates;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NamedArgument;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.kernel.Steps;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.storage.kernel.RangeKernels;

/** {@code extract} (numeric) and {@code date_part} (double) of dates and times. */
public final class TimeExtraction {

  private static final String TIMESTAMP = "timestamp without time zone";
  private static final String TIMESTAMPTZ = "timestamp with time zone";
  private static final String DATE = "date";
  private static final String TIME = "time without time zone";
  private static final String TIMETZ = "time with time zone";
  private static final String INTERVAL = "interval";

  /**
   * A field as {@code mantissa × 10^-scale}, or as {@code other} if that is not null.
   *
   * @param rounded what {@code date_part} gives: PostgreSQL rounds each step of its computation
   */
  private record Field(long mantissa, int scale, @Nullable Numeric other, double rounded) {
    static Field of(Numeric value) {
      return new Field(0, 0, value, Numerics.toDouble(value));
    }

    static Field whole(long value) {
      return new Field(value, 0, null, (double) value);
    }

    static Field epoch(long micros) {
      return new Field(micros, 6, null, micros / 1e6);
    }

    static Field seconds(long micros) {
      long whole = micros / Timestamps.SECOND;
      return new Field(micros, 6, null, whole + micros % Timestamps.SECOND / 1e6);
    }

    static Field milliseconds(long micros) {
      long whole = micros / Timestamps.SECOND;
      return new Field(micros, 3, null, whole * 1e3 + micros % Timestamps.SECOND / 1e3);
    }

    void setNumeric(int row, Vector result) {
      if (other == null) {
        ((NumericVector) result).setSmall(row, mantissa, scale);
      } else {
        ((NumericVector) result).setNumeric(row, other);
      }
    }

    void setDouble(int row, Vector result) {
      ((DoubleVector) result).setDouble(row, rounded);
    }
  }

  /** A field of a row's value; null for NULL. */
  @FunctionalInterface
  private interface Extractor {
    @Nullable Field extract(ZoneOffsets zone, UnitName name, Vector[] arguments, int row);
  }

  @FunctionalInterface
  private interface Setter {
    void set(Field value, int row, Vector result);
  }

  /** The name of a unit, which is looked up once. */
  private static final class UnitName {
    private final String text;
    private @Nullable TimeUnit unit;

    UnitName(String text) {
      this.text = text;
    }

    TimeUnit unit(String type) {
      unit = unit == null ? TimeUnit.of(text, type) : unit;
      return unit;
    }
  }

  /** The microseconds of so many seconds fit a long. */
  private static final double SMALL_EPOCH_SECONDS_MAX = 9e12;

  private TimeExtraction() {}

  public static void bind(Bindings to) {
    bindTimestamps(to, "timestamp", false);
    bindTimestamps(to, "timestamptz", true);
    bind(to, "time", (_, name, a, row) -> ofTime(name, longAt(a, 1, row)));
    bind(to, "timetz", (_, name, a, row) -> ofTimetz(name, TimetzFunctions.at(a, 1, row)));
    bind(to, "interval", (_, name, a, row) -> ofInterval(name, intervalAt(a, 1, row)));
    to.scalar(
        toNumeric((_, name, a, row) -> ofDate(name, longAt(a, 1, row))), "extract(text,date)");
    to.scalar(
        toDouble(
            (_, name, a, row) ->
                ofTimestamp(name, Timestamps.dateToMicros(longAt(a, 1, row)), null)),
        "date_part(text,date)");
  }

  private static void bind(Bindings to, String type, Extractor extractor) {
    to.scalar(toNumeric(extractor), "extract(text," + type + ")");
    to.scalar(toDouble(extractor), "date_part(text," + type + ")");
  }

  private static void bindTimestamps(Bindings to, String type, boolean hasZone) {
    Extractor field =
        (zone, name, a, row) -> ofTimestamp(name, longAt(a, 1, row), hasZone ? zone : null);
    Steps.Finder steps =
        (context, a, row) -> {
          TimeUnit unit = TimeUnit.find(Kernels.textAt(a, 0, row));
          ZoneOffsets zone = hasZone ? context.format().timeZone() : ZoneOffsets.UTC;
          return unit == null || unit.steadyMicros() == 0
              ? null
              : Steps.local(unit.steadyMicros(), 0, zone, longAt(a, 1, row), false);
        };
    to.scalar(
        new Steps.Kernel(withEpochs(toNumeric(field)), 1, steps), "extract(text," + type + ")");
    to.scalar(
        new Steps.Kernel(withEpochs(toDouble(field)), 1, steps), "date_part(text," + type + ")");
  }

  /** The epochs of finite timestamps are their microseconds. */
  private static ScalarKernel withEpochs(ScalarKernel ofRows) {
    return Kernels.withShortcut(
        0,
        ofRows,
        (_, a, selection, count, result) -> {
          if (TimeUnit.find(Kernels.textAt(a, 0, selection == null ? 0 : selection[0]))
              != TimeUnit.EPOCH) {
            return false;
          }
          long[] times = ((LongVector) a[1]).values();
          if (result instanceof NumericVector numbers) {
            SmallNumerics.setAll(times, 6, selection, count, numbers);
          } else {
            seconds(times, selection, count, ((DoubleVector) result).values());
          }
          return RangeKernels.areInside(
              times, selection, count, Timestamps.MIN, Timestamps.INFINITY / 2);
        });
  }

  private static void seconds(
      long[] times, int @Nullable [] selection, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = times[row] / 1e6;
    }
  }

  private static ScalarKernel toNumeric(Extractor extractor) {
    return kernel(extractor, Field::setNumeric);
  }

  private static ScalarKernel toDouble(Extractor extractor) {
    return kernel(extractor, Field::setDouble);
  }

  private static ScalarKernel kernel(Extractor extractor, Setter setter) {
    return (context, arguments, selection, count, result) -> {
      ZoneOffsets zone = context.format().timeZone();
      var name = new NamedArgument<>(0, UnitName::new);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        Field value = extractor.extract(zone, name.at(arguments, row), arguments, row);
        if (value == null) {
          result.setNull(row);
        } else {
          setter.set(value, row, result);
        }
      }
    };
  }

  private static @Nullable Field infinite(TimeUnit unit, boolean isNegative) {
    if (!unit.isMonotonic()) {
      return null;
    }
    return Field.of(isNegative ? Numeric.NEGATIVE_INFINITY : Numeric.INFINITY);
  }

  /** A field of a timestamp; with a zone the timestamp is an instant whose fields are local. */
  private static @Nullable Field ofTimestamp(
      UnitName name, long micros, @Nullable ZoneOffsets zone) {
    String type = zone == null ? TIMESTAMP : TIMESTAMPTZ;
    TimeUnit unit = name.unit(type);
    if (!Timestamps.isFinite(micros)) {
      return infinite(unit, micros == Timestamps.NEGATIVE_INFINITY);
    }
    if (unit == TimeUnit.EPOCH) {
      return Field.epoch(micros);
    }
    int offset = zone == null ? 0 : zone.offsetSeconds(micros);
    long local = micros + offset * Timestamps.SECOND;
    long day = Dates.dayOf(local);
    long time = Dates.timeOf(local);
    if (unit == TimeUnit.JULIAN) {
      return Field.of(julian(day, time));
    }
    Field field =
        switch (unit) {
          case TIMEZONE, TIMEZONE_HOUR, TIMEZONE_MINUTE -> zone == null ? null : zone(unit, offset);
          default -> {
            Field ofTime = timeField(unit, time);
            yield ofTime == null ? dateField(unit, day) : ofTime;
          }
        };
    if (field == null) {
      throw TimeUnit.notSupported(name.text, type);
    }
    return field;
  }

  private static Field zone(TimeUnit unit, int offset) {
    return Field.whole(
        switch (unit) {
          case TIMEZONE_HOUR -> offset / 3600;
          case TIMEZONE_MINUTE -> offset / 60 % 60;
          default -> offset;
        });
  }

  private static Numeric julian(long day, long time) {
    var whole = BigDecimal.valueOf(day + Dates.JULIAN_EPOCH);
    BigDecimal dividend = BigDecimal.valueOf(time);
    BigDecimal divisor = BigDecimal.valueOf(Timestamps.DAY);
    return Numeric.of(whole.add(Numerics.divide(dividend, divisor)));
  }

  private static @Nullable Field timeField(TimeUnit unit, long time) {
    return switch (unit) {
      case MICROSECOND -> Field.whole(time % Timestamps.MINUTE);
      case MILLISECOND -> Field.milliseconds(time % Timestamps.MINUTE);
      case SECOND -> Field.seconds(time % Timestamps.MINUTE);
      case MINUTE -> Field.whole(time / Timestamps.MINUTE % 60);
      case HOUR -> Field.whole(time / Timestamps.HOUR);
      default -> null;
    };
  }

  private static @Nullable Field dateField(TimeUnit unit, long day) {
    long civil = Dates.civil(day);
    int year = Dates.year(civil);
    int month = Dates.month(civil);
    return switch (unit) {
      case DAY -> Field.whole(Dates.day(civil));
      case MONTH -> Field.whole(month);
      case QUARTER -> Field.whole((month - 1) / 3 + 1);
      case WEEK -> Field.whole(Dates.isoWeek(day));
      case YEAR -> Field.whole(year > 0 ? year : year - 1);
      case DECADE -> Field.whole(Math.floorDiv(year, 10));
      case CENTURY -> Field.whole(year > 0 ? (year + 99) / 100 : -((99 - (year - 1)) / 100));
      case MILLENNIUM -> Field.whole(year > 0 ? (year + 999) / 1000 : -((999 - (year - 1)) / 1000));
      case DOW -> Field.whole(Dates.dayOfWeek(day));
      case ISODOW -> Field.whole(Dates.dayOfWeek(day) == 0 ? 7 : Dates.dayOfWeek(day));
      case DOY -> Field.whole(Dates.dayOfYear(day));
      case ISOYEAR -> {
        int isoYear = Dates.isoYear(day);
        yield Field.whole(isoYear > 0 ? isoYear : isoYear - 1);
      }
      default -> null;
    };
  }

  private static @Nullable Field ofDate(UnitName name, long date) {
    TimeUnit unit = name.unit(DATE);
    Field field =
        switch (unit) {
          case EPOCH -> Field.whole(date * 86_400);
          case JULIAN -> Field.whole(date + Dates.JULIAN_EPOCH);
          default -> dateField(unit, Timestamps.isFiniteDate(date) ? date : 0);
        };
    if (field == null) {
      throw TimeUnit.notSupported(name.text, DATE);
    }
    return Timestamps.isFiniteDate(date)
        ? field
        : infinite(unit, date == Timestamps.DATE_NEGATIVE_INFINITY);
  }

  private static Field ofTime(UnitName name, long time) {
    TimeUnit unit = name.unit(TIME);
    Field field = unit == TimeUnit.EPOCH ? Field.epoch(time) : timeField(unit, time);
    if (field == null) {
      throw TimeUnit.notSupported(name.text, TIME);
    }
    return field;
  }

  private static Field ofTimetz(UnitName name, TimetzFunctions.Value time) {
    TimeUnit unit = name.unit(TIMETZ);
    Field field =
        switch (unit) {
          case EPOCH -> new Field(time.utc(), 6, null, time.micros() / 1e6 + time.west());
          case TIMEZONE, TIMEZONE_HOUR, TIMEZONE_MINUTE -> zone(unit, -time.west());
          default -> timeField(unit, time.micros());
        };
    if (field == null) {
      throw TimeUnit.notSupported(name.text, TIMETZ);
    }
    return field;
  }

  private static Field ofInterval(UnitName name, Interval interval) {
    TimeUnit unit = name.unit(INTERVAL);
    int year = interval.months() / 12;
    int month = interval.months() % 12;
    Field field =
        switch (unit) {
          case EPOCH -> null;
          case DAY -> Field.whole(interval.days());
          case MONTH -> Field.whole(month);
          case QUARTER -> Field.whole(month / 3 + 1);
          case YEAR -> Field.whole(year);
          case DECADE -> Field.whole(year / 10);
          case CENTURY -> Field.whole(year / 100);
          case MILLENNIUM -> Field.whole(year / 1000);
          default -> timeField(unit, interval.micros());
        };
    if (unit == TimeUnit.EPOCH) {
      double rounded =
          interval.micros() / 1e6
              + 365.25 * 86_400 * year
              + 30.0 * 86_400 * month
              + 86_400.0 * interval.days();
      return interval.months() == 0
              && (interval.days() == 0 || Math.abs(rounded) < SMALL_EPOCH_SECONDS_MAX)
          ? new Field(interval.micros() + interval.days() * Timestamps.DAY, 6, null, rounded)
          : new Field(0, 0, Numeric.of(epoch(interval)), rounded);
    }
    if (field == null) {
      throw TimeUnit.notSupported(name.text, INTERVAL);
    }
    return field;
  }

  /** Seconds of an interval: years of 365.25 days, months of 30. */
  private static BigDecimal epoch(Interval interval) {
    long quarterDays =
        1461L * (interval.months() / 12) + 120L * (interval.months() % 12) + 4L * interval.days();
    return BigDecimal.valueOf(quarterDays * 21_600)
        .add(BigDecimal.valueOf(interval.micros(), 6))
        .setScale(6, RoundingMode.UNNECESSARY);
  }
}

package org.orrery.sql.function.time;

import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.time.Dates;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NamedArgument;
import org.orrery.sql.function.kernel.Steps;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/** {@code date_trunc} and {@code date_bin}. */
public final class TimeTruncation {

  private TimeTruncation() {}

  public static void bind(Bindings to) {
    to.scalar(
        new Steps.Kernel(
            Kernels.forBatch(_ -> local()), 1, (_, a, row) -> steps(a, row, ZoneOffsets.UTC)),
        "date_trunc(text,timestamp)");
    to.scalar(
        new Steps.Kernel(
            Kernels.forBatch(context -> inZone(context, false)),
            1,
            (context, a, row) -> steps(a, row, context.format().timeZone())),
        "date_trunc(text,timestamptz)");
    to.scalar(
        new Steps.Kernel(
            Kernels.forBatch(context -> inZone(context, true)),
            1,
            (context, a, row) -> steps(a, row, context.format().zone(textAt(a, 2, row)).place())),
        "date_trunc(text,timestamptz,text)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> ofInterval(textAt(a, 0, row), intervalAt(a, 1, row))),
        "date_trunc(text,interval)");
    to.scalar(
        new Steps.Kernel(
            Kernels.toLong((_, a, row) -> bin(a, row)), 1, (_, a, row) -> bins(a, row)),
        "date_bin(interval,timestamp,timestamp)",
        "date_bin(interval,timestamptz,timestamptz)");
  }

  private static @Nullable Steps steps(Vector[] a, int row, ZoneOffsets zone) {
    TimeUnit unit = TimeUnit.find(textAt(a, 0, row));
    long width =
        unit == null ? 0 : unit == TimeUnit.SECOND ? Timestamps.SECOND : unit.steadyMicros();
    boolean isResult = width < Timestamps.DAY || unit == TimeUnit.DAY;
    return width == 0 ? null : Steps.local(width, 0, zone, longAt(a, 1, row), isResult);
  }

  private static @Nullable Steps bins(Vector[] a, int row) {
    // The distance from a far origin may overflow for some rows only.
    long origin = longAt(a, 2, row);
    long start = bin(a, row);
    return Timestamps.isFinite(start) && origin < Timestamps.INFINITY / 2
        ? Steps.local(Timestamps.width(intervalAt(a, 0, row)), origin, ZoneOffsets.UTC, start, true)
        : null;
  }

  private static ScalarKernel local() {
    var unit = new NamedArgument<>(0, name -> unit(name, "timestamp without time zone"));
    return Kernels.toLong((_, a, row) -> local(unit.at(a, row), longAt(a, 1, row)));
  }

  private static long local(TimeUnit unit, long micros) {
    return Timestamps.isFinite(micros) ? Timestamps.checked(truncate(unit, micros)) : micros;
  }

  private static TimeUnit unit(String name, String type) {
    TimeUnit unit = TimeUnit.of(name, type);
    if (unit.compareTo(TimeUnit.MILLENNIUM) > 0) {
      throw unit.compareTo(TimeUnit.TIMEZONE) >= 0
          ? TimeUnit.notSupported(name, type)
          : TimeUnit.notRecognized(name, type);
    }
    return unit;
  }

  private static ScalarKernel inZone(EvaluationContext context, boolean isZoneGiven) {
    var unit = new NamedArgument<>(0, name -> unit(name, "timestamp with time zone"));
    var given = NamedArgument.zone(2, context);
    return Kernels.toLong(
        (_, a, row) -> {
          ZoneOffsets zone = isZoneGiven ? given.at(a, row).place() : context.format().timeZone();
          return inZone(unit.at(a, row), longAt(a, 1, row), zone);
        });
  }

  private static long inZone(TimeUnit unit, long micros, ZoneOffsets zone) {
    if (!Timestamps.isFinite(micros)) {
      return micros;
    }
    long offset = zone.offsetSeconds(micros) * Timestamps.SECOND;
    long truncated = truncate(unit, micros + offset);
    // Units from a day up use the truncated time's offset; smaller units use the original's.
    return unit.compareTo(TimeUnit.DAY) >= 0
        ? Zones.toUtc(truncated, zone)
        : Timestamps.checked(truncated - offset);
  }

  private static long truncate(TimeUnit unit, long micros) {
    return switch (unit) {
      case MICROSECOND -> micros;
      case MILLISECOND -> floor(micros, 1000);
      case SECOND -> floor(micros, Timestamps.SECOND);
      case MINUTE -> floor(micros, Timestamps.MINUTE);
      case HOUR -> floor(micros, Timestamps.HOUR);
      default -> truncateDate(unit, Dates.dayOf(micros)) * Timestamps.DAY;
    };
  }

  private static long floor(long micros, long unit) {
    return micros - Math.floorMod(micros, unit);
  }

  private static long truncateDate(TimeUnit unit, long day) {
    long civil = Dates.civil(day);
    int year = Dates.year(civil);
    int month = Dates.month(civil);
    return switch (unit) {
      case DAY -> day;
      case WEEK -> day - Math.floorMod(day + 3, 7L);
      case MONTH -> Dates.daysFromCivil(year, month, 1);
      case QUARTER -> Dates.daysFromCivil(year, (month - 1) / 3 * 3 + 1, 1);
      case YEAR -> Dates.daysFromCivil(year, 1, 1);
      case DECADE -> Dates.daysFromCivil(Math.floorDiv(year, 10) * 10L, 1, 1);
      case CENTURY -> Dates.daysFromCivil(Math.floorDiv(year - 1, 100) * 100L + 1, 1, 1);
      default -> Dates.daysFromCivil(Math.floorDiv(year - 1, 1000) * 1000L + 1, 1, 1);
    };
  }

  private static Interval ofInterval(String name, Interval interval) {
    TimeUnit unit = unit(name, "interval");
    int months = interval.months();
    return switch (unit) {
      case MICROSECOND -> interval;
      case MILLISECOND -> truncated(interval, 1000);
      case SECOND -> truncated(interval, Timestamps.SECOND);
      case MINUTE -> truncated(interval, Timestamps.MINUTE);
      case HOUR -> truncated(interval, Timestamps.HOUR);
      case DAY -> new Interval(months, interval.days(), 0);
      case MONTH -> new Interval(months, 0, 0);
      case QUARTER -> new Interval(months - months % 3, 0, 0);
      case YEAR -> new Interval(months - months % 12, 0, 0);
      case DECADE -> new Interval(months - months % 120, 0, 0);
      case CENTURY -> new Interval(months - months % 1200, 0, 0);
      case MILLENNIUM -> new Interval(months - months % 12_000, 0, 0);
      case WEEK ->
          throw TimeUnit.notSupported(name, "interval")
              .withDetail("Months usually have fractional weeks.");
      default -> throw TimeUnit.notSupported(name, "interval");
    };
  }

  private static Interval truncated(Interval interval, long unit) {
    return new Interval(
        interval.months(), interval.days(), interval.micros() - interval.micros() % unit);
  }

  private static long bin(Vector[] a, int row) {
    Interval stride = intervalAt(a, 0, row);
    long micros = longAt(a, 1, row);
    long origin = longAt(a, 2, row);
    if (!Timestamps.isFinite(micros)) {
      return micros;
    }
    if (!Timestamps.isFinite(origin)) {
      throw OrreryException.of(SqlState.DATETIME_FIELD_OVERFLOW, "origin out of range");
    }
    if (stride.months() != 0) {
      throw OrreryException.notSupported(
          "timestamps cannot be binned into intervals containing months or years");
    }
    long width = Timestamps.width(stride);
    if (width <= 0) {
      throw OrreryException.of(
          SqlState.DATETIME_FIELD_OVERFLOW, "stride must be greater than zero");
    }
    try {
      long difference = Math.subtractExact(micros, origin);
      return Timestamps.plus(origin, difference - Math.floorMod(difference, width));
    } catch (ArithmeticException e) {
      throw Errors.intervalOutOfRange().causedBy(e);
    }
  }
}

package org.orrery.sql.function.time;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Timestamps;

/**
 * Turns a limit of what is computed from a time into a limit of the time, by undoing the steps of
 * the computation. It counts in doubles and moves the limit outwards at each step. It never fails:
 * where it cannot tell, it gives the end of the type. The planner calls it once for each scan.
 *
 * @param steps the outermost first
 * @param units of the arguments: the limit, then the operand of each step that has one
 * @param unit of the result
 * @param isUpper whether the given limit is an upper one
 */
public record InverseEdge(List<Step> steps, List<Unit> units, Unit unit, boolean isUpper)
    implements ScalarKernel.ByRow {

  private static final double DAY_SECONDS = 86_400;

  /** More than a step loses to rounding, as a share of its values. */
  private static final double ROUNDING_SHARE = 1e-13;

  /** More than {@code to_timestamp} loses to rounding. */
  private static final double ROUNDING_SECONDS = 1e-6;

  /** More than two offsets of one zone differ. */
  private static final double CLOCK_SECONDS = 26 * 3_600;

  /** Finite limits keep this far inside the range of timestamps, so that a width can be added. */
  private static final double SECONDS_MIN = (double) Timestamps.MIN / Timestamps.SECOND / 2;

  private static final double SECONDS_MAX = (double) Timestamps.INFINITY / Timestamps.SECOND / 2;

  /** What is done to a value {@code x}, perhaps with an operand {@code c}. */
  public enum Step {
    /** The same number in another type; a time or an interval counts in seconds. */
    SAME(false),
    /** A whole number beside {@code x}. */
    ROUNDED(false),
    /** The local midnight of a date. */
    MIDNIGHT(false),
    PLUS(true),
    MINUS(true),
    /** {@code c - x}, the only step that reverses the order. */
    FROM(true),
    /** By a positive number. */
    TIMES(true),
    /** By a positive number. */
    DIVIDED(true),
    /** An interval is added by the calendar. */
    LATER(true),
    EARLIER(true),
    /** The local time of an instant, in the zone that the operand names. */
    LOCAL(true),
    INSTANT(true),
    SESSION_LOCAL(false),
    SESSION_INSTANT(false),
    /** The year of a local time. */
    YEAR(false),
    /** A difference of times as {@code age} counts it, in months and local days. */
    AGE(false);

    private final boolean hasOperand;

    Step(boolean hasOperand) {
      this.hasOperand = hasOperand;
    }
  }

  /** What a value counts. */
  public enum Unit {
    TIME,
    DATE,
    INTERVAL,
    NUMBER,
    ZONE;

    /** The unit of a type; null for other types, and for {@code real}, which rounds too much. */
    public static @Nullable Unit of(SqlType type) {
      if (type == BuiltinTypes.TIMESTAMP || type == BuiltinTypes.TIMESTAMPTZ) {
        return TIME;
      }
      if (type.isInteger() || type == BuiltinTypes.FLOAT8 || type == BuiltinTypes.NUMERIC) {
        return NUMBER;
      }
      if (type == BuiltinTypes.DATE) {
        return DATE;
      }
      return type == BuiltinTypes.INTERVAL ? INTERVAL : type == BuiltinTypes.TEXT ? ZONE : null;
    }

    /** Whether values are points on a line: times, dates or numbers. */
    public boolean isCounted() {
      return this == TIME || this == DATE || this == NUMBER;
    }

    /** A value as a double; not finite if it is not. Months have 30 days, as in comparisons. */
    public double number(Object value) {
      return switch (value) {
        case Long micros when this == TIME ->
            Timestamps.isFinite(micros) ? (double) micros / Timestamps.SECOND : Double.NaN;
        case Long days when this == DATE && !Timestamps.isFiniteDate(days) -> Double.NaN;
        case Number number -> number.doubleValue();
        case Numeric number -> number.isFinite() ? number.value().doubleValue() : Double.NaN;
        case Interval length -> seconds(length, 30);
        default -> throw Invariant.broken("no number: " + value);
      };
    }
  }

  public InverseEdge {
    steps = List.copyOf(steps);
    units = List.copyOf(units);
  }

  /** Whether the result is an upper limit. */
  public boolean givesUpper() {
    return isUpper == (steps.stream().filter(step -> step == Step.FROM).count() % 2 == 0);
  }

  @Override
  public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
    double outwards = isUpper ? 1 : -1;
    double edge = units.getFirst().number(Objects.requireNonNull(arguments[0].get(row)));
    int next = 1;
    for (Step step : steps) {
      double before = edge;
      if (step.hasOperand) {
        Object operand = Objects.requireNonNull(arguments[next].get(row));
        edge = undone(step, edge, outwards, operand, units.get(next++), context.format());
      } else {
        edge = undone(step, edge, outwards, context.format().timeZone());
      }
      outwards = step == Step.FROM ? -outwards : outwards;
      double size = Math.abs(edge) + (step == Step.TIMES ? 0 : Math.abs(before));
      edge += outwards * (size * ROUNDING_SHARE + ROUNDING_SECONDS);
    }
    result.set(row, value(Double.isNaN(edge) ? outwards * Double.POSITIVE_INFINITY : edge));
  }

  private static double undone(Step step, double edge, double outwards, ZoneOffsets zone) {
    return switch (step) {
      case SAME -> edge;
      case ROUNDED -> edge + outwards;
      case MIDNIGHT -> edge / DAY_SECONDS;
      case SESSION_LOCAL, SESSION_INSTANT ->
          inZone(edge, outwards, step == Step.SESSION_LOCAL, zone);
      case YEAR -> newYear(outwards > 0 ? Math.floor(edge) : Math.ceil(edge), outwards > 0);
      case AGE -> edge + outwards * (CLOCK_SECONDS + monthsError(Math.abs(edge)));
      default -> throw Invariant.broken(step + " has an operand");
    };
  }

  /** The start or the end of a year. Years before 1 are negative, and none is 0. */
  private static double newYear(double year, boolean isEnd) {
    if (!(Math.abs(year) < Integer.MAX_VALUE)) {
      return Double.NaN;
    }
    long counted = (long) year + (year < 0 ? 1 : 0) + (isEnd ? 1 : 0);
    return Dates.daysFromCivil(counted, 1, 1) * DAY_SECONDS;
  }

  /** An age of 20 days has no months. They count as 30 days, and may be of 28 or be cut short. */
  private static double monthsError(double seconds) {
    return seconds < 20 * DAY_SECONDS ? 0 : seconds / 14 + 4 * DAY_SECONDS;
  }

  private static double undone(
      Step step, double edge, double outwards, Object operand, Unit unit, FormatSettings format) {
    return switch (step) {
      case PLUS -> edge - unit.number(operand);
      case MINUS -> edge + unit.number(operand);
      case FROM -> unit.number(operand) - edge;
      case TIMES -> edge / unit.number(operand);
      case DIVIDED -> edge * unit.number(operand);
      case LATER -> edge - extreme((Interval) operand, -outwards);
      case EARLIER -> edge + extreme((Interval) operand, outwards);
      case LOCAL, INSTANT -> {
        String name = new String((byte[]) operand, StandardCharsets.UTF_8);
        ZoneOffsets zone = TimeZones.find(name, format.zoneAbbreviations());
        yield zone == null ? Double.NaN : inZone(edge, outwards, step == Step.LOCAL, zone);
      }
      default -> throw Invariant.broken(step + " has no operand");
    };
  }

  private static double seconds(Interval length, double monthDays) {
    return (length.months() * monthDays + length.days()) * DAY_SECONDS
        + (double) length.micros() / Timestamps.SECOND;
  }

  /** The most seconds that adding an interval moves a time by; for a negative sign, the least. */
  private static double extreme(Interval length, double sign) {
    int clockChanges = (length.months() == 0 ? 0 : 1) + (length.days() == 0 ? 0 : 1);
    return seconds(length, sign * length.months() > 0 ? 31 : 28)
        + sign * clockChanges * CLOCK_SECONDS;
  }

  /** Where clocks change, the offset that moves the limit farthest outwards counts. */
  private static double inZone(double edge, double outwards, boolean isLocal, ZoneOffsets zone) {
    if (!(edge > SECONDS_MIN && edge < SECONDS_MAX)) {
      return Double.NaN;
    }
    long micros = (long) (edge * Timestamps.SECOND);
    return isLocal
        ? edge - zone.extremeOffsetSeconds(zone.toUtc(micros), outwards < 0)
        : edge + zone.extremeOffsetSeconds(micros, outwards > 0);
  }

  private long value(double edge) {
    boolean isUp = givesUpper();
    return switch (unit) {
      case TIME ->
          edge > SECONDS_MAX && isUp
              ? Timestamps.INFINITY
              : edge < SECONDS_MIN && !isUp
                  ? Timestamps.NEGATIVE_INFINITY
                  : whole(Math.clamp(edge, SECONDS_MIN, SECONDS_MAX) * Timestamps.SECOND);
      case DATE ->
          edge > SECONDS_MAX / DAY_SECONDS && isUp
              ? Timestamps.DATE_INFINITY
              : edge < SECONDS_MIN / DAY_SECONDS && !isUp
                  ? Timestamps.DATE_NEGATIVE_INFINITY
                  : whole(Math.clamp(edge, SECONDS_MIN / DAY_SECONDS, SECONDS_MAX / DAY_SECONDS));
      case NUMBER -> whole(edge);
      case INTERVAL, ZONE -> throw Invariant.broken("no limit in " + unit);
    };
  }

  /** The last whole number inside a limit. */
  private long whole(double edge) {
    return (long) (givesUpper() ? Math.floor(edge) : Math.ceil(edge));
  }
}

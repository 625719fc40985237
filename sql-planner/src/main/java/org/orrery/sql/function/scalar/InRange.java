package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.function.time.TimetzFunctions;

/**
 * {@code in_range(value, base, offset, sub, less)}: whether a value is at most, or at least, the
 * base plus or minus an offset. PostgreSQL's RANGE frames ask this; Orrery's compute their limits
 * instead.
 *
 * @see <a href="https://www.postgresql.org/docs/15/btree-support-funcs.html">PostgreSQL, 67.3</a>
 */
final class InRange {

  /** Compares a row's value with its base plus {@code sign} times its offset. */
  @FunctionalInterface
  private interface Order {
    int of(EvaluationContext context, Vector[] arguments, int row, int sign);
  }

  private InRange() {}

  static void bind(Bindings to) {
    bind(
        to,
        InRange::integers,
        "int8,int8,int8",
        "int4,int4,int8",
        "int4,int4,int4",
        "int4,int4,int2",
        "int2,int2,int8",
        "int2,int2,int4",
        "int2,int2,int2");
    bind(to, InRange::doubles, "float8,float8,float8", "float4,float4,float8");
    bind(to, InRange::numerics, "numeric,numeric,numeric");
    bind(
        to,
        (_, a, row, sign) ->
            Long.compare(
                Timestamps.dateToMicros(longAt(a, 0, row)),
                Timestamps.plus(
                    Timestamps.dateToMicros(longAt(a, 1, row)), interval(a, row, sign))),
        "date,date,interval");
    bind(
        to,
        (_, a, row, sign) ->
            Long.compare(
                longAt(a, 0, row), Timestamps.plus(longAt(a, 1, row), interval(a, row, sign))),
        "timestamp,timestamp,interval");
    bind(
        to,
        (context, a, row, sign) ->
            Long.compare(
                longAt(a, 0, row),
                TimeArithmetic.plus(
                    longAt(a, 1, row), interval(a, row, sign), context.format().timeZone())),
        "timestamptz,timestamptz,interval");
    bind(
        to,
        (_, a, row, sign) ->
            intervalAt(a, 0, row)
                .compareTo(TimeArithmetic.plus(intervalAt(a, 1, row), interval(a, row, sign))),
        "interval,interval,interval");
    bind(
        to,
        (_, a, row, sign) ->
            Long.compare(longAt(a, 0, row) - longAt(a, 1, row), clock(a, row, sign)),
        "time,time,interval");
    bind(
        to,
        (_, a, row, sign) -> TimetzFunctions.compare(a[0], row, a[1], row, clock(a, row, sign)),
        "timetz,timetz,interval");
  }

  private static void bind(Bindings to, Order order, String... types) {
    ScalarKernel kernel =
        Kernels.test(
            (context, a, row) -> {
              int found = order.of(context, a, row, Kernels.boolAt(a, 3, row) ? -1 : 1);
              return Kernels.boolAt(a, 4, row) ? found <= 0 : found >= 0;
            });
    for (String each : types) {
      to.scalar(kernel, "in_range(" + each + ",bool,bool)");
    }
  }

  private static void requireOffset(boolean isValid) {
    if (!isValid) {
      throw OrreryException.of(
          SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE,
          "invalid preceding or following size in window function");
    }
  }

  private static int integers(EvaluationContext context, Vector[] a, int row, int sign) {
    long offset = longAt(a, 2, row);
    requireOffset(offset >= 0);
    long base = longAt(a, 1, row);
    long limit = base + sign * offset;
    boolean hasOverflown = sign < 0 ? limit > base : limit < base;
    return hasOverflown ? -sign : Long.compare(longAt(a, 0, row), limit);
  }

  private static int doubles(EvaluationContext context, Vector[] a, int row, int sign) {
    double value = Kernels.doubleAt(a, 0, row);
    double base = Kernels.doubleAt(a, 1, row);
    double offset = Kernels.doubleAt(a, 2, row);
    requireOffset(offset >= 0);
    if (Double.isNaN(value) || Double.isNaN(base)) {
      return Double.compare(value, base);
    }
    // Infinity less infinity is no number, and then every value is in range.
    double limit = base + sign * offset;
    return value < limit ? -1 : value > limit ? 1 : 0;
  }

  private static int numerics(EvaluationContext context, Vector[] a, int row, int sign) {
    Numeric value = Kernels.numericAt(a, 0, row);
    Numeric base = Kernels.numericAt(a, 1, row);
    Numeric offset = Kernels.numericAt(a, 2, row);
    requireOffset(!offset.equals(Numeric.NAN) && Numerics.sign(offset) >= 0);
    Numeric limit = sign < 0 ? Numerics.subtract(base, offset) : Numerics.add(base, offset);
    return limit.equals(Numeric.NAN) && !base.equals(Numeric.NAN) && !value.equals(Numeric.NAN)
        ? 0
        : value.compareTo(limit);
  }

  private static Interval interval(Vector[] a, int row, int sign) {
    Interval offset = intervalAt(a, 2, row);
    requireOffset(offset.compareTo(new Interval(0, 0, 0)) >= 0);
    return sign < 0 ? Timestamps.negate(offset) : offset;
  }

  /** Days and months do not move a time of day. */
  private static long clock(Vector[] a, int row, int sign) {
    long micros = intervalAt(a, 2, row).micros();
    requireOffset(micros >= 0);
    return sign * micros;
  }
}

package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;

/**
 * {@code btree_gist}: how far two numbers or times are apart. These are the functions of the
 * operators {@code <->}, which {@code operator.tsv} names by OID.
 */
final class Distances {
  private static final Interval ZERO = new Interval(0, 0, 0);

  /** The distance to an infinite timestamp. */
  private static final Interval ENDLESS =
      new Interval(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);

  private Distances() {}

  static void declare(FunctionList list) {
    integers(list, "int2_dist", BuiltinTypes.INT2);
    integers(list, "int4_dist", BuiltinTypes.INT4);
    integers(list, "int8_dist", BuiltinTypes.INT8);
    integers(list, "oid_dist", BuiltinTypes.OID);
    integers(list, "cash_dist", BuiltinTypes.MONEY);
    SqlType date = BuiltinTypes.DATE;
    list.pure("date_dist", BuiltinTypes.INT4, Kernels.longs(Distances::days), date, date);
    floats(list, "float4_dist", BuiltinTypes.FLOAT4);
    floats(list, "float8_dist", BuiltinTypes.FLOAT8);
    spans(
        list,
        "time_dist",
        BuiltinTypes.TIME,
        (_, a, row) -> new Interval(0, 0, Math.abs(longAt(a, 0, row) - longAt(a, 1, row))));
    Kernels.RowToInterval moments = (_, a, row) -> between(longAt(a, 0, row), longAt(a, 1, row));
    spans(list, "ts_dist", BuiltinTypes.TIMESTAMP, moments);
    spans(list, "tstz_dist", BuiltinTypes.TIMESTAMPTZ, moments);
    spans(
        list,
        "interval_dist",
        INTERVAL,
        (_, a, row) -> {
          Interval span = TimeArithmetic.minus(intervalAt(a, 0, row), intervalAt(a, 1, row));
          return span.compareTo(ZERO) < 0 ? TimeArithmetic.minus(ZERO, span) : span;
        });
  }

  private static void integers(FunctionList list, String name, SqlType type) {
    ScalarKernel kernel =
        Kernels.longs(
            (a, b) -> {
              long distance = Math.max(a, b) - Math.min(a, b);
              if (distance < 0 || distance > type.integerMax()) {
                throw Errors.outOfRange(TypeNames.format(type, -1));
              }
              return distance;
            });
    list.pure(name, type, kernel, type, type);
  }

  private static void floats(FunctionList list, String name, SqlType type) {
    ScalarKernel kernel =
        Kernels.doubles(
            (a, b) -> {
              double distance = Math.abs(type == BuiltinTypes.FLOAT4 ? (float) (a - b) : a - b);
              if (Double.isInfinite(distance) && Double.isFinite(a) && Double.isFinite(b)) {
                throw Errors.floatOverflow();
              }
              return distance;
            });
    list.pure(name, type, kernel, type, type);
  }

  private static void spans(
      FunctionList list, String name, SqlType type, Kernels.RowToInterval distance) {
    list.pure(name, INTERVAL, Kernels.toInterval(distance), type, type);
  }

  private static long days(long a, long b) {
    if (Math.max(a, b) == Timestamps.DATE_INFINITY
        || Math.min(a, b) == Timestamps.DATE_NEGATIVE_INFINITY) {
      throw OrreryException.of(SqlState.DATETIME_FIELD_OVERFLOW, "cannot subtract infinite dates");
    }
    return Math.abs(a - b);
  }

  private static Interval between(long a, long b) {
    if (!Timestamps.isFinite(a) || !Timestamps.isFinite(b)) {
      return ENDLESS;
    }
    long micros = Math.max(a, b) - Math.min(a, b);
    return new Interval(
        0,
        (int) Long.divideUnsigned(micros, Timestamps.DAY),
        Long.remainderUnsigned(micros, Timestamps.DAY));
  }
}

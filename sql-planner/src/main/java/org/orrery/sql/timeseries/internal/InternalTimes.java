package org.orrery.sql.timeseries.internal;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.DATE;
import static org.orrery.data.type.BuiltinTypes.INT2;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.REGTYPE;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMP;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/** From and to the numbers that TimescaleDB's catalog has for times and widths. */
final class InternalTimes {

  private static final int MONTHS_PER_YEAR = 12;
  private static final int DAYS_PER_MONTH = 30;
  private static final long MICROS_PER_YEAR = 365 * Timestamps.DAY + Timestamps.DAY / 4;

  private InternalTimes() {}

  static void declare(FunctionList list) {
    list.scalar(
        "to_interval",
        List.of(required("unixtime_us", INT8)),
        INTERVAL,
        Volatility.IMMUTABLE,
        (_, a, _) ->
            a[0] instanceof Long micros
                ? new Interval(0, (int) (micros / Timestamps.DAY), micros % Timestamps.DAY)
                : null);
    list.scalar(
        "interval_to_usec",
        List.of(required("chunk_interval", INTERVAL)),
        INT8,
        Volatility.IMMUTABLE,
        (_, a, _) -> a[0] instanceof Interval width ? (Object) micros(width) : null);
    list.scalar(
        "time_to_internal",
        List.of(required("time_val", ANYELEMENT)),
        INT8,
        Volatility.IMMUTABLE,
        (_, a, types) ->
            a[0] == null
                ? null
                : (Object) InternalTime.of(checked(BuiltInBodies.seen(types[0])), (Long) a[0]));
    list.scalar(
        "range_value_to_pretty",
        List.of(required("time_value", INT8), required("column_type", REGTYPE)),
        TEXT,
        Volatility.STABLE,
        InternalTimes::pretty);
    list.scalar(
        "get_internal_time_min",
        List.of(required("column_type", REGTYPE)),
        INT8,
        Volatility.IMMUTABLE,
        (_, a, _) -> a[0] == null ? null : (Object) least(type(a[0])));
    list.scalar(
        "get_internal_time_max",
        List.of(required("column_type", REGTYPE)),
        INT8,
        Volatility.IMMUTABLE,
        (_, a, _) -> a[0] == null ? null : (Object) greatest(type(a[0])));
  }

  /** As {@code extract(epoch from …)} has it: a month is 30 days, a year 365.25. */
  private static long micros(Interval width) {
    return width.months() / MONTHS_PER_YEAR * MICROS_PER_YEAR
        + (width.months() % MONTHS_PER_YEAR * (long) DAYS_PER_MONTH + width.days()) * Timestamps.DAY
        + width.micros();
  }

  private static SqlType checked(SqlType type) {
    if (!type.isInteger() && type != DATE && type != TIMESTAMP && type != TIMESTAMPTZ) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "unknown time type \"%s\"",
          TypeNames.format(type, Typmods.NONE));
    }
    return type;
  }

  private static SqlType type(Object oid) {
    SqlType type = BuiltinTypes.find(((Long) oid).intValue());
    if (type == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "unknown time type");
    }
    return checked(type);
  }

  private static long least(SqlType type) {
    return type.isInteger() ? type == INT8 ? Long.MIN_VALUE : -greatest(type) - 1 : Timestamps.MIN;
  }

  private static long greatest(SqlType type) {
    if (type == INT2) {
      return Short.MAX_VALUE;
    }
    return type == INT4
        ? Integer.MAX_VALUE
        : type == INT8 ? Long.MAX_VALUE : Timestamps.INFINITY - 1;
  }

  /** The bound of a range as people read it. */
  private static @Nullable Object pretty(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    if (!(a[0] instanceof Long value) || a[1] == null) {
      return null;
    }
    SqlType type = type(a[1]);
    Vector vector = Vector.of(type.kind(), InternalTime.physical(type, value));
    var text = new ByteSink(32);
    type.codec().formatText(vector, 0, context.format(), text);
    return text.toByteArray();
  }
}

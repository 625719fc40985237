package org.orrery.sql.timeseries.hypertable;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ObjectNumbers;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;

/**
 * A dimension as it is asked for.
 *
 * @param isSpace whether it is by hash
 * @param partitions parts of a dimension by hash; 0 for one by range
 * @param interval width of ranges, of {@code intervalType}; null for the default
 * @param function the partitioning function's name with its schema; null for none
 * @param id the number that a dump knows it by; 0 for the next one
 */
record DimensionRequest(
    String column,
    boolean isSpace,
    long partitions,
    @Nullable Object interval,
    SqlType intervalType,
    @Nullable String function,
    int id) {

  static DimensionRequest byHash(String column, long partitions, @Nullable String function) {
    return new DimensionRequest(column, true, partitions, null, BuiltinTypes.INT8, function, 0);
  }

  static DimensionRequest byRange(
      String column, @Nullable Object interval, SqlType intervalType, @Nullable String function) {
    return new DimensionRequest(column, false, 0, interval, intervalType, function, 0);
  }

  /** A copy that asks for a certain number. */
  DimensionRequest numbered(int number) {
    return new DimensionRequest(
        column, isSpace, partitions, interval, intervalType, function, number);
  }

  /** The width of ranges to store, for values of a type. */
  long width(EvaluationContext context, SqlType type) {
    // The chunks of a continuous aggregate may be wider than its type, which only a dump can ask
    // for.
    SqlType limit = id != 0 && type.isInteger() ? BuiltinTypes.INT8 : type;
    return TimeDimension.interval(context, limit, interval, intervalType);
  }

  /** The new dimension's number. */
  int takeId(SessionAccess session) {
    return id != 0
        ? id
        : ObjectNumbers.next(
            session.catalog(), session.tables().sequences(), ObjectNumbers.DIMENSION);
  }
}

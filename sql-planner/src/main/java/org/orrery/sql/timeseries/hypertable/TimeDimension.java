package org.orrery.sql.timeseries.hypertable;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.Interval;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;
import org.orrery.sql.function.time.TimeArithmetic;

/** Rules of the time column's type: intervals, bounds and units. */
public final class TimeDimension {

  private static final long DEFAULT_MICROS = 7 * Dates.MICROS_PER_DAY;
  private static final String DEFAULT_SETTING = "timescaledb.default_chunk_time_interval";

  private TimeDimension() {}

  static void checkType(SqlType type, String column) {
    if (!type.isInteger() && !type.isPointInTime()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "invalid type for dimension \"%s\"", column)
          .withHint("Use an integer, timestamp, or date type.");
    }
  }

  /** The chunk interval to store, from its text: a number or an interval. */
  public static long interval(EvaluationContext context, SqlType type, String text) {
    var given = new DimensionInfo(true, "", text, null);
    return interval(context, type, given.value(), given.valueType());
  }

  /** Whether the text of a chunk interval says none. */
  public static boolean isZero(String text) {
    Object value = new DimensionInfo(true, "", text, null).value();
    return value instanceof Long number ? number == 0 : new Interval(0, 0, 0).equals(value);
  }

  /** Whether a time column of a type can have another with chunks of the same width. */
  public static boolean isConvertible(SqlType from, SqlType to, long interval) {
    return from.isInteger()
        ? to.isInteger() && interval <= to.integerMax()
        : to.isPointInTime() && (to != BuiltinTypes.DATE || interval % Dates.MICROS_PER_DAY == 0);
  }

  private static String name(SqlType type) {
    return TypeNames.format(type, Typmods.NONE);
  }

  /**
   * The chunk interval to store: µs for times, else the integer's unit.
   *
   * @param value an Interval, a Long, or null for the default
   */
  static long interval(
      EvaluationContext context, SqlType type, @Nullable Object value, SqlType valueType) {
    if (value == null) {
      return missing(context, type);
    }
    long interval;
    if (value instanceof Interval given && type.isPointInTime()) {
      interval = given.clampedMicros();
      if (interval == Long.MAX_VALUE) {
        throw outOfRange(type);
      }
    } else if (value instanceof Long given && valueType.isInteger()) {
      interval = given;
      if (type.isPointInTime() && interval > 0 && interval < Dates.MICROS_PER_SECOND) {
        context.notice(
            Notice.warning(
                    SqlState.AMBIGUOUS_PARAMETER, "unexpected interval: smaller than one second")
                .withHint("The interval is specified in microseconds."));
      }
    } else {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid interval type for %s dimension",
              name(type))
          .withHint(
              type.isPointInTime()
                  ? "Use an interval of type integer or interval."
                  : "Use an interval of type integer.");
    }
    if (interval < 1 || interval > type.integerMax()) {
      throw outOfRange(type);
    }
    if (type == BuiltinTypes.DATE) {
      // A date's chunks hold whole days.
      long days = Math.ceilDiv(interval, Dates.MICROS_PER_DAY);
      return Math.min(days, Long.MAX_VALUE / Dates.MICROS_PER_DAY) * Dates.MICROS_PER_DAY;
    }
    return interval;
  }

  private static OrreryException outOfRange(SqlType type) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE,
        "invalid interval: must be between 1 and %d",
        type.integerMax());
  }

  /** The default, which a setting may say for times. */
  private static long missing(EvaluationContext context, SqlType type) {
    if (!type.isPointInTime()) {
      return type == BuiltinTypes.INT2 ? 10_000 : type == BuiltinTypes.INT4 ? 100_000 : 1_000_000;
    }
    String set = context.session(SessionSettings.class).text(DEFAULT_SETTING);
    return set.isBlank() ? DEFAULT_MICROS : interval(context, type, set);
  }

  /**
   * A bound of show_chunks or drop_chunks in the physical unit of the time column.
   *
   * @param value the argument
   * @param argument its type
   */
  public static long bound(
      EvaluationContext context, SqlType type, @Nullable Object value, SqlType argument) {
    if (value instanceof byte[] && argument == BuiltinTypes.UNKNOWN) {
      return WindowBound.of(context, type, value, argument, 0);
    }
    if (value instanceof Interval interval && type.isPointInTime()) {
      Interval back = Timestamps.negate(interval);
      long micros =
          TimeArithmetic.plus(context.transactionMicros(), back, context.format().timeZone());
      if (type != BuiltinTypes.TIMESTAMPTZ) {
        micros = Zones.toLocal(micros, context.format().timeZone());
      }
      return type == BuiltinTypes.DATE ? Math.floorDiv(micros, Dates.MICROS_PER_DAY) : micros;
    }
    if (value instanceof Long number) {
      if (argument == type || (argument.isInteger() && type.isInteger())) {
        return number;
      }
      if (argument == BuiltinTypes.DATE && type.isPointInTime()) {
        return Timestamps.dateToMicrosClamped(number);
      }
      boolean isCoercible = argument == BuiltinTypes.TIMESTAMP && type == BuiltinTypes.TIMESTAMPTZ;
      if (isCoercible) {
        return number;
      }
    }
    throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "invalid time argument type \"%s\"", name(argument))
        .withHint("Try casting the argument to \"" + name(type) + "\".");
  }

  /** A bound on the creation of chunks, µs. */
  public static long creationBound(
      EvaluationContext context, @Nullable Object value, SqlType argument) {
    return bound(context, BuiltinTypes.TIMESTAMPTZ, value, argument);
  }
}

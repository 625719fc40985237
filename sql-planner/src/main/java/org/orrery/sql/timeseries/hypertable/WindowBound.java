package org.orrery.sql.timeseries.hypertable;

import java.nio.charset.StandardCharsets;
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
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Timestamps;

/** Reads a limit of a refresh window, which may be of any type that says a time. */
public final class WindowBound {

  private WindowBound() {}

  /**
   * A limit in the physical unit of a time column.
   *
   * @param value the argument; null for no limit
   * @param type its type
   * @param none what stands for no limit
   * @throws OrreryException {@code 22023} when its type says no such time; what parsing it throws
   */
  public static long of(
      EvaluationContext context, SqlType time, @Nullable Object value, SqlType type, long none) {
    if (value == null) {
      return none;
    }
    if (value instanceof Interval interval && !time.isInteger()) {
      return TimeDimension.bound(context, time, interval, type);
    }
    boolean isText = type == BuiltinTypes.TEXT || type == BuiltinTypes.UNKNOWN;
    boolean isAlike = time.isInteger() ? type.isInteger() : type.isPointInTime();
    boolean isRight = isText || isAlike;
    if (!isRight) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid time argument type \"%s\"",
              TypeNames.format(type, Typmods.NONE))
          .withHint(
              "Try casting the argument to \"" + TypeNames.format(time, Typmods.NONE) + "\".");
    }
    if (value instanceof Long number && type == time) {
      return limited(time, number);
    }
    return limited(time, parsed(context, time, text(context, value, type)));
  }

  /** Infinities of a type as no limit. */
  private static long limited(SqlType time, long value) {
    if (time == BuiltinTypes.DATE && !Timestamps.isFiniteDate(value)) {
      return value < 0 ? InternalTime.MIN : InternalTime.MAX;
    }
    return value;
  }

  private static byte[] text(EvaluationContext context, Object value, SqlType type) {
    if (value instanceof byte[] bytes) {
      return bytes;
    }
    Vector vector = Vector.of(type.kind(), value);
    var sink = new ByteSink(32);
    // Other styles do not read back as they are written.
    type.codec().formatText(vector, 0, context.format().inIso(), sink);
    return sink.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static long parsed(EvaluationContext context, SqlType time, byte[] text) {
    Vector vector = Vector.allocate(time.kind(), 1);
    time.codec().parseText(text, 0, text.length, -1, context.format(), vector, 0);
    if (vector.get(0) instanceof Long number) {
      return number;
    }
    throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid time argument");
  }
}

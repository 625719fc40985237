package org.orrery.sql.exec.window;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowFrame.Unit;

/** The offsets of a frame's bounds, which are evaluated once for all rows. */
record FrameOffsets(long start, long end) {
  private static final Interval NONE = new Interval(0, 0, 0);

  static FrameOffsets of(WindowFrame<Expr> frame, ExpressionCompiler expressions) {
    return new FrameOffsets(
        offset(frame.start().offset(), frame.unit(), "starting", expressions),
        offset(frame.end().offset(), frame.unit(), "ending", expressions));
  }

  /** A number of rows or groups; of a distance between values only that it is none below zero. */
  private static long offset(
      @Nullable Expr expression, Unit unit, String side, ExpressionCompiler expressions) {
    if (expression == null) {
      return 0;
    }
    Object value = expressions.valueOf(expression);
    if (value == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "frame %s offset must not be null", side);
    }
    return switch (value) {
      case Long offset when offset >= 0 -> offset;
      case Long _ when unit != Unit.RANGE ->
          throw OrreryException.of(
              SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE,
              "frame %s offset must not be negative",
              side);
      case Double distance when distance >= 0 -> 0;
      case Numeric distance
          when distance.compareTo(Numeric.ZERO) >= 0 && !distance.equals(Numeric.NAN) ->
          0;
      case Interval distance when distance.compareTo(NONE) >= 0 -> 0;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE,
              "invalid preceding or following size in window function");
    };
  }
}

package org.orrery.sql.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.function.WindowFunction;

/** The window functions that give a value of another row of the partition or frame. */
final class WindowValues implements WindowEvaluator {
  private final WindowFunction function;
  private final List<Integer> arguments;
  private final @Nullable FrameBounds frame;
  private final WindowRows rows;
  private final ChosenRows chosen;

  /** {@code frame} is null for LAG and LEAD. */
  WindowValues(
      WindowFunction function, WindowCall call, @Nullable FrameBounds frame, WindowRows rows) {
    this.function = function;
    this.arguments = call.arguments();
    this.frame = frame;
    this.rows = rows;
    this.chosen = new ChosenRows(rows);
  }

  @Override
  public void evaluate(Vector target) {
    LongVector numbers = arguments.size() > 1 ? (LongVector) rows.page()[arguments.get(1)] : null;
    int[] sources = chosen.rows();
    if (frame == null) {
      shift(numbers, function == WindowFunction.LAG ? -1 : 1, sources);
    } else {
      frame.find();
      for (int i = 0; i < rows.count(); i++) {
        sources[i] = inFrame(frame, numbers, i);
      }
    }
    chosen.copy(arguments.getFirst(), target);
    if (numbers != null && arguments.size() > 2) {
      Vector defaults = rows.page()[arguments.get(2)];
      for (int i = 0; i < rows.count(); i++) {
        if (sources[i] == ChosenRows.NONE && !numbers.isNull(i)) {
          target.copyFrom(defaults, i, i);
        }
      }
    }
  }

  private void shift(@Nullable LongVector distances, long direction, int[] sources) {
    int[] starts = rows.partitionStarts();
    int[] ends = rows.partitionEnds();
    for (int i = 0; i < rows.count(); i++) {
      long source = rows.first() + i + direction * (distances == null ? 1 : distances.getLong(i));
      boolean exists =
          source >= starts[i] && source < ends[i] && (distances == null || !distances.isNull(i));
      sources[i] = exists ? (int) source : ChosenRows.NONE;
    }
  }

  /** The row of a position's frame whose value is wanted. */
  private int inFrame(FrameBounds bounds, @Nullable LongVector numbers, int position) {
    if (numbers != null && numbers.isNull(position)) {
      return ChosenRows.NONE;
    }
    long skipped = numbers == null ? 0 : numbers.getLong(position) - 1;
    if (skipped < 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE_FUNCTION,
          "argument of nth_value must be greater than zero");
    }
    int count = bounds.cut(position);
    if (function == WindowFunction.LAST_VALUE) {
      return count == 0 ? ChosenRows.NONE : bounds.partEnd(count - 1) - 1;
    }
    for (int part = 0; part < count; part++) {
      int length = bounds.partEnd(part) - bounds.partStart(part);
      if (skipped < length) {
        return bounds.partStart(part) + (int) skipped;
      }
      skipped -= length;
    }
    return ChosenRows.NONE;
  }
}

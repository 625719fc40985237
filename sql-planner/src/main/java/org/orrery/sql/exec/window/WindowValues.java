package org.orrery.sql.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.WindowFunction;

/** The window functions that give a value of another row of the partition or frame. */
final class WindowValues implements WindowEvaluator {
  private final WindowFunction function;
  private final List<Integer> arguments;
  private final @Nullable FrameBounds frame;
  private final WindowRows rows;

  /** By position, the row whose value is the result. */
  private final int[] sources;

  /** {@code frame} is null for LAG and LEAD. */
  WindowValues(
      WindowFunction function, WindowCall call, @Nullable FrameBounds frame, WindowRows rows) {
    this.function = function;
    this.arguments = call.arguments();
    this.frame = frame;
    this.rows = rows;
    this.sources = new int[rows.pageRowsMax()];
  }

  @Override
  public void evaluate(Vector target) {
    LongVector numbers = arguments.size() > 1 ? (LongVector) rows.page()[arguments.get(1)] : null;

    if (frame == null) {
      shift(numbers, function == WindowFunction.LAG ? -1 : 1);
    } else {
      frame.find();
      for (int i = 0; i < rows.count(); i++) {
        sources[i] = inFrame(frame, numbers, i);
      }
    }
    rows.store().gather(arguments.getFirst(), sources, 0, rows.count(), target);
    if (numbers != null && arguments.size() > 2) {
      Vector defaults = rows.page()[arguments.get(2)];
      for (int i = 0; i < rows.count(); i++) {
        if (sources[i] == RowStore.NO_ROW && !numbers.isNull(i)) {
          target.copyFrom(defaults, i, i);
        }
      }
    }
  }

  private void shift(@Nullable LongVector distances, long direction) {
    int[] starts = rows.partitionStarts();
    int[] ends = rows.partitionEnds();
    for (int i = 0; i < rows.count(); i++) {
      long source = rows.first() + i + direction * (distances == null ? 1 : distances.getLong(i));
      boolean exists =
          source >= starts[i] && source < ends[i] && (distances == null || !distances.isNull(i));
      sources[i] = exists ? (int) source : RowStore.NO_ROW;
    }
  }

  /** The row of a position's frame whose value is wanted. */
  private int inFrame(FrameBounds bounds, @Nullable LongVector numbers, int position) {
    if (numbers != null && numbers.isNull(position)) {
      return RowStore.NO_ROW;
    }
    long skipped = numbers == null ? 0 : numbers.getLong(position) - 1;
    if (skipped < 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE_FUNCTION,
          "argument of nth_value must be greater than zero");
    }
    int count = bounds.cut(position);
    if (function == WindowFunction.LAST_VALUE) {
      return count == 0 ? RowStore.NO_ROW : bounds.partEnd(count - 1) - 1;
    }
    for (int part = 0; part < count; part++) {
      int length = bounds.partEnd(part) - bounds.partStart(part);
      if (skipped < length) {
        return bounds.partStart(part) + (int) skipped;
      }
      skipped -= length;
    }
    return RowStore.NO_ROW;
  }
}

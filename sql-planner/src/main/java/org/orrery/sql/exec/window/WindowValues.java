package org.orrery.sql.exec.window;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.WindowFunction;

/** The window functions that give a value of another row of the partition or frame. */
final class WindowValues implements WindowEvaluator {

  private static final int NO_ROW = -1;

  private final WindowFunction function;
  private final List<Integer> arguments;
  private final FrameBounds frame;

  WindowValues(WindowFunction function, WindowCall call, FrameBounds frame) {
    this.function = function;
    this.arguments = call.arguments();
    this.frame = frame;
  }

  @Override
  public void evaluate(WindowRows rows, int partition, WindowColumn target) {
    for (int row = rows.partitionStart(partition); row < rows.partitionEnd(partition); row++) {
      Vector vector = target.of(row);
      int position = RowStore.positionOf(row);
      switch (function) {
        case LAG -> shifted(rows, partition, row, -1, vector, position);
        case LEAD -> shifted(rows, partition, row, 1, vector, position);
        default -> {
          int source = inFrame(rows, partition, row);
          if (source == NO_ROW) {
            vector.setNull(position);
          } else {
            rows.copy(arguments.getFirst(), source, vector, position);
          }
        }
      }
    }
  }

  private void shifted(
      WindowRows rows, int partition, int row, int direction, Vector target, int position) {
    long distance = 1;
    if (arguments.size() > 1) {
      Vector distances = rows.store().columnOf(row, arguments.get(1));
      if (distances.isNull(position)) {
        target.setNull(position);
        return;
      }
      distance = ((LongVector) distances).getLong(position);
    }
    long source = row + direction * distance;
    if (source >= rows.partitionStart(partition) && source < rows.partitionEnd(partition)) {
      rows.copy(arguments.getFirst(), (int) source, target, position);
    } else if (arguments.size() > 2) {
      rows.copy(arguments.get(2), row, target, position);
    } else {
      target.setNull(position);
    }
  }

  /** The row of the frame whose value is wanted. */
  private int inFrame(WindowRows rows, int partition, int row) {
    long place = function == WindowFunction.NTH_VALUE ? place(rows, row) : 0;
    int[] found = {NO_ROW};
    long[] left = {place};
    frame.forEach(
        rows,
        partition,
        row,
        (start, end) -> {
          if (function == WindowFunction.LAST_VALUE) {
            found[0] = end - 1;
          } else if (found[0] == NO_ROW && left[0] >= 0) {
            found[0] = left[0] < end - start ? start + (int) left[0] : NO_ROW;
            left[0] -= end - start;
          }
        });
    return found[0];
  }

  /** Which row of the frame nth_value asks for, from 0; -1 for none. */
  private long place(WindowRows rows, int row) {
    Vector numbers = rows.store().columnOf(row, arguments.get(1));
    int position = RowStore.positionOf(row);
    if (numbers.isNull(position)) {
      return NO_ROW;
    }
    long number = ((LongVector) numbers).getLong(position);
    if (number <= 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE_FUNCTION,
          "argument of nth_value must be greater than zero");
    }
    return number - 1;
  }
}

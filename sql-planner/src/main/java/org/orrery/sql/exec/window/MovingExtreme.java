package org.orrery.sql.exec.window;

import java.util.Arrays;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.Extreme;

/**
 * {@code min} or {@code max} over frames that move, at a cost that does not grow with their width.
 * A queue holds the rows of the frame that no later one replaces, so its first is the result.
 */
final class MovingExtreme implements WindowEvaluator {

  private final Extreme extreme;
  private final int argument;
  private final int filter;
  private final FrameBounds frame;
  private final ExecutionContext context;
  private int[] queue = new int[16];
  private int head;
  private int tail;

  MovingExtreme(Extreme extreme, WindowCall call, FrameBounds frame, ExecutionContext context) {
    this.extreme = extreme;
    this.argument = call.arguments().getFirst();
    this.filter = call.filter();
    this.frame = frame;
    this.context = context;
  }

  @Override
  public void evaluate(WindowRows rows, int partition, WindowColumn target) {
    int from = Integer.MAX_VALUE;
    int to = 0;
    for (int row = rows.partitionStart(partition); row < rows.partitionEnd(partition); row++) {
      context.checkCancelled();
      int start = frame.start(rows, partition, row);
      int end = Math.max(start, frame.end(rows, partition, row));
      // A frame of days or months can move back.
      if (start < from || end < to) {
        head = tail;
        to = start;
      }
      while (head < tail && queue[head] < start) {
        head++;
      }
      for (int next = Math.max(start, to); next < end; next++) {
        add(rows.store(), next);
      }
      from = start;
      to = end;
      if (head == tail) {
        target.of(row).setNull(RowStore.positionOf(row));
      } else {
        rows.copy(argument, queue[head], target.of(row), RowStore.positionOf(row));
      }
    }
  }

  private void add(RowStore store, int row) {
    Vector[] page = store.pageOf(row);
    int position = RowStore.positionOf(row);
    boolean isAdmitted =
        filter < 0
            || (!page[filter].isNull(position)
                && ((LongVector) page[filter]).getLong(position) != 0);
    if (!isAdmitted || page[argument].isNull(position)) {
      return;
    }
    for (; head < tail; tail--) {
      int last = queue[tail - 1];
      if (!extreme.replaces(
          page[argument], position, store.columnOf(last, argument), RowStore.positionOf(last))) {
        break;
      }
    }
    if (tail == queue.length) {
      makeRoom();
    }
    queue[tail++] = row;
  }

  private void makeRoom() {
    int count = tail - head;
    System.arraycopy(queue, head, queue, 0, count);
    head = 0;
    tail = count;
    if (count > queue.length / 2) {
      queue = HeapGuard.allocate(2L * Integer.BYTES * count, () -> Arrays.copyOf(queue, 2 * count));
    }
  }
}

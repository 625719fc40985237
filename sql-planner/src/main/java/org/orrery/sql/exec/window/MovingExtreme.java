package org.orrery.sql.exec.window;

import java.util.Arrays;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.Extreme;

/**
 * {@code min} or {@code max} over frames that move or grow, at a cost that does not grow with their
 * width. A queue holds the rows of the frame that no later one replaces, so its first is the
 * result.
 */
final class MovingExtreme implements WindowEvaluator {

  private final Extreme extreme;
  private final int argument;
  private final int filter;
  private final FrameBounds frame;

  /** Whether the first of the queue stays, so that no other need wait. */
  private final boolean onlyGrows;

  private final WindowRows rows;
  private final ExecutionContext context;

  /** By position, the row whose value is the result. */
  private final int[] sources;

  private final PageCursor entering;
  private final PageCursor queued;
  private int[] queue = new int[16];
  private int head;
  private int tail;

  /** The frame of the row before. */
  private int from;

  private int to;

  MovingExtreme(
      Extreme extreme,
      WindowCall call,
      FrameBounds frame,
      WindowRows rows,
      ExecutionContext context) {
    this.extreme = extreme;
    this.argument = call.arguments().getFirst();
    this.filter = call.filter();
    this.frame = frame;
    this.onlyGrows = frame.onlyGrows();
    this.rows = rows;
    this.context = context;
    this.sources = new int[rows.pageRowsMax()];
    this.entering = new PageCursor(rows.store());
    this.queued = new PageCursor(rows.store());
  }

  @Override
  public void evaluate(Vector target) {
    frame.find();
    for (int i = 0; i < rows.count(); i++) {
      int start = frame.starts()[i];
      int end = frame.ends()[i];
      // A frame of days or months can move back.
      if (start < from || end < to) {
        context.checkCancelled();
        head = tail;
        to = start;
      }
      while (head < tail && queue[head] < start) {
        head++;
      }
      for (int next = Math.max(start, to); next < end; next++) {
        add(next);
      }
      from = start;
      to = end;
      sources[i] = head == tail ? RowStore.NO_ROW : queue[head];
    }
    rows.store().gather(argument, sources, 0, rows.count(), target);
  }

  private void add(int row) {
    Vector[] page = entering.pageOf(row);
    int position = RowStore.positionOf(row);
    if (!FrameState.isAdmitted(page, filter, position) || page[argument].isNull(position)) {
      return;
    }
    for (; head < tail; tail--) {
      int last = queue[tail - 1];
      if (!extreme.replaces(
          page[argument], position, queued.pageOf(last)[argument], RowStore.positionOf(last))) {
        break;
      }
    }
    if (head < tail && onlyGrows) {
      return;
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

package org.orrery.sql.exec.window;

import java.util.List;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame.BoundKind;
import org.orrery.sql.exec.plan.WindowFrame.Unit;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.ValueOrder;

/** Where the frames of a call begin, or where they end. An end is the row after the last. */
final class FrameEdge {
  private final Unit unit;
  private final BoundKind kind;
  private final boolean isStart;

  /** Rows or groups from the current one; negative before it. */
  private final long distance;

  private final List<Integer> limits;
  private final List<SortKey> keys;
  private final WindowRows rows;
  private final PageCursor compared;

  /** The edge of the row before. */
  private int last;

  /** For GROUPS: how far beyond it that edge would lie if the partition had no ends. */
  private long groupsAhead;

  FrameEdge(WindowCall call, boolean isStart, long offset, List<SortKey> keys, WindowRows rows) {
    this.unit = call.frame().unit();
    this.kind = (isStart ? call.frame().start() : call.frame().end()).kind();
    this.isStart = isStart;
    this.distance =
        Math.min(offset, Integer.MAX_VALUE) * (kind == BoundKind.OFFSET_PRECEDING ? -1 : 1);
    this.limits = call.limits();
    this.keys = keys;
    this.rows = rows;
    this.compared = new PageCursor(rows.store());
  }

  /** Whether the edge is always that of the partition. */
  boolean isOfPartition() {
    return kind == BoundKind.UNBOUNDED_PRECEDING
        || kind == BoundKind.UNBOUNDED_FOLLOWING
        || (kind == BoundKind.CURRENT_ROW && unit != Unit.ROWS && keys.isEmpty());
  }

  /** Sets the edge for each position of the current page. */
  void find(int[] edges) {
    int count = rows.count();
    if (isOfPartition()) {
      System.arraycopy(isStart ? rows.partitionStarts() : rows.partitionEnds(), 0, edges, 0, count);
    } else if (unit == Unit.ROWS) {
      byRows(edges);
    } else if (kind == BoundKind.CURRENT_ROW) {
      System.arraycopy(peers(), 0, edges, 0, count);
    } else if (unit == Unit.GROUPS) {
      byGroups(edges);
    } else {
      byValues(edges);
    }
  }

  private int[] peers() {
    return isStart ? rows.peerStarts() : rows.peerEnds();
  }

  private void byRows(int[] edges) {
    int[] starts = rows.partitionStarts();
    int[] ends = rows.partitionEnds();
    long first = rows.first() + distance + (isStart ? 0 : 1);
    for (int i = 0; i < rows.count(); i++) {
      edges[i] = (int) Math.max(starts[i], Math.min(ends[i], first + i));
    }
  }

  /** An end is where the next group begins. */
  private void byGroups(int[] edges) {
    int[] peerStarts = rows.peerStarts();
    for (int i = 0; i < rows.count(); i++) {
      if (peerStarts[i] == rows.first() + i) {
        groupsAhead++;
        if (rows.partitionStarts()[i] == rows.first() + i) {
          last = rows.first() + i;
          groupsAhead = distance + (isStart ? 0 : 1);
        }
        for (; groupsAhead > 0 && last < rows.partitionEnds()[i]; groupsAhead--) {
          last = rows.peerEnd(last);
        }
      }
      edges[i] = last;
    }
  }

  /**
   * By the value of {@link WindowCall#limits}: a start is the first row at it or behind it, an end
   * the first behind it. A row without value has its peers.
   */
  private void byValues(int[] edges) {
    int column = limits.getFirst();
    SortKey key = keys.getFirst();
    ValueOrder order = ValueOrder.of(rows.store().types().get(column), key.lessThan());
    Vector own = rows.page()[column];
    Vector limit = rows.page()[limits.get(isStart ? 1 : 2)];
    for (int i = 0; i < rows.count(); i++) {
      edges[i] = own.isNull(i) ? peers()[i] : search(column, key, order, limit, i);
    }
  }

  /** Begins at the last answer, with steps that double until they are past the limit. */
  private int search(int column, SortKey key, ValueOrder order, Vector limit, int position) {
    int low = rows.partitionStarts()[position];
    int high = rows.partitionEnds()[position];
    long probe = Math.max(low, Math.min(last, high - 1));
    for (long step = 1; low < high; step *= 2) {
      int row = probe >= low && probe < high ? (int) probe : (low + high) >>> 1;
      Vector values = compared.pageOf(row)[column];
      int at = RowStore.positionOf(row);
      boolean isPast = !key.nullsFirst();
      if (!values.isNull(at)) {
        int sign = order.compare(values, at, limit, position);
        isPast = sign == 0 ? isStart : (sign < 0) == key.isDescending();
      }
      low = isPast ? low : row + 1;
      high = isPast ? row : high;
      probe = isPast ? row - step : row + step;
    }
    last = low;
    return low;
  }
}

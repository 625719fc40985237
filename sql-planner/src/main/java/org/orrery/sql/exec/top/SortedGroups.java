package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.kernel.RadixSort;

/**
 * {@link KeyGroups} that are sorted by a column of integers or times, which the row around bounds.
 * A group is sorted when it is first asked for. Without such bounds, each keeps its order.
 */
public final class SortedGroups {
  private final KeyGroups groups;
  private final RowStore rows;

  private final OuterBounds bounds;
  private final List<Bound> edges;

  /** All bits for a descending order, else none. */
  private final long flipped;

  /** The column's value, with these bits flipped, for each place in the groups' order. */
  private final long[] ranks;

  /** The column's values in each page of the rows. */
  private final long[][] pages;

  private final BitSet sortedGroups = new BitSet();
  private final RadixSort sort;

  /** The places of the present rows. */
  private int from;

  private int to;

  /**
   * Groups the rows that any edge may admit.
   *
   * @param order the order of rows that are equal in the column; it is written over
   */
  SortedGroups(
      RowStore rows,
      int[] order,
      int column,
      boolean isDescending,
      OuterBounds bounds,
      Operators factory) {
    this.rows = rows;

    this.bounds = bounds;
    this.edges = bounds.edges(column);
    this.flipped = isDescending ? -1 : 0;
    int count = 0;
    for (int row : order) {
      if (edges.isEmpty() || !rows.columnOf(row, column).isNull(RowStore.positionOf(row))) {
        order[count++] = row;
      }
    }
    this.groups =
        new KeyGroups(
            rows, count == order.length ? order : Arrays.copyOf(order, count), bounds, factory);
    this.ranks = new long[edges.isEmpty() ? 0 : count];
    this.pages = new long[edges.isEmpty() ? 0 : Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX)][];
    Arrays.setAll(pages, page -> ((LongVector) rows.column(page, column)).values());
    this.sort = new RadixSort(groups.order(), ranks);
  }

  KeyGroups groups() {
    return groups;
  }

  /** Makes all rows of a group the present ones. */
  void turnTo(int group) {
    from = groups.start(group);
    to = groups.end(group);
    if (!edges.isEmpty() && from < to && !sortedGroups.get(group)) {
      int[] order = groups.order();
      for (int i = from; i < to; i++) {
        ranks[i] = pages[order[i] / Batch.ROWS_MAX][RowStore.positionOf(order[i])] ^ flipped;
      }
      sort.sort(from, to);
      sortedGroups.set(group);
    }
  }

  /** Leaves the present rows that an edge admits with this value. */
  void narrow(int edge, long value) {
    Comparison comparison = edges.get(edge).comparison();
    boolean isHigh = comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
    boolean isOpen = comparison == Comparison.LESS || comparison == Comparison.GREATER;
    if (isHigh == (flipped == 0)) {
      to = place(value ^ flipped, !isOpen);
    } else {
      from = place(value ^ flipped, isOpen);
    }
  }

  /** The first of the present places whose rank is not less than a rank, or is greater. */
  private int place(long rank, boolean isBehind) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ranks[middle] < rank || (isBehind && ranks[middle] == rank)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  int from() {
    return from;
  }

  int to() {
    return to;
  }

  public RowStore rows() {
    return rows;
  }

  /** The row at each place. */
  public int[] order() {
    return groups.order();
  }

  /** What the row around says: the values of the keys, then those of the edges. */
  public List<Expr> asked() {
    return Stream.concat(bounds.keyBounds().stream(), edges.stream()).map(Bound::value).toList();
  }

  /**
   * Sets the places for many rows around. A batch without a selection has what they have {@link
   * #asked}.
   */
  public void find(Batch asked, int[] starts, int[] ends) {
    int keyCount = bounds.keyColumns().size();
    int[] found = groups.find(Arrays.copyOf(asked.columns(), keyCount), asked.size());
    for (Vector values : asked.columns()) {
      for (int i = 0; values.mayHaveNulls() && i < found.length; i++) {
        found[i] = values.isNull(i) ? KeyGroups.NONE : found[i];
      }
    }
    for (int i = 0; i < found.length; i++) {
      turnTo(found[i]);
      for (int edge = 0; edge < edges.size() && from < to; edge++) {
        narrow(edge, ((LongVector) asked.column(keyCount + edge)).getLong(i));
      }
      starts[i] = from;
      ends[i] = to;
    }
  }
}

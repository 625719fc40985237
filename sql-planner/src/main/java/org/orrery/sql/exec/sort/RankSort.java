package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * A stable sort of a store's rows without comparing them. All rows are sorted by the ranks of the
 * first key, then each run of equal ranks by the next ones. Rows are compared only from a key on
 * that has no ranks, and where they share a rough rank.
 */
final class RankSort {

  /** Fewer rows are compared, which needs no preparation. */
  private static final int ROWS_MIN = 64;

  /** Rows that are equal in so many ranks are compared, which bounds the recursion. */
  private static final int DEPTH_MAX = 24;

  /** What a comparison or a row's rank may cost, in the steps of a {@link CancelCheck}. */
  private static final int STEPS_A_ROW = 64;

  private final RowStore store;
  private final RowOrder order;
  private final CancelCheck cancel;

  /** The keys, or their fields; null for the first that has no ranks. */
  private final List<@Nullable RankedColumn> columns = new ArrayList<>();

  private final int[] rows;
  private final long[] ranks;
  private final RadixSort radix;

  private RankSort(RowStore store, RowOrder order, EvaluationContext context) {
    this.store = store;
    this.order = order;
    this.cancel = new CancelCheck(context);
    this.rows = new int[store.rowCount()];
    Arrays.setAll(rows, row -> row);
    boolean isRanked = rows.length >= ROWS_MIN;
    for (SortKey key : order.keys()) {
      if (!isRanked || columns.size() >= DEPTH_MAX) {
        columns.add(null);
      } else if (RankedFields.suits(store.types().get(key.column()), key)) {
        RankedFields.addTo(columns, store, key, context);
      } else {
        columns.add(RankedColumn.of(store, key, context));
      }
      if (columns.getLast() == null) {
        break;
      }
    }
    this.ranks = new long[isRanked ? rows.length : 0];
    this.radix = new RadixSort(rows, ranks);
    // Series mostly come in the order of their time, which a stable sort keeps.
    while (columns.size() > 1 && isInOrder(columns.getLast())) {
      columns.removeLast();
    }
  }

  private boolean isInOrder(@Nullable RankedColumn column) {
    if (column == null || !column.isOneRank()) {
      return false;
    }
    for (int from = 0; from < rows.length; from += ROWS_MIN) {
      int to = Math.min(rows.length, from + ROWS_MIN);
      column.load(rows, from, to, 0, ranks);
      for (int i = Math.max(1, from); i < to; i++) {
        if (ranks[i - 1] > ranks[i]) {
          return false;
        }
      }
    }
    return true;
  }

  /** The numbers of a store's rows, sorted. */
  static int[] of(RowStore store, RowOrder order, EvaluationContext context) {
    var sort = new RankSort(store, order, context);
    sort.byKey(0, store.rowCount(), 0, 0);
    return sort.rows;
  }

  /** Sorts {@code rows[from, to)}, which are equal in all keys before this one. */
  private void byKey(int from, int to, int key, int depth) {
    if (to - from < 2 || key == columns.size()) {
      return;
    }
    RankedColumn column = columns.get(key);
    if (column == null) {
      byComparing(from, to);
      return;
    }
    int nullCount = column.mayHaveNulls() ? separateNulls(from, to, column) : 0;
    if (column.hasNullsFirst()) {
      byKey(from, from + nullCount, key + 1, depth + 1);
      byRanks(from + nullCount, to, column, key, 0, depth);
    } else {
      byRanks(from, to - nullCount, column, key, 0, depth);
      byKey(to - nullCount, to, key + 1, depth + 1);
    }
  }

  /** Moves the NULLs to their end of a range; returns how many there are. */
  private int separateNulls(int from, int to, RankedColumn column) {
    long ofNull = column.hasNullsFirst() ? -1 : 1;
    int count = 0;
    for (int i = from; i < to; i++) {
      boolean isNull = column.isNull(rows[i]);
      ranks[i] = isNull ? ofNull : 0;
      count += isNull ? 1 : 0;
    }
    radix.sort(from, to);
    return count;
  }

  private void byRanks(int from, int to, RankedColumn column, int key, int skipped, int depth) {
    if (depth >= DEPTH_MAX) {
      byComparing(from, to);
      return;
    }
    cancel.after((long) STEPS_A_ROW * (to - from));
    column.load(rows, from, to, skipped, ranks);
    radix.sort(from, to);
    int end;
    for (int start = from; start < to; start = end) {
      end = start + 1;
      while (end < to && ranks[end] == ranks[start]) {
        end++;
      }
      if (end - start > 1 && column.continues(ranks[start])) {
        byRanks(start, end, column, key, skipped + RankedColumn.STEP_BYTES, depth + 1);
      } else if (end - start > 1 && column.isRough(ranks[start])) {
        byComparing(start, end);
      } else {
        byKey(start, end, key + 1, depth + 1);
      }
    }
  }

  private void byComparing(int from, int to) {
    int[] range = Arrays.copyOfRange(rows, from, to);
    MergeSort.sort(
        range,
        (a, b) -> {
          cancel.after(STEPS_A_ROW);
          return order.compare(
              store.pageOf(a), RowStore.positionOf(a), store.pageOf(b), RowStore.positionOf(b));
        });
    System.arraycopy(range, 0, rows, from, range.length);
  }
}

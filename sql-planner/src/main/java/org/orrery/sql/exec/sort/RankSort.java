package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.storage.kernel.RadixSort;

/**
 * A stable sort of a store's rows without comparing them. All rows are sorted by the ranks of the
 * first key, then each run of equal ranks by the next ones. Rows are compared only from a key on
 * that has no ranks, and where they share a rough rank.
 *
 * <p>Of many rows, one thread only makes pieces that are in order among each other. All threads
 * then sort these.
 */
final class RankSort {

  /** Fewer rows are compared, which needs no preparation. */
  private static final int ROWS_MIN = 64;

  /** Rows that are equal in so many ranks are compared, which bounds the recursion. */
  private static final int DEPTH_MAX = 24;

  /** What a comparison or a row's rank may cost, in the steps of a {@link CancelCheck}. */
  private static final int STEPS_A_ROW = 64;

  /** Fewer rows are sorted before another thread could help. */
  private static final int SHARED_ROWS_MIN = 1 << 17;

  /** So many pieces for each thread even out their work. */
  private static final int PIECES_A_THREAD = 4;

  /** The rows whose ranks a thread loads at a time. */
  private static final int LOADED_ROWS = 1 << 14;

  /** Runs of one first key are moved as wholes if they are so long, on average. */
  private static final int RUN_ROWS_MIN = 6;

  /** The same for strings, whose ranks cost more. */
  private static final int STRING_RUN_ROWS_MIN = 3;

  private final RowStore store;
  private final RowOrder order;
  private final ExecutionContext context;
  private final CancelCheck cancel;

  /** The keys, or their fields; null for the first that has no ranks. */
  private final List<@Nullable RankedColumn> columns;

  private final int[] rows;
  private final long[] ranks;
  private final RadixSort radix;

  /** What is left to all threads; null when this one does everything. */
  private @Nullable List<Consumer<RankSort>> pieces;

  private RankSort(
      RowStore store,
      RowOrder order,
      List<@Nullable RankedColumn> columns,
      int[] rows,
      long[] ranks,
      ExecutionContext context) {
    this.store = store;
    this.order = order;
    this.columns = columns;
    this.rows = rows;
    this.ranks = ranks;
    this.context = context;
    this.cancel = new CancelCheck(context);
    this.radix = new RadixSort(rows, ranks);
  }

  /** The numbers of a store's rows, sorted. */
  static int[] of(RowStore store, RowOrder order, ExecutionContext context) {
    var rows = new int[store.rowCount()];
    count(rows, 0, 0, rows.length);
    var ranks = new long[rows.length >= ROWS_MIN ? rows.length : 0];
    new RankSort(store, order, columns(store, order, context), rows, ranks, context).all();
    return rows;
  }

  private static void count(int[] target, int at, int first, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i] = first + i;
    }
  }

  private static List<@Nullable RankedColumn> columns(
      RowStore store, RowOrder order, ExecutionContext context) {
    List<@Nullable RankedColumn> columns = new ArrayList<>();
    for (SortKey key : order.keys()) {
      if (store.rowCount() < ROWS_MIN || columns.size() >= DEPTH_MAX) {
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
    return columns;
  }

  private void all() {
    // Series mostly come in the order of their time, which a stable sort keeps.
    while (columns.size() > 1 && isInOrder(columns.getLast())) {
      columns.removeLast();
    }
    // A store reads its file for one thread only.
    if (rows.length >= SHARED_ROWS_MIN && !store.isFiled() && context.threadCount() > 1) {
      pieces = new ArrayList<>();
    }
    if (!byRuns()) {
      byKey(0, rows.length, 0, 0);
    }
    List<Consumer<RankSort>> left = pieces;
    if (left != null) {
      HelpingThreads.deal(
          context,
          left.size(),
          () -> {
            var own = new RowOrder(order.keys(), store.types());
            var sort = new RankSort(store, own, columns, rows, ranks, context);
            return piece -> left.get(piece).accept(sort);
          });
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

  /** Sorts by the first row of each run, where segments give a series at a time; else false. */
  private boolean byRuns() {
    if (rows.length <= Batch.ROWS_MAX || columns.isEmpty()) {
      return false;
    }
    SortKey key = order.keys().getFirst();
    var first = new RowOrder(List.of(key), store.types());
    SqlType type = store.types().get(key.column());
    BitSet starts =
        type.kind() == PhysicalKind.LONG || TypeOrder.isBytewise(type)
            ? first.runs(
                store, type.kind() == PhysicalKind.LONG ? RUN_ROWS_MIN : STRING_RUN_ROWS_MIN)
            : null;
    if (starts == null || columns.getFirst() == null) {
      return false;
    }
    int[] heads = starts.stream().toArray();
    starts.set(rows.length);
    new RankSort(store, first, columns.subList(0, 1), heads, ranks, context)
        .byKey(0, heads.length, 0, 0);
    var ends = new BitSet(rows.length + 1);
    for (int run = 0, to = 0; run < heads.length; run++) {
      int length = starts.nextSetBit(heads[run] + 1) - heads[run];
      count(rows, to, heads[run], length);
      to += length;
      if (run + 1 == heads.length || first.compare(store, heads[run], heads[run + 1]) != 0) {
        ends.set(to);
      }
    }
    for (int from = 0; from < rows.length && columns.size() > 1; ) {
      int start = from;
      int to = ends.nextSetBit(Math.min(rows.length, from + Batch.ROWS_MAX));
      if (pieces != null && isPiece(start, to)) {
        pieces.add(sort -> sort.bySecondKey(start, to, ends));
      } else {
        bySecondKey(start, to, ends);
      }
      from = to;
    }
    return true;
  }

  /** Sorts each group of one first key in a range; {@code ends} has the place behind each. */
  private void bySecondKey(int from, int to, BitSet ends) {
    for (int start = from, end; start < to; start = end) {
      end = ends.nextSetBit(start + 1);
      byKey(start, end, 1, 1);
    }
  }

  private boolean isPiece(int from, int to) {
    return to - from <= rows.length / (PIECES_A_THREAD * context.threadCount());
  }

  /** Sorts {@code rows[from, to)}, which are equal in all keys before this one. */
  private void byKey(int from, int to, int key, int depth) {
    if (to - from < 2 || key == columns.size()) {
      return;
    }
    if (pieces != null && isPiece(from, to)) {
      pieces.add(sort -> sort.byKey(from, to, key, depth));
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
    if (pieces == null || to - from <= LOADED_ROWS) {
      column.load(rows, from, to, skipped, ranks);
    } else {
      HelpingThreads.deal(
          context,
          Math.ceilDiv(to - from, LOADED_ROWS),
          () ->
              part -> {
                int start = from + part * LOADED_ROWS;
                column.load(rows, start, start + Math.min(LOADED_ROWS, to - start), skipped, ranks);
              });
    }
    byLoaded(from, to, column, key, skipped, depth);
  }

  /** Sorts rows whose ranks are loaded. */
  private void byLoaded(int from, int to, RankedColumn column, int key, int skipped, int depth) {
    cancel.after((long) STEPS_A_ROW * (to - from));
    if (pieces == null) {
      radix.sort(from, to);
      for (int start = from, end; start < to; start = end) {
        end = start + 1;
        while (end < to && ranks[end] == ranks[start]) {
          end++;
        }
        if (end - start > 1) {
          ofOneRank(start, end, column, key, skipped, depth);
        }
      }
    } else if (isPiece(from, to)) {
      pieces.add(sort -> sort.byLoaded(from, to, column, key, skipped, depth));
    } else {
      int[] ends = radix.divide(from, to);
      if (ends.length == 0) {
        ofOneRank(from, to, column, key, skipped, depth);
      }
      for (int bucket = 0, start = 0; bucket < ends.length; start = ends[bucket++]) {
        if (ends[bucket] - start > 1) {
          byLoaded(from + start, from + ends[bucket], column, key, skipped, depth);
        }
      }
    }
  }

  private void ofOneRank(int from, int to, RankedColumn column, int key, int skipped, int depth) {
    if (column.continues(ranks[from])) {
      int common = column.commonBytes(rows, from, to, skipped + RankedColumn.STEP_BYTES);
      if (common != RankedColumn.ALL) {
        byRanks(from, to, column, key, common, depth + 1);
        return;
      }
    } else if (column.isRough(ranks[from])) {
      byComparing(from, to);
      return;
    }
    byKey(from, to, key + 1, depth + 1);
  }

  private void byComparing(int from, int to) {
    int[] range = Arrays.copyOfRange(rows, from, to);
    MergeSort.sort(
        range,
        (a, b) -> {
          cancel.after(STEPS_A_ROW);
          return order.compare(store, a, b);
        });
    System.arraycopy(range, 0, rows, from, range.length);
  }
}

package org.orrery.storage.chunk.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.chunk.index.ColumnOrder;
import org.orrery.storage.chunk.index.DeletedStretches;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.Pruning;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.hot.LongColumn;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;

/**
 * Hot rows in the order of columns: sorted runs of row numbers, each at least twice as long as the
 * next, as in a log-structured merge tree (O'Neil et al., 1996). It follows the rows when it is
 * asked. The last rows, less than a block, are in no run until looking through them has cost more
 * than sorting them will, or a reader wants their order. Four bytes a row. Any thread.
 */
public final class HotIndex {

  /** How many rows outside of the runs are looked through before they are sorted. */
  private static final int LOOKED_THROUGH_MAX = Batch.ROWS_MAX;

  /** Fewer rows outside of the runs are read one by one, not with their block. */
  private static final int SINGLY_MAX = 64;

  /** So many integers outside of the runs are looked through in the time of another value. */
  private static final int INTEGERS_PER_VALUE = 64;

  /** So many rows are scanned much sooner than another reader has sorted them. */
  private static final int UNAWAITED_ROWS_MIN = 65_536;

  private final HotRows rows;
  private final List<Integer> columnIds;
  private final AtomicInteger lookedThrough = new AtomicInteger();

  /** Shared with the pruned copies. */
  private final Pruning<HotIndex> pruning;

  /** By the run itself, while this index or one that is pruned from it has the run. */
  private final Map<int[], DeletedStretches> stretches;

  private final ReentrantLock lock = new ReentrantLock();
  private volatile Runs runs = new Runs(0, new int[0][]);

  /**
   * Sorted rows.
   *
   * @param end rows below it are in a run
   */
  public record Runs(int end, int[][] sorted) {}

  HotIndex(HotRows rows, List<Integer> columnIds) {
    this(
        rows,
        columnIds,
        new Pruning<>(HotIndex::without),
        Collections.synchronizedMap(new WeakHashMap<>(0)));
  }

  private HotIndex(
      HotRows rows,
      List<Integer> columnIds,
      Pruning<HotIndex> pruning,
      Map<int[], DeletedStretches> stretches) {
    this.stretches = stretches;
    this.pruning = pruning;
    this.rows = rows;
    this.columnIds = columnIds;
  }

  /** The columns that the rows are sorted by. */
  public List<Integer> columnIds() {
    return columnIds;
  }

  /** This index, or one that lacks rows which are deleted for a snapshot. */
  public HotIndex seenBy(int rowCount, DeleteSet deletes, long readTimestamp) {
    return pruning.seenBy(this, rowCount, deletes, readTimestamp);
  }

  private HotIndex without(@Nullable DeletedRows deleted, int rowCount, long runRowsMax) {
    Runs all = sortThrough(rowCount);
    var kept = new ArrayList<int[]>();
    for (int[] run : all.sorted) {
      if (run.length > runRowsMax) {
        kept.add(run);
        continue;
      }
      int[] left = new int[run.length];
      int count = 0;
      for (int row : run) {
        if (deleted == null || !deleted.rows().contains(row)) {
          left[count++] = row;
        }
      }
      if (count > 0) {
        kept.add(Arrays.copyOf(left, count));
      }
    }
    var index = new HotIndex(rows, columnIds, pruning, stretches);
    index.runs = new Runs(all.end, kept.toArray(int[][]::new));
    return index;
  }

  /**
   * The published rows that may be wanted.
   *
   * @param rowCount rows published
   * @param deletes of these rows
   * @param limit give up when there are more in the runs
   * @return null when there are, and while another reader sorts the rows of a large write
   */
  public @Nullable WantedRows find(KeyRanges wanted, int rowCount, DeleteSet deletes, int limit) {
    if (rowCount - runs.end >= UNAWAITED_ROWS_MIN && lock.isLocked()) {
      return null;
    }
    var search = new Search(wanted);
    Runs current = follow(rowCount, search.isOfIntegers() ? INTEGERS_PER_VALUE : 1);
    for (int[] run : current.sorted) {
      search.in(run, 0, run.length, 0, limit);
    }
    WantedRows found = search.count > limit ? null : search.found(current.end, rowCount);
    if (wanted.isOneKey()) {
      pruning.noteSurplus(search.count - 2L);
    } else if (found != null) {
      pruning.noteFound(search.found, search.count, deletes);
    }
    return found;
  }

  /** The sorted runs of at least the published rows. */
  public Runs runs(int rowCount) {
    Runs current = runs;
    return current.end >= rowCount ? current : sortThrough(rowCount);
  }

  /** The deleted stretches of a run. */
  public DeletedStretches stretches(int[] run) {
    return stretches.computeIfAbsent(run, _ -> new DeletedStretches());
  }

  /** Bytes of heap held. */
  long bytes() {
    return ownBytes() + pruning.bytes(HotIndex::ownBytes);
  }

  private long ownBytes() {
    long entries = 0;
    for (int[] run : runs.sorted) {
      entries += run.length;
    }
    return Integer.BYTES * entries;
  }

  /** The runs for a reader that looks through the other rows, {@code speed} of them at a time. */
  private Runs follow(int rowCount, int speed) {
    Runs current = runs;
    int rest = rowCount - current.end;
    if (rest <= 0
        || (rest < Batch.ROWS_MAX && lookedThrough.addAndGet(rest / speed) < LOOKED_THROUGH_MAX)) {
      return current;
    }
    return sortThrough(rowCount);
  }

  private Runs sortThrough(int rowCount) {
    lock.lock();
    try {
      if (runs.end < rowCount) {
        runs = followed(rowCount);
        lookedThrough.set(0);
      }
      return runs;
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private Runs followed(int end) {
    Runs before = runs;
    int count = end - before.end;
    int[] run =
        ColumnOrder.of(
            ColumnOrder.columns(rows, before.end, columnIds),
            count,
            IntStream.range(0, count).toArray());
    for (int i = 0; i < count; i++) {
      run[i] += before.end;
    }
    int kept = before.sorted.length;
    var order = new HotRunMerge(columnIds.stream().map(this::column).toArray(HotColumn[]::new));
    while (kept > 0 && before.sorted[kept - 1].length < 2 * run.length) {
      run = order.merge(before.sorted[--kept], run);
    }
    int[][] next = Arrays.copyOf(before.sorted, kept + 1);
    next[kept] = run;
    return new Runs(end, next);
  }

  private HotColumn column(int columnId) {
    HotColumn column = rows.column(columnId);
    if (column == null) {
      throw Invariant.broken("an indexed column is not in the hot table");
    }
    return column;
  }

  /** Collects the rows between bounds. */
  private final class Search {
    private final KeyRanges wanted;
    private final HotColumn[] columns;
    private final Vector[] value;
    private final Vector[] bounds;

    /** The first column if it has integers, which are compared as they are. */
    private final @Nullable LongColumn integers;

    /** So many columns are compared with their bounds. */
    private int boundCount;

    private int[] found = new int[4];
    private int count;

    Search(KeyRanges wanted) {
      this.wanted = wanted;
      columns = new HotColumn[wanted.columns().size()];
      value = new Vector[columns.length];
      bounds = new Vector[columns.length];
      for (int i = 0; i < columns.length; i++) {
        columns[i] = column(wanted.columns().get(i).columnId());
        value[i] = Vector.allocate(columns[i].kind(), 1);
        bounds[i] = Vector.allocate(columns[i].kind(), 2);
        bounds[i].set(0, wanted.ranges().get(i).low());
        bounds[i].set(1, wanted.ranges().get(i).high());
      }
      integers = columns[0] instanceof LongColumn first ? first : null;
    }

    /** Whether one integer is wanted, of one column. */
    boolean isOfIntegers() {
      return integers != null
          && columns.length == 1
          && wanted.isOneKey()
          && wanted.ranges().getFirst().anyOf() == null
          && !wanted.pruners().getFirst().wantsNull();
    }

    /**
     * Searches a part of a run, until the rows are more than a limit.
     *
     * @param fixed so many columns have one value as their bounds
     */
    void in(int[] run, int from, int to, int fixed, int limit) {
      int open = fixed;
      while (open < columns.length && wanted.isOne(open)) {
        open++;
      }
      ColumnRange range = open < columns.length ? wanted.ranges().get(open) : null;
      List<Object> listed = range == null ? null : range.anyOf();
      if (range != null && listed != null && fixed > 0) {
        bound(open, range.low(), range.high());
      }
      boundCount = Math.min(columns.length, open + 1);
      boolean isFirstList = listed != null && fixed == 0;
      int first = isFirstList ? from : position(run, from, to, 0);
      int end = isFirstList ? to : end(run, first, to);
      if (listed == null || (!isFirstList && end - first <= listed.size())) {
        add(run, first, end, limit);
        return;
      }
      for (int i = 0; i < listed.size() && count <= limit; i++) {
        bound(open, listed.get(i), listed.get(i));
        in(run, first, end, open + 1, limit);
      }
    }

    /** Bounds of a column; null where open. */
    private void bound(int column, @Nullable Object low, @Nullable Object high) {
      bounds[column].clear();
      bounds[column].set(0, low);
      bounds[column].set(1, high);
    }

    private void add(int[] run, int from, int to, int limit) {
      if (count + to - from > limit) {
        count = limit + 1;
        return;
      }
      if (count + to - from > found.length) {
        found = Arrays.copyOf(found, Math.max(2 * found.length, count + to - from));
      }
      System.arraycopy(run, from, found, count, to - from);
      count += to - from;
    }

    /** The first row of a run above the upper bounds, most often near to {@code from}. */
    private int end(int[] run, int from, int to) {
      int low = from;
      int step = 1;
      while (low + step <= to && compare(run[low + step - 1], 1) <= 0) {
        low += step;
        step *= 2;
      }
      return position(run, low, Math.min(to, low + step), 1);
    }

    /** The first row of a part at or above the lower bounds, or above the upper ones. */
    private int position(int[] run, int from, int to, int bound) {
      int low = from;
      int high = to;
      while (low < high) {
        int middle = (low + high) >>> 1;
        int order = compare(run[middle], bound);
        if (order < 0 || (order == 0 && bound == 1)) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }

    private int compare(int row, int bound) {
      for (int i = 0; i < boundCount; i++) {
        if (bounds[i].isNull(bound) && !wanted.pruners().get(i).wantsNull()) {
          // An open range ends before the NULLs.
          return bound == 1 && columns[i].isNull(row) ? 1 : 0;
        }
        int order = columns[i].order(row, bounds[i], bound, value[i]);
        if (order != 0) {
          return order;
        }
      }
      return 0;
    }

    /** What was found below {@code rowCount}, and the rows from {@code end} on that are wanted. */
    WantedRows found(int end, int rowCount) {
      int kept = 0;
      for (int i = 0; i < count; i++) {
        if (found[i] < rowCount) {
          found[kept++] = found[i];
        }
      }
      if (end < rowCount) {
        kept = addWanted(end, rowCount, kept);
      }
      count = kept;
      return new WantedRows(found, kept);
    }

    private boolean isWanted(int row) {
      for (int i = 0; i < columns.length; i++) {
        value[i].clear();
        columns[i].readRow(row, value[i], 0);
      }
      return wanted.wants(value, 0);
    }

    private int addWanted(int from, int to, int before) {
      int kept = before;
      if (integers != null && isOfIntegers()) {
        long key = ((LongVector) bounds[0]).getLong(0);
        for (int row = integers.next(from, to, key);
            row < to;
            row = integers.next(row + 1, to, key)) {
          if (!integers.isNull(row)) {
            found = kept < found.length ? found : Arrays.copyOf(found, 4 * kept);
            found[kept++] = row;
          }
        }
        return kept;
      }
      found = Arrays.copyOf(found, Math.max(found.length, kept + to - from));
      if (to - from <= SINGLY_MAX) {
        for (int row = from; row < to; row++) {
          if (isWanted(row)) {
            found[kept++] = row;
          }
        }
        return kept;
      }
      var block = new Vector[columns.length];
      for (int first = from - from % Batch.ROWS_MAX; first < to; first += Batch.ROWS_MAX) {
        int end = Math.min(to, first + Batch.ROWS_MAX);
        for (int i = 0; i < columns.length; i++) {
          block[i] = Vector.allocate(columns[i].kind(), end - first);
          columns[i].read(first, end - first, block[i]);
        }
        for (int row = Math.max(from, first); row < end; row++) {
          if (wanted.wants(block, row - first)) {
            found[kept++] = row;
          }
        }
      }
      return kept;
    }
  }
}

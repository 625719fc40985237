package org.orrery.storage.chunk.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermList;
import org.orrery.data.term.TermQuery;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;
import org.roaringbitmap.RoaringBitmap;

/**
 * Hot rows by terms of a column: runs of entries, each at least twice as long as the next, as in
 * {@code HotIndex}. It follows the rows when it is asked. Any thread.
 */
public final class HotTerms {

  /** What sorting takes for an entry, roughly. */
  private static final long SORT_BYTES = 64;

  /** A run that is sorted at once ends with the row that reaches so many entries. */
  private static final long RUN_ENTRIES_MAX =
      Math.min(1 << 21, HeapGuard.divisibleBytes() / 12 / SORT_BYTES);

  private final HotColumn column;
  private final TermKind kind;

  /** Shared with the pruned copies. */
  private final Pruning<HotTerms> pruning;

  private final ReentrantLock lock = new ReentrantLock();
  private volatile Runs runs = new Runs(0, List.of());

  /**
   * Entries.
   *
   * @param end rows below it are in a run
   */
  public record Runs(int end, List<TermRun> sorted) {}

  public HotTerms(HotRows rows, List<Integer> index) {
    this(
        Objects.requireNonNull(rows.column(index.getFirst())),
        Objects.requireNonNull(TermKind.of(index)),
        new Pruning<>(HotTerms::without));
  }

  private HotTerms(HotColumn column, TermKind kind, Pruning<HotTerms> pruning) {
    this.column = column;
    this.kind = kind;
    this.pruning = pruning;
  }

  /** This index, or one that lacks rows which are deleted for a snapshot. */
  public HotTerms seenBy(int rowCount, DeleteSet deletes, long readTimestamp) {
    return pruning.seenBy(this, rowCount, deletes, readTimestamp);
  }

  /** Takes note of the rows that a search has found, so that former versions are pruned in time. */
  public void noteFound(int[] rows, DeleteSet deletes) {
    pruning.noteFound(rows, rows.length, deletes);
  }

  private HotTerms without(@Nullable DeletedRows deleted, int rowCount, long runSizeMax) {
    Runs all = follow(rowCount);
    var kept = new ArrayList<TermRun>();
    for (TermRun run : all.sorted) {
      TermRun left =
          deleted == null || run.count() > runSizeMax ? run : run.without(deleted.rows());
      if (left.count() > 0) {
        kept.add(left);
      }
    }
    var terms = new HotTerms(column, kind, pruning);
    terms.runs = new Runs(all.end, List.copyOf(kept));
    return terms;
  }

  /**
   * The rows below {@code rowCount} with a wanted entry.
   *
   * @param limit give up when more terms are wanted
   * @return null when there are
   */
  public @Nullable RoaringBitmap find(TermQuery.Entry wanted, int rowCount, int limit) {
    List<TermRun> sorted = follow(rowCount).sorted;
    if (!kind.isSpan() && sorted.stream().mapToInt(run -> run.countOf(wanted)).sum() > limit) {
      return null;
    }
    var found = new RoaringBitmap();
    sorted.forEach(run -> run.find(wanted, rowCount, found));
    return found;
  }

  /** Bytes of heap held. */
  public long bytes() {
    return ownBytes() + pruning.bytes(HotTerms::ownBytes);
  }

  private long ownBytes() {
    long bytes = 0;
    for (TermRun run : runs.sorted) {
      bytes += run.bytes();
    }
    return bytes;
  }

  /** The entries of all rows below {@code rowCount}, and maybe of more. */
  public Runs follow(int rowCount) {
    Runs current = runs;
    if (current.end >= rowCount) {
      return current;
    }
    lock.lock();
    try {
      if (runs.end < rowCount) {
        runs = followed(rowCount);
      }
      return runs;
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private Runs followed(int end) {
    var next = new ArrayList<>(runs.sorted);
    int from = runs.end;
    var terms = new TermList(kind);
    int capacity = Math.min(Batch.ROWS_MAX, end - from);
    var rows = new int[capacity];
    var values = new BytesVector(capacity);
    for (int at = from; at < end; at += capacity) {
      int count = Math.min(capacity, end - at);
      for (int i = 0; i < count; i++) {
        rows[i] = at + i;
      }
      values.clear();
      column.gather(rows, 0, count, values);
      read(kind, values, count, at, terms, () -> addRun(terms, next));
    }
    addRun(terms, next);
    return new Runs(end, List.copyOf(next));
  }

  private static void addRun(TermList terms, List<TermRun> sorted) {
    HeapGuard.require(SORT_BYTES * terms.count());
    TermRun run = TermRun.of(terms);
    while (!sorted.isEmpty() && sorted.getLast().count() < 2 * run.count()) {
      HeapGuard.require(sorted.getLast().bytes() + run.bytes());
      run = sorted.removeLast().merge(run);
    }
    sorted.add(run);
  }

  /**
   * Adds the terms of the first {@code count} values, which belong to the rows from {@code
   * firstRow} on.
   *
   * @param whenFull takes the entries of {@code target} when they are enough for a run; it is
   *     cleared then
   */
  public static void read(
      TermKind kind,
      BytesVector values,
      int count,
      int firstRow,
      TermList target,
      Runnable whenFull) {
    for (int i = 0; i < count; i++) {
      if (!values.isNull(i)) {
        target.begin(firstRow + i);
        kind.read(values.data(), values.offsets()[i], values.lengths()[i], target);
        target.end();
        if (target.count() >= RUN_ENTRIES_MAX) {
          whenFull.run();
          target.clear();
        }
      }
    }
  }
}

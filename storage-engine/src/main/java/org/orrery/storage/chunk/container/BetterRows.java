package org.orrery.storage.chunk.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;

/**
 * The first rows of the segments that one scan has met so far. A row of the next segment is of no
 * use when an earlier segment has a better row with its key.
 *
 * <p>The remaining rows of a segment stay with its {@link FirstRows}. A later scan that has met the
 * same segments in the same order takes it from there, and compares no keys. Any thread.
 */
public final class BetterRows {

  /**
   * The first rows of a segment that no earlier segment has beaten.
   *
   * @param before stands for the segments that were met before; null for none
   * @param after stands for those segments and this one
   */
  record Rest(@Nullable Object before, Object after, FirstRows rows, Compared compared) {
    long retainedBytes() {
      return rows.retainedBytes()
          + compared.times().retainedBytes()
          + compared.keys().stream().mapToLong(Vector::retainedBytes).sum();
    }
  }

  /** The values that rows are compared by. */
  record Compared(List<Vector> keys, LongVector times) {}

  private final List<ColumnSchema> keys;
  private final ColumnSchema order;
  private final ScanRequest.FirstOf wanted;
  private final ReentrantLock lock = new ReentrantLock();

  /** Rows that were met, and are not in {@link #best} yet. */
  @GuardedBy("lock")
  private final List<Rest> unread = new ArrayList<>();

  @GuardedBy("lock")
  private @Nullable Object met;

  @GuardedBy("lock")
  private @Nullable KeyNumbers numbers;

  @GuardedBy("lock")
  private @Nullable BestRows best;

  /** No segments yet. */
  public BetterRows(ScanRequest request) {
    this.wanted = Objects.requireNonNull(request.firstOf());
    this.keys = wanted.keys().stream().map(request.schema().columns()::get).toList();
    this.order = request.schema().columns().get(wanted.column());
  }

  /**
   * Meets a segment, and returns its rows that may be the first of their keys.
   *
   * @param first the scan sees all of these rows, and none is better than the scan's range allows
   */
  public FirstRows meet(FirstRows first, SealedRows.Reader reader) {
    lock.lock();
    try {
      Rest kept = first.rest(met);
      if (kept == null) {
        kept = restOf(first, compared(first, reader));
        first.keep(kept);
      }
      met = kept.after();
      if (kept.rows().count() > 0) {
        unread.add(kept);
      }
      return kept.rows();
    } finally {
      lock.unlock();
    }
  }

  /** Reads the file only the first time. */
  private Compared compared(FirstRows rows, SealedRows.Reader reader) {
    return new Compared(
        keys.stream().map(key -> rows.column(key, reader)).toList(),
        (LongVector) rows.column(order, reader));
  }

  @GuardedBy("lock")
  private Rest restOf(FirstRows first, Compared compared) {
    if (met == null) {
      return new Rest(null, new Object(), first, compared);
    }
    if (best == null || numbers == null) {
      best = new BestRows(wanted.end(), Integer.MAX_VALUE);
      numbers = new KeyNumbers(wanted);
    }
    for (Rest rest : unread) {
      add(rest, numbers, best);
    }
    unread.clear();
    int[] indexes = unbeaten(first.count(), compared, numbers, best);
    if (indexes.length == first.count()) {
      return new Rest(met, new Object(), first, compared);
    }
    var left =
        new Compared(
            compared.keys().stream().map(key -> FirstRows.picked(key, indexes)).toList(),
            (LongVector) FirstRows.picked(compared.times(), indexes));
    return new Rest(met, new Object(), first.only(indexes), left);
  }

  private static void add(Rest rest, KeyNumbers numbers, BestRows best) {
    LongVector times = rest.compared().times();
    for (int from = 0; from < rest.rows().count(); from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rest.rows().count() - from);
      int[] ofRows = numbers.of(rest.compared().keys(), from, count);
      for (int row = from; row < from + count; row++) {
        best.add(ofRows[row - from], row, times.isNull(row), times.getLong(row));
      }
    }
  }

  private static int[] unbeaten(int rowCount, Compared rows, KeyNumbers numbers, BestRows best) {
    var indexes = new int[rowCount];
    int found = 0;
    for (int from = 0; from < rowCount; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rowCount - from);
      int[] ofRows = numbers.of(rows.keys(), from, count);
      for (int row = from; row < from + count; row++) {
        if (!best.beats(ofRows[row - from], rows.times().isNull(row), rows.times().getLong(row))) {
          indexes[found++] = row;
        }
      }
    }
    return Arrays.copyOf(indexes, found);
  }
}

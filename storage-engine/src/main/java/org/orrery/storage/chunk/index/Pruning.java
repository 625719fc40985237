package org.orrery.storage.chunk.index;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;

/**
 * Keeps copies of an index of hot rows without the rows that were deleted by some time, for
 * snapshots from then on. A row that is changed all the time would otherwise cost each reader all
 * its former versions. Any thread.
 *
 * @param <T> the index, which consists of sorted runs
 */
public final class Pruning<T> {

  /** Deletions below which no copy is made. */
  private static final int PRUNED_MIN = 32;

  /** Former versions among the candidates of look-ups that earn the next pruning of short runs. */
  private static final int SURPLUS_STEP = 512;

  /** Entries that are pruned for each such candidate. */
  private static final int PRUNED_PER_SURPLUS = 2;

  /** So many candidates tell how many of them are former versions. */
  private static final int SAMPLED_ROWS = 8;

  /** Makes the copies. */
  public interface Pruner<T> {
    /** An index of {@code rowCount} rows whose runs of up to {@code runSizeMax} lack some rows. */
    T without(T index, @Nullable DeletedRows deleted, int rowCount, long runSizeMax);
  }

  /**
   * A copy.
   *
   * @param deleted how many deletions the table had when this was made
   * @param deletedAtWhole the same when all runs were last pruned
   * @param steps how many times {@link #SURPLUS_STEP} look-ups had met when this was made
   */
  private record Pruned<T>(
      long timestamp, long deleted, long deletedAtWhole, long steps, T index) {}

  private final Pruner<T> pruner;
  private final AtomicLong surplus = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable Pruned<T> newest;

  /** Serves the snapshots that were taken just before {@link #newest} was made. */
  private volatile @Nullable Pruned<T> former;

  public Pruning(Pruner<T> pruner) {
    this.pruner = pruner;
  }

  /** Counts candidates of a look-up that are likely to be former versions. */
  public void noteSurplus(long count) {
    if (count > 0) {
      long _ = surplus.addAndGet(count);
    }
  }

  /** Counts the deleted rows among the first {@code count} candidates, by a sample. */
  public void noteFound(int[] rows, int count, DeleteSet deletes) {
    int step = count / SAMPLED_ROWS;
    long deleted = 0;
    for (int i = 0; step > 1 && i < SAMPLED_ROWS; i++) {
      deleted += deletes.isDeleted(rows[i * step], Long.MAX_VALUE) ? step : 0;
    }
    noteSurplus(deleted);
  }

  /** The whole index, or a copy that lacks rows which are deleted for a snapshot. */
  public T seenBy(T whole, int rowCount, DeleteSet deletes, long readTimestamp) {
    Pruned<T> known = newest;
    if (known != null && known.timestamp > readTimestamp) {
      Pruned<T> older = former;
      return older != null && older.timestamp <= readTimestamp ? older.index : whole;
    }
    T index = known == null ? whole : known.index;
    long deleted = deletes.cardinality();
    long since = deleted - (known == null ? 0 : known.deleted);
    long deletedAtWhole = known == null ? 0 : known.deletedAtWhole;
    // Pruning all runs looks at all rows that are left, so it waits for half as many deletions.
    boolean isWhole = deleted - deletedAtWhole >= Math.max(PRUNED_MIN, (rowCount - deleted) / 2);
    long steps = surplus.get() / SURPLUS_STEP;
    long stepsBefore = known == null ? 0 : known.steps;
    if (since < PRUNED_MIN || (!isWhole && steps == stepsBefore) || !lock.tryLock()) {
      return index;
    }
    // The versions of one busy row lie in the short runs. Like the digits of a binary counter, a
    // run that is twice as long is pruned half as often.
    long runSizeMax =
        isWhole
            ? Long.MAX_VALUE
            : Long.highestOneBit(steps ^ stepsBefore) * SURPLUS_STEP * PRUNED_PER_SURPLUS;
    try {
      T pruned = pruner.without(index, deletes.visible(readTimestamp), rowCount, runSizeMax);
      former = known;
      newest =
          new Pruned<>(readTimestamp, deleted, isWhole ? deleted : deletedAtWhole, steps, pruned);
      return pruned;
    } finally {
      lock.unlock();
    }
  }

  /** Bytes of heap that the copies hold, given those of one. */
  public long bytes(ToLongFunction<T> ofCopy) {
    Pruned<T> last = newest;
    Pruned<T> older = former;
    return (last == null ? 0 : ofCopy.applyAsLong(last.index))
        + (older == null ? 0 : ofCopy.applyAsLong(older.index));
  }
}

package org.orrery.sql.exec.sort;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;

/**
 * Gives sorted rows that all free threads copy, some batches at a time. Millions of rows in a new
 * order miss the cache for each value, which takes longer than sorting them. No thread works
 * between two calls.
 */
public final class CopiedAhead {
  /**
   * Fewer rows are left to their reader, and so are as many first rows, which may be all it wants.
   */
  private static final int ROWS_MIN = 16 * Batch.ROWS_MAX;

  private static final long BYTES_MAX = 4L << 20;
  private static final int BATCHES_MAX = 64;

  private final SortedRows rows;
  private final ExecutionContext context;
  private final Queue<Batch> ready = new ArrayDeque<>(0);
  private int next;

  /** The most that a batch has taken. */
  private long batchBytes = 1;

  public CopiedAhead(SortedRows rows, ExecutionContext context) {
    this.rows = rows;
    this.context = context;
  }

  /** The next rows; null at the end. */
  public @Nullable Batch next() {
    int left = rows.order().length - next;
    if (ready.isEmpty() && left > 0) {
      boolean isShared =
          Math.min(next, left) >= ROWS_MIN && context.threadCount() > 1 && context.isParallelSafe();
      copy(
          isShared
              ? Math.clamp(BYTES_MAX / batchBytes, 1, Math.min(BATCHES_MAX, left / Batch.ROWS_MAX))
              : 1);
    }
    return ready.poll();
  }

  private void copy(int batchCount) {
    var batches = new Batch[batchCount];
    IntConsumer copier = i -> batches[i] = rows.batch(next + i * Batch.ROWS_MAX, Batch.ROWS_MAX);
    if (batchCount == 1) {
      copier.accept(0);
    } else {
      HelpingThreads.deal(context, batchCount, () -> copier);
    }
    for (Batch batch : batches) {
      ready.add(batch);
      next += batch.size();
      batchBytes = Math.max(batchBytes, Vector.retainedBytes(batch.columns()));
    }
  }
}

package org.orrery.sql.exec.portion;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.rows.HelperMemory;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.Portion;

/**
 * Gives the rows of a plan portion by portion. In each round, all free threads compute some
 * portions and keep their rows. No thread works between two calls. Once other readers take portions
 * too, each computes its own and keeps no rows.
 */
final class PortionOperator implements Operator {
  /** What a row may take in the operators of its portion. */
  private static final int ROW_BYTES = 256;

  /** What a thread keeps of results in one round. */
  private static final long KEPT_BYTES_MAX = 16L << 20;

  /** All threads sort a larger portion together, since its result could not be kept. */
  private static final int OWN_ROWS_MAX = 1 << 20;

  private final SharedPortions portions;
  private final boolean isHelper;
  private final ExecutionContext context;
  private boolean hasBegun;
  private boolean isOneOfSeveral;
  private @Nullable Operator whole;

  /** In the order of the portions. During a round, this object's lock guards it and the counts. */
  private final Queue<Run> begun = new ArrayDeque<>();

  private int begunCount;
  private int roundEnd;
  private long roundBytesLeft;

  PortionOperator(SharedPortions portions, boolean isHelper, ExecutionContext context) {
    this.portions = portions;
    this.isHelper = isHelper;
    this.isOneOfSeveral = isHelper;
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    if (!hasBegun) {
      if (isHelper && !portions.admitsHelper()) {
        return null;
      }
      hasBegun = true;
      whole = portions.nextWhole();
    }
    for (; whole != null; whole = portions.nextWhole()) {
      Batch batch = whole.next();
      if (batch != null) {
        return batch;
      }
      whole.close();
    }
    while (!begun.isEmpty() || begin()) {
      Batch batch = begun.element().next();
      if (batch != null) {
        return batch;
      }
      begun.remove().close();
    }
    return null;
  }

  /** Begins further portions; false when none is left. */
  private boolean begin() {
    if (isHelper && HelperMemory.shouldLeave()) {
      return false;
    }
    long rows = portions.rowsOf(1);
    double portionBytes = (double) ROW_BYTES * rows + KEPT_BYTES_MAX;
    int threads =
        rows > OWN_ROWS_MAX && Pipelines.isOverSort(portions.plan())
            ? 1
            : Math.clamp(
                (long) (context.memory().freeBytes() / portionBytes), 1, context.threadCount());
    if (!isHelper && begunCount > 0) {
      isOneOfSeveral = portions.share(threads);
    }
    if (threads > 1 && !isOneOfSeveral && portions.countLeft() > 0) {
      round(threads);
    } else {
      Run run = beginNext();
      if (run != null && isOneOfSeveral) {
        run.own.keepToOneThread();
      }
    }
    return !begun.isEmpty();
  }

  /** Rounds grow, and the first computes little ahead, since the reader may want few rows. */
  private void round(int threads) {
    long keptBytes = begunCount == 0 && !portions.isUnordered() ? 0 : KEPT_BYTES_MAX;
    roundEnd = begunCount + Math.max(threads, begunCount);
    roundBytesLeft = threads * KEPT_BYTES_MAX;
    HelpingThreads.deal(context, threads, () -> _ -> computeSome(keptBytes));
  }

  private void computeSome(long keptBytes) {
    try {
      Run run = take(0);
      while (run != null && run.compute(keptBytes)) {
        run = take(run.kept.retainedBytes());
      }
    } finally {
      endRound();
    }
  }

  private synchronized @Nullable Run take(long bytesOfLast) {
    roundBytesLeft -= bytesOfLast;
    return begunCount >= roundEnd || roundBytesLeft <= 0 ? null : beginNext();
  }

  private @Nullable Run beginNext() {
    Portion portion = portions.take();
    if (portion == null) {
      return null;
    }
    var run = new Run(portion);
    begun.add(run);
    begunCount++;
    return run;
  }

  private synchronized void endRound() {
    roundEnd = 0;
  }

  @Override
  public void close() {
    begun.forEach(Run::close);
    begun.clear();
    if (whole != null) {
      whole.close();
      whole = null;
    }
  }

  /** The plan over one portion. The session's thread goes on where another thread has stopped. */
  private final class Run implements Operator {
    private final Portion portion;
    private final ExecutionContext own = context.ofReader();
    private final QueryMemory.Share memory = context.memory().share("A result");
    private final RowStore kept = new RowStore(portions.plan().types());
    private RowStore.@Nullable Reader reader;
    private @Nullable Operator rest;
    private boolean isAtEnd;

    /** Comes after the kept rows, so a reader that stops before never meets it. */
    private @Nullable OrreryException error;

    Run(Portion portion) {
      this.portion = portion;
    }

    /** Keeps rows until they take so many bytes; returns whether these were all. */
    boolean compute(long bytesMax) {
      own.keepToOneThread();
      try {
        for (Batch batch = computeNext(); batch != null; batch = computeNext()) {
          kept.append(batch);
          memory.set(kept.retainedBytes());
          if (kept.retainedBytes() >= bytesMax || memory.isTight()) {
            break;
          }
        }
      } catch (OrreryException e) {
        if (!ValueErrors.mayWaitForRow(e)) {
          throw e;
        }
        error = e;
      }
      return isAtEnd;
    }

    private @Nullable Batch computeNext() {
      context.checkCancelled();
      if (rest == null) {
        rest = portions.start(portion, own);
      }
      Batch batch = rest.next();
      if (batch == null) {
        isAtEnd = true;
        rest.close();
        rest = null;
      }
      return batch;
    }

    @Override
    public @Nullable Batch next() {
      reader = reader == null ? kept.reader() : reader;
      Batch batch = reader.next();
      if (batch == null && error != null) {
        throw error;
      }
      return batch != null || isAtEnd ? batch : computeNext();
    }

    @Override
    public void close() {
      try (own;
          memory) {
        if (rest != null) {
          rest.close();
        }
      }
    }
  }
}

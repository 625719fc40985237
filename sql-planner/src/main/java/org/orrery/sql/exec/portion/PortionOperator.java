package org.orrery.sql.exec.portion;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;

/**
 * Gives the rows of a plan portion by portion. In each round, all free threads compute some
 * portions and keep their rows. No thread works between two calls.
 */
final class PortionOperator implements Operator {
  /** What a row may take in the operators of its portion. */
  private static final int ROW_BYTES = 256;

  /** What a thread keeps of results in one round. */
  private static final long KEPT_BYTES_MAX = 16L << 20;

  /** All threads sort a larger portion together, since its result could not be kept. */
  private static final int OWN_ROWS_MAX = 1 << 20;

  private final SeparablePlan whole;
  private final Function<ScanSplits, @Nullable CutScan> cutter;
  private final Portioning.Factory factory;
  private final ExecutionContext context;
  private final PhysicalPlan plan;
  private @Nullable PortionSource source;
  private List<Supplier<Operator>> portions = List.of();
  private double rowsAPortion;

  /** In the order of the portions. During a round, this object's lock guards it and the counts. */
  private final Queue<Run> begun = new ArrayDeque<>();

  private int begunCount;
  private int roundEnd;
  private long roundBytesLeft;

  /** {@code cutter} gives null if all rows are one portion. */
  PortionOperator(
      SeparablePlan whole,
      Function<ScanSplits, @Nullable CutScan> cutter,
      Portioning.Factory factory) {
    this.whole = whole;
    this.cutter = cutter;
    this.factory = factory;
    this.context = factory.context();
    this.plan = whole.overGivenRows(context.measures());
  }

  private void prepare() {
    PortionSource rows = factory.prepare(whole.source());
    source = rows;
    ScanSplits splits = rows.plannedSplits();
    CutScan cut = splits == null || splits.request() == null ? null : cutter.apply(splits);
    if (splits == null || cut == null) {
      portions = List.of(rows::start);
      return;
    }
    splits.begin();
    portions = Each.mapped(cut.portions(), each -> () -> new PortionRows(rows, splits, each));
    rowsAPortion = cut.rows() / portions.size();
  }

  @Override
  public @Nullable Batch next() {
    if (source == null) {
      prepare();
    }
    while (!begun.isEmpty() || begunCount < portions.size()) {
      if (begun.isEmpty()) {
        round();
      }
      Batch batch = begun.element().next();
      if (batch != null) {
        return batch;
      }
      begun.remove().close();
    }
    return null;
  }

  /** Rounds grow, and the first computes little ahead, since the reader may want few rows. */
  private void round() {
    double portionBytes = ROW_BYTES * rowsAPortion + KEPT_BYTES_MAX;
    int threads =
        Math.clamp((long) (context.memory().freeBytes() / portionBytes), 1, context.threadCount());
    if (threads == 1
        || portions.size() == 1
        || (rowsAPortion > OWN_ROWS_MAX && Pipelines.isOverSort(plan))) {
      begun.add(new Run(portions.get(begunCount++)));
      return;
    }
    long keptBytes = begunCount == 0 ? 0 : KEPT_BYTES_MAX;
    roundEnd = Math.min(portions.size(), begunCount + Math.max(threads, begunCount));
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
    if (begunCount >= roundEnd || roundBytesLeft <= 0) {
      return null;
    }
    var run = new Run(portions.get(begunCount++));
    begun.add(run);
    return run;
  }

  private synchronized void endRound() {
    roundEnd = 0;
  }

  @Override
  public void close() {
    begunCount = portions.size();
    begun.forEach(Run::close);
    begun.clear();
    if (source != null) {
      source.close();
    }
  }

  /** The plan over one portion. The session's thread goes on where another thread has stopped. */
  private final class Run implements Operator {
    private final Supplier<Operator> portion;
    private final ExecutionContext own = context.ofReader();
    private final QueryMemory.Share memory = context.memory().share("A result");
    private final RowStore kept = new RowStore(plan.types());
    private RowStore.@Nullable Reader reader;
    private @Nullable Operator rest;
    private boolean isAtEnd;

    /** Comes after the kept rows, so a reader that stops before never meets it. */
    private @Nullable OrreryException error;

    Run(Supplier<Operator> portion) {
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
        rest = factory.with(own, Portioning.over(portion)).create(plan);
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

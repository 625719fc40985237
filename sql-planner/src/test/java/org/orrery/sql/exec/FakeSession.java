package org.orrery.sql.exec;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.DuplicateKey;

/** A session at 2024-01-01 00:00 UTC that can be cancelled, with a scheduler of some threads. */
public final class FakeSession implements EvaluationContext, Scheduler {

  public static final long NOW = 1_704_067_200_000_000L;

  public final AtomicBoolean isCancelled = new AtomicBoolean();
  public final SimClock clock = new SimClock();
  public int threads = 1;
  private final TransactionCounters counters =
      new TransactionCounters(new ServerStatistics(0).database(1));

  @Override
  public FormatSettings format() {
    return FormatSettings.DEFAULT;
  }

  @Override
  public long transactionMicros() {
    return NOW;
  }

  @Override
  public long statementMicros() {
    return NOW;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Rng rng() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void notice(Notice notice) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkCancelled() {
    if (isCancelled.get()) {
      throw OrreryException.of(SqlState.QUERY_CANCELED, "canceling statement due to user request");
    }
  }

  @Override
  public <T> T session(Class<T> type) {
    if (type == ScanSpread.class) {
      return type.cast(new NoSpread());
    }
    if (type == ColumnSamples.class) {
      return type.cast(new ColumnSamples() {});
    }
    if (type == TransactionCounters.class) {
      return type.cast(counters);
    }
    if (type == CursorPositions.class) {
      return type.cast(new NoCursors());
    }
    if (type == ReadableColumns.Source.class) {
      return type.cast(new AllReadable());
    }
    throw new IllegalStateException("no " + type);
  }

  private record AllReadable() implements ReadableColumns.Source {
    @Override
    public ReadableColumns of(int tableOid) {
      return new ReadableColumns(true, Set.of(), false);
    }

    @Override
    public boolean isKeyReadable(int indexOid) {
      return true;
    }

    @Override
    public @Nullable String shownKey(DuplicateKey duplicate, ExecutionContext context) {
      return duplicate.key(context.format(), (_, _) -> null);
    }
  }

  private record NoCursors() implements CursorPositions {
    @Override
    public RowMoves.@Nullable Place current(String cursor, int tableOid, String table) {
      return null;
    }

    @Override
    public @Nullable RowMoves moves(int tableOid) {
      return null;
    }

    @Override
    public boolean isRead(int relationOid, List<Integer> parentOids) {
      return false;
    }

    @Override
    public boolean passesOverChanged() {
      return true;
    }
  }

  @Override
  public Task spawn(String name, Runnable body) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Task after(long delayNanos, String name, Runnable body) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Executor compute() {
    return ForkJoinPool.commonPool();
  }

  @Override
  public int computeThreads() {
    return threads;
  }
}

package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.ReadWaits;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.cluster.ScanNodes;

/** Reads a table scan that proves large in parts, each by a thread of the compute pool. */
final class ParallelParts {

  private static final int FEW_VALUES = 1 << 13;
  private static final int ROWS_A_VALUE_MIN = 4;

  private ParallelParts() {}

  /**
   * Whether so many distinct values of some rows are too many for parts. One thread merges them, so
   * parts pay only if they are few, or repeat.
   */
  static boolean areMany(long values, long rows) {
    return values > FEW_VALUES + rows / ROWS_A_VALUE_MIN;
  }

  /**
   * Runs a plan to its end, in several parts if it can be.
   *
   * @param filters rows that pass them are enough
   * @param isDivisible whether what is made of parts can be put together
   * @param reader makes something of a part; called by several threads, closes its operator
   * @return what became of each part, at least one
   */
  static <T> List<T> read(
      PhysicalPlan plan,
      OperatorFactory factory,
      List<KeyFilter> filters,
      boolean isDivisible,
      Function<Operator, T> reader) {
    try (var input = new SharedInput(plan, factory, filters, null)) {
      ScanSplits splits = input.splits();
      return splits == null || !isDivisible
          ? List.of(reader.apply(input.start()))
          : read(input::start, factory.context(), splits, reader);
    }
  }

  /** Reads an operator's input to its end: by several threads, and by other nodes, if it can be. */
  static <T> T read(SharedInput input, PartReader<T> reader) {
    ScanSplits splits = input.splits();
    if (splits == null) {
      return reader.read(input.start());
    }
    ExecutionContext context = input.factory().context();
    ScanSpread spread = context.session(ScanSpread.class);
    ScanNodes nodes = spread.nodes();
    if (nodes == null) {
      return reader.merge(read(input::start, context, splits, reader::read));
    }
    try (var remote = new RemoteParts<>(input, reader, spread, nodes)) {
      return remote.readAll();
    }
  }

  /**
   * Runs chains of operators over one scan to their end, a chain for each thread.
   *
   * @param start makes a chain
   * @param splits what the chains read
   */
  static <T> List<T> read(
      Supplier<Operator> start,
      ExecutionContext context,
      ScanSplits splits,
      Function<Operator, T> reader) {
    var helpers = new ArrayList<Helper<T>>();
    Supplier<T> help = () -> part(start, splits, reader);
    splits.onMuch(() -> askAll(context, help, helpers));
    try {
      var results = new ArrayList<T>();
      results.add(reader.apply(start.get()));
      for (Helper<T> helper : helpers) {
        helper.dismiss();
        join(helper.part()).ifPresent(results::add);
      }
      return results;
    } finally {
      // After an error the others must end, and close what they read, before the snapshot may go.
      splits.close();
      endAll(helpers);
    }
  }

  /** Does short work on this thread, and on each other one that is free before that has ended. */
  static void onAllThreads(ExecutionContext context, Runnable work) {
    var helpers = new ArrayList<Helper<Boolean>>();
    try {
      askAll(
          context,
          () -> {
            work.run();
            return true;
          },
          helpers);
      work.run();
    } finally {
      endAll(helpers);
    }
    for (Helper<Boolean> helper : helpers) {
      var _ = join(helper.part());
    }
  }

  private static <T> void askAll(
      ExecutionContext context, Supplier<T> work, List<Helper<T>> helpers) {
    Supplier<T> help =
        () -> ReadWaits.cancellable(context::checkCancelled, () -> HelpingThreads.help(work));
    for (int worker = 1; worker < context.scheduler().computeThreads(); worker++) {
      helpers.add(Helper.ask(context.scheduler().compute(), help));
    }
  }

  private static <T> void endAll(List<Helper<T>> helpers) {
    for (Helper<T> helper : helpers) {
      helper.dismiss();
      helper.part().handle((_, _) -> true).join();
    }
  }

  private static <T> T part(
      Supplier<Operator> start, ScanSplits splits, Function<Operator, T> reader) {
    boolean isDone = false;
    try {
      T part = reader.apply(start.get());
      isDone = true;
      return part;
    } finally {
      if (!isDone) {
        splits.close();
      }
    }
  }

  private static <T> T join(CompletableFuture<T> part) {
    try {
      return part.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof OrreryException error) {
        throw error;
      }
      throw e;
    }
  }

  /**
   * A part that a thread reads once one is free. A statement that no longer needs the part does not
   * wait for a thread: other statements may keep all threads for as long as they run.
   *
   * @param isTaken whether it is read, or dismissed
   * @param part what became of it; nothing when it was dismissed
   */
  private record Helper<T>(AtomicBoolean isTaken, CompletableFuture<Optional<T>> part) {

    static <T> Helper<T> ask(Executor threads, Supplier<T> reader) {
      var helper = new Helper<T>(new AtomicBoolean(), new CompletableFuture<>());
      threads.execute(
          () -> {
            if (helper.isTaken.compareAndSet(false, true)) {
              helper.part.completeAsync(() -> Optional.of(reader.get()), Runnable::run);
            }
          });
      return helper;
    }

    /** Keeps the part from being read, unless a thread has begun. */
    void dismiss() {
      if (isTaken.compareAndSet(false, true)) {
        part.complete(Optional.empty());
      }
    }
  }
}

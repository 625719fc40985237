package org.orrery.sql.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.ReadWaits;
import org.orrery.sql.exec.rows.HelperMemory;

/**
 * The threads of the compute pool that help a statement with one piece of work. A user's routine
 * changes its session's role, settings and snapshot while it runs, so a plan that lets such a
 * thread reach one must fail.
 *
 * @param <T> what each thread makes of its part
 */
public final class HelpingThreads<T> implements AutoCloseable {
  private final ExecutionContext context;
  private final List<Helper<T>> helpers = new ArrayList<>();

  private HelpingThreads(ExecutionContext context) {
    this.context = context;
  }

  /** Whether this is such a thread, not the session's. */
  public static boolean isHelping() {
    return HelperMemory.current() != null;
  }

  /** Fails in such a thread. */
  public static void refuse() {
    Invariant.check(!isHelping(), "a routine was called outside its session's thread");
  }

  /** Does short work on this thread, and on each other one that is free before that has ended. */
  public static void onAll(ExecutionContext context, Runnable work) {
    try (var threads = new HelpingThreads<Boolean>(context)) {
      threads.ask(
          () -> {
            work.run();
            return true;
          },
          Long.MAX_VALUE);
      work.run();
      var _ = threads.results();
    }
  }

  /**
   * Deals the numbers below {@code count} to this thread and the free ones.
   *
   * @param worker makes what one thread does with its numbers
   */
  public static void deal(ExecutionContext context, int count, Supplier<IntConsumer> worker) {
    var next = new AtomicInteger();
    onAll(
        context,
        () -> {
          try {
            IntConsumer work = worker.get();
            for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
              work.accept(i);
            }
          } finally {
            next.set(count);
          }
        });
  }

  /**
   * Runs chains of operators over one source to their end, a chain for each thread.
   *
   * @param start makes a chain
   * @param work what the chains read
   */
  public static <T> List<T> read(
      Supplier<Operator> start,
      ExecutionContext context,
      SharedWork work,
      Function<Operator, T> reader) {
    try (var threads = new HelpingThreads<T>(context)) {
      long bytesBefore = context.memory().bytes();
      work.onMuch(
          () -> {
            // Each helper will soon hold as much as this thread does now.
            long bytes = work.holdsRows() ? 0 : context.memory().bytes() - bytesBefore;
            long fitting = context.memory().freeBytes() / 2 / Math.max(1, bytes);
            threads.ask(() -> part(start, work, reader), Math.max(1, fitting));
          });
      try {
        var results = new ArrayList<T>();
        results.add(reader.apply(start.get()));
        results.addAll(threads.results());
        return results;
      } finally {
        // After an error the others must end, and close what they read, before the snapshot may go.
        work.close();
      }
    }
  }

  private static <T> T part(
      Supplier<Operator> start, SharedWork work, Function<Operator, T> reader) {
    boolean isDone = false;
    try {
      T part = reader.apply(start.get());
      isDone = true;
      return part;
    } finally {
      if (!isDone) {
        work.close();
      }
    }
  }

  /** Asks the other threads, up to a number, to do some work once they are free. */
  private void ask(Supplier<T> work, long countMax) {
    var bytesOfAll = new AtomicLong();
    for (int worker = 1; worker < context.threadCount() && worker <= countMax; worker++) {
      var memory = new HelperMemory(context.memory(), bytesOfAll, worker);
      Supplier<T> help =
          () -> ReadWaits.cancellable(context::checkCancelled, () -> memory.during(work));
      helpers.add(Helper.ask(context.scheduler().compute(), help));
    }
  }

  /** Waits for the threads that have begun, and gives their results or the first error. */
  private List<T> results() {
    var results = new ArrayList<T>();
    for (Helper<T> helper : helpers) {
      helper.dismiss();
      join(helper.part()).ifPresent(results::add);
    }
    return results;
  }

  /** Waits for the threads that have begun, however they end. */
  @Override
  public void close() {
    for (Helper<T> helper : helpers) {
      helper.dismiss();
      helper.part().handle((_, _) -> true).join();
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

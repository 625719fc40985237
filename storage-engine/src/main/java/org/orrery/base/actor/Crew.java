package org.orrery.base.actor;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.orrery.base.seam.Scheduler;

/** The threads that may share a piece of work outside of statements. Safe for all threads. */
public final class Crew {
  /** The caller alone. */
  public static final Crew NONE = new Crew(Runnable::run, () -> 1);

  private final Executor pool;
  private final IntSupplier size;

  /** The caller and threads of a pool. */
  public Crew(Executor pool, IntSupplier size) {
    this.pool = pool;
    this.size = size;
  }

  /** All processors while somebody waits for the work; else they are left to statements. */
  public static Crew of(Scheduler scheduler, BooleanSupplier isAwaited) {
    return new Crew(
        scheduler.compute(), () -> isAwaited.getAsBoolean() ? scheduler.computeThreads() : 1);
  }

  /** How many threads should work now, the caller included. */
  public int size() {
    return size.getAsInt();
  }

  /**
   * Does the work for each number below {@code count}, on as many threads if they are free. Returns
   * or throws only when all of it has ended.
   */
  public void deal(int count, IntConsumer work) {
    var ends = new CompletableFuture<?>[count];
    Arrays.setAll(ends, _ -> new CompletableFuture<>());
    var next = new AtomicInteger();
    Runnable worker =
        () -> {
          for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
            try {
              work.accept(i);
              ends[i].complete(null);
            } catch (RuntimeException | Error e) {
              ends[i].completeExceptionally(e);
            }
          }
        };
    try {
      for (int i = 1; i < count; i++) {
        pool.execute(worker);
      }
    } finally {
      worker.run();
      await(CompletableFuture.allOf(ends));
    }
  }

  private static void await(CompletableFuture<Void> all) {
    try {
      all.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw e;
      }
    }
  }
}

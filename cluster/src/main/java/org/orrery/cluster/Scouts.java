package org.orrery.cluster;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.ReadWaits;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads that open chunks before scans get to them. They mostly wait for other nodes or for the
 * disk, and no scan depends on them. Safe for all threads.
 */
final class Scouts {
  private static final Logger LOG = LoggerFactory.getLogger(Scouts.class);

  private static final int THREADS_MAX = 32;

  /** Further errands are dropped. */
  private static final int WAITING_MAX = 1024;

  private static final long IDLE_SECONDS = 2;

  private final Scheduler scheduler;
  private final BlockingQueue<Errand> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
  private final Semaphore threads = new Semaphore(THREADS_MAX);
  private final AtomicInteger idleCount = new AtomicInteger();

  Scouts(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Has work done soon, unless too much waits. Work that is not wanted any more stops waiting for
   * other nodes: it may hold a lock that its scan needs, and only the scan can be cancelled.
   */
  void send(Runnable work, BooleanSupplier isStillWanted) {
    var errand = new Errand(work, isStillWanted);
    if (waiting.offer(errand) && waiting.size() > idleCount.get() && threads.tryAcquire()) {
      var _ = scheduler.spawn("scout", this::work);
    }
  }

  private void work() {
    try {
      for (Errand errand = next(); errand != null; errand = next()) {
        errand.attempt();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      threads.release();
    }
  }

  private record Errand(Runnable work, BooleanSupplier isStillWanted) {
    void attempt() {
      try {
        if (isStillWanted.getAsBoolean()) {
          boolean _ =
              ReadWaits.cancellable(
                  this::requireWanted,
                  () -> {
                    work.run();
                    return true;
                  });
        }
      } catch (OrreryException e) {
        // The scan meets any fault itself, if it gets that far.
        LOG.debug("scout.failed", e);
      }
    }

    private void requireWanted() {
      if (!isStillWanted.getAsBoolean()) {
        throw OrreryException.of(SqlState.QUERY_CANCELED, "the scan has got to the chunk");
      }
    }
  }

  private @Nullable Errand next() throws InterruptedException {
    idleCount.incrementAndGet();
    try {
      return waiting.poll(IDLE_SECONDS, TimeUnit.SECONDS);
    } finally {
      idleCount.decrementAndGet();
    }
  }
}

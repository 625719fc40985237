package org.orrery.cluster.work;

import java.util.concurrent.CompletableFuture;
import org.orrery.base.seam.Scheduler;

/** Bounded waits on the scheduler's time. */
final class Waits {
  private Waits() {}

  /** Waits at most so long for a future to complete in any way; whether it has. */
  static boolean isDone(CompletableFuture<?> future, long nanos, Scheduler scheduler) {
    if (!future.isDone()) {
      var over = new CompletableFuture<Boolean>();
      Scheduler.Task timer = scheduler.after(nanos, "work-wait", () -> over.complete(false));
      var _ = future.whenComplete((_, _) -> over.complete(true));
      boolean _ = over.join();
      timer.cancel();
    }
    return future.isDone();
  }
}

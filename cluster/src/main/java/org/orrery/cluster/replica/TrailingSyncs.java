package org.orrery.cluster.replica;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Syncs files on another thread while their writer goes on, one sync at a time. Once a sync has
 * failed, all methods throw its error and no file is synced again. One thread.
 */
final class TrailingSyncs {

  private final Executor threads;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

  interface Step {
    void run() throws IOException;
  }

  TrailingSyncs(Executor threads) {
    this.threads = threads;
  }

  /** Waits for the step before, and begins one. Its files must stay open until it has ended. */
  void begin(Step step) throws IOException {
    await();
    last =
        CompletableFuture.runAsync(
            () -> {
              try {
                step.run();
              } catch (IOException e) {
                throw new CompletionException(e);
              }
            },
            threads);
  }

  /** Whether {@link #await} would not wait. */
  boolean hasEnded() {
    return last.isDone();
  }

  /** As {@link #await}, but leaves an error for later calls. */
  void awaitEnd() {
    var _ = last.handle((_, _) -> true).join();
  }

  /** Waits until all syncs have ended. */
  void await() throws IOException {
    try {
      var _ = last.join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      throw new IOException(cause.getMessage(), cause);
    }
  }
}

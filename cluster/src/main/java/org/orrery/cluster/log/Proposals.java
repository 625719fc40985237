package org.orrery.cluster.log;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;

/** Waiting for what {@link ReplicatedLog#append} returns. */
public final class Proposals {

  private Proposals() {}

  /**
   * Waits for a future and throws the error it failed with. Not interruptible: an entry on its way
   * through the log will be applied, and its proposer must learn that.
   */
  @CanIgnoreReturnValue
  public static <T> T await(CompletableFuture<T> future) {
    if (!future.isDone()) {
      // A failure that join() reports itself costs a stack trace, and conflicts are failures.
      var _ = future.handle((_, _) -> true).join();
    }
    if (future.state() == Future.State.FAILED) {
      throw error(future.exceptionNow());
    }
    return future.join();
  }

  /** The error that a future failed with. */
  public static OrreryException error(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof OrreryException known) {
      return known;
    }
    return Invariant.broken("a proposal failed: " + cause).causedBy(cause);
  }
}

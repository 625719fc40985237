package org.orrery.sql.node.transaction;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.storage.api.Transaction;

/**
 * A commit whose sync the session has not waited for. The session writes its answer, which the
 * connection holds back, and waits for the next request. The thread that syncs the log ends the
 * transaction and sends the answer. That spares the commit one sleep and one wake-up. Thread: the
 * session's.
 */
public final class LastCommit {

  private final ClientChannel client;

  /** Completes when the commit is visible and all that follows it is done; null for no commit. */
  private @Nullable CompletableFuture<?> rest;

  public LastCommit(ClientChannel client) {
    this.client = client;
  }

  /** Commits, and waits for the end only where the connection cannot hold an answer back. */
  void commit(Transaction transaction) {
    if (!client.canHoldAnswers()) {
      transaction.commit();
      return;
    }
    CompletableFuture<?> end = transaction.commitAhead();
    if (end != null) {
      endsWith(end);
    }
  }

  /** Whether another thread releases the transaction's locks. */
  boolean isAhead() {
    return rest != null;
  }

  private void endsWith(CompletableFuture<?> end) {
    rest = end;
    client.holdAnswers(end);
  }

  /** Runs a short action after the commit and before its answer, perhaps on another thread. */
  public void then(Runnable action) {
    if (rest == null) {
      action.run();
    } else {
      endsWith(rest.thenRun(action));
    }
  }

  /**
   * Waits until the session has its locks to itself again.
   *
   * @throws OrreryException {@code 08007} when the commit's outcome is unknown
   */
  void await() {
    if (rest != null) {
      try {
        var _ = rest.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof OrreryException known ? known : e;
      }
      rest = null;
    }
  }
}

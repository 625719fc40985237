package org.orrery.sql.session;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.Snapshot;

/**
 * The point at which a statement began. At READ COMMITTED the statement runs again from there when
 * it meets a row that is newer than its snapshot.
 */
@FunctionalInterface
public interface RerunPoint {

  /**
   * Forgets the notifications and deferred checks that came since.
   *
   * @param isUndone whether storage has undone all writes since; then definitions go too
   */
  void forget(boolean isUndone);

  /**
   * Runs a statement until it meets no newer row. A run that meets one must have written nothing,
   * or have {@linkplain ExecutionContext#undo undone} it.
   */
  default <T extends @Nullable Object> T repeat(
      ExecutionContext first, Function<ExecutionContext, T> statement) {
    return first.transaction().<T>keepingTurn(() -> runs(first, statement));
  }

  private <T extends @Nullable Object> T runs(
      ExecutionContext first, Function<ExecutionContext, T> statement) {
    long startNanos = first.clock().nanos();
    ExecutionContext context = first;
    while (true) {
      try {
        return statement.apply(context);
      } catch (OrreryException e) {
        context = after(context, e);
        context.noteRunning(first.clock().nanos() - startNanos);
      }
    }
  }

  /** The execution that follows a failed run; throws the error unless the statement may go on. */
  private ExecutionContext after(ExecutionContext failed, OrreryException error) {
    Snapshot snapshot =
        error.getCause() instanceof ConcurrentChange ? failed.transaction().restart() : null;
    if (snapshot == null) {
      throw error;
    }
    forget(failed.isUndone());
    return failed.restarted(snapshot);
  }
}

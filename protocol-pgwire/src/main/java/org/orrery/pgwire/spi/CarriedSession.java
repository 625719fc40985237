package org.orrery.pgwire.spi;

import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * How a session moves to the next leader of a cluster. Its state is named parts, which the client's
 * node keeps without reading them. Thread: the session's.
 */
public interface CarriedSession {

  /**
   * Tells the parts that have changed since the last call. Of an open transaction they say only
   * that it is open.
   *
   * @param changes takes a name and a value, which is empty for a part that is gone
   * @return a sentence about what the session has that cannot move; null when it can
   */
  @Nullable String describe(BiConsumer<String, byte[]> changes);

  /**
   * Gives a new session the state of its predecessor. An open transaction becomes a failed one,
   * whose statements get {@code 40001}.
   *
   * @throws OrreryException when it could not be the same session, or its user may no longer do
   *     what it did
   */
  void restore(Map<String, byte[]> parts);

  /** Whether a text may have a statement that ends a transaction block. */
  boolean mayEndTransaction(String sql);

  /** Whether there is a prepared statement of this name that ends a transaction block. */
  boolean endsTransaction(String statement);

  /**
   * Says whether a former leader may have served the next messages. While it may, a statement fails
   * before it runs unless it cannot change anything.
   */
  void setRepeating(boolean isRepeating);

  /** How such a statement fails. The client is told that the outcome is unknown. */
  static OrreryException notRepeatable() {
    return OrreryException.of(
        SqlState.STATEMENT_COMPLETION_UNKNOWN, "a former leader may have run the statement");
  }
}

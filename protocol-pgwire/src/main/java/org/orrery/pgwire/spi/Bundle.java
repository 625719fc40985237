package org.orrery.pgwire.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executions of one statement that a client has sent in a row, numbered from 0. The caller goes
 * through them in their order. Thread: the session's.
 */
public interface Bundle {

  /** The parameters of one execution, as in {@link BackendSession#bind}. */
  @SuppressWarnings("ArrayRecordComponent") // as the message has them
  record Binding(short[] formats, List<byte @Nullable []> values) {}

  /**
   * Runs an execution together with later ones, unless it has run with earlier ones.
   *
   * @return false if the caller must run it alone
   */
  boolean run(int execution);

  /** Gives the rows and the tag of the execution that {@link #run} was last true for. */
  void answer(int execution, ResultSink sink);
}

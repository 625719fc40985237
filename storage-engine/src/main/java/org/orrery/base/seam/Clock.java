package org.orrery.base.seam;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** Time. Monotonic time orders and measures; wall time is only ever shown or stored as data. */
public interface Clock {

  /** Monotonic nanoseconds from an arbitrary origin; never goes back. */
  long nanos();

  /** Wall-clock microseconds since 1970-01-01 UTC; may jump. */
  long wallMicros();

  /**
   * Blocks the calling thread until {@link #nanos()} has reached {@code deadlineNanos}.
   *
   * @throws InterruptedException when the thread is interrupted while it waits
   */
  void sleepUntil(long deadlineNanos) throws InterruptedException;

  /**
   * Blocks a statement's thread for a while.
   *
   * @param interrupted the message of the error
   * @throws OrreryException {@code 57014} when the thread is interrupted while it waits
   */
  default void pause(long nanos, String interrupted) {
    try {
      sleepUntil(nanos() + nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw OrreryException.of(SqlState.QUERY_CANCELED, "%s", interrupted).causedBy(e);
    }
  }
}

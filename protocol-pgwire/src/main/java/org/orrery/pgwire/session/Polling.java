package org.orrery.pgwire.session;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;

/**
 * Lets a session that has the server to itself look for its client's next request for a moment
 * before its thread sleeps. Waking a sleeping processor takes longer than a short statement runs,
 * and a client that sends one statement after the other would pay for that each time. Looking costs
 * processor time, so a session stops while other sessions get requests or its client is slower.
 */
public final class Polling {
  /** Waits in a row that must be one session's before it polls. */
  static final int ALONE_MIN = 16;

  /** After polling in vain a session sleeps at once for twice as many waits, up to so many. */
  static final int SKIPS_MAX = 1024;

  private final Clock clock;
  private final LongSupplier windowNanos;

  /** The session that has begun to wait last. */
  private volatile @Nullable Turns last;

  /**
   * Polling for all sessions of a server. Thread-safe.
   *
   * @param windowNanos for how long a session may poll; 0 for not at all
   */
  public Polling(Clock clock, LongSupplier windowNanos) {
    this.clock = clock;
    this.windowNanos = windowNanos;
  }

  /** What one session knows of its waits so far. Thread: the session's. */
  final class Turns {
    private int aloneCount;
    private int skips;
    private int skipsLeft;

    /**
     * Polls if that is likely to pay.
     *
     * @param receive gives 0 while nothing has come
     * @return what it gave last; 0 when the session is to sleep
     */
    int poll(IntSupplier receive) {
      if (!isAlone()) {
        last = this;
        aloneCount = 0;
      }
      if (aloneCount < ALONE_MIN) {
        aloneCount++;
        return 0;
      }
      if (skipsLeft > 0) {
        skipsLeft--;
        return 0;
      }
      long deadline = clock.nanos() + windowNanos.getAsLong();
      while (isAlone() && clock.nanos() - deadline < 0) {
        int count = receive.getAsInt();
        if (count != 0) {
          skips /= 2;
          return count;
        }
      }
      skips = Math.min(SKIPS_MAX, 2 * skips + 1);
      skipsLeft = skips;
      return 0;
    }

    @SuppressWarnings("ReferenceEquality") // each session has one
    private boolean isAlone() {
      return last == this;
    }
  }
}

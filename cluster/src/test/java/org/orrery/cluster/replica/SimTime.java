package org.orrery.cluster.replica;

import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;

/** Waits in simulated time. */
record SimTime(Clock clock, Rng rng) {

  static final long MILLI = 1_000_000;

  long now() {
    return clock.nanos();
  }

  /** Waits for a random time up to the given one. */
  void pause(long nanosMax) {
    sleep((long) (nanosMax * (rng.nextInt(1_000) / 1_000.0)));
  }

  void sleep(long nanos) {
    try {
      clock.sleepUntil(clock.nanos() + nanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts a simulated thread", e);
    }
  }
}

package org.orrery.cluster.keepers;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.orrery.base.seam.Clock;

/**
 * Notices a read of this node's disk that does not end, also while others come from the cache.
 * Reads only count themselves in the present group; the watching thread closes a group, and waits
 * for it to empty. Any thread may read; one thread watches.
 */
final class HangingReads {

  static final long HANGING_NANOS = 5_000_000_000L;

  /** More time between two looks counts as this much: the readers may have stood still as well. */
  private static final long STEP_NANOS_MAX = 1_000_000_000L;

  /** Something that waits for the disk. */
  interface Read<T> {
    T run() throws IOException;
  }

  private final Clock clock;
  private volatile AtomicInteger present = new AtomicInteger();
  private AtomicInteger closed = new AtomicInteger();
  private long lookedNanos;
  private long waitedNanos;

  HangingReads(Clock clock) {
    this.clock = clock;
  }

  <T> T watch(Read<T> read) throws IOException {
    AtomicInteger group = present;
    group.incrementAndGet();
    try {
      return read.run();
    } finally {
      group.decrementAndGet();
    }
  }

  /** Whether a read has lasted for {@link #HANGING_NANOS}. To be called several times a second. */
  boolean isAny() {
    long now = clock.nanos();
    waitedNanos += Math.min(now - lookedNanos, STEP_NANOS_MAX);
    lookedNanos = now;
    if (closed.get() == 0) {
      closed = present;
      present = new AtomicInteger();
      waitedNanos = 0;
    }
    return waitedNanos > HANGING_NANOS;
  }
}

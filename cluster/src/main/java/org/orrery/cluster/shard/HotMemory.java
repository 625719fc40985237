package org.orrery.cluster.shard;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;

/**
 * Heap of rows that wait to be sealed in all shards, staged rows included. Writers wait while there
 * is more than {@code bytesMax}, so that ingest cannot outrun sealing, and while a chunk has so
 * much of long rows that a block of them could not be read at once. Any thread.
 */
public final class HotMemory {

  /** Small transactions may add this part of {@link #bytesMax} while others wait. */
  private static final int PASSING_SHARE = 8;

  private static final long POLL_NANOS = 5_000_000;
  private static final long WAIT_NANOS_MAX = 30_000_000_000L;

  private final long bytesMax;
  private final Clock clock;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger crowded = new AtomicInteger();

  /** What has {@linkplain #letsPass passed} since there last was room. */
  private final AtomicLong passedBytes = new AtomicLong();

  public HotMemory(long bytesMax, Clock clock) {
    this.bytesMax = bytesMax;
    this.clock = clock;
  }

  /** Counts rows that came or went. */
  void add(long more) {
    if (bytes.addAndGet(more) <= bytesMax && more < 0) {
      passedBytes.set(0);
    }
  }

  /** Counts chunks, by {@code more}, that must not get more rows before theirs are sealed. */
  void addCrowded(int more) {
    crowded.addAndGet(more);
  }

  /** Whether all writers may go on. */
  public boolean hasRoom() {
    return bytes.get() <= bytesMax && crowded.get() == 0;
  }

  /**
   * Whether a small transaction may write although there is no room. Else a large load would stop
   * all other writers each time that it waits for sealing.
   */
  public boolean letsPass(long more) {
    return crowded.get() == 0 && passedBytes.addAndGet(more) <= bytesMax / PASSING_SHARE;
  }

  /** Bytes that are hot. */
  public long bytes() {
    return bytes.get();
  }

  /** Whether hot tables should be sealed before they are full. */
  boolean isTight() {
    return bytes.get() > bytesMax / 2;
  }

  /** Whether writers wait: then even what is small should be sealed. */
  boolean isFull() {
    return bytes.get() > bytesMax;
  }

  /**
   * Waits until there is room.
   *
   * @param checkCancel run now and then; what it throws ends the wait
   * @throws OrreryException {@code 53200} when there is none for half a minute, {@code 57014} when
   *     interrupted
   */
  public void awaitRoom(Runnable checkCancel) {
    if (hasRoom()) {
      return;
    }
    long deadline = clock.nanos() + WAIT_NANOS_MAX;
    while (!hasRoom()) {
      checkCancel.run();
      if (clock.nanos() - deadline >= 0) {
        throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory")
            .withDetail("Rows come faster than they can be sealed.");
      }
      clock.pause(POLL_NANOS, "canceled while waiting for memory");
    }
  }
}

package org.orrery.server;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.orrery.base.seam.Clock;

/**
 * Gives a follower's free heap back to the system a few seconds after its work has ended. The JVM
 * does so only after a minute without any collection. A follower keeps little, so the one full
 * collection is short. A node with an engine is left alone: its clients would wait.
 */
final class IdleHeap implements Runnable, AutoCloseable {

  /** The launcher sets this property of the JVM. */
  private static final String PROPERTY = "orrery.trim";

  private static final long LOOK_NANOS = 3_000_000_000L;

  /** A node is idle when it allocates no more between two looks; the JVM counts in large steps. */
  private static final long IDLE_BYTES_MAX = 8L << 20;

  /** Less garbage is not worth a collection. */
  private static final long GARBAGE_BYTES_MIN = 32L << 20;

  private final Clock clock;
  private final BooleanSupplier follows;
  private final LongSupplier usedBytes;
  private final Runnable collect;
  private long usedBefore;

  /** Allocated since the last collection that this has asked for, roughly. */
  private long garbageBytes;

  private volatile boolean isClosed;

  /** A watch over any heap, which some thread is to run. */
  IdleHeap(Clock clock, BooleanSupplier follows, LongSupplier usedBytes, Runnable collect) {
    this.clock = clock;
    this.follows = follows;
    this.usedBytes = usedBytes;
    this.collect = collect;
  }

  /** A watch over this JVM's heap. */
  static IdleHeap of(Clock clock, BooleanSupplier follows) {
    Runtime heap = Runtime.getRuntime();
    return new IdleHeap(clock, follows, () -> heap.totalMemory() - heap.freeMemory(), System::gc);
  }

  /** Whether this JVM's heap is to be watched. */
  static boolean isWanted() {
    return Boolean.getBoolean(PROPERTY);
  }

  @Override
  public void run() {
    try {
      while (!isClosed) {
        look();
        clock.sleepUntil(clock.nanos() + LOOK_NANOS);
      }
    } catch (InterruptedException _) {
      isClosed = true;
    }
  }

  /** Collects when there was work since the last collection, and none since the last look. */
  void look() {
    long used = usedBytes.getAsLong();
    // The heap has shrunk only when so much was allocated that the JVM has collected.
    long allocated = used < usedBefore ? GARBAGE_BYTES_MIN : used - usedBefore;
    garbageBytes += allocated;
    usedBefore = used;
    if (allocated <= IDLE_BYTES_MAX
        && garbageBytes >= GARBAGE_BYTES_MIN
        && follows.getAsBoolean()) {
      collect.run();
      garbageBytes = 0;
      usedBefore = usedBytes.getAsLong();
    }
  }

  /** Lets the next look be left out; does not wait. */
  @Override
  public void close() {
    isClosed = true;
  }
}

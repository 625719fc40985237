package org.orrery.base.limit;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * Refuses allocations that the Java heap has no room for. Budgets bound the memory that the engine
 * counts; this class bounds the rest: single huge values, syntax trees, messages. The JVM ends when
 * an allocation does not fit, so code that is about to take much asks first, and only one statement
 * fails.
 *
 * <p>Work that must not fail, such as applying a log entry, runs {@link #withReserve}. Any thread.
 */
public final class HeapGuard {

  /** Requests of fewer bytes need not be asked for one by one. */
  public static final int REQUEST_BYTES_MIN = 1 << 20;

  /**
   * Kept free for all that does not ask, such as rows that are applied: a quarter of the heap, at
   * most this.
   */
  private static final long RESERVE_BYTES_MAX = 512L << 20;

  private static final int RESERVE_DIVISOR = 4;

  private static final int ROOM_AFTER_COLLECTION = 3;

  /** Held while a large request is looked at and taken, so that two do not count on one room. */
  private static final ReentrantLock LARGE = new ReentrantLock();

  /** What a server needs before anybody has asked it for anything. */
  private static final long IDLE_BYTES = 64L << 20;

  private static final ScopedValue<Boolean> HAS_RESERVE = ScopedValue.newInstance();

  private HeapGuard() {}

  /** Does work that is refused nothing, because a refusal would stop the node. */
  public static void withReserve(Runnable work) {
    ScopedValue.where(HAS_RESERVE, true).run(work);
  }

  /** Bytes of this JVM's heap that budgets may be shares of; they must not add up to all of it. */
  public static long divisibleBytes() {
    long max = Runtime.getRuntime().maxMemory();
    return max - Math.min(IDLE_BYTES, max / 2);
  }

  /**
   * Does nothing when {@code bytes} more fit; may wait for a collection. Cheap while there is room.
   *
   * @throws OrreryException {@code 53200} when they do not
   */
  public static void require(long bytes) {
    if (!hasRoom(bytes)) {
      LARGE.lock();
      try {
        requireCollected(bytes);
      } finally {
        LARGE.unlock();
      }
    }
  }

  /**
   * As {@link #require}, for work that asks again and again while it grows. A collection must then
   * leave room for {@link #ROOM_AFTER_COLLECTION} times as much: near its end such work would
   * otherwise collect for each little step, and all sessions would wait each time.
   */
  public static void requireAgain(long bytes) {
    if (!hasRoom(bytes)) {
      require(ROOM_AFTER_COLLECTION * bytes);
    }
  }

  /**
   * Takes memory if there is room.
   *
   * @param bytes size of what {@code allocation} makes; below {@link #REQUEST_BYTES_MIN} it is made
   *     without a look
   * @throws OrreryException {@code 53200} when there is none
   */
  public static <T> T allocate(long bytes, Supplier<T> allocation) {
    if (bytes < REQUEST_BYTES_MIN) {
      return allocation.get();
    }
    LARGE.lock();
    try {
      requireCollected(bytes);
      return allocation.get();
    } finally {
      LARGE.unlock();
    }
  }

  /** What looks used may be garbage: looks again after a collection. */
  private static void requireCollected(long bytes) {
    if (hasRoom(bytes)) {
      return;
    }
    if (bytes <= usable()) {
      System.gc();
      if (hasRoom(bytes)) {
        return;
      }
    }
    throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory")
        .withDetail("Failed on request of size %d.".formatted(bytes));
  }

  private static boolean hasRoom(long bytes) {
    Runtime heap = Runtime.getRuntime();
    return heap.totalMemory() - heap.freeMemory() + bytes <= usable() || HAS_RESERVE.isBound();
  }

  private static long usable() {
    long max = Runtime.getRuntime().maxMemory();
    return max - Math.min(max / RESERVE_DIVISOR, RESERVE_BYTES_MAX);
  }
}

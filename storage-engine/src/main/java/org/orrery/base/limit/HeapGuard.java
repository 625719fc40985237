package org.orrery.base.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.system.SystemClock;

/**
 * Refuses allocations that the Java heap has no room for. Budgets bound the memory that the engine
 * counts; this class bounds the rest: single huge values, syntax trees, messages. The JVM ends when
 * an allocation does not fit, so code that is about to take much asks first, and only one statement
 * fails. {@link HeapWatch} stops work that takes much in small steps.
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

  /** A small object with those that it holds, generously. */
  private static final long OBJECT_BYTES = 128;

  private static final int OBJECTS_A_LOOK = 8192;

  private static final int FEW_KEPT = 16;

  private static final int ROOM_AFTER_COLLECTION = 3;

  /** Held while a large request is looked at and taken, so that two do not count on one room. */
  private static final ReentrantLock LARGE = new ReentrantLock();

  /**
   * A collection stops all threads. They then run as long as it took, at most this long, before the
   * next: a leader whose heartbeats wait for one collection after the other loses its term.
   */
  private static final long REST_NANOS_MAX = 250_000_000;

  /** Never signalled; waiting for it frees {@link #LARGE}. */
  private static final Condition REST = LARGE.newCondition();

  /** The heap is the real one in a simulation too. */
  private static final Clock CLOCK = new SystemClock();

  /** How many collections have begun. */
  private static final AtomicLong COLLECTIONS = new AtomicLong();

  /** What the last collection has left. */
  @GuardedBy("LARGE")
  private static long liveBytes;

  /** How many more requests it may refuse. */
  @GuardedBy("LARGE")
  private static int refusalsLeft;

  @GuardedBy("LARGE")
  private static long restEndNanos = CLOCK.nanos();

  /** Small enough to be allocated among the young objects. */
  private static final int GARBAGE_BYTES = 64 << 10;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from leaving the allocation out.
  private static volatile byte[] garbage = new byte[0];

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
      long collections = COLLECTIONS.get();
      LARGE.lock();
      try {
        requireCollected(bytes, collections);
      } finally {
        LARGE.unlock();
      }
    }
  }

  /**
   * Refuses once half of the reserve is in use too. Work that asks first never gets that far, so it
   * does not cause this refusal for others.
   */
  static void requireHalfOfReserve() {
    require(-reserve() / 2);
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
   * As {@link #require}, for code that makes many small objects. A parser asks for one for each
   * character of its text, before it begins; that covers what is made of its result too.
   */
  public static void requireObjects(long count) {
    if (count >= REQUEST_BYTES_MIN / OBJECT_BYTES) {
      require(count * OBJECT_BYTES);
    }
  }

  /** Is told the size of a list of small objects after each addition, and asks now and then. */
  public static void listed(int count) {
    if (count > 0 && count % OBJECTS_A_LOOK == 0) {
      // The list's array grows by half, and is copied meanwhile.
      requireAgain(OBJECTS_A_LOOK * OBJECT_BYTES + (long) Long.BYTES * count);
    }
  }

  /**
   * Is told how many things of a sort a session keeps, such as cursors, before it makes one more.
   * Asks only for sessions that have many: an application may never let them go.
   */
  public static void keepsMore(int count) {
    if (count >= FEW_KEPT) {
      requireAgain(REQUEST_BYTES_MIN);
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
    long collections = COLLECTIONS.get();
    LARGE.lock();
    try {
      requireCollected(bytes, collections);
      return allocation.get();
    } finally {
      LARGE.unlock();
    }
  }

  /**
   * What looks used may be garbage: looks again after a collection. One collection can refuse half
   * of those who have waited for it; what these let go may be enough for the others.
   *
   * @param collections how many had begun when the caller asked
   */
  @GuardedBy("LARGE")
  private static void requireCollected(long bytes, long collections) {
    while (!hasRoom(bytes)) {
      if (bytes > usable()) {
        throw refusal(bytes);
      }
      if (COLLECTIONS.get() > collections && liveBytes + bytes > usable() && refusalsLeft > 0) {
        refusalsLeft--;
        throw refusal(bytes);
      }
      if (!rest()) {
        if (isRoomMadeCheaply(bytes)) {
          return;
        }
        collect();
        if (!hasRoom(bytes)) {
          throw refusal(bytes);
        }
        return;
      }
    }
  }

  /** Waits until the next collection may begin; false when it may now. */
  @GuardedBy("LARGE")
  @SuppressWarnings("WaitNotInLoop") // The caller's loop looks for room after each wait.
  private static boolean rest() {
    long nanos = restEndNanos - CLOCK.nanos();
    if (nanos <= 0) {
      return false;
    }
    try {
      long _ = REST.awaitNanos(nanos);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Whether a collection of the young objects alone leaves ample room. In a small heap these may
   * reach beyond what is usable before the JVM collects them, each time. It cannot be asked for
   * such a collection, but it makes one when garbage has filled their space. Not tried when the
   * last full collection has left too little: it would only come on top of the next.
   */
  @GuardedBy("LARGE")
  private static boolean isRoomMadeCheaply(long bytes) {
    long reserve = reserve();
    long ampleBytes = bytes + reserve / RESERVE_DIVISOR;
    if (bytes > reserve || liveBytes + ampleBytes > usable()) {
      return false;
    }
    long used = usedBytes();
    for (long made = 0; made < reserve; made += GARBAGE_BYTES) {
      garbage = new byte[GARBAGE_BYTES];
      long before = used;
      used = usedBytes();
      if (used < before) {
        break;
      }
    }
    return hasRoom(ampleBytes);
  }

  @GuardedBy("LARGE")
  private static void collect() {
    COLLECTIONS.incrementAndGet();
    long begin = CLOCK.nanos();
    Cache.emptyAll();
    System.gc();
    liveBytes = usedBytes();
    refusalsLeft = (LARGE.getQueueLength() + LARGE.getWaitQueueLength(REST)) / 2;
    long end = CLOCK.nanos();
    restEndNanos = end + Math.min(end - begin, REST_NANOS_MAX);
  }

  private static OrreryException refusal(long bytes) {
    return OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory")
        .withDetail(
            bytes > 0 ? "Failed on request of size %d.".formatted(bytes) : "The heap is full.");
  }

  /** Whether {@code bytes} more fit without a collection; for work that has a cheaper way. */
  public static boolean hasRoom(long bytes) {
    return usedBytes() + bytes <= usable() || HAS_RESERVE.isBound();
  }

  /** Whether a third of the heap is in use, garbage included. */
  static boolean isFilling() {
    return usedBytes() > Runtime.getRuntime().maxMemory() / 3;
  }

  private static long usedBytes() {
    Runtime heap = Runtime.getRuntime();
    return heap.totalMemory() - heap.freeMemory();
  }

  private static long usable() {
    return Runtime.getRuntime().maxMemory() - reserve();
  }

  private static long reserve() {
    return Math.min(Runtime.getRuntime().maxMemory() / RESERVE_DIVISOR, RESERVE_BYTES_MAX);
  }
}

package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;

/**
 * Has requests wait their turn while only a few are to compute at once. A request that waits for
 * anything, or is long, does not count. So no request depends on the end of another, and no
 * deadlock can pass through here. Thread-safe.
 */
public final class RequestGate {

  /** A request counts for so long. */
  static final long COUNTED_NANOS = 250_000_000;

  /** A request goes on after so long in any case. */
  static final long WAIT_NANOS_MAX = 2_000_000_000;

  /** Nobody says when a thread begins to wait, so the first in the queue looks so often. */
  private static final long LOOK_NANOS = 1_000_000;

  private final Clock clock;
  private final IntSupplier limit;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Deque<Seat> queue = new ArrayDeque<>();

  @GuardedBy("lock")
  private final List<Seat> admitted = new ArrayList<>();

  /**
   * The gate of all sessions of a server.
   *
   * @param limit how many requests may compute at once; {@code Integer.MAX_VALUE} for all
   */
  public RequestGate(Clock clock, IntSupplier limit) {
    this.clock = clock;
    this.limit = limit;
  }

  @GuardedBy("lock")
  private boolean hasRoom(long nowNanos) {
    admitted.removeIf(each -> nowNanos - each.sinceNanos >= COUNTED_NANOS);
    int computing = 0;
    for (Seat each : admitted) {
      computing += each.isComputing() ? 1 : 0;
    }
    return computing < limit.getAsInt();
  }

  @GuardedBy("lock")
  private void wakeFirst() {
    Seat first = queue.peekFirst();
    if (first != null) {
      first.turn.signal();
    }
  }

  /** One session's place. Thread: the session's, but for {@link #cancel}. */
  final class Seat {
    private final Thread thread = Thread.currentThread();
    private final Condition turn = lock.newCondition();
    private boolean hasEntered;

    // Under the lock.
    private long sinceNanos;
    private boolean isCancelled;

    /**
     * Waits until a request may begin.
     *
     * @throws OrreryException {@code 57014} when it is cancelled meanwhile
     */
    void enter() {
      if (hasEntered || limit.getAsInt() == Integer.MAX_VALUE) {
        return;
      }
      lock.lock();
      try {
        admit();
      } finally {
        lock.unlock();
      }
    }

    @GuardedBy("lock")
    private void admit() {
      isCancelled = false;
      queue.addLast(this);
      try {
        awaitTurn();
        sinceNanos = clock.nanos();
        admitted.add(this);
        hasEntered = true;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw cancelled().causedBy(e);
      } finally {
        queue.remove(this);
        wakeFirst();
      }
    }

    @GuardedBy("lock")
    private void awaitTurn() throws InterruptedException {
      long deadline = clock.nanos() + WAIT_NANOS_MAX;
      while (!isCancelled) {
        long now = clock.nanos();
        boolean isFirst = equals(queue.peekFirst());
        if (now - deadline >= 0 || (isFirst && hasRoom(now))) {
          return;
        }
        long _ = turn.awaitNanos(isFirst ? LOOK_NANOS : deadline - now);
      }
      throw cancelled();
    }

    private static OrreryException cancelled() {
      return OrreryException.of(SqlState.QUERY_CANCELED, "canceling statement due to user request");
    }

    /** A thread that has just been admitted may be waiting for our own lock. */
    private boolean isComputing() {
      return thread.getState() == Thread.State.RUNNABLE || lock.hasQueuedThread(thread);
    }

    /** The request has ended. */
    void leave() {
      if (hasEntered) {
        hasEntered = false;
        lock.lock();
        try {
          admitted.remove(this);
          wakeFirst();
        } finally {
          lock.unlock();
        }
      }
    }

    /** Fails the request if it is waiting, and says whether it was. */
    boolean cancel() {
      lock.lock();
      try {
        isCancelled = queue.contains(this);
        turn.signal();
        return isCancelled;
      } finally {
        lock.unlock();
      }
    }
  }
}

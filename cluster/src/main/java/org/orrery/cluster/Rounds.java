package org.orrery.cluster;

import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Scheduler;

/** Schedules the rounds of a background task, one after the other, until it is closed. */
final class Rounds implements AutoCloseable {

  private final Scheduler scheduler;
  private final String name;
  private final ReentrantLock lock;
  private final Runnable round;
  private Scheduler.@Nullable Task next;
  private volatile boolean isClosed;

  /**
   * Schedules nothing yet.
   *
   * @param lock held by the task during a round
   * @param round does one round and schedules the next
   */
  Rounds(Scheduler scheduler, String name, ReentrantLock lock, Runnable round) {
    this.scheduler = scheduler;
    this.name = name;
    this.lock = lock;
    this.round = round;
  }

  /** Schedules the next round, unless the task is closed. */
  void schedule(long delayNanos) {
    lock.lock();
    try {
      if (!isClosed) {
        next = scheduler.after(delayNanos, name, round);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether a running round should stop. Any thread. */
  boolean isClosed() {
    return isClosed;
  }

  /** Schedules no further round. A failing round calls this, as closing would interrupt it. */
  void stop() {
    isClosed = true;
  }

  /** Waits for a running round and cancels the next one. */
  @Override
  public void close() {
    stop();
    lock.lock();
    try {
      if (next != null) {
        next.cancel();
      }
    } finally {
      lock.unlock();
    }
  }
}

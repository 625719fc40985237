package org.orrery.base.actor;

import java.util.concurrent.locks.ReentrantLock;

/** Taking locks that their holders keep for microseconds. */
public final class Locks {
  /** About ten microseconds, which is what parking a thread and waking it again costs. */
  private static final int SPINS_MAX = 256;

  private Locks() {}

  /** Takes a lock. Before the thread parks, it gives a holder on another processor time to end. */
  public static void lockSoon(ReentrantLock lock) {
    if (!lock.tryLock()) {
      spinThenPark(lock);
    }
  }

  private static void spinThenPark(ReentrantLock lock) {
    for (int i = 0; i < SPINS_MAX && lock.isLocked(); i++) {
      Thread.onSpinWait();
    }
    lock.lock();
  }
}

package org.orrery.storage.mvcc;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Whether the rows that a transaction has staged in a chunk must keep their numbers. Until the
 * transaction first looks at these rows nobody knows a number, so sealing may sort the rows. Any
 * thread.
 */
public final class StagedNumbers {

  /** Held while rows get other numbers. Taken after the shard's lock. */
  private final ReentrantLock renumbering = new ReentrantLock();

  private volatile boolean areKept;

  /**
   * Makes the numbers last. Waits for a renumbering that is under way, so the caller reads the
   * chunk's version only afterwards.
   */
  public void keep() {
    if (!areKept) {
      renumbering.lock();
      try {
        areKept = true;
      } finally {
        renumbering.unlock();
      }
    }
  }

  /** Whether {@link #keep} was called. */
  public boolean areKept() {
    return areKept;
  }

  /**
   * Runs {@code publication}, which may give other numbers to those rows that need not keep theirs.
   */
  public static void renumber(List<StagedNumbers> all, Runnable publication) {
    all.forEach(each -> each.renumbering.lock());
    try {
      publication.run();
    } finally {
      all.forEach(each -> each.renumbering.unlock());
    }
  }
}

package org.orrery.base.limit;

import java.lang.ref.WeakReference;

/**
 * Stops work that fills the heap step by step without asking {@link HeapGuard}. The work checks
 * wherever it looks for a cancel, so a check must be cheap: it looks at the heap after a
 * collection, and else only now and then. Once a third of the heap is in use, it looks often.
 *
 * <p>Nobody knows whose objects fill the heap. But filling it takes long, so work that has made few
 * checks and has not lived through a collection is spared. Any thread.
 */
public final class HeapWatch {
  /** Checks between two looks at such a heap; a look takes a lock of the JVM's. */
  private static final int CHECKS_A_LOOK = 2;

  /** The same for any heap: while the collector marks, large arrays begin no collection. */
  private static final int CHECKS_A_RARE_LOOK = 64;

  /** Its object is gone after the next collection. */
  private static volatile WeakReference<Object> newestMark = new WeakReference<>(new Object());

  private volatile WeakReference<Object> mark = mark();

  /** Threads that share the watch may lose each other's counts, which only delays a look. */
  private int checkCount;

  private int checksALook = CHECKS_A_RARE_LOOK;

  private static WeakReference<Object> mark() {
    WeakReference<Object> known = newestMark;
    if (known.refersTo(null)) {
      known = new WeakReference<>(new Object());
      newestMark = known;
    }
    return known;
  }

  /** Says that the work has ended and let go of its objects, and that other work begins. */
  public void restart() {
    if (mark.refersTo(null)) {
      mark = mark();
    }
    checkCount = 0;
    checksALook = CHECKS_A_RARE_LOOK;
  }

  /**
   * Does nothing while the heap has room; may wait for a collection.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200} when it is about to run out
   */
  public void check() {
    if (++checkCount < (mark.refersTo(null) ? CHECKS_A_LOOK : checksALook)) {
      return;
    }
    if (HeapGuard.isFilling()) {
      checksALook = CHECKS_A_LOOK;
      // Before the count begins anew: work that handles the error is refused at its next check.
      HeapGuard.requireHalfOfReserve();
      checkCount = 0;
    } else {
      restart();
    }
  }
}

package org.orrery.base.seam;

import java.util.concurrent.Executor;

/**
 * Threads. Each of them may wait, and may compute for as long as it likes: the others still get
 * their share of the processors.
 */
public interface Scheduler {

  /** Starts {@code body} on its own thread. The name shows in logs and thread dumps. */
  Task spawn(String name, Runnable body);

  /**
   * Starts a thread that mostly waits, and for which others wait when it wakes up. It may get a
   * processor sooner than less urgent threads then, but no greater share of the time.
   */
  default Task spawn(String name, Urgency urgency, Runnable body) {
    return spawn(name, body);
  }

  /** Who waits for a thread that wakes up. */
  enum Urgency {
    ONE_CLIENT,
    ALL_CLIENTS
  }

  /** Runs {@code body} on its own thread after {@code delayNanos}, unless cancelled first. */
  Task after(long delayNanos, String name, Runnable body);

  /** Threads that help others to compute; what they run never blocks. */
  Executor compute();

  /** By how many threads a statement may be computed, its own included. */
  int computeThreads();

  /**
   * How many threads should compute for clients at once just now, so that the JVM's compilers get
   * on; mostly {@code Integer.MAX_VALUE}. Cheap enough for each request.
   */
  default int clientThreads() {
    return Integer.MAX_VALUE;
  }

  /** How many threads of the machine have lately wanted each processor; 0 when it is not known. */
  default double load() {
    return 0;
  }

  /** A started thread. */
  interface Task {

    /** Interrupts the thread, or keeps it from starting. Idempotent. */
    void cancel();

    /** Waits for the end of the thread. */
    void join() throws InterruptedException;
  }
}

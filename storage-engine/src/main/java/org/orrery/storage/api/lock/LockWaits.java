package org.orrery.storage.api.lock;

import java.util.List;

/** How a session waits for locks. Any thread. */
public interface LockWaits {

  /** Waits that only a deadlock ends. */
  LockWaits UNLIMITED =
      new LockWaits() {
        @Override
        public int processId() {
          return 0;
        }

        @Override
        public long lockTimeoutNanos() {
          return 0;
        }

        @Override
        public long deadlockTimeoutNanos() {
          return 1_000_000_000L;
        }

        @Override
        public long nanosLeft() {
          return Long.MAX_VALUE;
        }

        @Override
        public void checkCancelled() {}
      };

  /**
   * A wait that has outlasted the deadlock timeout.
   *
   * @param lock the mode and what it is wanted on, in words
   * @param blockers the process ids of the holders and earlier waiters; 0 for a prepared
   *     transaction
   */
  record LongWait(String lock, long nanos, List<Integer> blockers, boolean isOver) {}

  /** Is told of a wait once it is long, and again when it has got its lock. */
  default void waited(LongWait wait) {}

  /** The session's process id, for {@code pg_locks}. */
  int processId();

  /** Longest wait for one lock, in nanoseconds; 0 for no limit. */
  long lockTimeoutNanos();

  /** After how long a wait is looked at for a deadlock, in nanoseconds. */
  long deadlockTimeoutNanos();

  /**
   * Nanoseconds until {@link #checkCancelled} may throw by itself; {@code Long.MAX_VALUE} for no
   * time limit.
   */
  long nanosLeft();

  /** Throws {@code 57014} when the running statement was cancelled or timed out. */
  void checkCancelled();

  /**
   * Whether the session does background work that can be done again. Such a session loses every
   * deadlock that it is part of, at once, so that no client's statement fails for it.
   */
  default boolean givesWay() {
    return false;
  }
}

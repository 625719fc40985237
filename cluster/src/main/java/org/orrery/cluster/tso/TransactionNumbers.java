package org.orrery.cluster.tso;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Locks;
import org.orrery.data.system.TransactionSnapshot;

/**
 * What users know transactions by: numbers that grow from one to the next, whose lower halves
 * repeat only after 2^32 transactions, as PostgreSQL's do. Tools that copy changed rows compare
 * these halves, so a start goes on where the last {@link Reservation} ends. Without one, numbers
 * begin by the microseconds of the oracle's time, which is above all that were given before: no
 * server runs a million transactions a second for long. Thread-safe.
 */
public final class TransactionNumbers {

  /** Commits of which it is known when they were; what older snapshots see is guessed low. */
  static final int COMMITS_KNOWN = 16_384;

  /** Numbers that one write of the log reserves; a start skips what is left of them. */
  static final int RESERVED = 65_536;

  /** Lower halves below are not a transaction's: no one, the first one, one of old. */
  private static final long FIRST_NORMAL = 3;

  private static final int START_BITS = 30;

  private static final long LOWER_HALF = 0xffff_ffffL;

  /** The greatest number that may have been given, as it outlasts the server. */
  public interface Reservation {

    /** That number; 0 if none was stored. */
    long end();

    /** Returns when a greater one is durable, or may not be stored yet. */
    void extendTo(long number);
  }

  private final TimestampOracle oracle;
  private final Reservation reservation;
  private final ReentrantLock lock = new ReentrantLock();

  /** Held while the log is waited for, which commits that end must not wait behind. */
  private final ReentrantLock reserving = new ReentrantLock();

  /** No number beyond it is given. */
  private volatile long reservedEnd;

  /** What {@link #leastOpen} gives; 0 until it is asked for or a transaction has ended. */
  private volatile long leastOpen;

  @GuardedBy("lock")
  private final TreeSet<Long> open = new TreeSet<>();

  /** Numbers and timestamps of the last commits, round about. */
  @GuardedBy("lock")
  private final long[] committed = new long[COMMITS_KNOWN * 2];

  @GuardedBy("lock")
  private long commitCount;

  /** Numbers of the last transactions that were rolled back, round about. */
  @GuardedBy("lock")
  private final long[] rolledBack = new long[COMMITS_KNOWN];

  @GuardedBy("lock")
  private long rollbackCount;

  /** The number before the first of this run; 0 until it is known. */
  @GuardedBy("lock")
  private long start;

  @GuardedBy("lock")
  private long last;

  /** Numbers after a reservation, or by an oracle's time. */
  public TransactionNumbers(TimestampOracle oracle, Reservation reservation) {
    this.oracle = oracle;
    this.reservation = reservation;
    this.start = reservation.end();
    this.last = start;
  }

  /** A number for a transaction that is open until {@link #end}. */
  public long next() {
    while (true) {
      long number;
      Locks.lockSoon(lock);
      try {
        number = following();
        if (number <= reservedEnd) {
          last = number;
          open.add(number);
          return number;
        }
      } finally {
        lock.unlock();
      }
      reserve(number);
    }
  }

  private void reserve(long number) {
    reserving.lock();
    try {
      if (number > reservedEnd) {
        reservation.extendTo(number + RESERVED);
        reservedEnd = number + RESERVED;
      }
    } finally {
      reserving.unlock();
    }
  }

  /** A transaction with this number has been open since before the start. */
  public void reopen(long number) {
    lock.lock();
    try {
      open.add(number);
      noteLeastOpen();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private long following() {
    if (start == 0) {
      start = first(TimestampOracle.millis(oracle.next()) * 1000);
      last = start;
    }
    long next = last + 1;
    return (next & LOWER_HALF) < FIRST_NORMAL ? (next | FIRST_NORMAL) : next;
  }

  /**
   * Where numbers begin without a reservation. The lower half starts below 2^30, so that it fits an
   * {@code integer} for a billion transactions: applications write {@code xmax::text::int}. The
   * result grows at least as fast as the time does.
   */
  static long first(long micros) {
    return ((micros >>> START_BITS) << Integer.SIZE) | (micros & ((1L << START_BITS) - 1));
  }

  /**
   * A transaction has ended.
   *
   * @param timestamp of its commit, 0 when it was rolled back or its fate is unknown
   */
  public void end(long number, long timestamp) {
    Locks.lockSoon(lock);
    try {
      open.remove(number);
      noteLeastOpen();
      if (timestamp != 0) {
        int place = (int) (commitCount++ % COMMITS_KNOWN) * 2;
        committed[place] = number;
        committed[place + 1] = timestamp;
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void noteLeastOpen() {
    leastOpen = open.isEmpty() ? following() : open.first();
  }

  /** The least number of an open transaction, or else the next one. Mostly takes no lock. */
  public long leastOpen() {
    if (leastOpen == 0) {
      lock.lock();
      try {
        noteLeastOpen();
      } finally {
        lock.unlock();
      }
    }
    return leastOpen;
  }

  /** A transaction that is about to {@link #end} is known never to commit. */
  public void noteRollback(long number) {
    Locks.lockSoon(lock);
    try {
      rolledBack[(int) (rollbackCount++ % COMMITS_KNOWN)] = number;
    } finally {
      lock.unlock();
    }
  }

  /** Whether a transaction has committed; null unless it is among the last that have ended. */
  public @Nullable Boolean hasCommitted(long number) {
    if (number < FIRST_NORMAL) {
      return number > 0 ? true : null;
    }
    lock.lock();
    try {
      for (int i = 0; i < COMMITS_KNOWN; i++) {
        if (committed[2 * i] == number || rolledBack[i] == number) {
          return rolledBack[i] != number;
        }
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /** The transactions that a snapshot sees, or fewer when it is old. */
  public TransactionSnapshot at(long readTimestamp) {
    lock.lock();
    try {
      long next = following();
      var invisible = new TreeSet<>(open);
      long known = Math.min(commitCount, COMMITS_KNOWN);
      long oldest = Long.MAX_VALUE;
      for (int i = 0; i < known; i++) {
        oldest = Math.min(oldest, committed[2 * i + 1]);
        if (committed[2 * i + 1] > readTimestamp) {
          invisible.add(committed[2 * i]);
        }
      }
      if (commitCount > known && oldest > readTimestamp) {
        return new TransactionSnapshot(start, start, List.of());
      }
      long min = invisible.isEmpty() ? next : invisible.first();
      return new TransactionSnapshot(min, next, new ArrayList<>(invisible));
    } finally {
      lock.unlock();
    }
  }
}

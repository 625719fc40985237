package org.orrery.storage.mvcc;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.orrery.data.ByteSink;

/**
 * Whether the rows that a transaction has staged in a chunk must keep their numbers. Until the
 * transaction first looks at these rows nobody knows a number, so sealing may sort the rows. Any
 * thread.
 */
public final class StagedNumbers {

  /** Stands before a number that has more than 32 bits. */
  private static final long WIDE = 0xFFFF_FFFFL;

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

  /** Writes a row's number as a u32, or as the greatest u32 and an i64. */
  public static void write(long number, ByteSink sink) {
    sink.writeInt((int) Math.min(number, WIDE));
    if (number >= WIDE) {
      sink.writeLong(number);
    }
  }

  /** Reads what {@link #write} has written. */
  public static long read(ByteBuffer source) {
    long number = Integer.toUnsignedLong(source.getInt());
    return number == WIDE ? source.getLong() : number;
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

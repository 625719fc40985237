package org.orrery.base.seam.system;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes lines to a stream on a thread of its own, in the order in which they come. Callers wait
 * for a slow reader. A pipe that nobody reads must not stop a server: after {@link #PATIENCE_NANOS}
 * without progress lines are dropped and counted, until the stream takes some again. Thread-safe.
 */
public final class LineWriter {

  /** Characters that may wait to be written. */
  static final int WAITING_MAX = 4 << 20;

  private static final long PATIENCE_NANOS = 1_000_000_000L;

  private final OutputStream target;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  private final Queue<String> waiting = new ConcurrentLinkedQueue<>();
  private final Thread writer;

  /** Characters of the lines that are not written yet, the one being written too. */
  private final AtomicLong unwritten = new AtomicLong();

  @GuardedBy("lock")
  private long dropped;

  /** Changed under the lock. */
  private volatile boolean isStuck;

  /** A writer that starts at once and ends with the process. */
  public LineWriter(OutputStream target) {
    this.target = target;
    this.writer = Thread.ofPlatform().daemon().name("log-writer").unstarted(this::run);
    writer.start();
  }

  /**
   * Adds a line, without its end. While there is room this takes no lock, so the caller never waits
   * for the writing thread. In a simulation such a wait would change the order of the threads.
   */
  public void write(String line) {
    if ((unwritten.get() < WAITING_MAX && !isStuck) || awaitRoom()) {
      add(line);
    }
  }

  /** Whether a line may be added; if not, it is counted as dropped. */
  private boolean awaitRoom() {
    lock.lock();
    try {
      if (!isStuck) {
        isStuck = !awaitBelow(WAITING_MAX, PATIENCE_NANOS);
      }
      dropped += isStuck ? 1 : 0;
      return !isStuck;
    } finally {
      lock.unlock();
    }
  }

  private void add(String line) {
    long _ = unwritten.addAndGet(line.length() + 1L);
    waiting.add(line);
    LockSupport.unpark(writer);
  }

  /** Waits until everything is written, but not for long. */
  public void flush() {
    lock.lock();
    try {
      awaitBelow(1, PATIENCE_NANOS);
    } finally {
      lock.unlock();
    }
  }

  /** Waits until fewer characters are unwritten; false after a time without any progress. */
  @GuardedBy("lock")
  private boolean awaitBelow(long limit, long nanos) {
    boolean wasInterrupted = false;
    long left = nanos;
    long seen = unwritten.get();
    while (unwritten.get() >= limit && left > 0) {
      try {
        left = changed.awaitNanos(left);
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
      long now = unwritten.get();
      if (now < seen) {
        left = nanos;
      }
      seen = now;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return unwritten.get() < limit;
  }

  private void run() {
    while (true) {
      String line = next();
      try {
        target.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        target.flush();
      } catch (IOException _) {
        // Nobody is left who could be told.
      }
      written(line);
    }
  }

  private String next() {
    String line = waiting.poll();
    while (line == null) {
      LockSupport.park(this);
      line = waiting.poll();
    }
    return line;
  }

  private void written(String line) {
    lock.lock();
    try {
      long left = unwritten.addAndGet(-line.length() - 1L);
      if (isStuck && left < WAITING_MAX / 2) {
        add("log.dropped lines=" + dropped);
        dropped = 0;
        isStuck = false;
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}

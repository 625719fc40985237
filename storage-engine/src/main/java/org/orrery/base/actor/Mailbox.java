package org.orrery.base.actor;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded queue of messages (as {@link Runnable}s) that are run one at a time, in the order they
 * came: whatever state they touch needs no lock. A thread of the mailbox's own runs them, or the
 * sender itself when no other message is there, since waking a thread takes longer than most
 * messages. Any thread may send; a message that throws is logged and does not stop the mailbox, so
 * a message reports its own errors to whoever waits.
 */
public final class Mailbox implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Mailbox.class);

  private final String name;
  private final Credits slots;
  private final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();

  /** Orders the last messages and the end mark. */
  private final ReentrantLock closing = new ReentrantLock();

  private volatile boolean isClosed;

  /** Queued messages that have not ended. */
  private final AtomicInteger unfinished = new AtomicInteger();

  /** Held by the thread that runs a message. */
  private final ReentrantLock running = new ReentrantLock();

  /** Set by the last message; only the drainer sees it. */
  private boolean isDrained;

  private final Scheduler.Task drainer;

  /**
   * Opens a mailbox and starts its thread.
   *
   * @param name thread name, also shown in errors
   * @param capacity messages that may wait
   */
  public Mailbox(String name, int capacity, Clock clock, Scheduler scheduler) {
    this.name = name;
    this.slots = new Credits("mailbox of " + name, capacity, clock, scheduler);
    this.drainer = scheduler.spawn(name, this::drain);
  }

  /**
   * Lets the caller do a message's work itself, until it calls {@link #leave}.
   *
   * @param mayWait whether to wait for another sender that is inside. That suits a sender which
   *     needs the answer anyway: a queued message costs two switches of threads, and has all later
   *     messages queued behind it.
   * @return false when the message has to be queued
   * @throws OrreryException {@code 57P01} when closed
   */
  public boolean enter(boolean mayWait) {
    if (unfinished.get() != 0 || running.isHeldByCurrentThread() || !StackRoom.isAmple()) {
      return false;
    }
    if (mayWait) {
      Locks.lockSoon(running);
    } else if (!running.tryLock()) {
      return false;
    }
    if (isClosed) {
      running.unlock();
      throw shuttingDown();
    }
    return true;
  }

  /** Ends the work that {@link #enter} has allowed. */
  public void leave() {
    running.unlock();
  }

  /**
   * Leaves a message to the mailbox's thread, waiting for room until {@code deadlineNanos} of the
   * clock.
   *
   * @throws OrreryException {@code 53000} when still full at the deadline, {@code 57P01} when
   *     closed
   */
  public void queue(Runnable message, long deadlineNanos) {
    long slot = slots.acquire(1, deadlineNanos);
    closing.lock();
    try {
      if (isClosed) {
        throw shuttingDown();
      }
      int _ = unfinished.incrementAndGet();
      queue.add(
          () -> {
            slots.release(slot);
            message.run();
          });
    } finally {
      closing.unlock();
    }
  }

  private OrreryException shuttingDown() {
    return OrreryException.of(SqlState.ADMIN_SHUTDOWN, "%s is shutting down", name);
  }

  private void drain() {
    while (!isDrained) {
      Runnable message;
      try {
        message = queue.take();
      } catch (InterruptedException _) {
        // Only close() ends a mailbox: an interrupt meant for an earlier message is dropped.
        continue;
      }
      running.lock();
      try {
        run(message);
      } finally {
        int _ = unfinished.decrementAndGet();
        running.unlock();
      }
    }
  }

  private void run(Runnable message) {
    try {
      message.run();
    } catch (RuntimeException | Error e) {
      LOG.error("mailbox.message.failed mailbox={}", name, e);
    }
  }

  /** Refuses further messages, runs the waiting messages, and returns when the last has ended. */
  @Override
  public void close() {
    closing.lock();
    try {
      if (!isClosed) {
        isClosed = true;
        slots.refuse(shuttingDown());
        int _ = unfinished.incrementAndGet();
        queue.add(() -> isDrained = true);
      }
    } finally {
      closing.unlock();
    }
    try {
      drainer.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

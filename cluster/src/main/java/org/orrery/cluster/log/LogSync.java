package org.orrery.cluster.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Locks;
import org.orrery.base.seam.StoredFile;

/**
 * How far the log is written and durable. A caller that needs more has the writer's buffer written
 * and syncs the file. Callers that come meanwhile wait in a list, and a thread of the log's own
 * syncs for them until the list is empty: if one of them had to wake up for each sync, the disk
 * would be idle until it has a processor. So a lone commit changes no threads, any other wakes up
 * once, and a group of commits costs one write and one sync. Safe for all threads.
 *
 * <p>After a failed write or sync nobody knows what the disk has, so nothing is synced any more.
 */
final class LogSync implements Runnable {
  /** The writer's buffer. */
  interface Buffer {
    /** Writes all buffered records to the file. Whatever goes wrong, it calls {@link #fail}. */
    void flush() throws IOException;
  }

  /**
   * A thread that waits for another one's sync.
   *
   * @param then runs once the log is durable up to {@code lsn}
   * @param woken completes with whether {@code then} has run
   */
  private record Waiter(long lsn, Runnable then, CompletableFuture<Boolean> woken) {}

  private final Buffer buffer;
  private final ReentrantLock lock = new ReentrantLock();

  /** Signalled when a sync ends; only the thread that writes waits for it. */
  private final Condition ended = lock.newCondition();

  /** Signalled when a sync has left waiters behind; only {@link #run} waits for it. */
  private final Condition needed = lock.newCondition();

  @GuardedBy("lock")
  private final List<Waiter> waiters = new ArrayList<>();

  @GuardedBy("lock")
  private StoredFile handle;

  @GuardedBy("lock")
  private boolean isSyncing;

  @GuardedBy("lock")
  private boolean isStopped;

  /** Whether {@link #run} waits until it is needed. */
  @GuardedBy("lock")
  private boolean isAsleep;

  private volatile @Nullable IOException failure;
  private volatile long writtenLsn;
  private volatile long syncedLsn;

  /** All before {@code lsn} is durable; what follows goes to the file. */
  LogSync(StoredFile handle, long lsn, Buffer buffer) {
    this.handle = handle;
    this.buffer = buffer;
    this.writtenLsn = lsn;
    this.syncedLsn = lsn;
  }

  /** Up to where the log is written. */
  long writtenLsn() {
    return writtenLsn;
  }

  /** Up to where the log is durable. */
  long syncedLsn() {
    return syncedLsn;
  }

  /** The log is written up to {@code lsn}. Called by the log's writer. */
  void wrote(long lsn) {
    writtenLsn = lsn;
  }

  /** Waits until the log is durable up to {@code lsn}, which is written or in the buffer. */
  void await(long lsn) throws IOException {
    await(lsn, () -> {});
  }

  /**
   * Waits until a position is durable, and runs {@code then} before it returns.
   *
   * @param then short, and throws nothing: the thread that has synced runs it for all who waited
   */
  void await(long lsn, Runnable then) throws IOException {
    while (syncedLsn < lsn) {
      Waiter waiter = enlist(lsn, then);
      if (waiter != null) {
        if (waiter.woken.join()) {
          return;
        }
        continue;
      }
      // Before the turn is taken: a writer that changes files waits for the turn with the buffer.
      buffer.flush();
      StoredFile file = takeTurn(lsn);
      if (file != null) {
        sync(file, then);
        return;
      }
    }
    then.run();
  }

  /** Syncs for the waiters that a sync leaves behind, until {@link #stop}. */
  @Override
  public void run() {
    try {
      while (awaitWaiters()) {
        buffer.flush();
        StoredFile file = takeTurn(writtenLsn);
        if (file != null) {
          sync(file, () -> {});
        }
      }
    } catch (IOException e) {
      fail(e);
    } finally {
      stop();
    }
  }

  private boolean awaitWaiters() {
    Locks.lockSoon(lock);
    try {
      while (!isStopped && (isSyncing || waiters.isEmpty())) {
        isAsleep = true;
        needed.awaitUninterruptibly();
      }
      isAsleep = false;
      return !isStopped;
    } finally {
      lock.unlock();
    }
  }

  /** Ends {@link #run}; from now on each caller syncs for itself. Idempotent. */
  void stop() {
    lock.lock();
    try {
      isStopped = true;
      needed.signal();
      wakeNext();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Makes all that is written durable. Called by the log's writer, so it waits for no other waiter.
   */
  void syncWritten() throws IOException {
    StoredFile file;
    lock.lock();
    try {
      awaitEnd();
      file = takeTurn(writtenLsn);
    } finally {
      lock.unlock();
    }
    if (file != null) {
      sync(file, () -> {});
    }
  }

  @GuardedBy("lock")
  private void awaitEnd() {
    while (isSyncing) {
      ended.awaitUninterruptibly();
    }
  }

  /** Puts the caller on the list; null when no sync runs or is about to. */
  private @Nullable Waiter enlist(long lsn, Runnable then) {
    Locks.lockSoon(lock);
    try {
      if ((!isSyncing && waiters.isEmpty()) || syncedLsn >= lsn) {
        return null;
      }
      var waiter = new Waiter(lsn, then, new CompletableFuture<>());
      waiters.add(waiter);
      return waiter;
    } finally {
      lock.unlock();
    }
  }

  /** The file to sync; null when another thread syncs, or has made {@code lsn} durable. */
  private @Nullable StoredFile takeTurn(long lsn) throws IOException {
    Locks.lockSoon(lock);
    try {
      if (isSyncing || syncedLsn >= lsn) {
        return null;
      }
      requireIntact();
      isSyncing = true;
      return handle;
    } finally {
      lock.unlock();
    }
  }

  /** Throws when a write or a sync has failed. */
  void requireIntact() throws IOException {
    IOException first = failure;
    if (first != null) {
      throw new IOException("an earlier write of the log has failed", first);
    }
  }

  /** A write has failed. */
  void fail(IOException error) {
    failure = error;
    lock.lock();
    try {
      wakeNext();
    } finally {
      lock.unlock();
    }
  }

  private void sync(StoredFile file, Runnable then) throws IOException {
    long target = writtenLsn;
    try {
      file.sync();
    } catch (IOException e) {
      var _ = end(syncedLsn, e);
      throw e;
    } catch (RuntimeException | Error e) {
      var _ = end(syncedLsn, new IOException("the sync of the log was given up", e));
      throw e;
    }
    List<Waiter> served = end(target, null);
    try {
      then.run();
      served.forEach(each -> each.then.run());
    } finally {
      served.forEach(each -> each.woken.complete(true));
    }
  }

  /** Ends the turn; returns the waiters whose entries are durable. */
  private List<Waiter> end(long durableLsn, @Nullable IOException error) {
    Locks.lockSoon(lock);
    try {
      isSyncing = false;
      syncedLsn = durableLsn;
      if (error != null) {
        failure = error;
      }
      ended.signalAll();
      if (waiters.isEmpty()) {
        return List.of();
      }
      List<Waiter> served = new ArrayList<>(waiters.size());
      waiters.removeIf(each -> each.lsn <= durableLsn && served.add(each));
      wakeNext();
      return served;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Has the next sync made. Waiters try it by themselves where the log's thread will not, and so
   * does a single one, which would otherwise wait for two threads to wake up.
   */
  @GuardedBy("lock")
  private void wakeNext() {
    if (failure != null || isStopped || (isAsleep && waiters.size() == 1)) {
      waiters.forEach(each -> each.woken.complete(false));
      waiters.clear();
    } else if (!waiters.isEmpty()) {
      needed.signal();
    }
  }

  /** Goes on with another file; all of the present one is durable. Called by the log's writer. */
  void goOn(StoredFile next) {
    lock.lock();
    try {
      awaitEnd();
      handle = next;
    } finally {
      lock.unlock();
    }
  }
}

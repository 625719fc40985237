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
 * and syncs the file. Callers that come meanwhile wait in a list. After its sync the caller wakes
 * those whose entries are durable now, and one of the others to make the next sync. So a commit
 * wakes up once, and a group of commits costs one write and one sync. Safe for all threads.
 *
 * <p>After a failed write or sync nobody knows what the disk has, so nothing is synced any more.
 */
final class LogSync {
  /** The writer's buffer. */
  interface Buffer {
    /** Writes all buffered records to the file. Whatever goes wrong, it calls {@link #fail}. */
    void flush() throws IOException;
  }

  /**
   * A thread that waits for a running sync.
   *
   * @param then runs once the log is durable up to {@code lsn}
   * @param woken completes with whether {@code then} has run
   */
  private record Waiter(long lsn, Runnable then, CompletableFuture<Boolean> woken) {}

  private final Buffer buffer;
  private final ReentrantLock lock = new ReentrantLock();

  /** Signalled when a sync ends; only the thread that writes waits for it. */
  private final Condition ended = lock.newCondition();

  @GuardedBy("lock")
  private final List<Waiter> waiters = new ArrayList<>();

  @GuardedBy("lock")
  private StoredFile handle;

  @GuardedBy("lock")
  private boolean isSyncing;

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

  /** Puts the caller on the list; null when there is no running sync to wait for. */
  private @Nullable Waiter enlist(long lsn, Runnable then) {
    Locks.lockSoon(lock);
    try {
      if (!isSyncing || syncedLsn >= lsn) {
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

  /** Wakes a waiter to make the next sync; after a failure all of them, to learn of it. */
  @GuardedBy("lock")
  private void wakeNext() {
    while (!waiters.isEmpty()) {
      waiters.removeFirst().woken.complete(false);
      if (failure == null) {
        return;
      }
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

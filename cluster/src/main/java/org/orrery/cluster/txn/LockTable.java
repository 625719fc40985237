package org.orrery.cluster.txn;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Locks;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.storage.api.lock.LockGroup;
import org.orrery.storage.api.lock.LockInfo;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockSpace;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.LockWaits;
import org.orrery.storage.api.lock.LockWaits.LongWait;
import org.orrery.storage.api.lock.SessionLocks;

/**
 * Holders and waiters of all locks: tables, transactions, contended rows and advisory keys. Waiters
 * queue in PostgreSQL's order: behind earlier waiters, unless that would be a deadlock with locks
 * already held. After the deadlock timeout a waiter looks once for a cycle of waits through itself,
 * and gives up if there is one that no change of a queue's order ends. It gives up at once when it
 * and another waiter in the same queue each hold a lock that the other wants. A cycle through a
 * session that {@linkplain LockWaits#givesWay gives way} is broken when it closes, and only that
 * session fails.
 *
 * <p>One mutex guards everything; it is held for look-ups only, never while anyone waits.
 */
public final class LockTable implements LockSpace {

  /** A timer that fires early would wake a waiter for nothing, and not again. */
  private static final long TIMER_SLACK_NANOS = 1_000_000;

  /** Locks held and waited for on the node. */
  static final int LOCKS_MAX = 1_000_000;

  /** How often the heap is looked at. */
  private static final int LOCKS_A_LOOK = 4096;

  /** What a lock costs, roughly. */
  private static final long LOCK_BYTES = 512;

  private final Clock clock;
  private final Scheduler scheduler;
  private final ReentrantLock mutex = new ReentrantLock();

  @GuardedBy("mutex")
  private final Map<LockTag, LockQueue> queues = new HashMap<>();

  @GuardedBy("mutex")
  private final HeldGroups groups = new HeldGroups();

  /** Waiters, by session. */
  @GuardedBy("mutex")
  private final Map<LockSession, Waiter> waiting = new HashMap<>();

  /** How many of the waiters give way. While none does, a new wait looks for no cycle. */
  @GuardedBy("mutex")
  private int waitersGivingWay;

  /** A session that waits. Guarded by the table's mutex. */
  static final class Waiter {
    final LockSession session;
    final LockTag tag;
    final LockMode mode;

    /** Whether the lock is only waited for, not taken. */
    final boolean isPassing;

    /** The holders that it waits for outside the queue's order; empty for a waiter in order. */
    final Set<LockSession> awaited = new LinkedHashSet<>();

    final long sinceMicros;
    final Condition ready;
    boolean isDone;

    /** The deadlock that another waiter has ended this wait for. */
    @Nullable OrreryException refusal;

    Waiter(
        LockSession session,
        LockTag tag,
        LockMode mode,
        boolean isPassing,
        long sinceMicros,
        Condition ready) {
      this.session = session;
      this.tag = tag;
      this.mode = mode;
      this.isPassing = isPassing;
      this.sinceMicros = sinceMicros;
      this.ready = ready;
    }
  }

  /** No locks. */
  public LockTable(Clock clock, Scheduler scheduler) {
    this.clock = clock;
    this.scheduler = scheduler;
  }

  @Override
  public SessionLocks open(LockWaits waits) {
    return new LockSession(this, waits);
  }

  /** Takes a lock that the session does not hold in this mode; false when it is not free. */
  boolean acquire(LockSession session, LockTag tag, LockMode mode, boolean wait) {
    Locks.lockSoon(mutex);
    try {
      LockQueue queue = queue(tag);
      if (!LockGroup.isStrong(mode) || !(tag instanceof LockTag.Relation)) {
        return take(queue, session, mode, wait);
      }
      groups.contest(queue);
      try {
        return take(queue, session, mode, wait);
      } finally {
        // After a wait in vain, the relation may have another queue, or none.
        groups.settle(queues.getOrDefault(tag, queue));
      }
    } finally {
      mutex.unlock();
    }
  }

  @GuardedBy("mutex")
  private boolean take(LockQueue queue, LockSession session, LockMode mode, boolean wait) {
    if (queue.isFree(session, mode)) {
      queue.grant(session, mode);
      return true;
    }
    if (wait) {
      await(queue, waiter(session, queue, mode, false));
    }
    return wait;
  }

  /**
   * Takes a group's locks at once; takes none and returns false when another session may be in the
   * way.
   */
  boolean acquire(LockSession session, LockGroup group) {
    mutex.lock();
    try {
      return groups.add(session, group);
    } finally {
      mutex.unlock();
    }
  }

  /** Releases a group, but not the modes that the session holds by themselves too. */
  void release(LockSession session, LockGroup group) {
    mutex.lock();
    try {
      for (LockTag tag : groups.remove(session, group)) {
        release(session, tag, group.modes(tag) & ~session.modes(tag));
      }
    } finally {
      mutex.unlock();
    }
  }

  /**
   * Waits until nobody holds anything that conflicts, or until there has been a {@link #pass}
   * beyond the known ones.
   *
   * @return how many passes there have been
   */
  long await(LockSession session, LockTag tag, LockMode mode, long knownPasses) {
    mutex.lock();
    try {
      LockQueue queue = queues.get(tag);
      if (queue == null) {
        return 0;
      }
      if (queue.passCount() == knownPasses && !queue.isFree(session, mode)) {
        await(queue, waiter(session, queue, mode, true));
      }
      return queue.passCount();
    } finally {
      mutex.unlock();
    }
  }

  /** Whether a session or a prepared transaction still holds a transaction's lock. */
  boolean isOpen(long transactionId) {
    mutex.lock();
    try {
      return queues.containsKey(new LockTag.Transaction(transactionId));
    } finally {
      mutex.unlock();
    }
  }

  /** As {@link SessionLocks#awaitHolders}. */
  void awaitHolders(LockSession session, LockTag.Relation tag, LockMode mode) {
    mutex.lock();
    try {
      LockQueue queue = queue(tag);
      if (LockGroup.isStrong(mode)) {
        groups.contest(queue);
      }
      try {
        Waiter waiter = waiter(session, queue, mode, true);
        waiter.awaited.addAll(queue.holdersAgainst(waiter));
        if (!waiter.awaited.isEmpty()) {
          await(queue, waiter);
        }
      } finally {
        tidy(queues.getOrDefault(tag, queue));
      }
    } finally {
      mutex.unlock();
    }
  }

  /** Lets all who only wait for {@code tag} go on. */
  void pass(LockTag tag) {
    mutex.lock();
    try {
      LockQueue queue = queues.get(tag);
      if (queue != null) {
        queue.pass();
        tidy(queue);
      }
    } finally {
      mutex.unlock();
    }
  }

  /** Releases modes that a session holds. */
  void release(LockSession session, LockTag tag, int modes) {
    Locks.lockSoon(mutex);
    try {
      LockQueue queue = queues.get(tag);
      if (queue != null) {
        queue.release(session, modes & ~groups.queuedModes(session, tag));
        tidy(queue);
      }
    } finally {
      mutex.unlock();
    }
  }

  /** Another session, which holds nothing, takes over what one holds of some things. */
  void handOver(LockSession from, LockSession to, Collection<LockTag> tags) {
    mutex.lock();
    try {
      for (LockTag tag : tags) {
        LockQueue queue = queues.get(tag);
        if (queue != null) {
          queue.handOver(from, to);
        }
      }
    } finally {
      mutex.unlock();
    }
  }

  /** Makes a session that waits look whether it was cancelled. */
  void wake(LockSession session) {
    mutex.lock();
    try {
      Waiter waiter = waiting.get(session);
      if (waiter != null) {
        waiter.ready.signal();
      }
    } finally {
      mutex.unlock();
    }
  }

  @GuardedBy("mutex")
  private LockQueue queue(LockTag tag) {
    LockQueue queue = queues.get(tag);
    if (queue == null) {
      if (queues.size() >= LOCKS_MAX) {
        throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of shared memory")
            .withHint("The node holds at most " + LOCKS_MAX + " locks.");
      }
      if ((queues.size() + 1) % LOCKS_A_LOOK == 0) {
        HeapGuard.requireAgain(LOCKS_A_LOOK * LOCK_BYTES);
      }
      queue = new LockQueue(tag);
      queues.put(tag, queue);
    }
    return queue;
  }

  @GuardedBy("mutex")
  private void tidy(LockQueue queue) {
    groups.settle(queue);
    if (queue.isEmpty()) {
      queues.remove(queue.tag());
    }
  }

  // ---------------------------------------------------------------- waiting

  private Waiter waiter(LockSession session, LockQueue queue, LockMode mode, boolean isPassing) {
    return new Waiter(
        session, queue.tag(), mode, isPassing, clock.wallMicros(), mutex.newCondition());
  }

  @GuardedBy("mutex")
  private void await(LockQueue queue, Waiter waiter) {
    LockSession session = waiter.session;
    Waiter opponent = queue.opponent(waiter);
    if (opponent != null && !opponent.session.waits().givesWay()) {
      throw Deadlocks.error(List.of(waiter, opponent));
    }
    queue.enqueue(waiter);
    waiting.put(session, waiter);
    waitersGivingWay += session.waits().givesWay() ? 1 : 0;
    try {
      if (waitersGivingWay > 0) {
        // A cycle of clients alone has until the deadlock timeout, as in PostgreSQL.
        List<Waiter> _ = cycleOfClients(waiter);
      }
      awaitGrant(waiter);
    } finally {
      waitersGivingWay -= session.waits().givesWay() ? 1 : 0;
      waiting.remove(session);
      if (!waiter.isDone) {
        leave(waiter);
      }
    }
    if (waiter.refusal != null) {
      throw waiter.refusal;
    }
  }

  @GuardedBy("mutex")
  private void leave(Waiter waiter) {
    LockQueue queue = queue(waiter.tag);
    queue.leave(waiter);
    tidy(queue);
  }

  /**
   * Breaks the cycles through {@code waiter} in which a session gives way, by ending that session's
   * wait, and those in which one may overtake. Returns a cycle that cannot be broken so; empty when
   * there is none.
   */
  @GuardedBy("mutex")
  private List<Waiter> cycleOfClients(Waiter waiter) {
    while (!waiter.isDone) {
      List<Waiter> cycle = cycle(waiter);
      Waiter victim =
          cycle.stream().filter(each -> each.session.waits().givesWay()).findFirst().orElse(null);
      if (victim != null) {
        Collections.rotate(cycle, -cycle.indexOf(victim));
        victim.refusal = Deadlocks.error(cycle);
        victim.isDone = true;
        victim.ready.signal();
        leave(victim);
      } else if (!letOneOvertake(cycle)) {
        return cycle;
      }
    }
    return List.of();
  }

  /** Ends a cycle in which a session waits only for its turn; false when there is none such. */
  @GuardedBy("mutex")
  private boolean letOneOvertake(List<Waiter> cycle) {
    for (Waiter each : cycle) {
      if (queue(each.tag).overtake(each)) {
        return true;
      }
    }
    return false;
  }

  @GuardedBy("mutex")
  private void awaitGrant(Waiter waiter) {
    LockWaits waits = waiter.session.waits();
    long start = clock.nanos();
    long lockTimeout = waits.lockTimeoutNanos() == 0 ? Long.MAX_VALUE : waits.lockTimeoutNanos();
    long deadlockTimeout = waits.deadlockTimeoutNanos();
    boolean isLong = false;
    while (!waiter.isDone) {
      waits.checkCancelled();
      long waited = clock.nanos() - start;
      if (waited >= lockTimeout) {
        throw OrreryException.of(
            SqlState.LOCK_NOT_AVAILABLE, "canceling statement due to lock timeout");
      }
      if (waited >= deadlockTimeout) {
        deadlockTimeout = Long.MAX_VALUE;
        List<Waiter> cycle = cycleOfClients(waiter);
        if (!cycle.isEmpty()) {
          throw Deadlocks.error(cycle);
        }
        isLong = true;
        if (!waiter.isDone) {
          report(waiter, waited);
        }
        continue;
      }
      long left = Math.min(lockTimeout, deadlockTimeout);
      left = left == Long.MAX_VALUE ? left : left - waited;
      sleep(waiter, Math.min(left, waits.nanosLeft()));
    }
    if (isLong && waiter.refusal == null) {
      report(waiter, clock.nanos() - start);
    }
  }

  /** Frees the mutex meanwhile, as a sleep does: writing to the log may take time. */
  @GuardedBy("mutex")
  private void report(Waiter waiter, long nanos) {
    List<Integer> blockers = waiter.isDone ? List.of() : processIds(blockers(waiter));
    var wait = new LongWait(Deadlocks.wanted(waiter), nanos, blockers, waiter.isDone);
    mutex.unlock();
    try {
      waiter.session.waits().waited(wait);
    } finally {
      mutex.lock();
    }
  }

  private static List<Integer> processIds(Set<LockSession> sessions) {
    return sessions.stream().map(each -> each.waits().processId()).toList();
  }

  @GuardedBy("mutex")
  @SuppressWarnings("WaitNotInLoop") // its caller loops
  private void sleep(Waiter waiter, long nanos) {
    // A timed wait of the JDK would use real time in simulation.
    Scheduler.Task timer =
        nanos == Long.MAX_VALUE
            ? null
            : scheduler.after(
                Math.max(0, nanos) + TIMER_SLACK_NANOS, "lock-timer", () -> wake(waiter.session));
    try {
      waiter.ready.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw OrreryException.of(SqlState.QUERY_CANCELED, "canceled while waiting for a lock")
          .causedBy(e);
    } finally {
      if (timer != null) {
        timer.cancel();
      }
    }
  }

  /** The waits that form a cycle through {@code waiter}, it first; empty when there is none. */
  @GuardedBy("mutex")
  private List<Waiter> cycle(Waiter waiter) {
    List<Waiter> path = new ArrayList<>();
    path.add(waiter);
    return closesCycle(path, new LinkedHashSet<>()) ? path : List.of();
  }

  @GuardedBy("mutex")
  private boolean closesCycle(List<Waiter> path, Set<LockSession> visited) {
    Waiter last = path.getLast();
    for (LockSession blocker : blockers(last)) {
      if (blocker.equals(path.getFirst().session)) {
        return true;
      }
      Waiter next = waiting.get(blocker);
      if (next != null && !next.isDone && visited.add(blocker)) {
        path.addLast(next);
        if (closesCycle(path, visited)) {
          return true;
        }
        path.removeLast();
      }
    }
    return false;
  }

  @GuardedBy("mutex")
  private Set<LockSession> blockers(Waiter waiter) {
    LockQueue queue = queues.get(waiter.tag);
    return queue == null ? Set.of() : queue.blockers(waiter);
  }

  // ---------------------------------------------------------------- looking

  @Override
  public List<LockInfo> list() {
    List<LockInfo> list = new ArrayList<>();
    mutex.lock();
    try {
      queues.values().forEach(queue -> queue.list(list));
      var grouped = new LinkedHashSet<LockInfo>();
      groups.list(grouped);
      list.forEach(grouped::remove);
      list.addAll(grouped);
    } finally {
      mutex.unlock();
    }
    return list;
  }

  @Override
  public List<Integer> blockers(int processId) {
    mutex.lock();
    try {
      for (Map.Entry<LockSession, Waiter> each : waiting.entrySet()) {
        if (each.getKey().waits().processId() == processId && !each.getValue().isDone) {
          return processIds(blockers(each.getValue()));
        }
      }
      return List.of();
    } finally {
      mutex.unlock();
    }
  }

  /** Whether nobody holds or waits for anything. */
  boolean isEmpty() {
    mutex.lock();
    try {
      return queues.isEmpty() && groups.isEmpty();
    } finally {
      mutex.unlock();
    }
  }
}

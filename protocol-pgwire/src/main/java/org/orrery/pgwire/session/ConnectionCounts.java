package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.pgwire.relay.Handover;

/** Which connections there are, and the caps on them. Thread-safe. */
public final class ConnectionCounts {

  /** How long a log-in may take while others wait for its place. */
  static final long LOGIN_NANOS = 2_000_000_000L;

  private final Clock clock;
  private final int sessionsMax;
  private final int unauthenticatedMax;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Connections that log in, with the time when they began, the oldest first. */
  @GuardedBy("lock")
  private final Map<ClientConnection, Long> unauthenticated = new LinkedHashMap<>();

  @GuardedBy("lock")
  private final Set<ClientConnection> sessions = new HashSet<>();

  @GuardedBy("lock")
  private boolean isClosed;

  @GuardedBy("lock")
  private boolean isImpatient;

  public ConnectionCounts(Clock clock, int sessionsMax, int unauthenticatedMax) {
    this.clock = clock;
    this.sessionsMax = sessionsMax;
    this.unauthenticatedMax = unauthenticatedMax;
  }

  /**
   * Counts a new connection; false when it must be closed at once. When all places are taken, the
   * connection that has been logging in for longest gives its own up, unless it came just now:
   * clients that say nothing must not keep others out.
   */
  boolean enter(ClientConnection connection) {
    ClientConnection slow = null;
    lock.lock();
    try {
      if (isClosed) {
        return false;
      }
      if (unauthenticated.size() >= unauthenticatedMax) {
        var oldest = unauthenticated.entrySet().iterator().next();
        if (clock.nanos() - oldest.getValue() < LOGIN_NANOS) {
          return false;
        }
        slow = oldest.getKey();
        unauthenticated.remove(slow);
      }
      unauthenticated.put(connection, clock.nanos());
    } finally {
      lock.unlock();
    }
    if (slow != null) {
      slow.terminate(StartupHandshake.timedOut());
    }
    return true;
  }

  /** Counts an authenticated connection as a session; false when there are too many. */
  boolean admit(ClientConnection connection) {
    lock.lock();
    try {
      if (sessions.size() >= sessionsMax) {
        return false;
      }
      unauthenticated.remove(connection);
      sessions.add(connection);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Counts a connection no longer. */
  void leave(ClientConnection connection) {
    lock.lock();
    try {
      unauthenticated.remove(connection);
      sessions.remove(connection);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Sessions now. */
  public int sessionCount() {
    lock.lock();
    try {
      return sessions.size();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Has the sessions that can move to another leader leave between two transactions, and waits for
   * that up to a time.
   *
   * @param heir takes the clients of this node's own port; null when they cannot move
   */
  public void release(long nanosMax, @Nullable Consumer<Handover> heir) {
    lock.lock();
    try {
      List<ClientConnection> moving = sessions.stream().filter(each -> each.release(heir)).toList();
      long left = nanosMax;
      while (left > 0 && !Collections.disjoint(sessions, moving)) {
        left = changed.awaitNanos(left);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  /** Lets nobody in any more, and tells everyone to leave. */
  public void terminateAll() {
    List<ClientConnection> everyone;
    lock.lock();
    try {
      isClosed = true;
      everyone = new ArrayList<>(sessions);
      everyone.addAll(unauthenticated.keySet());
    } finally {
      lock.unlock();
    }
    everyone.forEach(ClientConnection::shutDown);
  }

  /** Waits until everyone has left or {@link #stopWaiting} is called; whether they have. */
  public boolean awaitEmpty() {
    lock.lock();
    try {
      while (!(sessions.isEmpty() && unauthenticated.isEmpty()) && !isImpatient) {
        changed.awaitUninterruptibly();
      }
      return sessions.isEmpty() && unauthenticated.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Ends {@link #awaitEmpty}. */
  public void stopWaiting() {
    lock.lock();
    try {
      isImpatient = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}

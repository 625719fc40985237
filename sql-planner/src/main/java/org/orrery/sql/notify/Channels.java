package org.orrery.sql.notify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The listeners of each channel, and the notifications that they have not taken yet. Thread-safe.
 */
public final class Channels {

  /** Bytes of notifications that wait for their listeners, of all together. */
  public static final long WAITING_BYTES_MAX = 16L << 20;

  /** What a notification takes in each listener's queue; they share the rest. */
  private static final int PLACE_BYTES = 8;

  /** A notification, and how many listeners have not taken it. */
  private static final class Waiting {
    private final Notification notification;
    private int listeners;

    Waiting(Notification notification) {
      this.notification = notification;
    }
  }

  private static final class Listener {
    private final Set<String> channels = new LinkedHashSet<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
  }

  /** Held while a transaction that notifies commits, so that listeners hear in commit order. */
  private final ReentrantLock order = new ReentrantLock();

  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Map<SessionChannels, Listener> listeners = new HashMap<>();

  @GuardedBy("lock")
  private long waitingBytes;

  /**
   * Commits a transaction and sends its notifications to the listening sessions.
   *
   * @throws OrreryException {@code 54000}, before the commit, when there is no room for them
   */
  void commit(Collection<Notification> sent, Runnable commit) {
    order.lock();
    try {
      requireRoom(sent);
      commit.run();
      deliver(sent);
    } finally {
      order.unlock();
    }
  }

  private void requireRoom(Collection<Notification> sent) {
    lock.lock();
    try {
      long bytes = waitingBytes;
      for (Notification each : sent) {
        long places = 0;
        for (Listener listener : listeners.values()) {
          places += listener.channels.contains(each.channel()) ? PLACE_BYTES : 0;
        }
        bytes += places == 0 ? 0 : each.bytes() + places;
      }
      if (bytes > WAITING_BYTES_MAX) {
        throw full();
      }
    } finally {
      lock.unlock();
    }
  }

  static OrreryException full() {
    return OrreryException.of(
        SqlState.PROGRAM_LIMIT_EXCEEDED, "too many notifications in the NOTIFY queue");
  }

  private void deliver(Collection<Notification> sent) {
    lock.lock();
    try {
      List<Waiting> all = sent.stream().map(Waiting::new).toList();
      for (Map.Entry<SessionChannels, Listener> entry : listeners.entrySet()) {
        Listener listener = entry.getValue();
        boolean hasNews = false;
        for (Waiting each : all) {
          if (listener.channels.contains(each.notification.channel())) {
            listener.waiting.add(each);
            waitingBytes += PLACE_BYTES + (each.listeners++ == 0 ? each.notification.bytes() : 0);
            hasNews = true;
          }
        }
        if (hasNews) {
          entry.getKey().wake();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** From now on a session hears a channel. */
  void listen(SessionChannels session, String channel) {
    lock.lock();
    try {
      listeners.computeIfAbsent(session, _ -> new Listener()).channels.add(channel);
    } finally {
      lock.unlock();
    }
  }

  /** From now on a session does not hear a channel, or none; nor what it has not taken of it. */
  void unlisten(SessionChannels session, @Nullable String channel) {
    lock.lock();
    try {
      Listener listener = listeners.get(session);
      if (listener == null) {
        return;
      }
      for (Iterator<Waiting> all = listener.waiting.iterator(); all.hasNext(); ) {
        Waiting each = all.next();
        if (channel == null || each.notification.channel().equals(channel)) {
          release(each);
          all.remove();
        }
      }
      if (channel != null) {
        listener.channels.remove(channel);
      }
      if (channel == null || listener.channels.isEmpty()) {
        listeners.remove(session);
      }
    } finally {
      lock.unlock();
    }
  }

  /** The channels that a session hears, in the order of its LISTENs. */
  List<String> of(SessionChannels session) {
    lock.lock();
    try {
      Listener listener = listeners.get(session);
      return listener == null ? List.of() : List.copyOf(listener.channels);
    } finally {
      lock.unlock();
    }
  }

  /** Gives a session what waits for it. */
  List<Notification> take(SessionChannels session) {
    lock.lock();
    try {
      Listener listener = listeners.get(session);
      if (listener == null) {
        return List.of();
      }
      var taken = new ArrayList<Notification>(listener.waiting.size());
      for (Waiting each : listener.waiting) {
        taken.add(each.notification);
        release(each);
      }
      listener.waiting.clear();
      return taken;
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void release(Waiting each) {
    waitingBytes -= PLACE_BYTES + (--each.listeners == 0 ? each.notification.bytes() : 0);
  }

  /** Which part of the room for waiting notifications is taken, from 0 to 1. */
  double usage() {
    lock.lock();
    try {
      return (double) waitingBytes / WAITING_BYTES_MAX;
    } finally {
      lock.unlock();
    }
  }
}

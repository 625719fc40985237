package org.orrery.sql.notify;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.form.Typmods;
import org.orrery.sql.function.kernel.Errors;

/**
 * A session's side of LISTEN and NOTIFY: what its transaction has asked for takes effect when it
 * commits. Thread: the session's.
 */
public final class SessionChannels implements AutoCloseable {

  /** Bytes of a notification's payload. */
  public static final int PAYLOAD_BYTES_MAX = 7999;

  /** LISTEN or UNLISTEN; {@code channel} null for all. */
  private record Change(@Nullable String channel, boolean isListen) {}

  /** A point in the transaction that {@link #rollbackTo} goes back to. */
  public record Mark(int changeCount, int sentCount) {}

  private final Channels channels;
  private final int processId;
  private final Runnable wake;
  private final List<Change> changes = new ArrayList<>();
  private final List<Notification> sent = new ArrayList<>();

  /** What {@link #sent} holds: the same notification twice in a transaction is one. */
  private final Set<Notification> distinct = new HashSet<>();

  private long sentBytes;
  private int listenCount;
  private boolean hasListened;

  /** Whether a notification may be waiting; saves the look-up in sessions that do not listen. */
  private volatile boolean hasNews;

  /**
   * The channels of a new session, which listens to nothing.
   *
   * @param wake called on any thread when there is something to {@link #take}
   */
  public SessionChannels(Channels channels, int processId, Runnable wake) {
    this.channels = channels;
    this.processId = processId;
    this.wake = wake;
  }

  /** LISTEN. */
  public void listen(String channel) {
    HeapGuard.keepsMore(listenCount++);
    changes.add(new Change(channel, true));
  }

  /** UNLISTEN; null for all channels. */
  public void unlisten(@Nullable String channel) {
    changes.add(new Change(channel, false));
  }

  /**
   * NOTIFY.
   *
   * @throws OrreryException {@code 22023} for a name or payload that is too long, {@code 54000} for
   *     more than listeners can be told
   */
  public void send(String channel, String payload) {
    if (channel.isEmpty()) {
      throw Errors.invalidParameter("channel name cannot be empty");
    }
    if (bytes(channel) > Typmods.NAME_BYTES_MAX) {
      throw Errors.invalidParameter("channel name too long");
    }
    if (bytes(payload) > PAYLOAD_BYTES_MAX) {
      throw Errors.invalidParameter("payload string too long");
    }
    var notification = new Notification(processId, channel, payload);
    if (distinct.add(notification)) {
      sent.add(notification);
      sentBytes += notification.bytes();
      if (sentBytes > Channels.WAITING_BYTES_MAX) {
        throw Channels.full();
      }
    }
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Whether the transaction has asked for anything that its commit would do. */
  public boolean hasAsked() {
    return !sent.isEmpty()
        || changes.stream().anyMatch(Change::isListen)
        || (!changes.isEmpty() && !names().isEmpty());
  }

  /** Now. */
  public Mark mark() {
    return new Mark(changes.size(), sent.size());
  }

  /** Whether the transaction has asked for nothing. */
  public boolean isBlank() {
    return changes.isEmpty() && sent.isEmpty();
  }

  /** Forgets what was asked for since. */
  public void rollbackTo(Mark mark) {
    if (changes.isEmpty() && sent.isEmpty()) {
      return;
    }
    changes.subList(mark.changeCount(), changes.size()).clear();
    List<Notification> undone = sent.subList(mark.sentCount(), sent.size());
    undone.forEach(
        notification -> {
          distinct.remove(notification);
          sentBytes -= notification.bytes();
        });
    undone.clear();
  }

  /** Forgets what the transaction has asked for. */
  public void rollback() {
    rollbackTo(new Mark(0, 0));
  }

  /** Commits the transaction; what it has asked for takes effect if that succeeds. */
  public void commit(Runnable commit) {
    Runnable all =
        () -> {
          commit.run();
          changes.forEach(this::apply);
        };
    if (sent.isEmpty()) {
      all.run();
    } else {
      channels.commit(sent, all);
    }
    rollback();
  }

  private void apply(Change change) {
    if (change.isListen() && change.channel() != null) {
      hasListened = true;
      channels.listen(this, change.channel());
    } else {
      channels.unlisten(this, change.channel());
    }
  }

  /** The channels that the session hears, in the order of its LISTENs. */
  public List<String> names() {
    return channels.of(this);
  }

  /** Whether the session hears a channel. Takes no lock for a session that never has. */
  public boolean isListening() {
    return hasListened && !names().isEmpty();
  }

  /** Which part of the room for notifications is taken, from 0 to 1. */
  public double queueUsage() {
    return channels.usage();
  }

  /** What was sent to the session since the last time, in order. */
  public List<Notification> take() {
    if (!hasNews) {
      return List.of();
    }
    hasNews = false;
    return channels.take(this);
  }

  /** There is something to take. Any thread. */
  void wake() {
    hasNews = true;
    wake.run();
  }

  /** Listens to nothing any more. Idempotent. */
  @Override
  public void close() {
    channels.unlisten(this, null);
  }
}

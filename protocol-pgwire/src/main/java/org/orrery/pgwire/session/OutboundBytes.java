package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.codec.WireLimits;

/**
 * Encoded answers on their way from the session's thread to the socket. Messages are appended to
 * {@link #sink()}; {@link #flush} hands them over and waits while {@link
 * WireLimits#OUTBOUND_BYTES_MAX} are under way, so that a slow reader stops its own session and
 * does not fill our heap.
 *
 * <p>Threads: the session's, except where noted.
 */
final class OutboundBytes {

  /** A sink that one huge row has grown beyond this is not kept. */
  private static final int SINK_BYTES_KEPT = 1 << 20;

  /** The session itself writes a chunk of rows, which ends with the row that has filled it. */
  private static final int ALONE_BYTES_MAX = 2 * WireLimits.OUTBOUND_CHUNK_BYTES;

  private static final int SINK_BYTES_FIRST = 1 << 10;

  private final Channel channel;
  private final ByteGauge gauge;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ByteSink sink = new ByteSink(SINK_BYTES_FIRST);

  /** The socket of a session that writes by itself; null for others. */
  private @Nullable OwnSocket own;

  private long sentBytes;

  @GuardedBy("lock")
  private long underWayBytes;

  @GuardedBy("lock")
  private boolean isClosed;

  @GuardedBy("lock")
  private boolean isTerminating;

  OutboundBytes(Channel channel, ByteGauge gauge) {
    this.channel = channel;
    this.gauge = gauge;
  }

  /** Where messages are appended. */
  ByteSink sink() {
    return sink;
  }

  /** How many bytes have left the sink. */
  long sentBytes() {
    return sentBytes;
  }

  /** Lets the session write small answers to its socket by itself; null to stop that. */
  void writeAlone(@Nullable OwnSocket socket) {
    own = socket;
  }

  /** Hands the sink's bytes over if they are worth a write of their own. */
  void flushIfLarge() {
    if (sink.length() >= WireLimits.OUTBOUND_CHUNK_BYTES) {
      flush();
    }
  }

  /**
   * Hands all bytes of the sink to the socket, piece by piece, first waiting for room.
   *
   * @throws OrreryException {@code 08006} when the client has gone
   */
  void flush() {
    int length = sink.length();
    int sent = sendAlone(length);
    try {
      while (sent < length) {
        int count = Math.min(length - sent, WireLimits.OUTBOUND_BYTES_MAX);
        awaitRoom(count);
        var _ = send(sent, count);
        sent += count;
      }
    } finally {
      sentBytes += sent;
      sink.removeFirst(sent);
      sink.trim(SINK_BYTES_KEPT);
    }
  }

  /** Sends what there is room for at once when nothing is under way; how much. */
  private int sendAlone(int length) {
    OwnSocket socket = own;
    if (socket == null || length == 0 || length > ALONE_BYTES_MAX) {
      return 0;
    }
    lock.lock();
    try {
      if (underWayBytes > 0 || isClosed || isTerminating) {
        return 0;
      }
    } finally {
      lock.unlock();
    }
    return socket.send(sink.array(), 0, length);
  }

  /**
   * Hands over last words without waiting.
   *
   * @return the write, or null when the client reads too slowly to get them
   */
  @Nullable ChannelFuture flushLast() {
    lock.lock();
    try {
      if (isClosed || underWayBytes >= WireLimits.OUTBOUND_BYTES_MAX) {
        return null;
      }
      hold(sink.length());
    } finally {
      lock.unlock();
    }
    ChannelFuture sent = send(0, sink.length());
    sink.truncate(0);
    return sent;
  }

  private ChannelFuture send(int offset, int length) {
    ByteBuf buffer = channel.alloc().directBuffer(length);
    buffer.writeBytes(sink.array(), offset, length);
    ChannelFuture sent = channel.writeAndFlush(buffer);
    sent.addListener(_ -> completed(length));
    return sent;
  }

  private void awaitRoom(int length) {
    lock.lock();
    try {
      while (underWayBytes >= WireLimits.OUTBOUND_BYTES_MAX && !isClosed && !isTerminating) {
        changed.await();
      }
      if (isClosed || isTerminating) {
        throw lost();
      }
      hold(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw lost().causedBy(e);
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the socket has all bytes; false when some are left, or the connection ends. */
  boolean awaitSent() {
    lock.lock();
    try {
      while (underWayBytes > 0 && !isClosed && !isTerminating) {
        changed.awaitUninterruptibly();
      }
      return underWayBytes == 0 && sink.length() == 0 && !isClosed;
    } finally {
      lock.unlock();
    }
  }

  /** Whether the session waits for the socket to take bytes. Any thread. */
  boolean isAwaited() {
    lock.lock();
    try {
      return lock.hasWaiters(changed);
    } finally {
      lock.unlock();
    }
  }

  private void completed(int length) {
    lock.lock();
    try {
      hold(-length);
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Ends all waiting, now and later, with {@code 08006}. Any thread. */
  void close() {
    lock.lock();
    try {
      isClosed = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Ends all waiting like {@link #close}, but leaves the way free for last words. Any thread. */
  void terminate() {
    lock.lock();
    try {
      isTerminating = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void hold(long bytes) {
    underWayBytes += bytes;
    gauge.add(bytes);
  }

  static OrreryException lost() {
    return OrreryException.of(SqlState.CONNECTION_FAILURE, "connection to client lost");
  }
}

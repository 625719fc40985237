package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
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

  /** Longer answers are not left to the thread that releases them, which others wait for. */
  private static final int LEFT_BYTES_MAX = 1 << 10;

  private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

  private final Channel channel;
  private final ByteGauge gauge;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ByteSink sink = new ByteSink(SINK_BYTES_FIRST);

  /** The socket of a session that writes by itself; null for others. */
  private @Nullable OwnSocket own;

  private long sentBytes;

  /** Nothing more is sent before this has completed. */
  private CompletableFuture<?> release = DONE;

  /** Completes when the answers that were left to other threads are sent. */
  private CompletableFuture<?> leftAnswers = DONE;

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
    awaitLeftAnswers();
    int length = sink.length();
    int sent = sendAlone(length);
    try {
      while (sent < length) {
        int count = Math.min(length - sent, WireLimits.OUTBOUND_BYTES_MAX);
        awaitRoom(count);
        var _ = send(sink.array(), sent, count);
        sent += count;
      }
    } finally {
      sentBytes += sent;
      sink.removeFirst(sent);
      sink.trim(SINK_BYTES_KEPT);
    }
  }

  /** See {@link org.orrery.pgwire.spi.ClientChannel#holdAnswers}. */
  void holdUntil(CompletableFuture<?> newRelease) {
    release = newRelease;
  }

  /**
   * Does what {@link #flush} does, or leaves a short answer to the thread that releases it.
   *
   * @param failed gets the error if that answer is never released. Any thread
   */
  void flushOnRelease(Consumer<OrreryException> failed) {
    OwnSocket socket = own;
    int length = sink.length();
    if (release.isDone() || socket == null || length > LEFT_BYTES_MAX || !isFree()) {
      flush();
      return;
    }
    byte[] answer = Arrays.copyOf(sink.array(), length);
    sink.truncate(0);
    sentBytes += length;
    leftAnswers = release.runAfterBoth(leftAnswers, () -> sendLeft(socket, answer));
    var _ =
        leftAnswers.whenComplete(
            (_, error) -> {
              if (error != null) {
                failed.accept(known(error));
              }
            });
  }

  /** Any thread; does not wait. */
  private void sendLeft(OwnSocket socket, byte[] answer) {
    int sent = isFree() ? socket.send(answer, 0, answer.length) : 0;
    if (sent < answer.length) {
      lock.lock();
      try {
        hold(answer.length - sent);
      } finally {
        lock.unlock();
      }
      var _ = send(answer, sent, answer.length - sent);
    }
  }

  /** Waits until answers may be sent; throws why they never may. */
  void awaitRelease() {
    await(release);
  }

  /** As {@link #awaitRelease}, and waits until other threads have sent what was left to them. */
  void awaitLeftAnswers() {
    await(release);
    await(leftAnswers);
  }

  private static void await(CompletableFuture<?> future) {
    try {
      var _ = future.join();
    } catch (CompletionException e) {
      throw known(e);
    }
  }

  private static OrreryException known(Throwable error) {
    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
    return cause instanceof OrreryException known
        ? known
        : Invariant.broken("an answer was not released").causedBy(error);
  }

  /**
   * Prepares for last words.
   *
   * @return why the answers that were held are dropped; null when none are
   */
  @Nullable OrreryException settle() {
    try {
      awaitLeftAnswers();
      return null;
    } catch (OrreryException e) {
      sink.truncate(0);
      return e;
    }
  }

  /** Whether the socket may be written without the event loop. Any thread. */
  private boolean isFree() {
    lock.lock();
    try {
      return underWayBytes == 0 && !isClosed && !isTerminating;
    } finally {
      lock.unlock();
    }
  }

  /** Sends what there is room for at once when nothing is under way; how much. */
  private int sendAlone(int length) {
    OwnSocket socket = own;
    if (socket == null || length == 0 || length > ALONE_BYTES_MAX || !isFree()) {
      return 0;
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
    ChannelFuture sent = send(sink.array(), 0, sink.length());
    sink.truncate(0);
    return sent;
  }

  private ChannelFuture send(byte[] bytes, int offset, int length) {
    ByteBuf buffer = channel.alloc().directBuffer(length);
    buffer.writeBytes(bytes, offset, length);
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

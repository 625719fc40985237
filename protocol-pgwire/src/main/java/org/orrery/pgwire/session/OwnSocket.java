package org.orrery.pgwire.session;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * A client's socket as the session's thread uses it by itself, without waking an event loop: a
 * short statement costs a wait, a read and a write. The channel stays the event loop's, which reads
 * whenever the session's thread does not.
 *
 * <p>Threads: the session's, except where noted.
 */
final class OwnSocket implements AutoCloseable {

  private static final int BUFFER_BYTES_FIRST = 8 << 10;

  /** The buffer grows once a read fills it, as in a COPY: each read costs two system calls. */
  private static final int BUFFER_BYTES_MAX = 64 << 10;

  private final SocketChannel socket;
  private final Selector selector;
  private final Polling.Turns turns;
  private byte[] received = new byte[BUFFER_BYTES_FIRST];
  private ByteBuffer target = ByteBuffer.wrap(received);
  private int first;
  private int end;

  private OwnSocket(SocketChannel socket, Selector selector, Polling polling) {
    this.turns = polling.new Turns();
    this.socket = socket;
    this.selector = selector;
  }

  /**
   * The socket of a channel; null when the channel has no socket of the operating system, or is
   * closed.
   */
  static @Nullable OwnSocket of(Channel channel, Polling polling) {
    if (!(channel.unsafe() instanceof AbstractNioChannel.NioUnsafe unsafe)
        || !(unsafe.ch() instanceof SocketChannel socket)) {
      return null;
    }
    try {
      Selector selector = socket.provider().openSelector();
      try {
        socket.register(selector, SelectionKey.OP_READ);
      } catch (IOException | RuntimeException closed) {
        selector.close();
        return null;
      }
      return new OwnSocket(socket, selector, polling);
    } catch (IOException noHandles) {
      // The event loop has its own selector and goes on reading.
      return null;
    }
  }

  /** Whether bytes were received that nobody has taken. */
  boolean hasBytes() {
    return first < end;
  }

  /** Takes received bytes; how many. */
  int take(byte[] into, int offset, int length) {
    int count = Math.min(length, end - first);
    System.arraycopy(received, first, into, offset, count);
    first += count;
    return count;
  }

  /** Takes all received bytes. */
  byte[] takeAll() {
    var bytes = new byte[end - first];
    int _ = take(bytes, 0, bytes.length);
    return bytes;
  }

  /** Does what {@link #receive} does if something comes very soon; else 0. */
  int poll() {
    return turns.poll(this::receive);
  }

  /** Waits until there may be something to {@link #receive}, or a thread calls {@link #wake}. */
  void await() throws IOException {
    int _ = selector.select(_ -> {});
  }

  /** Lets {@link #await} return, now or the next time. Any thread. */
  void wake() {
    var _ = selector.wakeup();
  }

  /**
   * Receives what has come, all former bytes being taken.
   *
   * @return how much; -1 when the client has gone
   */
  int receive() {
    if (end == BUFFER_BYTES_FIRST && received.length < BUFFER_BYTES_MAX) {
      received = new byte[BUFFER_BYTES_MAX];
      target = ByteBuffer.wrap(received);
    }
    target.clear();
    int count;
    try {
      count = socket.read(target);
    } catch (IOException reset) {
      return -1;
    }
    first = 0;
    end = Math.max(0, count);
    return count;
  }

  /**
   * Sends bytes as far as there is room for them now.
   *
   * @return how many were sent; 0 also when the client has gone
   */
  int send(byte[] bytes, int offset, int length) {
    try {
      return socket.write(ByteBuffer.wrap(bytes, offset, length));
    } catch (IOException gone) {
      // The event loop meets the same and says so.
      return 0;
    }
  }

  /** Leaves the socket to the event loop. */
  @Override
  public void close() {
    try {
      selector.close();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}

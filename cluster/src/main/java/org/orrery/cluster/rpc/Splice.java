package org.orrery.cluster.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Moves bytes between a socket and a call, both ways, each no faster than the other side takes
 * them. One thread runs it and sends; what the call receives is written to the socket on the event
 * loop, as long as the socket has room.
 */
final class Splice implements AutoCloseable {

  private static final int BUFFER_BYTES = 64 << 10;

  /** How long a socket that was sent everything may stay silent before it is closed. */
  private static final long LINGER_MILLIS = 2_000;

  /** A client that goes on sending after the end is not waited for. */
  private static final int DISCARDED_READS_MAX = 64;

  /** Either end of a call. */
  interface Stream {
    boolean isReady();

    void send(ByteBuffer bytes);

    /** Asks for the next message. */
    void request();

    /** The socket has no more bytes. True when the call is over with that. */
    boolean endOutput();
  }

  private final SocketChannel socket;
  private final Selector selector;
  private final SelectionKey key;
  private final Stream stream;

  /** What the socket had no room for. The next message is asked for once it is written. */
  private volatile @Nullable ByteBuffer pending;

  private volatile boolean waitsForStream;
  private volatile boolean isInputOver;
  private volatile boolean isCallOver;
  private volatile boolean isCut;

  Splice(SocketChannel socket, Stream stream) throws IOException {
    this.socket = socket;
    this.stream = stream;
    this.selector = Selector.open();
    try {
      this.key = socket.configureBlocking(false).register(selector, 0);
    } catch (IOException e) {
      selector.close();
      throw e;
    }
  }

  /** The call has received a message. Event loop. */
  void received(ByteBuffer bytes) {
    if (tryWrite(bytes)) {
      stream.request();
    } else {
      pending = bytes;
      wake();
    }
  }

  private boolean tryWrite(ByteBuffer bytes) {
    try {
      int _ = socket.write(bytes);
      return !bytes.hasRemaining();
    } catch (IOException _) {
      // The thread meets the same error when it writes the rest.
      return false;
    }
  }

  /** The call has room again. */
  void ready() {
    if (waitsForStream) {
      wake();
    }
  }

  /**
   * The call will receive nothing more.
   *
   * @param isOver whether it takes nothing more either
   */
  void endInput(boolean isOver) {
    isCallOver = isOver;
    isInputOver = true;
    wake();
  }

  /** Ends at once. Any thread. */
  void cut() {
    isCut = true;
    wake();
  }

  private void wake() {
    var _ = selector.wakeup();
  }

  /** Runs until both ways are over. */
  void run() throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    boolean isSocketOver = false;
    boolean isShut = false;
    int discarded = 0;
    stream.request();
    while (!isCut) {
      // Read before what is pending: the last message comes before the end.
      boolean mayShut = isInputOver;
      boolean isWritten = writePending();
      if (mayShut && isWritten && !isShut) {
        socket.shutdownOutput();
        isShut = true;
      }
      boolean lingers = isShut && isCallOver;
      if (lingers && isSocketOver) {
        return;
      }
      waitsForStream = true;
      boolean reads = !isSocketOver && (isCallOver || stream.isReady());
      waitsForStream = !reads;
      key.interestOps((reads ? SelectionKey.OP_READ : 0) | (isWritten ? 0 : SelectionKey.OP_WRITE));
      int readyCount = selector.select(_ -> {}, lingers ? LINGER_MILLIS : 0);
      if (readyCount == 0 && lingers) {
        return;
      }
      // Closing with unread bytes would reset the connection, and could lose the last words.
      int count = reads ? socket.read(buffer.clear()) : 0;
      if (count > 0 && !isCallOver) {
        stream.send(ByteBuffer.wrap(Arrays.copyOf(buffer.array(), count)));
      } else if (count > 0 && ++discarded > DISCARDED_READS_MAX) {
        return;
      } else if (count < 0) {
        isSocketOver = true;
        if (!isCallOver && stream.endOutput()) {
          return;
        }
      }
    }
  }

  private boolean writePending() throws IOException {
    ByteBuffer bytes = pending;
    if (bytes != null) {
      int _ = socket.write(bytes);
      if (bytes.hasRemaining()) {
        return false;
      }
      pending = null;
      stream.request();
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      selector.close();
    }
  }
}

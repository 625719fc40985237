package org.orrery.cluster.rpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Moves bytes between a socket and a call, both ways, each no faster than the other side takes
 * them. One thread runs it and sends; what the call receives is written to the socket on the event
 * loop, as long as the socket has room and is not encrypted.
 */
final class Splice {

  /** Either end of a call. */
  interface Stream {
    boolean isReady();

    void send(ByteBuffer bytes);

    /** Asks for the next message. */
    void request();

    /** The socket has no more bytes. True when the call is over with that. */
    boolean endOutput();
  }

  private final SplicedSocket socket;
  private final Stream stream;
  private boolean isOver;
  private volatile boolean waitsForStream;
  private volatile boolean isInputOver;
  private volatile boolean isCallOver;

  Splice(SplicedSocket socket, Stream stream) {
    this.socket = socket;
    this.stream = stream;
  }

  /** The call has received a message. Event loop. */
  void received(ByteBuffer bytes) {
    if (socket.offer(bytes)) {
      stream.request();
    }
  }

  /** The call has room again. */
  void ready() {
    if (waitsForStream) {
      socket.wake();
    }
  }

  /** The call will receive nothing more, and the socket's peer is to know. */
  void endInput() {
    isInputOver = true;
    socket.wake();
  }

  /** The call is over. The socket stays as it is. Any thread. */
  void end() {
    isCallOver = true;
    socket.wake();
  }

  /**
   * Runs until the call is over.
   *
   * @param pump moves the socket's bytes to the call
   */
  void run(Pump pump) throws IOException {
    if (!socket.hasPending()) {
      stream.request();
    }
    try {
      pump.run(this::next, this::send);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (!isOver && !stream.endOutput()) {
      var _ = read();
    }
  }

  private void send(ByteBuffer bytes) {
    if (!isCallOver) {
      stream.send(bytes);
    }
  }

  private @Nullable ByteBuffer next() {
    try {
      return socket.isOver() || isOver ? null : read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Waits for the socket's next bytes, and writes to the socket meanwhile. Null when the socket's
   * bytes end, and when the call is over.
   */
  private @Nullable ByteBuffer read() throws IOException {
    while (true) {
      // Read before what is pending: the last message comes before the end.
      boolean mayShut = isInputOver;
      isOver = isCallOver;
      boolean hadPending = socket.hasPending();
      boolean isWritten = hadPending ? socket.writePending() : socket.flush();
      if (isOver) {
        return null;
      }
      if (hadPending && isWritten) {
        stream.request();
      }
      if (mayShut && isWritten) {
        socket.shutOutput();
      }

      waitsForStream = true;
      boolean reads = !socket.isOver() && stream.isReady();
      waitsForStream = !reads;
      boolean _ = socket.await(reads, !isWritten, 0);
      if (reads) {
        ByteBuffer bytes = socket.read();
        if (bytes != null || socket.isOver()) {
          return bytes;
        }
      }
    }
  }
}

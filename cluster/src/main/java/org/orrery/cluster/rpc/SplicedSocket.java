package org.orrery.cluster.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A socket at one end of a {@link Tunnel}, with its TLS and its unwritten bytes. A client's socket
 * outlasts its tunnel, and may be given to another. One thread, except where noted.
 */
public final class SplicedSocket implements AutoCloseable {

  private static final int BUFFER_BYTES = 64 << 10;

  /** How long a client may refuse to read its last bytes. */
  private static final long STALL_MILLIS = 60_000;

  /** How long a client that was sent everything may stay silent before its socket is closed. */
  private static final long LINGER_MILLIS = 2_000;

  /** A client that goes on sending after the end is not waited for. */
  private static final int DISCARDED_READS_MAX = 64;

  private final SocketChannel socket;
  private final Selector selector;
  private final SelectionKey key;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private boolean isOver;
  private boolean isShut;

  /** What the socket had no room for. */
  private volatile @Nullable ByteBuffer pending;

  /** Null while the socket is not encrypted. Only the thread uses it. */
  private volatile @Nullable TlsSocket tls;

  /** Takes a socket over, which blocks no more. */
  public SplicedSocket(SocketChannel socket) throws IOException {
    this.socket = socket;
    this.selector = Selector.open();
    try {
      this.key = socket.configureBlocking(false).register(selector, 0);
    } catch (IOException e) {
      selector.close();
      throw e;
    }
  }

  /**
   * Ends the client's TLS at this node from now on. To be called by {@code toClient} of {@link
   * Tunnel#carry}.
   *
   * @param lastPlain what the client gets before the handshake
   * @param greeting makes what the leader gets after the handshake, before the client's next bytes
   */
  public void encrypt(SSLEngine engine, byte[] lastPlain, Function<SSLSession, byte[]> greeting) {
    tls = new TlsSocket(socket, engine, lastPlain, greeting);
  }

  /**
   * Goes on with TLS that another reader of the socket has begun.
   *
   * @param received the beginning of a record, which that reader has taken from the socket
   */
  public void goOnEncrypted(SSLEngine established, byte[] received) {
    tls = TlsSocket.established(socket, established, received);
  }

  /** Whether the peer has ended its bytes. */
  public boolean isOver() {
    return isOver;
  }

  /** Writes bytes; false when they are left to the thread. Event loop, while none are pending. */
  boolean offer(ByteBuffer bytes) {
    if (tls == null && tryWrite(bytes)) {
      return true;
    }
    pending = bytes;
    wake();
    return false;
  }

  private boolean tryWrite(ByteBuffer bytes) {
    try {
      return writePlain(bytes);
    } catch (IOException _) {
      // The thread meets the same error when it writes the rest.
      return false;
    }
  }

  private boolean writePlain(ByteBuffer bytes) throws IOException {
    int _ = socket.write(bytes);
    return !bytes.hasRemaining();
  }

  boolean hasPending() {
    return pending != null;
  }

  /** False when the socket has no room for all that is pending. */
  boolean writePending() throws IOException {
    ByteBuffer bytes = pending;
    if (bytes != null && !write(bytes)) {
      return false;
    }
    pending = null;
    return true;
  }

  private boolean write(ByteBuffer bytes) throws IOException {
    TlsSocket encrypted = tls;
    return encrypted == null ? writePlain(bytes) : encrypted.write(bytes);
  }

  /** False when the socket has no room for all that has been encrypted. */
  boolean flush() throws IOException {
    TlsSocket encrypted = tls;
    return encrypted == null || encrypted.flush();
  }

  /** The bytes that have come, in an array of their own; null for none. */
  @Nullable ByteBuffer read() throws IOException {
    TlsSocket encrypted = tls;
    int count = encrypted == null ? socket.read(buffer.clear()) : encrypted.read(buffer.clear());
    isOver = count < 0;
    return count > 0 ? ByteBuffer.wrap(Arrays.copyOf(buffer.array(), count)) : null;
  }

  /**
   * Waits until the socket has bytes or room; false after {@link #wake}, and after the time.
   *
   * @param millis 0 for no limit
   */
  boolean await(boolean forBytes, boolean forRoom, long millis) throws IOException {
    key.interestOps((forBytes ? SelectionKey.OP_READ : 0) | (forRoom ? SelectionKey.OP_WRITE : 0));
    return selector.select(_ -> {}, millis) > 0;
  }

  /** Ends {@link #await}, now or the next time. Any thread. */
  void wake() {
    var _ = selector.wakeup();
  }

  /** Tells the peer that nothing more comes. Idempotent. */
  void shutOutput() throws IOException {
    if (!isShut) {
      TlsSocket encrypted = tls;
      if (encrypted != null) {
        encrypted.sayGoodbye();
      }
      socket.shutdownOutput();
      isShut = true;
    }
  }

  /** Writes what is pending and some last bytes, and gives the client time to read them. */
  public void finish(byte[] lastWords) throws IOException {
    ByteBuffer words = ByteBuffer.wrap(lastWords);
    // The last tunnel may have left a wake behind, or make one yet.
    int wakesLeft = 2;
    for (int reads = 0; reads <= DISCARDED_READS_MAX && wakesLeft > 0; ) {
      if (!isShut && writePending() && write(words)) {
        shutOutput();
      }
      if (isShut && isOver) {
        return;
      }
      if (!await(!isOver, !isShut, (isShut ? LINGER_MILLIS : STALL_MILLIS) / 2)) {
        wakesLeft--;
      }
      // Closing with unread bytes would reset the connection, and could lose the last words.
      reads += !isOver && read() != null ? 1 : 0;
    }
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      selector.close();
    }
  }
}

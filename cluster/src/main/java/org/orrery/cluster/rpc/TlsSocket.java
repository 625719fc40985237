package org.orrery.cluster.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * The server's end of TLS on a socket that does not block. The handshake happens during reads.
 * Nothing here waits: the caller reads again when the socket has bytes, and flushes when it has
 * room. One thread.
 */
final class TlsSocket {

  /**
   * More than the largest record. A read decrypts all complete records, so none is left waiting.
   */
  static final int RECEIVED_BYTES_MAX = 48 << 10;

  /** A record of data, and beside it room for the largest record of a handshake. */
  private static final int UNSENT_BYTES_MAX = 64 << 10;

  private final ByteChannel socket;
  private final SSLEngine engine;
  private final Function<SSLSession, byte[]> greeting;
  private final ByteBuffer received = ByteBuffer.allocate(RECEIVED_BYTES_MAX);
  private final ByteBuffer unsent = ByteBuffer.allocate(UNSENT_BYTES_MAX);
  private final ByteBuffer nothing = ByteBuffer.allocate(0);
  private boolean isEstablished;

  /** The parameters are as for {@link SplicedSocket#encrypt}. */
  TlsSocket(
      ByteChannel socket,
      SSLEngine engine,
      byte[] lastPlain,
      Function<SSLSession, byte[]> greeting) {
    this.socket = socket;
    this.engine = engine;
    this.greeting = greeting;
    unsent.put(lastPlain);
  }

  /** The parameters are as for {@link SplicedSocket#goOnEncrypted}. */
  static TlsSocket established(ByteChannel socket, SSLEngine engine, byte[] received) {
    var tls = new TlsSocket(socket, engine, new byte[0], _ -> new byte[0]);
    tls.received.put(received);
    tls.isEstablished = true;
    return tls;
  }

  /**
   * Decrypts what has come. The greeting precedes the client's first bytes.
   *
   * @param target empty, with room for {@link #RECEIVED_BYTES_MAX} and the greeting
   * @return how many bytes it has now; -1 at the end
   */
  int read(ByteBuffer target) throws IOException {
    boolean isOver = socket.read(received) < 0;
    received.flip();
    try {
      while (!engine.isInboundDone() && step(target)) {
        // Each step takes one record.
      }
    } catch (SSLException e) {
      // The alert tells the client why.
      sayGoodbye();
      throw e;
    } finally {
      received.compact();
    }
    return target.position() == 0 && (isOver || engine.isInboundDone()) ? -1 : target.position();
  }

  /** False when the engine needs more of the client's bytes. */
  private boolean step(ByteBuffer target) throws IOException {
    SSLEngineResult result;
    switch (engine.getHandshakeStatus()) {
      case NEED_TASK -> {
        engine.getDelegatedTask().run();
        return true;
      }
      case NEED_WRAP -> {
        result = engine.wrap(nothing, unsent);
        boolean _ = flush();
      }
      default -> result = engine.unwrap(received, target);
    }
    if (result.getHandshakeStatus() == HandshakeStatus.FINISHED && !isEstablished) {
      isEstablished = true;
      target.put(greeting.apply(engine.getSession()));
    }
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      throw new IOException("the client does not read the answers of its handshake");
    }
    return result.getStatus() == Status.OK;
  }

  /** Encrypts and sends as much as the socket has room for; true when that was everything. */
  boolean write(ByteBuffer bytes) throws IOException {
    while (flush()) {
      if (!bytes.hasRemaining()) {
        return true;
      }
      if (!isEstablished || engine.wrap(bytes, unsent).bytesProduced() == 0) {
        throw new IOException("the client's TLS takes no data");
      }
    }
    return false;
  }

  /** Sends what has been encrypted; false when the socket has no room for all of it. */
  boolean flush() throws IOException {
    if (unsent.position() > 0) {
      int _ = socket.write(unsent.flip());
      unsent.compact();
    }
    return unsent.position() == 0;
  }

  /** Tells the client that nothing more comes, if the socket has room for that. */
  void sayGoodbye() throws IOException {
    engine.closeOutbound();
    while (!engine.isOutboundDone() && engine.wrap(nothing, unsent).bytesProduced() > 0) {
      // An alert may precede the goodbye.
    }
    boolean _ = flush();
  }
}

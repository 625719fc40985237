package org.orrery.pgwire.port;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.ReportFields;
import org.orrery.pgwire.codec.WireLimits;

/** Turns a client away where no server runs, so that it can show why. */
public final class Refusal {

  /** How long to wait for the client's first messages. */
  private static final long WAIT_NANOS = 2_000_000_000L;

  /** A client asks for each sort of encryption once, and then says who it is. */
  private static final int MESSAGES_MAX = 3;

  private Refusal() {}

  /** Declines encryption, reads the start-up message and answers with an error. Waits. */
  public static void send(SocketChannel client, OrreryException error, Scheduler scheduler)
      throws IOException {
    // An interrupt closes the socket, and so ends a read.
    Thread reader = Thread.currentThread();
    Scheduler.Task deadline = scheduler.after(WAIT_NANOS, "refusal", reader::interrupt);
    try {
      for (int message = 0; message < MESSAGES_MAX && asksForEncryption(client); message++) {
        int _ = client.write(ByteBuffer.wrap(new byte[] {'N'}));
      }
      int _ = client.write(ByteBuffer.wrap(message(error)));
    } finally {
      deadline.cancel();
    }
  }

  /** The message that ends a connection with an error. */
  public static byte[] message(OrreryException error) {
    var sink = new ByteSink(256);
    new BackendEncoder(sink).error(ReportFields.fatal(error));
    return sink.toByteArray();
  }

  /** PostgreSQL's error for a client that finds no place. */
  public static OrreryException tooManyClients() {
    return OrreryException.of(SqlState.TOO_MANY_CONNECTIONS, "sorry, too many clients already");
  }

  private static boolean asksForEncryption(SocketChannel client) throws IOException {
    int length = read(client, Integer.BYTES).getInt(0);
    if (length < 2 * Integer.BYTES || length > WireLimits.STARTUP_BYTES_MAX) {
      return false;
    }
    int code = read(client, length - Integer.BYTES).getInt(0);
    return code == FrontendDecoder.SSL_CODE || code == FrontendDecoder.GSSENC_CODE;
  }

  private static ByteBuffer read(SocketChannel client, int count) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(count);
    while (bytes.hasRemaining()) {
      if (client.read(bytes) < 0) {
        throw new EOFException("the client has gone");
      }
    }
    return bytes;
  }
}

package org.orrery.server.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.sql.catalog.SystemSchemas;

/**
 * A client of the rehearsal's own node that speaks to it as drivers do, through a socket, so that
 * the JVM gets to know that path too. It reads answers and forgets them. Thread: the creator's.
 *
 * @see <a href="https://www.postgresql.org/docs/15/protocol-message-formats.html">PostgreSQL 15,
 *     Message Formats</a>
 */
final class RehearsalClient implements AutoCloseable {

  private static final int PROTOCOL = 3 << 16;
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final DataInputStream in;

  /** Messages that are not sent yet. */
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** Whether the node has let the superuser in, who has no password to show. */
  private boolean isAdmitted = true;

  /**
   * Logs in as the superuser.
   *
   * @param address of the node, as {@code host:port}
   */
  RehearsalClient(String address) {
    this(connect(address));
  }

  /** Logs in as the superuser on a socket that is connected, and closes it in the end. */
  RehearsalClient(Socket socket) {
    this.socket = socket;
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      var body = new DataOutputStream(out);
      byte[] login = text("user", SystemSchemas.POSTGRES, "database", SystemSchemas.POSTGRES, "");
      body.writeInt(2 * Integer.BYTES + login.length);
      body.writeInt(PROTOCOL);
      body.write(login);
      awaitAnswer();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static Socket connect(String address) {
    int colon = address.lastIndexOf(':');
    try {
      return new Socket(
          address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Whether the node lets the superuser in without a password; else nothing can be run. */
  boolean isAdmitted() {
    return isAdmitted;
  }

  /** Runs a statement at once, or as drivers do that prepare each of them. */
  void execute(String sql, boolean isPrepared) {
    if (isPrepared) {
      executeBatch(sql, List.of(List.of()));
      return;
    }
    try {
      send('Q', text(sql));
      awaitAnswer();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Prepares a statement, and runs it with each list of parameters. */
  void executeBatch(String sql, List<List<String>> executions) {
    try {
      send('P', text("", sql), new byte[Short.BYTES]);
      for (List<String> parameters : executions) {
        send('B', text("", ""), new byte[Short.BYTES], values(parameters), new byte[Short.BYTES]);
        send('D', new byte[] {'P'}, text(""));
        send('E', text(""), new byte[Integer.BYTES]);
      }
      send('S');
      awaitAnswer();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static byte[] values(List<String> parameters) {
    var values = new ByteSink(64);
    values.writeShort(parameters.size());
    for (String each : parameters) {
      values.writeInt(each.getBytes(UTF_8).length);
      values.writeString(each);
    }
    return values.toByteArray();
  }

  private static byte[] text(String... strings) {
    return (String.join("\0", strings) + "\0").getBytes(UTF_8);
  }

  private void send(char kind, byte[]... parts) throws IOException {
    var message = new DataOutputStream(out);
    int length = Integer.BYTES;
    for (byte[] part : parts) {
      length += part.length;
    }
    message.writeByte(kind);
    message.writeInt(length);
    for (byte[] part : parts) {
      message.write(part);
    }
  }

  /** Sends what was written and reads up to the message that says that the server is ready. */
  private void awaitAnswer() throws IOException {
    out.writeTo(socket.getOutputStream());
    out.reset();
    int kind = 0;
    while (kind != 'Z') {
      kind = in.readByte();
      byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
      if (kind == 'R' && body[Integer.BYTES - 1] != 0) {
        isAdmitted = false;
        return;
      }
      if (kind == 'E') {
        throw OrreryException.of(
            SqlState.CONNECTION_FAILURE, "the rehearsal failed: %s", new String(body, UTF_8));
      }
    }
  }

  private static OrreryException failed(IOException cause) {
    return OrreryException.of(SqlState.CONNECTION_FAILURE, "the rehearsal lost its connection")
        .causedBy(cause);
  }

  /** Waits until the node has ended the session, so that the node may stop without a complaint. */
  @Override
  public void close() {
    try (socket) {
      socket.shutdownOutput();
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw failed(e);
    }
  }
}

package org.orrery.it.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.orrery.data.ByteSink;

/**
 * Messages that are sent in one piece, as a driver sends a batch. All are for the unnamed statement
 * and portal.
 */
public final class Pipeline {

  private final ByteSink bytes = new ByteSink(256);

  /** A simple query. */
  public Pipeline query(String sql) {
    return add('Q', sql + "\0");
  }

  /** Parse, without types. */
  public Pipeline parse(String sql) {
    return add('P', "\0" + sql + "\0\0\0");
  }

  /** Describe of the statement. */
  public Pipeline describe() {
    return add('D', "S\0");
  }

  /** Bind of texts, Describe of the portal, and Execute. The text {@code NULL} is no value. */
  public Pipeline execute(List<String> values) {
    var body = new ByteSink(64);
    body.writeInt(0);
    body.writeShort(values.size());
    for (String value : values) {
      boolean isNull = value.equals("NULL");
      body.writeInt(isNull ? -1 : value.getBytes(UTF_8).length);
      body.writeString(isNull ? "" : value);
    }
    body.writeShort(0);
    return add('B', body.toByteArray()).add('D', "P\0").add('E', new byte[5]);
  }

  /** Sync. */
  public Pipeline sync() {
    return add('S', "");
  }

  /** Any message. */
  public Pipeline add(char type, String body) {
    return add(type, body.getBytes(UTF_8));
  }

  private Pipeline add(char type, byte[] body) {
    bytes.writeByte(type);
    bytes.writeInt(body.length + Integer.BYTES);
    bytes.writeBytes(body, 0, body.length);
    return this;
  }

  /** Sends the messages, and reads nothing. */
  public void sendTo(RawConnection server) throws IOException {
    server.send(bytes.toByteArray());
  }

  /** Sends the messages, and returns their {@link #answers}. */
  public List<String> ask(RawConnection server) throws IOException {
    sendTo(server);
    return answers(server);
  }

  /**
   * The messages up to ReadyForQuery, with errors and notices as their codes. PostgreSQL computes
   * calls of parameters at Bind, so the steps of an execution before its error are left out.
   */
  public static List<String> answers(RawConnection server) throws IOException {
    var answers = new ArrayList<String>();
    for (RawConnection.Message message : server.readUntilReady()) {
      char type = message.type();
      while (type == 'E'
          && !answers.isEmpty()
          && "12tnT".indexOf(answers.getLast().charAt(0)) >= 0) {
        answers.removeLast();
      }
      answers.add(
          type
              + switch (type) {
                case 'E', 'N' -> " " + message.field('C');
                case 'T' -> "";
                default -> " " + new String(message.body(), UTF_8).replace("\0", "");
              });
    }
    return answers;
  }
}

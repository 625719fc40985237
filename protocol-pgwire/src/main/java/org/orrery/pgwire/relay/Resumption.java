package org.orrery.pgwire.relay;

import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * Takes the place of the start-up message when a node brings a session to a new leader. A server
 * reads it only where the node has announced it, never from a client.
 *
 * <pre>
 * i32 length, i32 code, i64 answered bytes, the doubtful bytes, the parts as in a note
 * </pre>
 *
 * @param answeredBytes the client's bytes that have their answers; the following ones come next
 * @param doubtful a copy of those following bytes that a former leader may have served
 * @param parts the session's state, as its {@link SessionNote}s have told it
 */
@SuppressWarnings("ArrayRecordComponent")
public record Resumption(long answeredBytes, byte[] doubtful, Map<String, byte[]> parts) {

  /** The state of one session, as a node keeps it. */
  static final int STATE_BYTES_MAX = 4 << 20;

  /** The packet: the state, the requests and a few numbers. */
  public static final int BYTES_MAX = STATE_BYTES_MAX + KeptRequests.BYTES_MAX + 64;

  /** No version of PostgreSQL's protocol, so a server that expects a client refuses the packet. */
  private static final int CODE = 0x4f52_0001;

  byte[] encode() {
    var sink = new ByteSink(1 << 10);
    int start = sink.skipInt();
    sink.writeInt(CODE);
    sink.writeLong(answeredBytes);
    Wire.writeBytes(doubtful, sink);
    SessionNote.writeParts(parts, sink);
    sink.putInt(start, sink.length());
    return sink.toByteArray();
  }

  /** Reads what follows the length. */
  public static Resumption decode(byte[] body) {
    return Wire.decode(
        body,
        "resumption of a session",
        source -> {
          if (source.getInt() != CODE) {
            throw OrreryException.notSupported("the session comes from an unknown version");
          }
          return new Resumption(
              source.getLong(), Wire.readBytes(source), SessionNote.readParts(source));
        });
  }

  /** The error of a request that may have changed something on a lost leader. */
  public static OrreryException outcomeUnknown() {
    return OrreryException.of(
            SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
            "the session's server was lost during the request")
        .withDetail("The request may or may not have taken effect.")
        .withHint("Look its outcome up before you repeat it.");
  }
}

package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * What a session tells the node that relays its client. That node keeps it from the client.
 *
 * <pre>
 * '#', i32 length, kind, i64 request bytes, reason, i32 count, count times: name, value
 * </pre>
 *
 * @param requestBytes how far the session has read the client's bytes, in whole messages
 * @param reason why the session cannot be resumed; empty when it can
 * @param changes the parts of the session's state that are new; an empty value removes its part
 */
public record SessionNote(
    Kind kind, long requestBytes, String reason, Map<String, byte[]> changes) {

  /** The type byte, which no message of PostgreSQL has. */
  static final char TAG = '#';

  /** When a note is sent. */
  public enum Kind {
    /** Before each ReadyForQuery. */
    READY,
    /** Last, when the session ends because its server does. Another server may resume it. */
    LEFT,
    /** Last, when the session ends for good, or its resumption is refused. */
    ENDED
  }

  /** Appends the message. */
  public void write(ByteSink sink) {
    sink.writeByte(TAG);
    int start = sink.skipInt();
    Wire.writeConstant(kind, sink);
    sink.writeLong(requestBytes);
    Wire.writeText(reason, sink);
    writeParts(changes, sink);
    sink.putInt(start, sink.length() - start);
  }

  static SessionNote decode(ByteBuffer body) {
    return Wire.decode(
        body,
        "note of a session",
        source ->
            new SessionNote(
                Wire.readConstant(source, Kind.class),
                source.getLong(),
                Wire.readText(source),
                readParts(source)));
  }

  static void writeParts(Map<String, byte[]> parts, ByteSink sink) {
    sink.writeInt(parts.size());
    parts.forEach(
        (name, value) -> {
          Wire.writeText(name, sink);
          Wire.writeBytes(value, sink);
        });
  }

  static Map<String, byte[]> readParts(ByteBuffer source) {
    Map<String, byte[]> parts = new LinkedHashMap<>();
    for (int left = Wire.readLength(source); left > 0; left--) {
      parts.put(Wire.readText(source), Wire.readBytes(source));
    }
    return parts;
  }
}

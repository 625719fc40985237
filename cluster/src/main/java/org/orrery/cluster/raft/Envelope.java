package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import org.orrery.data.ByteSink;

/**
 * A message with what its sender says of itself: {@code cluster i64 | incarnation i64 | term i64 |
 * message}. The network knows the sender's name.
 */
record Envelope(long cluster, long incarnation, long term, RaftMessage message) {

  private static final int FIELDS_BYTES = 128;
  private static final int ENTRY_FIELDS_BYTES = 24;

  ByteBuffer encode() {
    int bytes = FIELDS_BYTES;
    if (message instanceof RaftMessage.Append append) {
      for (JournalEntry entry : append.entries()) {
        bytes += ENTRY_FIELDS_BYTES + entry.body().length;
      }
    }
    var sink = new ByteSink(bytes);
    sink.writeLong(cluster);
    sink.writeLong(incarnation);
    sink.writeLong(term);
    message.write(sink);
    return ByteBuffer.wrap(sink.array(), 0, sink.length());
  }

  /**
   * Reads what {@link #encode} made.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when the bytes are something else
   */
  static Envelope decode(byte[] bytes) {
    return Wire.decode(
        bytes,
        "message of a node",
        source ->
            new Envelope(
                source.getLong(), source.getLong(), source.getLong(), RaftMessage.read(source)));
  }
}

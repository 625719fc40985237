package org.orrery.storage.manifest;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.schema.TableSchema;

/** Reads schemas of chunks, of which there is one object for each, however many chunks have it. */
final class SharedSchemas {

  private final Map<ByteBuffer, TableSchema> known = new HashMap<>();

  /** What was read last, which most often comes next. */
  private ByteBuffer lastBytes = ByteBuffer.allocate(0);

  private @Nullable TableSchema last;

  TableSchema read(ByteBuffer source) {
    int from = source.position();
    int length = lastBytes.limit();
    TableSchema same = last;
    if (same != null
        && source.remaining() >= length
        && source.slice(from, length).equals(lastBytes)) {
      source.position(from + length);
      return same;
    }
    TableSchema decoded = StateCodec.decodeSchema(source);
    lastBytes = source.slice(from, source.position() - from);
    // By their bytes: schemas with a string as a missing value are never equal.
    TableSchema read = known.computeIfAbsent(lastBytes, _ -> decoded);
    last = read;
    return read;
  }
}

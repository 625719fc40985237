package org.orrery.cluster.owner;

import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BatchEntryCodec;

/**
 * Rows for one chunk, encoded.
 *
 * @param place the chunk
 * @param schema the table as the writer knows it
 * @param areSuccessors whether each row has the keys of one that the writer has deleted
 * @param rows a body of {@link org.orrery.storage.chunk.BatchEntryCodec}; not to be modified
 * @param decodedBytes heap that the rows take once they are applied, roughly
 */
public record OwnerWrite(
    ChunkPlace place,
    TableSchema schema,
    boolean areSuccessors,
    byte[] rows,
    int rowCount,
    long decodedBytes) {

  /** Checking a row's keys takes the owner about as long as handling so many bytes. */
  private static final int CHECK_BYTES = 256;

  /**
   * What the rows count for while they are on their way: their heap, or more if their keys have to
   * be checked. The other writers of the shard wait for those checks.
   */
  public long weight() {
    return areChecked(schema, areSuccessors)
        ? Math.max(decodedBytes, (long) rowCount * CHECK_BYTES)
        : decodedBytes;
  }

  /** Whether the owner checks the keys of such rows. */
  public static boolean areChecked(TableSchema schema, boolean areSuccessors) {
    return !areSuccessors && !schema.uniqueKeys().isEmpty();
  }

  /** A write of no rows to the same chunk. */
  public OwnerWrite withoutRows() {
    return with(BatchEntryCodec.empty(), 0, 0);
  }

  /** A write of other rows to the same chunk. */
  public OwnerWrite with(byte[] otherRows, int count, long bytesDecoded) {
    return new OwnerWrite(place, schema, areSuccessors, otherRows, count, bytesDecoded);
  }
}

package org.orrery.storage.chunk;

import java.util.List;
import org.orrery.data.Batch;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.StagedNumbers;
import org.orrery.storage.mvcc.StagedRows;

/**
 * Rows of an open transaction that become a pending segment without passing through the log.
 *
 * @param container number of the segment
 * @param index the log index that was applied last when the number was taken
 * @param bodies the rows, encoded, from row 0 on
 * @param decodedBytes heap that the rows take when they are decoded, roughly
 */
public record BulkRows(
    long chunkId,
    int container,
    long transactionId,
    TableSchema schema,
    long index,
    List<HotRows.Body> bodies,
    long decodedBytes) {

  /** Takes the number of a segment of {@code chunk}; needs the shard's lock. */
  public static BulkRows of(
      Chunk chunk, long transactionId, long index, List<HotRows.Body> bodies, long decodedBytes) {
    return new BulkRows(
        chunk.info().chunkId(),
        chunk.upkeep().takeContainer(),
        transactionId,
        chunk.schema(),
        index,
        bodies,
        decodedBytes);
  }

  /**
   * Whether a transaction's next rows may skip the log. Nobody checks the keys of such rows, and a
   * transaction's pending segments come before its rows in memory.
   */
  public static boolean areTakenBy(Chunk chunk, long transactionId) {
    return chunk.schema().uniqueKeys().isEmpty()
        && chunk.version().begunBy(transactionId).rowsInMemory() == 0;
  }

  /** The rows as they would be frozen, had they been staged in {@code slabs}. */
  public FrozenStaged frozenIn(HotRows slabs) {
    HotRows.Body last = bodies.getLast();
    var part =
        new StagedRows.Part(0, slabs, last.firstRow() + last.rowCount(), index, index, schema);
    StagedNumbers numbers = schema.sortColumnIds().isEmpty() ? null : new StagedNumbers();
    return new FrozenStaged(chunkId, container, transactionId, part, numbers);
  }

  /** For {@code Sealer.sealStaged}. */
  public FrozenStaged decoded() {
    var slabs = new HotRows(schema);
    var reader = new BatchEntryCodec.Reader();
    for (HotRows.Body body : bodies) {
      byte[] bytes = body.array();
      reader.open(bytes, 0, bytes.length, schema);
      for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
        slabs.append(batch);
      }
    }
    return frozenIn(slabs);
  }
}

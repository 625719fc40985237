package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.shard.EntryBuilder;
import org.orrery.data.Batch;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Chunk;

/** Rows of a transaction that are not staged yet: an {@link OwnerBuffer} for each chunk. */
final class WriteBuffers {

  /** Takes writes for the owners of a shard. */
  interface Stage {
    void accept(int shard, List<OwnerWrite> writes);
  }

  /** The {@link OwnerWrite#weight} of a transaction's rows on their way to the log. */
  static final long WINDOW_BYTES = 8L << 20;

  /** Bytes that a transaction's buffers may hold together. */
  private static final long BYTES_MAX = 16L << 20;

  /** Chunks that a transaction buffers for: each has an encoder, which holds 250 kB. */
  private static final int CHUNKS_MAX = WriterPool.POOLED_MAX;

  /** Fewer rows change no plan. */
  private static final int DOUBLING_ROWS_MIN = 16;

  private final ClusterContext context;
  private final Stage stage;
  private final long bytesMax;
  private final SequencedMap<Long, OwnerBuffer> buffers = new LinkedHashMap<>();
  private final Supplier<BulkWrites.Owner> owner;

  /** Takes the large writes; null until the first. */
  private @Nullable BulkWrites bulk;

  private long bytes;

  /** Bytes that the node's memory of writes counts. */
  private long countedBytes;

  WriteBuffers(ClusterContext context, Stage stage, Supplier<BulkWrites.Owner> owner) {
    this.owner = owner;
    this.context = context;
    this.stage = stage;
    this.bytesMax = context.writeMemory().share(BYTES_MAX);
  }

  /** Adds rows of a chunk. */
  void add(ChunkPlace place, TableSchema schema, boolean areSuccessors, Batch rows) {
    long chunkId = place.info().chunkId();
    OwnerBuffer buffer = buffers.get(chunkId);
    boolean isOther =
        buffer != null
            && (buffer.schema().version() != schema.version()
                || buffer.areSuccessors() != areSuccessors);
    if (isOther) {
      stage();
      buffer = null;
    }
    if (buffer == null) {
      if (buffers.size() >= CHUNKS_MAX) {
        // The rows of one batch may be for a thousand chunks.
        stage();
      }
      buffer = new OwnerBuffer(place, schema, areSuccessors, context.writers());
      buffers.put(chunkId, buffer);
    }
    if (bulk != null && bulk.isLarge() && bulk.holds(chunkId)) {
      buffer.beQuick();
    }
    bytes -= buffer.size();
    try {
      buffer.add(rows, write -> bulk().add(write));
    } finally {
      bytes += buffer.size();
    }
    Long idle = bulk == null ? null : bulk.idleChunk();
    if (idle != null) {
      release(idle);
    }
  }

  private BulkWrites bulk() {
    if (bulk == null) {
      bulk = new BulkWrites(context.bulk(), owner.get());
    }
    return bulk;
  }

  /** Sends off the rows in a chunk's buffer, and the rows that {@link #bulk} holds. */
  private void release(long chunkId) {
    OwnerBuffer buffer = buffers.get(chunkId);
    if (buffer != null && !buffer.isEmpty()) {
      bytes -= buffer.size();
      bulk().add(buffer.take());
    }
    bulk().release(chunkId);
  }

  /** Stages everything when it has grown large. To be called after {@link #add}. */
  void stageLarge() {
    count();
    if (bytes > bytesMax || context.writeMemory().isFull()) {
      stage();
    }
  }

  /**
   * Stages all buffers. The buffers of one shard go together, as many as fit into an entry and,
   * once applied, into the window's memory.
   */
  void stage() {
    for (OwnerBuffer buffer : buffers.values()) {
      long chunkId = buffer.place().info().chunkId();
      if ((bulk != null && bulk.holds(chunkId))
          || buffer.decodedBytes() >= context.bulk().bytesMin()) {
        release(chunkId);
      }
    }
    if (bulk != null) {
      bulk.finish();
    }
    if (buffers.size() > 1) {
      stageByShard();
    } else if (!buffers.isEmpty()) {
      OwnerBuffer only = buffers.firstEntry().getValue();
      OwnerWrite write = only.isEmpty() ? null : only.take();
      clear();
      if (write != null) {
        stage.accept(write.place().shard(), List.of(write));
      }
    }
  }

  private void stageByShard() {
    Map<Integer, List<OwnerWrite>> byShard = new LinkedHashMap<>();
    Map<Integer, Integer> sizes = new LinkedHashMap<>();
    for (OwnerBuffer buffer : buffers.values()) {
      if (buffer.isEmpty()) {
        continue;
      }
      int shard = buffer.place().shard();
      int size = buffer.size() + EntryBuilder.ROWS_OVERHEAD_BYTES;
      List<OwnerWrite> writes = byShard.computeIfAbsent(shard, _ -> new ArrayList<>());
      int total = sizes.merge(shard, size, Integer::sum);
      if (total > EntryBuilder.CONTENT_BYTES_MAX || weight(writes) >= WINDOW_BYTES) {
        stage.accept(shard, List.copyOf(writes));
        writes.clear();
        sizes.put(shard, size);
      }
      writes.add(buffer.take());
    }
    clear();
    byShard.forEach(stage::accept);
  }

  /** As {@link OwnerWrite#weight}. */
  static long weight(List<OwnerWrite> writes) {
    long bytes = 0;
    for (int i = 0; i < writes.size(); i++) {
      bytes += writes.get(i).weight();
    }
    return bytes;
  }

  /** Drops everything. */
  void clear() {
    if (bulk != null) {
      bulk.clear();
    }
    for (OwnerBuffer buffer : buffers.values()) {
      buffer.close();
    }
    buffers.clear();
    bytes = 0;
    count();
  }

  private void count() {
    context.writeMemory().add(bytes - countedBytes);
    countedBytes = bytes;
  }

  /** Whether a table with rows here has unique keys. */
  boolean haveKeys() {
    for (OwnerBuffer buffer : buffers.values()) {
      if (!buffer.schema().uniqueKeys().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Whether some rows here would double their chunk, which estimates should then know of. */
  boolean wouldDoubleChunk(long transactionId) {
    for (OwnerBuffer buffer : buffers.values()) {
      if (buffer.rowCount() >= DOUBLING_ROWS_MIN) {
        ChunkPlace place = buffer.place();
        Chunk chunk = context.shard(place.shard()).shard().chunk(place.info().chunkId());
        if (chunk == null || buffer.rowCount() > chunk.rowCount(transactionId)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether rows of a table may be here. */
  boolean mayHaveRowsOf(TableSchema schema) {
    for (OwnerBuffer buffer : buffers.values()) {
      if (buffer.schema().storageId() == schema.storageId()) {
        return true;
      }
    }
    return bulk != null && !bulk.isEmpty();
  }

  /** The shard of all rows if they fit one entry; 0 otherwise. */
  int singleShard() {
    if (bulk != null && !bulk.isEmpty()) {
      return 0;
    }
    int shard = 0;
    int size = 0;
    for (OwnerBuffer buffer : buffers.values()) {
      if (shard != 0 && buffer.place().shard() != shard) {
        return 0;
      }
      shard = buffer.place().shard();
      size += buffer.size() + EntryBuilder.ROWS_OVERHEAD_BYTES;
    }
    return size <= EntryBuilder.CONTENT_BYTES_MAX ? shard : 0;
  }

  /** Takes all rows out, to be committed at once. */
  List<OwnerWrite> take() {
    List<OwnerWrite> writes = new ArrayList<>(buffers.size());
    for (OwnerBuffer buffer : buffers.values()) {
      writes.add(buffer.take());
    }
    clear();
    return writes;
  }
}

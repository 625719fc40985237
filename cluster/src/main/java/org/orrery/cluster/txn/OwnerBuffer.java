package org.orrery.cluster.txn;

import java.util.Arrays;
import java.util.function.Consumer;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.shard.EntryBuilder;
import org.orrery.data.Batch;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BatchEntryCodec;

/** Rows of a transaction for one chunk, encoded as they come, until they fill an entry. */
final class OwnerBuffer {

  /** What the rows of one entry take; only one that is longer alone takes more. */
  static final int ROWS_BYTES_MAX =
      EntryBuilder.CONTENT_BYTES_MAX - EntryBuilder.ROWS_OVERHEAD_BYTES;

  /** What a row may take. */
  private static final int ROW_BYTES_MAX =
      ReplicatedLog.ENTRY_BYTES_MAX - 1 - EntryBuilder.ROWS_OVERHEAD_BYTES;

  /** A long row is in memory so many times on its way through the log to the hot table. */
  private static final int COPIES = 8;

  /** Rows in one entry whose keys are checked: the shard takes no other write meanwhile. */
  private static final int CHECKED_ROWS_MAX = 10_240;

  private final ChunkPlace place;
  private final TableSchema schema;
  private final boolean areSuccessors;
  private final WriterPool pool;
  private final BatchEntryCodec.Writer writer;
  private long decodedBytes;

  /**
   * An empty buffer.
   *
   * @param areSuccessors whether each row has the keys of one that the transaction has deleted
   */
  OwnerBuffer(ChunkPlace place, TableSchema schema, boolean areSuccessors, WriterPool pool) {
    this.place = place;
    this.schema = schema;
    this.areSuccessors = areSuccessors;
    this.pool = pool;
    this.writer = pool.take();
    writer.begin(schema);
  }

  ChunkPlace place() {
    return place;
  }

  TableSchema schema() {
    return schema;
  }

  boolean areSuccessors() {
    return areSuccessors;
  }

  boolean isEmpty() {
    return writer.rowCount() == 0;
  }

  int rowCount() {
    return writer.rowCount();
  }

  /** Bytes that the rows take in an entry. */
  int size() {
    return writer.size();
  }

  /** Heap that the rows take once they are applied, roughly. */
  long decodedBytes() {
    return decodedBytes;
  }

  /** The rows of this entry are likely to skip the log. */
  void beQuick() {
    writer.beQuick();
  }

  /** Adds rows; {@code full} gets what has to go first. */
  void add(Batch rows, Consumer<OwnerWrite> full) {
    long decoded = BatchEntryCodec.sizeMax(rows);
    boolean areTooMany =
        writer.rowCount() + rows.size() > CHECKED_ROWS_MAX
            && OwnerWrite.areChecked(schema, areSuccessors);
    if (writer.size() + decoded <= ROWS_BYTES_MAX && !areTooMany) {
      writer.add(rows);
      decodedBytes += decoded;
      return;
    }
    if (!isEmpty()) {
      full.accept(take());
    }
    if (writer.size() + decoded <= ROWS_BYTES_MAX) {
      writer.add(rows);
      decodedBytes += decoded;
    } else if (rows.size() > 1) {
      int half = rows.size() / 2;
      add(rows.range(0, half), full);
      add(rows.range(half, rows.size()), full);
    } else {
      HeapGuard.require(COPIES * decoded);
      writer.add(rows);
      decodedBytes += decoded;
      if (writer.size() > ROW_BYTES_MAX) {
        int bytes = writer.size();
        writer.begin(schema);
        decodedBytes = 0;
        throw OrreryException.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "row is too big: size %d, maximum size %d",
            bytes,
            ROW_BYTES_MAX);
      }
    }
  }

  /** Gives the encoder back; the buffer must not be used any more. */
  void close() {
    pool.giveBack(writer);
  }

  /** The rows so far; the buffer is empty then. */
  OwnerWrite take() {
    byte[] rows = Arrays.copyOf(writer.body().array(), writer.size());
    var write = new OwnerWrite(place, schema, areSuccessors, rows, writer.rowCount(), decodedBytes);
    writer.begin(schema);
    decodedBytes = 0;
    return write;
  }
}

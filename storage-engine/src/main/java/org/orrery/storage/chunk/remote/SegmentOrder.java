package org.orrery.storage.chunk.remote;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.Wire;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.manifest.SchemaCodec;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedNumbers;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/**
 * What another node needs to run {@code Sealer} or {@code Compactor}, piece by piece. {@link
 * SegmentJob} reads it. Numbers are big-endian. One thread.
 *
 * <pre>
 * head    u8 kind, i64 chunk, i32 container, schema, and by kind:
 * HOT     i64 horizon, i64 index, i64 replay from, i64 first arrival, i32 rows, gone,
 *         i32 n, n × (i32 end of a run, i64 csn)
 * STAGED  i64 transaction, i32 first row, i32 rows, i64 first index, i64 frozen index, u8 sorted
 * MERGE   i64 horizon, i32 n, n × (file with its path as its name, gone)
 * rows    all further pieces of HOT and STAGED: (i32 length, body of {@link BatchEntryCodec})…
 * gone    i32 length, the rows that no snapshot sees as a Roaring bitmap
 * file    i32 container, text name, i32 rows, i64 bytes, i32 CRC-32C, i32 level, i64 greatest csn
 * text    i32 length, UTF-8
 * </pre>
 */
final class SegmentOrder implements Supplier<byte @Nullable []> {
  /** A new layout of orders or of segments gets new numbers, which other nodes refuse. */
  static final int HOT = 7;

  static final int STAGED = 8;
  static final int MERGE = 9;

  /** A piece ends with the body that makes it this long. */
  private static final int PIECE_BYTES = 512 << 10;

  private final TableSchema schema;
  private final HotRows rows;
  private final int rowCount;
  private final Deque<HotRows.Body> bodies;
  private byte @Nullable [] head;
  private int nextRow;

  /** For rows whose bodies were not kept. */
  private BatchEntryCodec.@Nullable Writer writer;

  private SegmentOrder(ByteSink head, TableSchema schema, HotRows rows, int rowCount) {
    this.head = head.toByteArray();
    this.schema = schema;
    this.rows = rows;
    this.rowCount = rowCount;
    this.bodies = new ArrayDeque<>(rows.bodies());
  }

  static SegmentOrder of(FrozenHot frozen, long horizon) {
    HotView table = frozen.table();
    ByteSink head = head(HOT, frozen.chunkId(), frozen.container(), frozen.schema());
    head.writeLong(horizon);
    head.writeLong(frozen.index());
    head.writeLong(frozen.replayFrom());
    head.writeLong(table.firstArrival());
    head.writeInt(table.rowCount());
    writeGone(table.deletes(), horizon, head);
    head.writeInt(table.runs().count());
    for (int run = 0; run < table.runs().count(); run++) {
      head.writeInt(table.runs().end(run));
      head.writeLong(table.runs().csn(run));
    }
    return new SegmentOrder(head, frozen.schema(), table.rows(), table.rowCount());
  }

  static SegmentOrder of(FrozenStaged frozen) {
    StagedRows.Part part = frozen.part();
    ByteSink head = head(STAGED, frozen.chunkId(), frozen.container(), part.schema());
    head.writeLong(frozen.transactionId());
    StagedNumbers.write(part.first(), head);
    head.writeInt(part.count());
    head.writeLong(part.firstIndex());
    head.writeLong(part.frozenIndex());
    head.writeByte(frozen.numbers() == null ? 0 : 1);
    return new SegmentOrder(head, part.schema(), part.rows(), part.count());
  }

  static SegmentOrder of(MergeInput input, SegmentFiles files) {
    ByteSink head = head(MERGE, input.chunkId(), input.container(), input.schema());
    head.writeLong(input.horizon());
    head.writeInt(input.sources().size());
    for (SegmentView source : input.sources()) {
      source.file().named(files.path(source.file().fileName()).toString()).write(head);
      writeGone(source.deletes(), input.horizon(), head);
    }
    return new SegmentOrder(head, input.schema(), new HotRows(input.schema()), 0);
  }

  private static ByteSink head(int kind, long chunkId, int container, TableSchema schema) {
    var head = new ByteSink(1 << 10);
    head.writeByte(kind);
    head.writeLong(chunkId);
    head.writeInt(container);
    SchemaCodec.encode(schema, head);
    return head;
  }

  /** The next piece; null after the last. */
  @Override
  public byte @Nullable [] get() {
    byte[] first = head;
    head = null;
    if (first != null || nextRow == rowCount) {
      return first;
    }
    var piece = new ByteSink(2 * PIECE_BYTES);
    while (nextRow < rowCount && piece.length() < PIECE_BYTES) {
      HotRows.Body kept = bodies.peekFirst();
      if (kept != null && kept.firstRow() == nextRow) {
        byte[] body = bodies.removeFirst().array();
        writeBytes(body, body.length, piece);
        nextRow += kept.rowCount();
      } else {
        encode(kept == null ? rowCount : kept.firstRow(), piece);
      }
    }
    return piece.toByteArray();
  }

  /** Encodes a batch of the rows before {@code end}. */
  private void encode(int end, ByteSink piece) {
    int count = Math.min(Batch.ROWS_MAX, end - nextRow);
    int[] positions = new int[count];
    Arrays.setAll(positions, i -> nextRow + i);
    var vectors = new Vector[schema.columns().size()];
    for (int i = 0; i < vectors.length; i++) {
      HotColumn column = Objects.requireNonNull(rows.column(schema.columns().get(i).columnId()));
      vectors[i] = Vector.allocate(column.kind(), count);
      column.gather(positions, 0, count, vectors[i]);
    }
    BatchEntryCodec.Writer encoder = writer == null ? new BatchEntryCodec.Writer() : writer;
    writer = encoder;
    encoder.begin(schema);
    encoder.add(new Batch(vectors, count));
    writeBytes(encoder.body().array(), encoder.size(), piece);
    nextRow += count;
  }

  private static void writeBytes(byte[] bytes, int length, ByteSink sink) {
    sink.writeInt(length);
    sink.writeBytes(bytes, 0, length);
  }

  private static void writeGone(DeleteSet deletes, long horizon, ByteSink sink) {
    DeletedRows gone = deletes.visible(horizon);
    var bytes = new byte[gone == null ? 0 : gone.rows().serializedSizeInBytes()];
    if (gone != null) {
      gone.rows().serialize(ByteBuffer.wrap(bytes));
    }
    writeBytes(bytes, bytes.length, sink);
  }

  static DeleteSet readGone(ByteBuffer source, long horizon) throws IOException {
    byte[] bytes = Wire.readBytes(source);
    if (bytes.length == 0) {
      return DeleteSet.EMPTY;
    }
    var gone = new RoaringBitmap();
    gone.deserialize(ByteBuffer.wrap(bytes));
    return DeleteSet.EMPTY.with(horizon, gone);
  }
}

package org.orrery.storage.chunk.remote;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.container.Quarantine;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIdMap;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.chunk.seal.CompactionLimits;
import org.orrery.storage.chunk.seal.Compactor;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.Sealer;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.SchemaCodec;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.GcHorizon;
import org.orrery.storage.mvcc.StagedNumbers;
import org.orrery.storage.mvcc.StagedRows;

/**
 * A {@link SegmentOrder} at the node that carries it out. It writes the segment, its map and its
 * indexes to an empty directory, and changes nothing else. One thread at a time.
 *
 * <pre>
 * receipt  nothing when no row was left, else: file, i32 n, n × (text name, i64 bytes, i32 CRC-32C)
 * </pre>
 */
public final class SegmentJob {
  private final SegmentFiles scratch;
  private final SegmentFiles sources;
  private final long chunkId;
  private final int container;
  private final TableSchema schema;
  private final HotRows rows;
  private final BatchEntryCodec.Reader reader = new BatchEntryCodec.Reader();

  /** Segments to merge that were not found sound yet. */
  private final List<SegmentFile> missing = new ArrayList<>();

  private final Function<BooleanSupplier, byte[]> work;

  /**
   * Begins an order.
   *
   * @param head its first piece
   * @param data has the segments of the data directory
   * @throws IOException when the piece is no head
   */
  public SegmentJob(byte[] head, FileStore data, FileStore own, Path directory) throws IOException {
    this.scratch = SegmentFiles.alone(own, directory);
    var open = new OpenSegments(Integer.MAX_VALUE, 0);
    this.sources = new SegmentFiles(data, Path.of(""), open, new Quarantine(() -> 0));
    ByteBuffer source = ByteBuffer.wrap(head);
    try {
      int kind = source.get();
      this.chunkId = source.getLong();
      this.container = source.getInt();
      this.schema = SchemaCodec.decode(source);
      this.rows = new HotRows(schema);
      this.work =
          switch (kind) {
            case SegmentOrder.HOT -> hot(source);
            case SegmentOrder.STAGED -> staged(source);
            case SegmentOrder.MERGE -> merge(source);
            default -> throw new IOException("unknown kind of order " + kind);
          };
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("the order is damaged", e);
    }
  }

  private Function<BooleanSupplier, byte[]> hot(ByteBuffer source) throws IOException {
    var horizon = new GcHorizon();
    horizon.advance(source.getLong());
    long index = source.getLong();
    long replayFrom = source.getLong();
    long firstArrival = source.getLong();
    int count = source.getInt();
    DeleteSet gone = SegmentOrder.readGone(source, horizon.timestamp());
    VersionRuns runs = VersionRuns.EMPTY;
    for (int left = Wire.readLength(source); left > 0; left--) {
      runs = runs.append(source.getInt(), source.getLong());
    }
    var table = new HotView(rows, HotIndexes.of(rows), firstArrival, count, runs, gone);
    var frozen = new FrozenHot(chunkId, container, table, schema, index, replayFrom);
    return _ -> {
      requireRows(count);
      SealedHot sealed = new Sealer(scratch, horizon).seal(frozen);
      var names = new Translation(RowIds.hot(firstArrival), sealed.ordinals(), container, 0);
      return receipt(sealed.file(), sealed.rows(), List.of(names));
    };
  }

  private Function<BooleanSupplier, byte[]> staged(ByteBuffer source) {
    long transactionId = source.getLong();
    var part =
        new StagedRows.Part(
            StagedNumbers.read(source),
            rows,
            source.getInt(),
            source.getLong(),
            source.getLong(),
            schema);
    StagedNumbers numbers = source.get() == 0 ? null : new StagedNumbers();
    var frozen = new FrozenStaged(chunkId, container, transactionId, part, numbers);
    return _ -> {
      requireRows(part.count());
      SealedStaged sealed = new Sealer(scratch, new GcHorizon()).sealStaged(frozen);
      var last = new Translation(0, sealed.lastOrdinals(), container, 0);
      return receipt(sealed.file(), sealed.rows(), List.of(last));
    };
  }

  private void requireRows(int count) {
    if (rows.rowCount() != count) {
      throw OrreryException.of(
          SqlState.DATA_CORRUPTED, "an order has %d rows of %d", rows.rowCount(), count);
    }
  }

  private Function<BooleanSupplier, byte[]> merge(ByteBuffer source) throws IOException {
    long horizon = source.getLong();
    var views = new ArrayList<SegmentView>();
    for (int left = Wire.readLength(source); left > 0; left--) {
      SegmentFile file = SegmentFile.read(source);
      DeleteSet gone = SegmentOrder.readGone(source, horizon);
      views.add(new SegmentView(file, sources.reopen(chunkId, file), null, gone));
      missing.add(file);
    }
    var input = new MergeInput(chunkId, container, schema, views, List.of(), horizon);
    long heapBytes = CompactionLimits.DEFAULT.withHeap(HeapGuard.divisibleBytes()).bytesMax();
    return isStopped -> {
      try {
        missing.forEach(sources::verify);
        MergedSegments merged = new Compactor(scratch, heapBytes).merge(input, isStopped);
        return merged == null
            ? new byte[0]
            : receipt(merged.file(), merged.rows(), List.of(merged.translations(0)));
      } finally {
        views.forEach(each -> each.rows().release());
      }
    };
  }

  public long chunkId() {
    return chunkId;
  }

  /**
   * Takes the order's next piece.
   *
   * @throws IOException when it is cut short
   * @throws OrreryException {@code XX001} when it holds no rows
   */
  public void add(byte[] piece) throws IOException {
    ByteBuffer source = ByteBuffer.wrap(piece);
    try {
      while (source.hasRemaining()) {
        int length = Wire.readLength(source);
        reader.open(piece, source.position(), length, schema);
        for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
          rows.append(batch);
        }
        source.position(source.position() + length);
      }
    } catch (BufferUnderflowException e) {
      throw new IOException("the rows of an order are cut short", e);
    }
  }

  /**
   * Whether the segments to merge are here, with the checksums that the order names. A node that is
   * behind may lack a file, or still have an orphan of the same name.
   */
  public boolean hasSources() {
    try {
      while (!missing.isEmpty()) {
        sources.verify(missing.getLast());
        missing.removeLast();
      }
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
    }
    return missing.isEmpty();
  }

  /**
   * Writes the files; the receipt. Errors as of {@link Sealer#seal} and {@link Compactor#merge}.
   *
   * @param isStopped asked now and then whether to give up
   */
  public byte[] run(BooleanSupplier isStopped) {
    return work.apply(isStopped);
  }

  private byte[] receipt(
      @Nullable SegmentFile file, @Nullable SealedRows written, List<Translation> names) {
    if (file == null || written == null) {
      return new byte[0];
    }
    written.release();
    var others = new ArrayList<>(scratch.indexesOf(file.fileName()));
    // The leader learns from the map where the rows have gone, whether it keeps such a file or not.
    others.add(SegmentFiles.mapNameOf(file.fileName()));
    Path map = scratch.path(others.getLast());
    if (!scratch.exists(map)) {
      AtomicFiles.replace(scratch.files(), map, RowIdMap.encode(names));
    }
    var receipt = new ByteSink(256);
    file.write(receipt);
    receipt.writeInt(others.size());
    for (String name : others) {
      SegmentFiles.Checksum checksum = scratch.checksum(name);
      Wire.writeText(name, receipt);
      receipt.writeLong(checksum.bytes());
      receipt.writeInt(checksum.crc());
    }
    return receipt.toByteArray();
  }
}

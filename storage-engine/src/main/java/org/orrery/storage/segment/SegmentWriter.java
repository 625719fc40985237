package org.orrery.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.Vector;
import org.orrery.storage.codec.BlockCodec;
import org.orrery.storage.codec.BlockLimits;
import org.orrery.storage.codec.BlockRows;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;
import org.orrery.storage.codec.SeriesPieces;

/**
 * Writes a segment file from rows in the order of its sort key. Rows come as vectors, one a column
 * in the order of the columns given; whole blocks are encoded where they lie, without a copy. One
 * row group of encoded blocks is held in memory; it ends early when its blocks are large.
 *
 * <p>{@link #finish} makes the file durable under its name; renaming it and syncing the directory
 * is the caller's. Closing before that removes the file. Not thread-safe.
 */
public final class SegmentWriter implements AutoCloseable {

  private static final long GROUP_BYTES_MAX = 64L << 20;
  private static final long GROUP_BYTES =
      Math.min(GROUP_BYTES_MAX, HeapGuard.divisibleBytes() / 48);

  private final FileStore files;
  private final Path path;
  private final SegmentMeta meta;
  private final List<SegmentColumn> columns;
  private final StoredFile file;
  private final ColumnEncoder encoder = new ColumnEncoder();
  private final EncodeBuffer[] groupBuffers;
  private final @Nullable SeriesBorders series;
  private @Nullable SeriesPieces pieces;

  /**
   * For each column, whether single values are fetched by their place. Keys are searched, and so
   * decoded by the block.
   */
  private final boolean[] isLookedUp;

  /** No vectors until a row has to wait for its block to be full. */
  private Vector[] pending = {};

  private final DirectoryBuilder directory;
  private final SegmentVersions versions = new SegmentVersions();
  private int pendingRows;
  private final CRC32C checksum = new CRC32C();
  private long fileBytes;
  private long rows;
  private boolean isFinished;
  private boolean isClosed;

  /**
   * Creates the file, which must not exist.
   *
   * @param isDense whether it gets dense blocks, and so the newest major version
   */
  public SegmentWriter(
      FileStore files, Path path, SegmentMeta meta, List<SegmentColumn> columns, boolean isDense) {
    Invariant.check(!columns.isEmpty(), "a segment without columns");
    this.files = files;
    this.path = path;
    this.meta = meta;
    this.columns = List.copyOf(columns);
    encoder.setDense(isDense);
    series = isDense ? SeriesBorders.of(meta, columns) : null;
    directory = new DirectoryBuilder(this.columns);
    groupBuffers = new EncodeBuffer[columns.size()];
    isLookedUp = new boolean[columns.size()];
    for (int c = 0; c < columns.size(); c++) {
      groupBuffers[c] = new EncodeBuffer(1 << 12);
    }
    try {
      file = files.open(path, FileStore.Mode.CREATE);
    } catch (IOException e) {
      throw SegmentErrors.ioError("create", e);
    }
    var header = new EncodeBuffer(SegmentFormat.HEADER_BYTES);
    SegmentCodec.encodeHeader(
        meta, isDense ? SegmentFormat.MAJOR : SegmentFormat.MAJOR_NOT_DENSE, header);
    header.putInt(Crc.of(header.array(), 0, SegmentFormat.HEADER_CRC_AT));
    write(header);
  }

  /** Says that single rows will be fetched, which are then cheaper to unpack and take more room. */
  public void expectLookUps() {
    for (int c = 0; c < columns.size(); c++) {
      isLookedUp[c] = !meta.isSortedBy(columns.get(c).columnId());
    }
  }

  /** Appends rows [from, from + rowCount) of vectors, all begun by one commit. */
  public void append(Vector[] vectors, int from, int rowCount, long beginCsn) {
    versions.add(beginCsn, rowCount);
    int at = from;
    int end = from + rowCount;
    while (at < end) {
      if (pendingRows == 0 && end - at >= BlockLimits.BLOCK_ROWS_MAX) {
        writeBlock(vectors, at, BlockLimits.BLOCK_ROWS_MAX);
        at += BlockLimits.BLOCK_ROWS_MAX;
        continue;
      }
      if (pending.length == 0) {
        pending =
            columns.stream()
                .map(each -> Vector.allocate(each.kind(), BlockLimits.BLOCK_ROWS_MAX))
                .toArray(Vector[]::new);
      }
      int count = Math.min(end - at, BlockLimits.BLOCK_ROWS_MAX - pendingRows);
      for (int c = 0; c < pending.length; c++) {
        BlockRows.copy(vectors[c], at, pending[c], pendingRows, count);
      }
      at += count;
      addPending(count);
    }
  }

  /**
   * Appends the first {@code rowCount} rows of vectors as a block of their own, without a copy.
   *
   * @param beginCsns for each row; null when {@code beginCsn} has begun them all
   */
  public void appendBlock(
      Vector[] vectors, int rowCount, long beginCsn, long @Nullable [] beginCsns) {
    endBlock();
    if (beginCsns == null) {
      versions.add(beginCsn, rowCount);
    }
    for (int i = 0; beginCsns != null && i < rowCount; i++) {
      versions.add(beginCsns[i], 1);
    }
    writeBlock(vectors, 0, rowCount);
  }

  /** Ends the current block early, such as where a long series begins. */
  public void endBlock() {
    if (pendingRows > 0) {
      int count = pendingRows;
      pendingRows = 0;
      writeBlock(pending, 0, count);
      for (Vector vector : pending) {
        vector.clear();
      }
    }
  }

  /** Rows appended so far. */
  public long rowCount() {
    return rows + pendingRows;
  }

  /** Heap that the rows take which wait for their block to be full. */
  public long pendingBytes() {
    return Vector.retainedBytes(pending);
  }

  private void addPending(int count) {
    pendingRows += count;
    if (pendingRows == BlockLimits.BLOCK_ROWS_MAX) {
      endBlock();
    }
  }

  private void writeBlock(Vector[] vectors, int from, int count) {
    Invariant.check(!isFinished && !isClosed, "append to a finished segment");
    Invariant.check(count <= BlockLimits.BLOCK_ROWS_MAX, "too many rows in a block");
    long groupBytes = 0;
    int[] borders = null;
    for (int c = 0; c < groupBuffers.length; c++) {
      Invariant.check(vectors[c].kind() == columns.get(c).kind(), "kind of a column");
      EncodeBuffer buffer = groupBuffers[c];
      int start = buffer.size();
      encoder.setLookedUp(isLookedUp[c]);
      BlockCodec codec = encoder.encode(vectors[c], from, count, buffer);
      if (series != null
          && !encoder.hasShortDecimals()
          && SeriesPieces.mayGain(vectors[c], count, buffer.size() - start)) {
        borders = borders == null ? series.find(vectors, from, from + count) : borders;
        if (borders.length > 2 && pieces().replace(c, vectors[c], borders, buffer, start)) {
          codec = BlockCodec.PIECES;
        }
      }
      int length = buffer.size() - start;
      buffer.align(SegmentFormat.BLOCK_ALIGNMENT);
      int crc = Crc.of(buffer.array(), start, buffer.size() - start);
      ColumnStatistics statistics = directory.column(c);
      int entry = directory.entry();
      StatisticsCollector.collect(vectors[c], from, count, encoder, statistics, entry);
      statistics.setCodec(entry, codec);
      statistics.setLocation(entry, start, length, crc);
      groupBytes += buffer.size();
    }
    rows += count;
    if (directory.endBlock(count) || groupBytes >= GROUP_BYTES) {
      writeRowGroup();
    }
  }

  private SeriesPieces pieces() {
    if (pieces == null) {
      pieces = new SeriesPieces(columns.size());
    }
    return pieces;
  }

  private void writeRowGroup() {
    for (int c = 0; c < groupBuffers.length; c++) {
      directory.placeGroup(c, fileBytes);
      write(groupBuffers[c]);
      groupBuffers[c].reset();
    }
    directory.endGroup();
  }

  private void write(EncodeBuffer buffer) {
    ByteBuffer bytes = buffer.asByteBuffer();
    int count = bytes.remaining();
    checksum.update(bytes.duplicate());
    try {
      file.write(fileBytes, bytes);
    } catch (IOException e) {
      throw SegmentErrors.ioError("write", e);
    }
    fileBytes += count;
  }

  /** CRC-32C of the whole file as it was written, once it is finished. */
  public int checksum() {
    Invariant.check(isFinished, "the checksum of half a file");
    return (int) checksum.getValue();
  }

  /** Writes what is left, makes the file durable and closes it. */
  public SegmentSummary finish() {
    Invariant.check(rowCount() > 0, "a segment without rows");
    endBlock();
    writeRowGroup();
    var footer = new EncodeBuffer(256);
    writeSections(footer);
    isFinished = true;
    try {
      file.sync();
      file.close();
    } catch (IOException e) {
      throw SegmentErrors.ioError("sync", e);
    }
    isClosed = true;
    return SegmentSummary.of(
        rows, directory.blockCount(), fileBytes, meta.timeColumnId(), directory.summaries(rows));
  }

  private void writeSections(EncodeBuffer footer) {
    encoder.setLookedUp(false);
    encoder.setDense(false);
    var table = new ArrayList<SectionEntry>();
    var section = new EncodeBuffer(1 << 12);
    SegmentCodec.encodeColumns(meta, columns, section);
    table.add(writeSection(SegmentFormat.SECTION_COLUMNS, section));
    directory.encode(encoder, section);
    table.add(writeSection(SegmentFormat.SECTION_DIRECTORY, section));
    directory.encodeSummary(encoder, section);
    table.add(writeSection(SegmentFormat.SECTION_SUMMARY, section));
    if (versions.runCount() > 1) {
      SegmentCodec.encodeVersions(versions, encoder, section);
      table.add(writeSection(SegmentFormat.SECTION_VERSIONS, section));
    }
    SectionEntry.encodeFooter(table, rows, fileBytes, footer);
    write(footer);
  }

  private SectionEntry writeSection(int type, EncodeBuffer section) {
    int crc = Crc.of(section.array(), 0, section.size());
    var entry = new SectionEntry(type, true, fileBytes, section.size(), crc);
    write(section);
    section.reset();
    return entry;
  }

  /** Removes the file unless it was finished; idempotent. */
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      file.close();
      files.delete(path);
    } catch (IOException e) {
      throw SegmentErrors.ioError("remove", e);
    }
  }
}

package org.orrery.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Crew;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.Vector;
import org.orrery.storage.codec.BlockLimits;
import org.orrery.storage.codec.BlockRows;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;

/**
 * Writes a segment file from rows in the order of its sort key. Rows come as vectors, one a column
 * in the order of the columns given; whole blocks are encoded where they lie, without a copy. One
 * row group of encoded blocks is held in memory for each thread; it ends early when its blocks are
 * large.
 *
 * <p>{@link #finish} makes the file durable under its name; renaming it and syncing the directory
 * is the caller's. Closing before that removes the file. Not thread-safe.
 */
public final class SegmentWriter implements AutoCloseable {

  private static final long GROUP_BYTES_MAX = 64L << 20;
  private static final long GROUP_BYTES =
      Math.min(GROUP_BYTES_MAX, HeapGuard.divisibleBytes() / 48);

  private static final int GROUP_ROWS =
      SegmentFormat.ROW_GROUP_BLOCKS_MAX * BlockLimits.BLOCK_ROWS_MAX;

  /** More threads would get too little of the memory, or of a segment. */
  private static final int ENCODERS_MAX = 8;

  /** Gives the rows of blocks. Safe for all threads. */
  @FunctionalInterface
  public interface Blocks {
    /** Puts {@code count} rows, from the {@code first}th on, into cleared vectors. */
    void fill(int first, int count, Vector[] target);
  }

  private final FileStore files;
  private final Path path;
  private final SegmentMeta meta;
  private final List<SegmentColumn> columns;
  private final StoredFile file;
  private final boolean isDense;
  private final RowGroup group;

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
  private Runnable check = () -> {};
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
    this.isDense = isDense;
    directory = new DirectoryBuilder(this.columns);
    isLookedUp = new boolean[columns.size()];
    group = new RowGroup(meta, this.columns, isDense, isLookedUp);
    try {
      file = files.open(path, FileStore.Mode.CREATE);
    } catch (IOException e) {
      throw SegmentErrors.ioError("create", e);
    }
    var header = new EncodeBuffer(SegmentFormat.HEADER_BYTES);
    SegmentCodec.encodeHeader(
        meta, isDense ? SegmentFormat.MAJOR : SegmentFormat.MAJOR_NOT_DENSE, header);
    header.putInt(Crc.of(header.array(), 0, SegmentFormat.HEADER_CRC_AT));
    try {
      write(header);
    } catch (OrreryException e) {
      // No caller has the writer yet.
      close();
      throw e;
    }
  }

  /** Says that single rows will be fetched, which are then cheaper to unpack and take more room. */
  public void expectLookUps() {
    for (int c = 0; c < columns.size(); c++) {
      isLookedUp[c] = !meta.isSortedBy(columns.get(c).columnId());
    }
  }

  /** Has a check run before each block, on the thread that encodes it. It may throw to stop. */
  public void checkBy(Runnable newCheck) {
    check = newCheck;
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
        pending = vectorsOf(BlockLimits.BLOCK_ROWS_MAX);
      }
      int count = Math.min(end - at, BlockLimits.BLOCK_ROWS_MAX - pendingRows);
      for (int c = 0; c < pending.length; c++) {
        BlockRows.copy(vectors[c], at, pending[c], pendingRows, count);
      }
      at += count;
      addPending(count);
    }
  }

  private Vector[] vectorsOf(int rowCount) {
    return columns.stream()
        .map(each -> Vector.allocate(each.kind(), rowCount))
        .toArray(Vector[]::new);
  }

  /**
   * Appends rows in blocks of their own. Each thread of the crew encodes a row group at a time.
   *
   * @param beginCsns for each row; null when {@code beginCsn} has begun them all
   */
  public void appendBlocks(
      int rowCount, Blocks source, long beginCsn, long @Nullable [] beginCsns, Crew crew) {
    endBlock();
    if (beginCsns == null) {
      versions.add(beginCsn, rowCount);
    }
    for (int i = 0; beginCsns != null && i < rowCount; i++) {
      versions.add(beginCsns[i], 1);
    }
    var lanes = new ArrayList<>(List.of(new Lane(source, rowCount, group)));
    for (int done = 0; done < rowCount; ) {
      int groupsLeft = Math.ceilDiv(rowCount - done, GROUP_ROWS);
      boolean isAtBorder =
          group.blockCount() == 0
              && directory.groupBlocksMax() == SegmentFormat.ROW_GROUP_BLOCKS_MAX;
      int count = isAtBorder ? Math.min(Math.min(crew.size(), ENCODERS_MAX), groupsLeft) : 1;
      while (lanes.size() < count) {
        lanes.add(new Lane(source, rowCount, new RowGroup(meta, columns, isDense, isLookedUp)));
      }
      done =
          count > 1
              ? appendGroups(lanes.subList(0, count), done, crew)
              : appendBlock(lanes.getFirst(), done);
    }
  }

  /** Appends the block that begins at a row; returns the row behind it. */
  private int appendBlock(Lane own, int first) {
    int count = own.fill(first);
    writeBlock(own.vectors, 0, count);
    return first + count;
  }

  /** Appends a row group for each lane, from a row on; returns the row behind them. */
  private int appendGroups(List<Lane> lanes, int first, Crew crew) {
    long bytesMax = GROUP_BYTES / lanes.size();
    crew.deal(lanes.size(), i -> lanes.get(i).encode(first + i * GROUP_ROWS, bytesMax));
    int done = first;
    for (Lane lane : lanes) {
      int end = (int) Math.min(lane.rowCount, (long) done + GROUP_ROWS);
      done = Math.min(end, done + lane.group.blockCount() * BlockLimits.BLOCK_ROWS_MAX);
      write(lane.group);
      // The rest of a group that proved too large to hold beside the others.
      while (done < end) {
        done = appendBlock(lanes.getFirst(), done);
      }
      write(group);
    }
    return done;
  }

  /** What one thread needs to encode blocks. */
  private final class Lane {
    private final Blocks source;
    private final int rowCount;
    private final RowGroup group;
    private final Vector[] vectors;

    Lane(Blocks source, int rowCount, RowGroup group) {
      this.source = source;
      this.rowCount = rowCount;
      this.group = group;
      this.vectors = vectorsOf(Math.min(rowCount, BlockLimits.BLOCK_ROWS_MAX));
    }

    /** Reads the block that begins at a row; returns its rows. */
    int fill(int first) {
      int count = Math.min(BlockLimits.BLOCK_ROWS_MAX, rowCount - first);
      for (Vector vector : vectors) {
        vector.clear();
      }
      source.fill(first, count, vectors);
      return count;
    }

    /** Encodes the row group that begins at a row, until it has so many bytes. */
    void encode(int first, long bytesMax) {
      int end = (int) Math.min(rowCount, (long) first + GROUP_ROWS);
      for (int row = first; row < end && group.bytes() < bytesMax; ) {
        check.run();
        int count = fill(row);
        group.add(vectors, 0, count);
        row += count;
      }
    }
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
    return rows + group.rowCount() + pendingRows;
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
    check.run();
    group.add(vectors, from, count);
    if (group.blockCount() == directory.groupBlocksMax() || group.bytes() >= GROUP_BYTES) {
      write(group);
    }
  }

  private void write(RowGroup blocks) {
    if (blocks.blockCount() > 0) {
      directory.add(blocks, fileBytes);
      rows += blocks.rowCount();
      for (int c = 0; c < columns.size(); c++) {
        write(blocks.buffer(c));
      }
      blocks.clear();
    }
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
    write(group);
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
    ColumnEncoder encoder = group.encoder();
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

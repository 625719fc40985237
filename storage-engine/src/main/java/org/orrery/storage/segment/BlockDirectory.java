package org.orrery.storage.segment;

import java.lang.foreign.MemorySegment;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.data.LongVector;
import org.orrery.storage.codec.BlockLimits;
import org.orrery.storage.codec.ColumnDecoder;
import org.orrery.storage.codec.DecodeCursor;

/**
 * Where a segment's blocks are and what is known about them. Pages are decoded when first touched,
 * and kept until they are {@linkplain #forgetStatistics forgotten}. Safe for use by several
 * threads.
 */
final class BlockDirectory {

  private static final int PAGES_MAX = 1 << 20;

  /** An open segment without what is known of its blocks, roughly. */
  private static final long OPEN_BYTES = 2048;

  /** A column's description and summary, roughly. */
  private static final long COLUMN_BYTES = 160;

  /** The size of the statistics for a block of one column: thirteen numbers. */
  private static final long STATISTICS_BYTES = 13L * Long.BYTES;

  private final SegmentBytes source;
  private final SectionEntry section;
  private final DecoderPool decoders;

  /** The section's bytes, until the heap is wanted for something else. */
  private volatile SoftReference<MemorySegment> encoded;

  private final List<SegmentColumn> columns;
  private final int pages;

  /** Where each encoded part begins, page by page: row counts, then each column; and the end. */
  private final long[] parts;

  private final AtomicReferenceArray<ColumnStatistics> statistics;
  private final ReentrantLock decoding = new ReentrantLock();

  /** Blocks whose statistics are kept, each column's counted. */
  private volatile int loadedBlocks;

  private volatile LongConsumer watch = _ -> {};

  /** Ordinal of each block's first row, and the row count. */
  private final long[] blockStarts;

  BlockDirectory(
      SegmentBytes source,
      SectionEntry section,
      List<SegmentColumn> columns,
      DecoderPool decoders) {
    this.source = source;
    this.decoders = decoders;
    this.section = section;
    this.columns = columns;
    MemorySegment bytes = source.part(section);
    encoded = new SoftReference<>(bytes);
    var cursor = new DecodeCursor();
    cursor.open(bytes, 0, bytes.byteSize());
    pages = cursor.getInt();
    if (pages <= 0 || pages > PAGES_MAX || cursor.getInt() != columns.size()) {
      throw SegmentErrors.notASegment("block directory");
    }
    int perPage = columns.size() + 1;
    if ((long) pages * perPage * Integer.BYTES > cursor.remaining()) {
      throw SegmentErrors.notASegment("block directory");
    }
    parts = new long[pages * perPage + 1];
    parts[0] = 2L * Integer.BYTES + (parts.length - 1L) * Integer.BYTES;
    for (int i = 1; i < parts.length; i++) {
      parts[i] = parts[i - 1] + (cursor.getInt() & 0xFFFF_FFFFL);
    }
    if (parts[parts.length - 1] != bytes.byteSize()) {
      throw SegmentErrors.notASegment("block directory");
    }
    statistics = new AtomicReferenceArray<>(pages * columns.size());
    blockStarts = decoders.lend(decoder -> decodeBlockStarts(bytes, perPage, decoder));
  }

  private long[] decodeBlockStarts(MemorySegment bytes, int perPage, ColumnDecoder decoder) {
    long[] starts = new long[SegmentFormat.PAGE_BLOCKS_MAX + 1];
    int blocks = 0;
    var counts = new LongVector(SegmentFormat.PAGE_BLOCKS_MAX);
    for (int page = 0; page < pages; page++) {
      long at = parts[page * perPage];
      decoder.decode(bytes, at, parts[page * perPage + 1] - at, counts);
      if (blocks + decoder.rows() >= starts.length) {
        starts = Arrays.copyOf(starts, 2 * starts.length);
      }
      for (int i = 0; i < decoder.rows(); i++) {
        long rows = counts.getLong(i);
        if (rows <= 0 || rows > BlockLimits.BLOCK_ROWS_MAX) {
          throw SegmentErrors.notASegment("rows of block " + blocks);
        }
        starts[blocks + 1] = starts[blocks] + rows;
        blocks++;
      }
    }
    return Arrays.copyOf(starts, blocks + 1);
  }

  /** Bytes of heap held, roughly, without the statistics. */
  long retainedBytes() {
    return OPEN_BYTES
        + COLUMN_BYTES * columns.size()
        + (long) Long.BYTES * (parts.length + blockStarts.length);
  }

  long statisticsBytes() {
    return STATISTICS_BYTES * loadedBlocks;
  }

  void watchStatistics(LongConsumer newWatch) {
    watch = newWatch;
  }

  /** Returns the bytes that are free now; none while a page is read, which may take long. */
  long forgetStatistics() {
    if (!decoding.tryLock()) {
      return 0;
    }
    try {
      long bytes = statisticsBytes();
      for (int index = 0; index < statistics.length(); index++) {
        statistics.set(index, null);
      }
      loadedBlocks = 0;
      return bytes;
    } finally {
      decoding.unlock();
    }
  }

  int blockCount() {
    return blockStarts.length - 1;
  }

  long blockStart(int block) {
    return blockStarts[block];
  }

  int blockRows(int block) {
    return (int) (blockStarts[block + 1] - blockStarts[block]);
  }

  long rowCount() {
    return blockStarts[blockStarts.length - 1];
  }

  ColumnStatistics statistics(int column, int page) {
    int index = page * columns.size() + column;
    ColumnStatistics known = statistics.get(index);
    if (known == null) {
      known = load(column, page, index);
      watch.accept(STATISTICS_BYTES * blocksOf(page));
    }
    return known;
  }

  /** Where a block is in the file, with its padding. */
  Range rangeOf(int column, int block) {
    ColumnStatistics page = statistics(column, block / SegmentFormat.PAGE_BLOCKS_MAX);
    int entry = block % SegmentFormat.PAGE_BLOCKS_MAX;
    return new Range(page.offset(entry), SegmentFormat.padded(page.length(entry)));
  }

  private int blocksOf(int page) {
    return Math.min(
        SegmentFormat.PAGE_BLOCKS_MAX, blockCount() - page * SegmentFormat.PAGE_BLOCKS_MAX);
  }

  private MemorySegment bytes() {
    MemorySegment known = encoded.get();
    if (known == null) {
      known = source.part(section);
      encoded = new SoftReference<>(known);
    }
    return known;
  }

  private ColumnStatistics load(int column, int page, int index) {
    decoding.lock();
    try {
      ColumnStatistics known = statistics.get(index);
      if (known != null) {
        return known;
      }
      int part = page * (columns.size() + 1) + 1 + column;
      int entries = blocksOf(page);
      MemorySegment at = bytes().asSlice(parts[part], parts[part + 1] - parts[part]);
      ColumnStatistics loaded =
          decoders.lend(each -> ColumnStatistics.decode(columns.get(column), entries, at, each));
      statistics.set(index, loaded);
      int before = loadedBlocks;
      loadedBlocks = before + entries;
      return loaded;
    } finally {
      decoding.unlock();
    }
  }
}

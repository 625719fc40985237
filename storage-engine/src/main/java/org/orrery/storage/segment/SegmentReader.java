package org.orrery.storage.segment;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.AwayBytes;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.codec.ColumnDecoder;

/**
 * Reads a segment file. Header, footer and sections are verified when it is opened, each block
 * whenever it is decoded, since the same bytes may not come twice; damage is {@code XX001
 * data_corrupted} with the segment's id and never data. Columns are addressed by their index in
 * {@link #columns()}; a table's column that is not here ({@link #columnIndex} = -1) reads as its
 * default.
 *
 * <p>Safe for use by several threads, each with its own {@link BlockDecoder}. Nobody may read after
 * {@link #close}: share it through a {@link SegmentHandle}.
 */
public final class SegmentReader implements AutoCloseable {

  /** {@link #verifyChecksums} reads so many bytes at a time. */
  private static final int VERIFIED_BYTES = 256 << 10;

  /** The strings of a longer block may well stay unread. */
  private static final int SHORT_STRINGS_BYTES_MAX = 1 << 20;

  private final SegmentBytes source;
  private final SegmentContents contents;
  private final int[] columnIds;
  private final boolean[] isStringKey;
  private final KeptBlocks kept = new KeptBlocks(this);

  /** The long blocks that were found sound, by {@link #numberOf}. Their checksums stay true. */
  private final Map<Long, LongBlock> longBlocks = new ConcurrentHashMap<>();

  /** Is replaced to void what decoders have read ahead, which a repair does not reach. */
  private volatile Object edition = new Object();

  /** Null until the file is read while it is away. */
  private volatile @Nullable BlocksAhead ahead;

  private SegmentReader(SegmentBytes source, SegmentContents contents) {
    this.source = source;
    this.contents = contents;
    this.columnIds = contents.columns().stream().mapToInt(SegmentColumn::columnId).toArray();
    this.isStringKey = new boolean[columnIds.length];
    // An index names no order, because it has several sorted runs.
    boolean isIndex = columnIndex(SegmentFormat.ORDINAL_COLUMN_ID) >= 0;
    for (int i = 0; i < columnIds.length; i++) {
      int id = columnIds[i];
      isStringKey[i] =
          columns().get(i).kind() == PhysicalKind.BYTES && (isIndex || meta().isSortedBy(id));
    }
  }

  /**
   * Opens and verifies a segment.
   *
   * @throws OrreryException {@code XX001} when the file is missing or header, footer or a section
   *     is damaged
   */
  public static SegmentReader open(FileStore files, Path path) {
    return open(files, path, new DecoderPool(new DecodedBlocks(0)));
  }

  /** Opens one of many segments, which share the decoders that read their statistics. */
  static SegmentReader open(FileStore files, Path path, DecoderPool decoders) {
    SegmentBytes source;
    try {
      source = SegmentBytes.of(files.open(path, FileStore.Mode.READ));
    } catch (NoSuchFileException e) {
      throw SegmentErrors.notASegment("it is missing").causedBy(e);
    } catch (IOException e) {
      throw SegmentErrors.ioError("open", e);
    }
    boolean isOpen = false;
    try {
      if (source.size() < SegmentFormat.HEADER_BYTES + SegmentFormat.TRAILER_BYTES) {
        throw SegmentErrors.notASegment("too short");
      }
      var reader = new SegmentReader(source, SegmentContents.parse(source, decoders));
      isOpen = true;
      return reader;
    } finally {
      if (!isOpen) {
        source.close();
      }
    }
  }

  /** This segment's identity. */
  public SegmentMeta meta() {
    return contents.meta();
  }

  /**
   * Whether the file's writer may have sorted wrongly by one of its columns ({@link
   * SegmentFormat}). If that is a column of the sort key, {@link #meta} names no order.
   */
  public boolean hasDoubtfulColumn() {
    return contents.hasDoubtfulColumn();
  }

  /** Statistics of the whole segment. */
  public SegmentSummary summary() {
    return contents.summary();
  }

  /** The columns, in the order of their indexes. */
  public List<SegmentColumn> columns() {
    return contents.columns();
  }

  /** The index of the column with an id, or -1. */
  public int columnIndex(int columnId) {
    for (int attempt = 0; attempt < columnIds.length; attempt++) {
      int index = ColumnSchema.likelyPlace(columnId, columnIds.length, attempt);
      if (columnIds[index] == columnId) {
        return index;
      }
    }
    return -1;
  }

  /** Rows of the segment. */
  public long rowCount() {
    return contents.directory().rowCount();
  }

  /** Blocks each column has; all columns are cut at the same rows. */
  public int blockCount() {
    return contents.directory().blockCount();
  }

  /** Rows of a block, 1 to 1,024. */
  public int blockRows(int block) {
    return contents.directory().blockRows(block);
  }

  /** Ordinal in the segment of a block's first row. */
  public long blockStart(int block) {
    return contents.directory().blockStart(block);
  }

  /**
   * Decodes the begin-csns of the rows, which nobody needs for long; null when all rows have {@code
   * meta().csnMin()}.
   *
   * @throws OrreryException {@code XX001} when they are damaged
   */
  public @Nullable SegmentVersions readVersions() {
    SectionEntry at = contents.versions();
    if (at == null) {
      return null;
    }
    try {
      return SegmentCodec.decodeVersions(source.part(at), rowCount(), new ColumnDecoder());
    } catch (OrreryException e) {
      throw named(e);
    } catch (ArithmeticException | IndexOutOfBoundsException e) {
      throw damaged("value out of range").causedBy(e);
    }
  }

  /**
   * The statistics of blocks [page × 1,024, (page + 1) × 1,024) as arrays, for hot paths; block
   * {@code b} is entry {@code b % 1024}.
   */
  ColumnStatistics statistics(int column, int page) {
    try {
      return contents.directory().statistics(column, page);
    } catch (OrreryException e) {
      throw named(e);
    }
  }

  /**
   * The statistics in which a block is entry {@code block % 1024}. Where rows are sorted by the
   * column, they bound long strings too.
   */
  public ColumnStatistics boundsOf(int column, int block) {
    ColumnStatistics page = pageOf(column, block);
    int first = block - entryOf(block);
    return isStringKey[column] ? page.ofKey(entry -> strings(column, first + entry)) : page;
  }

  private Vector strings(int column, int block) {
    var values = new BytesVector(blockRows(block));
    decode(column, block, values, new BlockDecoder());
    return values;
  }

  /** Whether only other nodes have the file. */
  public boolean isAway() {
    return source.away() != null;
  }

  /** A reader is going to begin with some ascending blocks of some columns. */
  public void expect(int[] columns, int[] blocks, Expectation expectation) {
    AwayBytes away = source.away();
    try {
      if (away != null) {
        ahead().expect(away, columns, blocks, expectation);
      } else if (expectation == Expectation.SCOUTED) {
        source.warm(
            Arrays.stream(blocks)
                .boxed()
                .flatMap(
                    block ->
                        Arrays.stream(columns)
                            .mapToObj(column -> contents.directory().rangeOf(column, block))));
      }
    } catch (OrreryException e) {
      throw named(e);
    }
  }

  private BlocksAhead ahead() {
    BlocksAhead known = ahead;
    if (known == null) {
      known = new BlocksAhead(contents.directory(), columnIds.length);
      ahead = known;
    }
    return known;
  }

  /**
   * Decodes a block into rows [0, {@link #blockRows}) of {@code target}.
   *
   * @throws OrreryException {@code XX001} when the block is damaged
   */
  public void decode(int column, int block, Vector target, BlockDecoder decoder) {
    decode(column, block, null, null, target, decoder);
  }

  /**
   * Decodes a block, of which only the {@code wanted} rows must have values; null for all.
   *
   * @param later null if no long string may stay unread
   */
  public void decode(
      int column,
      int block,
      @Nullable RowSelection wanted,
      @Nullable LaterReads later,
      Vector target,
      BlockDecoder decoder) {
    try {
      open(column, block, wanted, later, decoder).decode(wanted, target);
    } catch (OrreryException e) {
      throw named(e);
    }
    checkRows(block, decoder);
  }

  private void checkRows(int block, BlockDecoder decoder) {
    if (decoder.columns().rows() != blockRows(block)) {
      throw damaged("rows of a block");
    }
  }

  /** Reads and verifies a block, and has a decoder go to it. */
  private ColumnDecoder open(
      int column,
      int block,
      @Nullable RowSelection wanted,
      @Nullable LaterReads later,
      BlockDecoder decoder) {
    ColumnStatistics statistics = pageOf(column, block);
    int entry = entryOf(block);
    long offset = statistics.offset(entry);
    long length = statistics.length(entry);
    long padded = SegmentFormat.padded(length);
    if (offset < 0 || length < 0 || padded < 0 || offset > source.size() - padded) {
      throw damaged("block outside of the file");
    }
    ColumnDecoder columns = decoder.columns();
    AwayBytes away = source.away();
    if (away != null && isReadWhole(column, block, padded, wanted)) {
      ahead().reads(away, column, block, offset, padded);
    }
    if (!source.isHeld() && padded > BlockDecoder.AHEAD_BYTES_MAX) {
      // Long strings that no reader wants are never read, once their block is verified.
      LongBlock known = longBlocks.get(numberOf(column, block));
      if (known == null) {
        known = new LongBlock(source, offset, padded);
        verify(column, block, known.crc(), statistics.crc(entry));
        longBlocks.put(numberOf(column, block), known);
      }
      columns.open(known.open(later), offset, length);
      return columns;
    }
    MemorySegment bytes = source.held();
    long at = offset;
    if (!source.isHeld()) {
      BlockDecoder.Window window = decoder.window(edition, column);
      if (!window.has(block)) {
        int entries = Math.min(SegmentFormat.PAGE_BLOCKS_MAX, blockCount() - block + entry);
        window.fill(source, statistics, away == null ? entries : entry + 1, block);
      }
      bytes = window.bytes();
      at -= window.start();
    }
    verify(column, block, Crc.of(bytes, at, padded), statistics.crc(entry));
    columns.open(bytes, at, length);
    return columns;
  }

  /** Whether all bytes of a block are likely to be read. */
  private boolean isReadWhole(int column, int block, long bytes, @Nullable RowSelection wanted) {
    return bytes <= (wanted == null ? SHORT_STRINGS_BYTES_MAX : BlockDecoder.AHEAD_BYTES_MAX)
        || !longBlocks.containsKey(numberOf(column, block));
  }

  /**
   * Decodes few rows of a block, if it can without the others.
   *
   * @return true if they are the first rows of {@code target}, false if they are at their places
   */
  boolean pick(
      int column,
      int block,
      RowSelection rows,
      @Nullable LaterReads later,
      Vector target,
      BlockDecoder decoder) {
    boolean areFirst;
    try {
      areFirst = open(column, block, rows, later, decoder).pick(rows, target);
    } catch (OrreryException e) {
      throw named(e);
    }
    checkRows(block, decoder);
    return areFirst;
  }

  /** The way to the blocks that stay decoded. */
  public KeptBlocks kept() {
    return kept;
  }

  /** What a block takes in the file. */
  long storedBytes(int column, int block) {
    return pageOf(column, block).length(entryOf(block));
  }

  /** The statistics in which a block is entry {@code block % 1024}. */
  ColumnStatistics pageOf(int column, int block) {
    return statistics(column, block / SegmentFormat.PAGE_BLOCKS_MAX);
  }

  long numberOf(int column, int block) {
    return (long) column * blockCount() + block;
  }

  private static int entryOf(int block) {
    return block % SegmentFormat.PAGE_BLOCKS_MAX;
  }

  /** Bytes of heap that the decoded statistics of blocks hold, roughly. */
  public long statisticsBytes() {
    return contents.directory().statisticsBytes();
  }

  /** Tells of each growth of {@link #statisticsBytes}; on any thread. */
  public void watchStatistics(LongConsumer watch) {
    contents.directory().watchStatistics(watch);
  }

  /** Has the statistics decoded again when they are next wanted; returns their bytes. */
  long forgetStatistics() {
    return contents.directory().forgetStatistics();
  }

  /** Bytes of heap held, roughly, without {@link #statisticsBytes}. */
  public long retainedBytes() {
    return contents.directory().retainedBytes()
        + longBlocks.values().stream().mapToLong(LongBlock::retainedBytes).sum()
        + source.held().byteSize();
  }

  /**
   * Keeps in the heap what is read of the file's blocks.
   *
   * @param room says whether so many bytes more may be kept; any thread
   */
  public void keepPages(LongPredicate room) {
    source.keepPages(room);
  }

  /** Lets go of what is kept of the file's blocks. Any thread. */
  public void forgetPages() {
    source.forgetPages();
  }

  /** Has every block read from the file and verified when it is next wanted. Any thread. */
  public void distrust() {
    kept.forget();
    source.forgetPages();
    edition = new Object();
  }

  /** Forgets all bytes of the file, which was repaired. */
  void reread(StoredFile repaired) throws IOException {
    source.reread(repaired);
    distrust();
  }

  /**
   * Reads all blocks and checks them against their checksums; opening has checked the rest of the
   * file. Decodes no block.
   *
   * @throws OrreryException {@code XX001} when a block is damaged
   */
  public void verifyChecksums() {
    var run = new byte[(int) Math.min(source.size(), VERIFIED_BYTES)];
    for (int first = 0; first < blockCount(); first += SegmentFormat.PAGE_BLOCKS_MAX) {
      for (int column = 0; column < columnIds.length; column++) {
        int end = Math.min(blockCount(), first + SegmentFormat.PAGE_BLOCKS_MAX);
        for (int block = first; block < end; ) {
          block = verifyRun(column, block, end, run);
        }
      }
    }
  }

  /** Verifies blocks of one page that follow each other in the file; returns the next block. */
  private int verifyRun(int column, int first, int blockEnd, byte[] run) {
    ColumnStatistics page = pageOf(column, first);
    long start = page.offset(entryOf(first));
    long stop = start;
    int next = first;
    for (; next < blockEnd && page.offset(entryOf(next)) == stop; next++) {
      long padded = SegmentFormat.padded(page.length(entryOf(next)));
      if (stop < 0 || padded < 0 || stop > source.size() - padded) {
        throw damaged("block outside of the file");
      }
      if (next > first && stop + padded - start > run.length) {
        break;
      }
      stop += padded;
    }
    if (stop - start > run.length) {
      verify(column, first, source.crc(start, stop - start), page.crc(entryOf(first)));
      return next;
    }
    source.read(start, run, 0, (int) (stop - start));
    for (int block = first; block < next; block++) {
      int entry = entryOf(block);
      int padded = (int) SegmentFormat.padded(page.length(entry));
      verify(
          column, block, Crc.of(run, (int) (page.offset(entry) - start), padded), page.crc(entry));
    }
    return next;
  }

  private void verify(int column, int block, int actual, int expected) {
    if (actual != expected) {
      throw damaged("checksum of block " + block + " of column " + column);
    }
  }

  private OrreryException damaged(String what) {
    return SegmentErrors.corrupted(meta().segmentId(), what);
  }

  /** The error of a codec, with the segment it is about. */
  public OrreryException named(OrreryException e) {
    if (e.state() != SqlState.DATA_CORRUPTED || e.message().startsWith("segment ")) {
      return e;
    }
    return damaged(e.message()).causedBy(e);
  }

  /** Closes the file; nobody may be reading. Idempotent. */
  @Override
  public void close() {
    kept.forget();
    source.close();
  }
}

package org.orrery.storage.chunk.index;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.term.TermKind;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.BlockPages;
import org.orrery.storage.segment.ColumnStatistics;
import org.orrery.storage.segment.DecoderPool;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentFormat;
import org.orrery.storage.segment.SegmentHandle;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.StoredOrder;

/**
 * A segment's rows by some columns. The file is a segment itself: the columns and {@link #ORDINAL},
 * a row's ordinal in the segment it is about, in runs sorted by the columns, NULLs last ({@code
 * SegmentIndexWriter}). Statistics of its blocks say where values are. It holds nothing that the
 * segment does not: it may be removed at any time and is written anew. Any thread.
 */
public final class SegmentIndex {

  /** The column of ordinals. */
  public static final int ORDINAL = SegmentFormat.ORDINAL_COLUMN_ID;

  private final SegmentHandle handle;
  private final DecoderPool decoders;

  /** See {@link Opened#runs}; threads may find the same out twice. */
  private volatile int @Nullable [] runs;

  /** The deleted stretches of each run, by the block with which the run begins. */
  private final Map<Integer, DeletedStretches> stretches = new ConcurrentHashMap<>();

  private volatile boolean isRepaired;

  private SegmentIndex(SegmentHandle handle, DecoderPool decoders) {
    this.handle = handle;
    this.decoders = decoders;
  }

  /**
   * Wraps an open file.
   *
   * @param segment what it must be about
   * @param columnIds what it must be by
   * @throws OrreryException {@code XX001} when it is about something else
   */
  public static SegmentIndex of(
      SegmentHandle handle, SegmentFile segment, List<Integer> columnIds, DecoderPool decoders) {
    SegmentReader reader = handle.reader();
    if (!isOf(reader, segment, columnIds)) {
      handle.release();
      throw OrreryException.of(
          SqlState.DATA_CORRUPTED, "index of segment %s is of another", segment.fileName());
    }
    return new SegmentIndex(handle, decoders);
  }

  /** The file; the caller holds no reference. */
  public SegmentHandle handle() {
    return handle;
  }

  /** Whether a file is a segment's index by some columns. One by terms does not name its column. */
  public static boolean isOf(SegmentReader file, SegmentFile segment, List<Integer> columnIds) {
    if (!file.meta().segmentId().equals(idOf(segment)) || file.columnIndex(ORDINAL) < 0) {
      return false;
    }
    Stream<Integer> keys =
        file.columns().stream().map(SegmentColumn::columnId).filter(id -> id != ORDINAL);
    return TermKind.of(columnIds) != null
        || (keys.toList().equals(columnIds) && file.rowCount() == segment.rowCount());
  }

  /** Whether an earlier version wrote the file, and its order cannot be trusted. */
  public boolean isOutdated() {
    return handle.reader().hasDoubtfulColumn();
  }

  /** The id of a segment's index: it tells segments of one name apart. */
  public static UUID idOf(SegmentFile segment) {
    return new UUID(
        segment.bytes(),
        ((long) segment.container() << 32) | Integer.toUnsignedLong(segment.crc()));
  }

  /**
   * The blocks of the file that a search reads, ascending; null when the file was let go.
   *
   * @throws OrreryException {@code XX001} when the file is damaged
   */
  public int @Nullable [] blocksOf(KeyRanges wanted) {
    if (!handle.tryAcquire()) {
      return null;
    }
    try {
      SegmentReader reader = handle.reader();
      BlockPages pages = (id, block) -> reader.boundsOf(reader.columnIndex(id), block);
      return wanted.candidates(pages, reader.blockCount(), sortedCount(wanted));
    } finally {
      handle.release();
    }
  }

  /** By so many columns each block ascends. Spans are sorted by their beginnings alone. */
  private static int sortedCount(KeyRanges wanted) {
    return TermKind.of(wanted.index()) == null ? wanted.columns().size() : 1;
  }

  /** Whether a search of so many blocks is sure to find, or to pass, more entries than a limit. */
  public static boolean isTooWide(KeyRanges wanted, int blockCount, int limit) {
    // A range, and each value of a list, takes its blocks whole, except two for each column.
    long edges = 2L * wanted.columns().size() * wanted.searchCount();
    return (blockCount - edges) * Batch.ROWS_MAX > limit;
  }

  /**
   * The rows of the segment that are wanted.
   *
   * @param blocks what {@link #blocksOf} has given
   * @param limit give up when there are more rows
   * @param values takes the values of their entries; null if none are wanted
   * @return null when there are, or the file was let go
   * @throws OrreryException {@code XX001} when the file is damaged
   */
  public @Nullable WantedRows find(
      KeyRanges wanted, int[] blocks, int limit, @Nullable EntryValues values) {
    return search(wanted, blocks, limit, null, values);
  }

  /**
   * The same without values, and among some rows if one term is wanted. The rows of a term ascend,
   * so they are searched for and not read.
   *
   * @param among ascending; null for all rows
   */
  public @Nullable WantedRows find(KeyRanges wanted, int limit, int @Nullable [] among) {
    int[] blocks = blocksOf(wanted);
    return blocks == null ? null : search(wanted, blocks, limit, among, null);
  }

  private @Nullable WantedRows search(
      KeyRanges wanted,
      int[] blocks,
      int limit,
      int @Nullable [] among,
      @Nullable EntryValues values) {
    if (isTooWide(wanted, blocks.length, limit) || !handle.tryAcquire()) {
      return null;
    }
    try {
      return new Search(handle.reader(), wanted, among, values, decoders).in(blocks, limit);
    } finally {
      handle.release();
    }
  }

  /**
   * The file for one thread, to be closed; null when it was let go.
   *
   * @param onDamage is told of damage that is found, which is thrown unless the file is {@link
   *     #repaired} then
   */
  public @Nullable Opened open(Consumer<OrreryException> onDamage) {
    return handle.tryAcquire() ? new Opened(onDamage) : null;
  }

  /** The file was replaced with a sound copy: those who have it open go on with that. */
  public void repaired() {
    if (handle.tryAcquire()) {
      try {
        handle.reread();
        isRepaired = true;
      } finally {
        handle.release();
      }
    }
  }

  /** Lets the file go. */
  public void release() {
    handle.release();
  }

  /** Reads entries in their order. */
  public final class Opened implements AutoCloseable {
    private final SegmentReader reader = handle.reader();
    private final Consumer<OrreryException> onDamage;
    private boolean isClosed;

    private Opened(Consumer<OrreryException> onDamage) {
      this.onDamage = onDamage;
    }

    public SegmentReader reader() {
      return reader;
    }

    /** The deleted stretches of the run that begins with a block. */
    public DeletedStretches stretches(int firstBlock) {
      return stretches.computeIfAbsent(firstBlock, _ -> new DeletedStretches());
    }

    /** A block of a column; not to be changed. */
    public Vector block(int columnId, int block) {
      try {
        return reader.kept().lookUp(reader.columnIndex(columnId), block, decoders);
      } catch (OrreryException e) {
        requireRepaired(e);
        return reader.kept().lookUp(reader.columnIndex(columnId), block, decoders);
      }
    }

    /** Replaces the content of {@code target} with a block of a column. */
    void decode(int columnId, int block, Vector target) {
      BlockDecoder decoder = decoders.take();
      try {
        reader.decode(reader.columnIndex(columnId), block, target, decoder);
      } catch (OrreryException e) {
        requireRepaired(e);
        decoder = decoders.take();
        reader.decode(reader.columnIndex(columnId), block, target, decoder);
      }
      decoders.giveBack(decoder);
    }

    private ColumnStatistics bounds(int columnId, int block) {
      try {
        return reader.boundsOf(reader.columnIndex(columnId), block);
      } catch (OrreryException e) {
        requireRepaired(e);
        return reader.boundsOf(reader.columnIndex(columnId), block);
      }
    }

    private void requireRepaired(OrreryException error) {
      if (error.state() != SqlState.DATA_CORRUPTED) {
        throw error;
      }
      onDamage.accept(error);
      if (!isRepaired) {
        throw error;
      }
    }

    /** Compares the least value of a block with one; 0 when it is not known. */
    public int compareFirst(int columnId, int block, Vector value) {
      ColumnStatistics known = bounds(columnId, block);
      int entry = block % PAGE_BLOCKS_MAX;
      return value.isNull(0) || !known.hasBounds(entry) || known.minima().isNull(entry)
          ? 0
          : StoredOrder.compare(IndexPlace.ASCENDING, known.minima(), entry, value, 0);
    }

    /** The blocks with which sorted runs begin, then the number of blocks. */
    public int[] runs(List<ColumnSchema> columns) {
      int[] known = runs;
      if (known == null) {
        known = findRuns(columns);
        runs = known;
      }
      return known;
    }

    /** Wherever entries do not ascend from one block to the next, a run begins. */
    private int[] findRuns(List<ColumnSchema> columns) {
      int blocks = reader.blockCount();
      var found = new int[blocks + 1];
      int count = 1;
      for (int block = 1; block < blocks; block++) {
        if (!isAscending(columns, block)) {
          found[count++] = block;
        }
      }
      found[count++] = blocks;
      return Arrays.copyOf(found, count);
    }

    private boolean isAscending(List<ColumnSchema> columns, int block) {
      for (ColumnSchema column : columns) {
        int order = compareWithFirst(column, block);
        if (order != 0) {
          return order < 0;
        }
      }
      return true;
    }

    /** Compares the value before a block with the block's first. */
    private int compareWithFirst(ColumnSchema column, int block) {
      Vector last = bounds(column.columnId(), block - 1).lasts();
      Vector first = bounds(column.columnId(), block).firsts();
      int lastRow = (block - 1) % PAGE_BLOCKS_MAX;
      int firstRow = block % PAGE_BLOCKS_MAX;
      // Statistics have NULL for a long string too.
      if (last.isNull(lastRow) || first.isNull(firstRow)) {
        last = Vector.allocate(column.kind(), Batch.ROWS_MAX);
        first = Vector.allocate(column.kind(), Batch.ROWS_MAX);
        decode(column.columnId(), block - 1, last);
        decode(column.columnId(), block, first);
        lastRow = reader.blockRows(block - 1) - 1;
        firstRow = 0;
      }
      return StoredOrder.compare(IndexPlace.ASCENDING, last, lastRow, first, firstRow);
    }

    @Override
    public void close() {
      if (!isClosed) {
        isClosed = true;
        handle.release();
      }
    }
  }

  private static final class Search {
    private final SegmentReader reader;
    private final KeyRanges wanted;
    private final int @Nullable [] among;
    private final @Nullable EntryValues values;
    private final int[] columns;
    private final Vector[] keys;
    private final DecoderPool decoders;
    private final RowStretches stretches = new RowStretches();
    private int[] found = new int[1];
    private int count;

    Search(
        SegmentReader reader,
        KeyRanges wanted,
        int @Nullable [] among,
        @Nullable EntryValues values,
        DecoderPool decoders) {
      this.among = among;
      this.values = values;
      this.decoders = decoders;
      this.reader = reader;
      this.wanted = wanted;
      columns = new int[wanted.columns().size()];
      keys = new Vector[columns.length];
      for (int i = 0; i < columns.length; i++) {
        columns[i] = reader.columnIndex(wanted.columns().get(i).columnId());
      }
    }

    /** Null when there are more rows than a limit. */
    @Nullable WantedRows in(int[] blocks, int limit) {
      for (int block : blocks) {
        for (int i = 0; i < columns.length; i++) {
          keys[i] = reader.kept().lookUp(columns[i], block, decoders);
        }
        wanted.search(keys, reader.blockRows(block), sortedCount(wanted), stretches);
        if (among == null && stretches.rowCount() > limit - count) {
          return null;
        }
        if (stretches.size() > 0) {
          take(block);
        }
      }
      return values == null ? new WantedRows(found, count) : values.rowsOf(found);
    }

    private void take(int block) {
      long[] ordinals = ordinals(block).values();
      if (count + stretches.rowCount() > found.length) {
        found = Arrays.copyOf(found, Math.max(2 * found.length, count + stretches.rowCount()));
      }
      for (int i = 0; i < stretches.size(); i++) {
        if (among == null) {
          add(ordinals, stretches.from(i), stretches.to(i));
        } else {
          addAmong(among, ordinals, stretches.from(i), stretches.to(i));
        }
      }
      if (values != null) {
        values.add(taken(values.columns(), block), stretches);
      }
    }

    private void add(long[] ordinals, int first, int end) {
      for (int row = first; row < end; row++) {
        found[count++] = (int) ordinals[row];
      }
    }

    /** The values of some columns in the block that is being searched. */
    private Vector[] taken(List<ColumnSchema> some, int block) {
      var vectors = new Vector[some.size()];
      for (int i = 0; i < vectors.length; i++) {
        int columnId = some.get(i).columnId();
        int place = wanted.index().indexOf(columnId);
        vectors[i] =
            place < keys.length
                ? keys[place]
                : reader.kept().lookUp(reader.columnIndex(columnId), block, decoders);
      }
      return vectors;
    }

    private LongVector ordinals(int block) {
      return (LongVector) reader.kept().lookUp(reader.columnIndex(ORDINAL), block, decoders);
    }

    /** Adds the rows that are among {@code ordinals[first, end)}; both ascend. */
    private void addAmong(int[] rows, long[] ordinals, int first, int end) {
      int place = Arrays.binarySearch(rows, (int) ordinals[first]);
      for (int i = place < 0 ? -place - 1 : place;
          i < rows.length && rows[i] <= ordinals[end - 1];
          i++) {
        if (Arrays.binarySearch(ordinals, first, end, rows[i]) >= 0) {
          found[count++] = rows[i];
        }
      }
    }
  }
}

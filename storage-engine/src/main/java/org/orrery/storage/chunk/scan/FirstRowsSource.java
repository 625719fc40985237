package org.orrery.storage.chunk.scan;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf.End;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.BetterRows;
import org.orrery.storage.chunk.container.FirstRows;
import org.orrery.storage.chunk.container.FirstRowsSearch;
import org.orrery.storage.chunk.container.FirstRowsWithin;
import org.orrery.storage.chunk.container.KeyNumbers;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SeenRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.segment.BlockPruner;

/** The first rows of each key in a segment, put together to blocks. */
final class FirstRowsSource extends BlockSource {

  /** A time with no more rows for each key is not searched for its first ones. */
  private static final long ROWS_A_KEY_MIN = 4;

  /** More series are so short that a scan finds their rows before a time as fast. */
  private static final int SEARCHED_KEYS_MAX = 1 << 16;

  /** So many first rows are copied and tested in the time of a search for one key. */
  private static final int ROWS_A_SEARCH = 32;

  /** A search that reads at most so many times the blocks of a plain scan is never put off. */
  private static final int SEARCH_COST_MIN = 4;

  /** Segments are searched in so many turns. A segment's checksum says in which. */
  private static final int SEARCH_TURNS = 16;

  private final SegmentView segment;
  private final SealedRows.Reader reader;
  private final TableSchema schema;
  private final FirstRows rows;

  /** The indexes of the rows that have listed keys; null for all rows. */
  private final int @Nullable [] listed;

  private FirstRowsSource(
      SegmentView segment,
      SealedRows.Reader reader,
      TableSchema schema,
      FirstRows rows,
      int @Nullable [] listed) {
    super(listed == null ? rows.count() : listed.length, null, null);
    this.listed = listed;
    this.segment = segment;
    this.reader = reader;
    this.schema = schema;
    this.rows = rows;
  }

  /**
   * The first rows of a segment that are enough for a request; null when it is to be read whole.
   *
   * @param reader closed with the source
   * @param rivals all meet the segment; the rows that the last one leaves are enough
   */
  static @Nullable FirstRowsSource of(
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      StagedDeletes ownDeletes,
      List<BetterRows> rivals) {
    ScanRequest.FirstOf wanted = request.firstOf();
    if (wanted == null
        || !canTell(segment, request, wanted)
        || isSearchPutOff(segment, reader, request, wanted)) {
      return null;
    }
    FirstRows known = known(segment, reader, request, wanted, ownDeletes);
    if (known == null) {
      return null;
    }
    FirstRows enough = known;
    if (known.hasRowBeyond(request, wanted, reader)) {
      Long edge = FirstRows.edge(request, wanted.column(), wanted.isDescending());
      if (edge == null
          || wanted.end() == End.BOTH
          || known.count() > SEARCHED_KEYS_MAX
          || TimeLookup.isShort(request, reader, ROWS_A_KEY_MIN * known.count())) {
        return null;
      }
      enough = within(known, edge, segment, reader, request, wanted, ownDeletes);
    } else {
      for (BetterRows better : rivals) {
        enough = better.meet(known, reader);
      }
    }
    if (enough == null) {
      return null;
    }
    var source =
        new FirstRowsSource(
            segment,
            reader,
            request.schema(),
            enough,
            listed(enough, segment.rows(), reader, request));
    return source.blockCount() > 1 && source.blockCount() > unprunedCount(segment, request)
        ? null
        : source;
  }

  /**
   * Whether the request's own blocks are read, because the segment does not know its first rows yet
   * and finding those of all keys would take far longer. The search follows once such reads have
   * cost a share of it. That share differs between segments, so that no one query searches them
   * all.
   */
  private static boolean isSearchPutOff(
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      ScanRequest.FirstOf wanted) {
    SegmentIndexes kept = segment.rows().indexes();
    ScanRequest.FirstOf byId = FirstRows.byId(request.schema(), wanted);
    if (kept.firstRows().containsKey(byId)) {
      return false;
    }
    int blockCount = unprunedCount(segment, request);
    if (blockCount == 0) {
      return true;
    }
    AtomicLong left =
        kept.blocksBeforeSearch()
            .computeIfAbsent(byId, _ -> new AtomicLong(allowance(segment, reader, request)));
    return left.addAndGet(-blockCount) > 0;
  }

  private static long allowance(
      SegmentView segment, SealedRows.Reader reader, ScanRequest request) {
    long searched = new FirstRowsSearch(segment.rows(), reader, request).mixedBlockCount();
    int turn = 1 + Math.floorMod(segment.file().crc(), SEARCH_TURNS);
    return searched * turn / SEARCH_TURNS / SEARCH_COST_MIN;
  }

  private static int unprunedCount(SegmentView segment, ScanRequest request) {
    return new UnprunedBlocks(
            segment.rows(), request.schema(), request.ranges(), request.lookups().oneOf())
        .count();
  }

  /** Whether a segment has the first rows of a request at hand, and they fit into one block. */
  static boolean areAtHand(SegmentView segment, ScanRequest request) {
    ScanRequest.FirstOf wanted = request.firstOf();
    FirstRows known =
        wanted == null
            ? null
            : segment.rows().indexes().firstRows().get(FirstRows.byId(request.schema(), wanted));
    return known != null && known != FirstRows.NONE && known.count() <= Batch.ROWS_MAX;
  }

  /** Searches many first rows for a few series, in whose order they are; else null. */
  private static int @Nullable [] listed(
      FirstRows first, SealedRows rows, SealedRows.Reader reader, ScanRequest request) {
    if (first.count() <= Batch.ROWS_MAX || rows.meta().ascendingIds().isEmpty()) {
      return null;
    }
    for (ScanRequest.ColumnRange range : request.ranges()) {
      ColumnSchema column = request.schema().columns().get(range.column());
      if (column.columnId() == rows.meta().sortColumns().getFirst().columnId()
          && rows.hasColumn(column.columnId())) {
        BlockPruner wanted = BlockPruner.of(range, column.kind());
        return wanted.wantsFewerThan(first.count() / ROWS_A_SEARCH)
            ? wanted.placesIn(first.column(column, reader), first.count())
            : null;
      }
    }
    return null;
  }

  /** Null where the blocks of the asked keys are read sooner than all first rows are. */
  private static @Nullable FirstRows within(
      FirstRows first,
      long edge,
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      ScanRequest.FirstOf wanted,
      StagedDeletes ownDeletes) {
    long timestamp = request.snapshot().readTimestamp();
    FirstRowsWithin.Kept kept = segment.rows().indexes().firstRowsWithin();
    ScanRequest.FirstOf byId = FirstRows.byId(request.schema(), wanted);
    // What is kept must not depend on other ranges. A time that many scans ask for is searched once
    // for all keys.
    List<ScanRequest.ColumnRange> ranges =
        kept.isAskedOften(byId, edge) ? List.of() : FirstRows.keyRanges(request, wanted);
    var ofKeys =
        new ScanRequest(request.schema(), request.columns(), request.snapshot(), ranges, null);
    var blocks =
        new SealedBlocks(
            segment.rows().rowCount(),
            new SegmentSource(segment, reader, timestamp, ofKeys, null, null));
    if (!ranges.isEmpty()
        && blocks.source.unpruned().count() <= 1 + first.count() / Batch.ROWS_MAX) {
      return null;
    }
    FirstRows asked = first.ofKeys(ofKeys, wanted, blocks);
    FirstRows known = kept.get(byId, edge, asked);
    if (known != null && known.isFor(segment, timestamp, ownDeletes)) {
      return known;
    }
    var opposite = wanted.with(End.of(!wanted.isDescending()));
    FirstRows last = known(segment, reader, request.with(opposite), opposite, ownDeletes);
    FirstRows found =
        new FirstRowsWithin(edge, blocks, ofKeys, wanted)
            .find(asked, last, SeenRows.of(segment, timestamp, ownDeletes), Long.MAX_VALUE);
    if (found != null && ownDeletes.isEmpty()) {
      kept.put(byId, edge, asked, found);
    }
    return found;
  }

  /** The source is not closed, since it shares its reader. */
  private record SealedBlocks(int rowCount, SegmentSource source)
      implements FirstRowsWithin.Blocks {
    @Override
    public boolean isUnpruned(int block) {
      return source.unpruned().has(block);
    }

    @Override
    public @Nullable BlockStatistics statistics(int columnId, int block) {
      return source.statistics(columnId, block);
    }

    @Override
    public void read(int columnId, int block, Vector target) {
      source.reader().read(columnId, block, target);
    }

    @Override
    public Vector values(FirstRows some, ColumnSchema column) {
      return some.column(column, source.reader());
    }
  }

  /** The first of all rows of each key; null when the segment has none that are of use. */
  private static @Nullable FirstRows known(
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      ScanRequest.FirstOf wanted,
      StagedDeletes ownDeletes) {
    long timestamp = request.snapshot().readTimestamp();
    Map<ScanRequest.FirstOf, FirstRows> kept = segment.rows().indexes().firstRows();
    ScanRequest.FirstOf byId = FirstRows.byId(request.schema(), wanted);
    FirstRows known = kept.get(byId);
    boolean isValid = known != null && known.isFor(segment, timestamp, ownDeletes);
    if (known == null || (!isValid && ownDeletes.isEmpty() && !known.isNewerThan(timestamp))) {
      known =
          new FirstRowsSearch(segment.rows(), reader, request)
              .find(timestamp, segment.deletes().visible(timestamp));
      kept.put(byId, known);
      isValid = known.isFor(segment, timestamp, ownDeletes);
    }
    if (!isValid && request.ranges().isEmpty()) {
      // Nobody else sees the same rows, so these are not kept. Ranges may leave fewer blocks to
      // read.
      DeletedRows hidden =
          ChunkScan.hidden(
              segment.deletes(),
              timestamp,
              ownDeletes,
              RowIds.sealed(segment.file().container(), 0),
              segment.rows().rowCount());
      known = new FirstRowsSearch(segment.rows(), reader, request).find(timestamp, hidden);
      isValid = true;
    }
    return isValid && known != FirstRows.NONE ? known : null;
  }

  /** Whether the segment has the columns, of kinds that can be told apart, and only old rows. */
  private static boolean canTell(
      SegmentView segment, ScanRequest request, ScanRequest.FirstOf wanted) {
    for (int position : wanted.keys()) {
      ColumnSchema column = request.schema().columns().get(position);
      if (!segment.rows().hasColumn(column.columnId())) {
        return false;
      }
    }
    int order = request.schema().columns().get(wanted.column()).columnId();
    return KeyNumbers.areOf(request.schema(), wanted)
        && segment.rows().hasColumn(order)
        && segment.file().maxCsn() <= request.snapshot().readTimestamp();
  }

  @Override
  int vectorRows() {
    return blockCount() == 0 ? 0 : rows(0);
  }

  @Override
  boolean isWhole() {
    return false;
  }

  @Override
  boolean allCommitted(int from, int to) {
    return true;
  }

  @Override
  void markCommitted(int from, int to, long[] mask) {
    throw Invariant.broken("rows that are all visible are not marked");
  }

  @Override
  boolean hasColumn(int columnId) {
    return segment.rows().hasColumn(columnId);
  }

  @Override
  void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
    Vector values = rows.column(schema.columns().get(schema.indexOf(columnId)), reader);
    target.clear();
    int from = block * Batch.ROWS_MAX;
    int count = rows(block);
    if (listed != null || values.mayHaveNulls()) {
      copyEach(values, from, count, target);
      return;
    }
    switch (target) {
      case LongVector longs ->
          System.arraycopy(((LongVector) values).values(), from, longs.values(), 0, count);
      case DoubleVector doubles -> doubles.copyRange((DoubleVector) values, from, count);
      case BytesVector bytes -> bytes.gather((BytesVector) values, null, from, count, 0);
      default -> copyEach(values, from, count, target);
    }
  }

  private void copyEach(Vector values, int from, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      target.copyFrom(values, indexOf(from + row), row);
    }
  }

  @Override
  void rowIds(int block, long[] target) {
    int from = block * Batch.ROWS_MAX;
    for (int row = 0; row < rows(block); row++) {
      target[row] = RowIds.sealed(segment.file().container(), rows.row(indexOf(from + row)));
    }
  }

  @Override
  public void close() {
    reader.close();
  }

  private int indexOf(int place) {
    return listed == null ? place : listed[place];
  }
}

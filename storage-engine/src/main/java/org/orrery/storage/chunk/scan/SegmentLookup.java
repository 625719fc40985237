package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.index.EntryValues;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.chunk.index.WantedRows;

/**
 * Asks the indexes of one segment for a scan's candidates. The statistics of an index's file tell
 * how many of its blocks a search reads. So the narrowest search comes first, and one that a scan
 * would beat is not begun. One thread.
 */
final class SegmentLookup {

  /**
   * So many entries of a further index are worth reading for each candidate that they may spare.
   */
  static final int ENTRIES_A_ROW = 16;

  /** So many candidates are read in the time of searching one block, or for one value. */
  private static final int ROWS_A_SEARCH = 4;

  private static final int LISTED_SERIES_MIN = 16;

  private static final int BLOCKS_MIN = 2;

  /**
   * Rows of a plain table's segment from which on single values and lists are looked up. The blocks
   * of a look-up stay decoded, while a scan of a table of devices unpacks all their names each
   * time. Small chunks are too many for that.
   */
  private static final int PLAIN_ROWS_MIN = 128;

  /** Candidates for each block of a segment above which it is scanned. */
  private static final int PER_BLOCK = 2;

  /** The limit for single values and lists, whose rows statistics of blocks seldom find. */
  private static final int PER_BLOCK_OF_VALUES = 12;

  /**
   * The limit where the index has all columns, so that no block is decoded, and all rows are read.
   */
  private static final int PER_BLOCK_OF_ENTRIES = 24;

  /** The limit for a plain table's list of strings or UUIDs, where a scan would hash each row. */
  private static final int PER_BLOCK_OF_STRINGS = 64;

  /** So many entries of an index are found in the time of copying one row. */
  private static final int FINDINGS_A_COPY = 4;

  /** A search of so many blocks does not wait for the other indexes to be sized up. */
  private static final int AT_ONCE_BLOCKS_MAX = 2;

  /** So many blocks of an index are searched sooner than the segment's statistics are tested. */
  private static final int UNWEIGHED_BLOCKS_MAX = 8;

  /** So many blocks of an index are searched in the time of scanning one of the segment. */
  private static final int SEARCHES_A_SCANNED_BLOCK = 4;

  /** The blocks for so many values of a list are found in that time. */
  private static final int VALUES_A_SCANNED_BLOCK = 32;

  /** So many entries of terms are read in the time of scanning a row for one. */
  private static final int TERMS_A_SCANNED_ROW = 2;

  /** The statistics of so many blocks are tested in the time of reading one candidate. */
  private static final int BLOCKS_A_CANDIDATE = 8;

  private final ScanRequest request;
  private final SealedRows rows;
  private final SealedRows.Reader reader;
  private final boolean hasRivals;
  private final boolean isPlain;
  private final int blockCount;

  private @Nullable Answer answered;

  /** The blocks that a scan would read; negative until that is needed. */
  private int scannedBlocks = -1;

  /** Whether an index had too many rows. */
  private boolean isCrowded;

  private boolean hasMissed;

  /**
   * What is known of all candidates without reading the segment.
   *
   * @param ranges they are in these
   * @param values null if the index gave none
   */
  record Answer(KeyRanges ranges, @Nullable EntryValues values) {}

  /**
   * A search that is not begun yet.
   *
   * @param index null for the segment's own order, and where the ranges decide without a search
   * @param blocks of the index's file
   * @param isEmpty whether no row can be found
   */
  private record Search(
      KeyRanges wanted,
      @Nullable KeySifting sifting,
      @Nullable SegmentIndex index,
      int[] blocks,
      boolean isEmpty) {

    static Search withoutFile(KeyRanges wanted, @Nullable KeySifting sifting, boolean isEmpty) {
      return new Search(wanted, sifting, null, new int[0], isEmpty);
    }
  }

  /**
   * No index is opened yet.
   *
   * @param hasRivals whether the chunk has several segments, of which one at most has a wanted key
   */
  SegmentLookup(ScanRequest request, SealedRows rows, SealedRows.Reader reader, boolean hasRivals) {
    this.request = request;
    this.rows = rows;
    this.reader = reader;
    this.hasRivals = hasRivals;
    this.isPlain = request.schema().partitioning() == null;
    this.blockCount = Math.ceilDiv(rows.rowCount(), Batch.ROWS_MAX);
  }

  /** About the candidates; null when nothing is known. */
  @Nullable Answer answered() {
    return answered;
  }

  /** Whether the segment lacks the file of an index that it should have. */
  boolean hasMissed() {
    return hasMissed;
  }

  /** Candidates by all of some indexes that are worth asking; null for all rows. */
  @Nullable WantedRows inAll(List<KeyRanges> keys) {
    return inAll(keys, search -> limit(search, search.wanted.leading().isOfValues()));
  }

  private @Nullable WantedRows inAll(List<KeyRanges> keys, ToIntFunction<Search> limits) {
    var wider = new ArrayList<Search>(0);
    WantedRows found = null;
    for (int i = 0; i < keys.size() && (found == null || !found.areFew()); i++) {
      Search search = searchOf(keys.get(i));
      if (search != null && search.blocks.length > AT_ONCE_BLOCKS_MAX) {
        wider.add(search);
      } else if (search != null) {
        found = narrowed(found, search, limits);
      }
    }
    wider.sort(Comparator.comparingInt(search -> search.blocks.length));
    for (int i = 0; i < wider.size() && (found == null || !found.areFew()); i++) {
      found = narrowed(found, wider.get(i), limits);
    }
    return found;
  }

  private @Nullable WantedRows narrowed(
      @Nullable WantedRows found, Search search, ToIntFunction<Search> limits) {
    if (found != null) {
      long worth = (long) found.count() * ENTRIES_A_ROW;
      long cost = (long) search.blocks.length + search.wanted.leading().searchCount();
      return cost * ROWS_A_SEARCH > found.count()
          ? found
          : WantedRows.both(
              found, run(search, (int) Math.min(worth, limits.applyAsInt(search)), null));
    }
    EntryValues values = mayReadMost(search) ? EntryValues.of(request, search.wanted) : null;
    WantedRows first = run(search, limits.applyAsInt(search), values);
    answered = first == null ? null : new Answer(search.wanted, values);
    return first;
  }

  /** Whether the reader is likely to read most values of the entries that a search finds. */
  private boolean mayReadMost(Search search) {
    int firstRows = request.lookups().firstRows();
    boolean stopsEarly = firstRows > 0 && firstRows < Batch.ROWS_MAX;
    return search.index != null
        && request.lookups().countedMax() == 0
        && (!stopsEarly || search.blocks.length <= UNWEIGHED_BLOCKS_MAX);
  }

  /** Candidates that statistics of blocks will seldom find; null for all rows. */
  @Nullable WantedRows inScattered(KeyRanges wanted) {
    Search search = searchOf(wanted, /* areScattered= */ true);
    return search == null ? null : run(search, perBlock(wanted, true) * blockCount, null);
  }

  /** Narrows candidates by indexes of terms; null stands for all rows. */
  TermLookup.Found narrowed(@Nullable WantedRows found, TermLookup terms) {
    long scannedRows =
        found != null || request.ranges().isEmpty()
            ? rows.rowCount()
            : (long) scannedBlocks() * Batch.ROWS_MAX;
    return terms.narrowed(
        found, this::entriesOf, rows.rowCount(), TERMS_A_SCANNED_ROW * scannedRows);
  }

  private TermLookup.@Nullable Entries entriesOf(List<Integer> terms) {
    SegmentIndex index = indexBy(terms);
    return index == null
        ? null
        : (wanted, limit, among) ->
            unlessDamaged(
                terms, index, () -> TermLookup.inFile(index, terms, wanted, limit, among));
  }

  /**
   * Candidates where the indexes have had too many; null if a scan is still better. Copying some
   * dozens of rows from each block pays as long as the blocks stay decoded.
   *
   * @param oneOf a wanted row is in one of these; none when that is not known
   * @param blocks what a scan would read
   */
  @Nullable WantedRows inDecoded(
      List<KeyRanges> keys, List<KeyRanges> oneOf, UnprunedBlocks blocks) {
    int perBlock = isCrowded ? reader.copiedPerBlock(ChunkCursor.columnsOf(request)) : 0;
    if (perBlock == 0) {
      return null;
    }
    scannedBlocks = blocks.count();
    long most = (long) perBlock * scannedBlocks;
    int firstRows = request.lookups().firstRows();
    if (firstRows < Batch.ROWS_MAX) {
      // The more rows there are, the fewer blocks a scan reads for the first ones.
      most = Math.min(most, (long) Math.sqrt((double) most * firstRows * FINDINGS_A_COPY));
    }
    int limit = (int) most;
    WantedRows found =
        inAll(Each.kept(keys, key -> !isSorted(key)), search -> isTooLong(search) ? -1 : limit);
    if (found == null && !oneOf.isEmpty() && limit > PER_BLOCK_OF_VALUES * blockCount) {
      found = inBranches(oneOf, limit);
    }
    return found == null || scannedBlocks == blockCount ? found : blocks.among(found);
  }

  /** The rows of all branches of an OR; null if they are more than a limit, or one has no file. */
  private @Nullable WantedRows inBranches(List<KeyRanges> oneOf, int limit) {
    var all = new ArrayList<WantedRows>(oneOf.size());
    int left = limit;
    for (KeyRanges each : oneOf) {
      Search search = isSorted(each) ? null : searchOf(each);
      WantedRows found = search == null ? null : run(search, left, null);
      if (found == null) {
        return null;
      }
      all.add(found);
      left -= found.count();
    }
    return WantedRows.any(all);
  }

  /** Many candidates without those that the statistics of further columns rule out. */
  WantedRows unpruned(WantedRows found) {
    if (found.areFew() || found.count() < blockCount / BLOCKS_A_CANDIDATE) {
      return found;
    }
    List<ColumnRange> met = answered == null ? List.of() : answered.ranges.ranges();
    List<ColumnRange> further = Each.kept(pruningRanges(), range -> !met.contains(range));
    return further.isEmpty()
        ? found
        : new UnprunedBlocks(rows, request.schema(), further, List.of()).among(found);
  }

  /** A list takes long to test, and leaves out few blocks unless the rows are in its order. */
  private List<ColumnRange> pruningRanges() {
    List<ColumnSchema> columns = request.schema().columns();
    return Each.kept(
        request.ranges(),
        range ->
            range.anyOf() == null
                || rows.meta().isSortedBy(columns.get(range.column()).columnId()));
  }

  private @Nullable Search searchOf(KeyRanges key) {
    return searchOf(key, key.isOfValues());
  }

  /**
   * Null if the segment is better scanned, or has no index for the ranges.
   *
   * @param areScattered statistics of blocks will seldom find the rows
   */
  private @Nullable Search searchOf(KeyRanges key, boolean areScattered) {
    ColumnSchema first = key.columns().getFirst();
    if (!rows.hasColumn(first.columnId())) {
      boolean isWanted =
          key.pruners().getFirst().wants(Vector.of(first.kind(), first.missingValue()), 0);
      return isWanted ? null : Search.withoutFile(key, null, /* isEmpty= */ true);
    }
    // The times of a hypertable's series are left to statistics, and to the index of the time.
    KeyRanges asked = !isPlain && isSorted(key.leading()) ? key.leading() : key;
    KeySifting sifting = KeySifting.of(request.schema(), rows, asked, hasRivals);
    KeyRanges wanted = sifting == null ? asked : sifting.passing();
    if (wanted == null) {
      return Search.withoutFile(asked, null, /* isEmpty= */ true);
    }
    if (isSorted(wanted)) {
      // A hypertable mostly has many rows for each series. For a long list it is worth finding out.
      boolean isWorth =
          isPlain
              ? areScattered || wanted.columns().size() > 1
              : wanted.isOneKey() || wanted.searchCount() >= LISTED_SERIES_MIN;
      return isWorth ? Search.withoutFile(wanted, sifting, /* isEmpty= */ false) : null;
    }
    boolean isSmall =
        (isPlain && wanted.leading().isOfValues())
            ? rows.rowCount() < PLAIN_ROWS_MIN
            : blockCount < BLOCKS_MIN;
    SegmentIndex index = isSmall || isListTooLong(wanted) ? null : indexBy(wanted.index());
    int[] blocks =
        index == null ? null : unlessDamaged(wanted.index(), index, () -> index.blocksOf(wanted));
    return blocks == null ? null : new Search(wanted, sifting, index, blocks, /* isEmpty= */ false);
  }

  /**
   * Null if there are too many candidates.
   *
   * @param limit for an index's file; negative if that is not to be searched
   * @param values takes the values of the index's entries; null if none are wanted
   */
  private @Nullable WantedRows run(Search search, int limit, @Nullable EntryValues values) {
    if (search.isEmpty) {
      return new WantedRows(new int[0], 0);
    }
    SegmentIndex index = search.index;
    WantedRows found = null;
    if (index == null) {
      found = SortedLookup.find(rows, reader, search.wanted);
    } else if (limit >= 0) {
      int countedMax = request.lookups().countedMax();
      int most = countedMax == 0 ? limit : Math.min(limit, countedMax);
      found =
          unlessDamaged(
              search.wanted.index(),
              index,
              () -> index.find(search.wanted, search.blocks, most, values));
      isCrowded |= found == null && most == limit;
    }
    if (search.sifting != null && found != null) {
      search.sifting.found(found.count(), reader);
    }
    return found;
  }

  private @Nullable SegmentIndex indexBy(List<Integer> columnIds) {
    SegmentIndex index = rows.indexes().by(columnIds);
    hasMissed |= index == null && SegmentIndexes.isOf(rows, columnIds);
    return index;
  }

  /** What a step that reads an index's file gives; null if it finds the file damaged. */
  private <T> @Nullable T unlessDamaged(
      List<Integer> columnIds, SegmentIndex index, Supplier<@Nullable T> step) {
    try {
      return step.get();
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      rows.indexes().damaged(columnIds, index, e);
      return null;
    }
  }

  /** The most candidates that beat a scan; negative if the search alone takes longer. */
  private int limit(Search search, boolean areScattered) {
    int perBlock = perBlock(search.wanted, areScattered);
    if (search.blocks.length <= UNWEIGHED_BLOCKS_MAX
        || SegmentIndex.isTooWide(search.wanted, search.blocks.length, perBlock * blockCount)) {
      return perBlock * blockCount;
    }
    return isTooLong(search) ? -1 : perBlock * scannedBlocks();
  }

  /** Whether finding the blocks for a list takes longer than scanning what statistics leave. */
  private boolean isListTooLong(KeyRanges wanted) {
    int worth = wanted.leading().searchCount() / VALUES_A_SCANNED_BLOCK;
    return worth > UNWEIGHED_BLOCKS_MAX && scannedBlocks() < Math.min(worth, blockCount);
  }

  private boolean isTooLong(Search search) {
    return search.blocks.length > UNWEIGHED_BLOCKS_MAX
        && search.blocks.length > SEARCHES_A_SCANNED_BLOCK * scannedBlocks();
  }

  private int scannedBlocks() {
    if (scannedBlocks < 0) {
      scannedBlocks =
          new UnprunedBlocks(rows, request.schema(), pruningRanges(), List.of()).count();
    }
    return scannedBlocks;
  }

  private int perBlock(KeyRanges wanted, boolean areScattered) {
    KeyRanges leading = wanted.leading();
    if (isPlain
        && leading.ranges().getLast().anyOf() != null
        && leading.columns().getLast().kind() == PhysicalKind.BYTES) {
      return PER_BLOCK_OF_STRINGS;
    }
    if (request.lookups().firstRows() == Batch.ROWS_MAX && EntryValues.areAll(request, wanted)) {
      return PER_BLOCK_OF_ENTRIES;
    }
    return areScattered ? PER_BLOCK_OF_VALUES : PER_BLOCK;
  }

  /** Whether the segment's own rows are in the order of the ranges' columns. */
  private boolean isSorted(KeyRanges wanted) {
    var order = rows.meta().sortColumns();
    int count = wanted.columns().size();
    for (int i = 0; i < count; i++) {
      if (i == order.size() || order.get(i).columnId() != wanted.index().get(i)) {
        return false;
      }
    }
    return true;
  }
}

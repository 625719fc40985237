package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.TupleIds;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.KeyBits;
import org.orrery.storage.chunk.container.KeySieve;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.index.EntryValues;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds by indexes which rows a scan wants. An index is not asked where a scan costs little, and
 * its answer is not used when it is so long that most blocks would be read anyway: a block is
 * decoded as a whole, but for hot rows. What it names are candidates: whether a row is visible and
 * wanted is decided where it is read. One use, one thread.
 */
public final class RowLookup {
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

  /** The figure for a hot table, of which only the candidates are read. */
  private static final int PER_HOT_BLOCK = 128;

  /** So many entries of an index are found in the time of copying one row. */
  private static final int FINDINGS_A_COPY = 4;

  /** So many hot rows are tested in the time of searching for one value of a list. */
  private static final int HOT_ROWS_A_SEARCH = 32;

  /** Rows from which on parts of values are looked up: they cost more to read than to find. */
  private static final int TERM_ROWS_MIN = 128;

  /** So many of a transaction's own rows are tested sooner than an index is asked. */
  private static final int LEFT_ROWS_MAX = 32;

  /** Blocks from which on a segment is worth an index that only queries of one key ask for. */
  private static final int KEY_BLOCKS_MIN = 32;

  /** So many candidates are read in the time of one search for a combination of listed values. */
  private static final int ROWS_A_COMBINATION = 64;

  /** With fewer candidates for each branch of an OR, the branches are not looked up. */
  private static final int ROWS_A_BRANCH = 16;

  private final ScanRequest request;

  /** The best index first. The next is asked where one names many rows. */
  private final List<KeyRanges> keys;

  /** A wanted row is in one of these; none when that is not known. */
  private final List<KeyRanges> oneOf;

  /** A unique key that has an index only where rows are sorted by something else. */
  private final @Nullable KeyRanges unindexed;

  private final List<TermLookup> terms;
  private @Nullable List<Object> rowIds;
  private final boolean isPlain;

  /** The segments into which rows with wanted tids may have moved; null unless that is known. */
  private @Nullable Set<Integer> heirs;

  /** Whether the chunk has several segments, of which at most one has a wanted key. */
  private boolean hasRivals;

  private @Nullable Answer answered;

  /** Whether an index of the last segment had too many rows. */
  private boolean isCrowded;

  private boolean hasMissed;
  private boolean hasMissedKey;

  /**
   * What is known of all candidates of a segment without reading it.
   *
   * @param ranges they are in these
   * @param values null if the index gave none
   */
  record Answer(KeyRanges ranges, @Nullable EntryValues values) {}

  private RowLookup(
      List<KeyRanges> keys,
      List<KeyRanges> oneOf,
      @Nullable KeyRanges unindexed,
      List<TermLookup> terms,
      ScanRequest request) {
    this.request = request;
    this.unindexed = unindexed;
    this.rowIds = request.lookups().rowIds();
    this.isPlain = request.schema().partitioning() == null;
    this.keys = keys;
    this.oneOf = oneOf;
    this.terms = terms;
  }

  /** The lookup of a scan; null when no index is of use. */
  public static @Nullable RowLookup of(ScanRequest request) {
    List<KeyRanges> keys = KeyRanges.of(request);
    List<TermLookup> terms = TermLookup.of(request.schema(), request.lookups().terms());
    List<KeyRanges> oneOf = KeyRanges.ofBranches(request);
    KeyRanges unindexed = KeyRanges.ofUnindexedKey(request);
    return keys.isEmpty()
            && unindexed == null
            && oneOf.isEmpty()
            && terms.isEmpty()
            && request.lookups().rowIds() == null
            && request.lookups().tids() == null
        ? null
        : new RowLookup(keys, oneOf, unindexed, terms, request);
  }

  /** Looks for rows that the scan names by former ids where a version of their chunk has them. */
  void follow(ChunkVersion version) {
    hasRivals = version.segments().length + version.pending().length > 1;
    TupleIds.Range tids = request.lookups().tids();
    heirs = tids == null ? null : heirs(tids, version.translations());
    List<Object> asked = request.lookups().rowIds();
    if (asked != null && version.translations().length > 0) {
      rowIds =
          asked.stream()
              .mapToLong(id -> version.translate((Long) id))
              .sorted()
              .distinct()
              .<Object>mapToObj(Long::valueOf)
              .toList();
    }
  }

  /** The rows that the scan names by their ids, among some that are numbered from an id on. */
  private static WantedRows named(List<Object> rowIds, long firstRowId, int rowCount) {
    int from = placeOf(rowIds, firstRowId);
    var rows = new int[placeOf(rowIds, firstRowId + rowCount) - from];
    Arrays.setAll(rows, i -> (int) ((Long) rowIds.get(from + i) - firstRowId));
    return new WantedRows(rows, rows.length);
  }

  private static Set<Integer> heirs(TupleIds.Range tids, Translation[] oldestFirst) {
    var containers = new HashSet<Integer>();
    for (Translation move : oldestFirst) {
      long first = move.firstRowId();
      if (tids.meets(first, move.ordinals().length)
          || containers.contains(RowIds.container(first))) {
        containers.add(move.container());
      }
    }
    return containers;
  }

  /** Whether no row that is numbered from an id on has a wanted tid, or had one before it moved. */
  private boolean lacksTids(long firstRowId, int rowCount) {
    TupleIds.Range tids = request.lookups().tids();
    return tids != null
        && heirs != null
        && !RowIds.isStaged(firstRowId)
        && !tids.meets(firstRowId, rowCount)
        && !heirs.contains(RowIds.container(firstRowId));
  }

  private static int placeOf(List<Object> ascending, Object value) {
    int place = Collections.binarySearch(ascending, value, PlainOrder::compare);
    return place < 0 ? -place - 1 : place;
  }

  /** Candidates; null for all rows. */
  @Nullable WantedRows in(SealedRows rows, SealedRows.Reader reader, long firstRowId) {
    answered = null;
    isCrowded = false;
    if (rowIds != null) {
      return named(rowIds, firstRowId, rows.rowCount());
    }
    if (lacksTids(firstRowId, rows.rowCount())) {
      return new WantedRows(new int[0], 0);
    }
    WantedRows points =
        areBranchesPoints() ? inOneOf(oneOf, each -> in(rows, reader, each, true, null)) : null;
    if (points != null) {
      return points;
    }
    Function<KeyRanges, @Nullable WantedRows> ofValue =
        each -> in(rows, reader, each, each.isOfValues(), null);
    // A series has many rows in a chunk, so a few series are looked up with their times at once.
    boolean areValuesFirst =
        !isPlain
            && !keys.isEmpty()
            && keys.getFirst().ranges().getLast().anyOf() != null
            && !isSorted(rows, keys.getFirst());
    WantedRows found =
        areValuesFirst ? byValues(null, LISTED_SERIES_MIN * ROWS_A_COMBINATION, ofValue) : null;
    if (found != null && terms.isEmpty() && oneOf.isEmpty()) {
      return found;
    }
    for (int i = 0; i < keys.size() && (found == null || !found.areFew()); i++) {
      KeyRanges key = keys.get(i);
      // Values serve only where one search finds all candidates.
      EntryValues values =
          answered == null && !isSorted(rows, key) ? EntryValues.of(request, key) : null;
      WantedRows ofKey = in(rows, reader, key, key.isOfValues(), values);
      answered = answered == null && ofKey != null ? new Answer(key, values) : answered;
      found = WantedRows.both(found, ofKey);
    }
    if (areBranchesWorth(found)) {
      found = WantedRows.both(found, inOneOf(oneOf, each -> in(rows, reader, each, true, null)));
    }
    if (isPlain && (found == null || !found.areFew())) {
      found = byValues(found, rows.rowCount(), ofValue);
    }
    if (unindexed != null && (found == null || !found.areFew())) {
      found = WantedRows.both(found, byKey(rows, reader, unindexed));
    }
    for (TermLookup each : rows.rowCount() < TERM_ROWS_MIN ? List.<TermLookup>of() : terms) {
      if (found != null && found.areFew()) {
        break;
      }
      SegmentIndex index = rows.indexes().by(each.index());
      hasMissed |= index == null && SegmentIndexes.isOf(rows, each.index());
      found = WantedRows.both(found, index == null ? null : in(rows, index, each));
    }
    return found;
  }

  /**
   * Candidates of a segment for which {@link #in} has found too many; null if a scan is still
   * better. Copying some dozens of rows from each block pays as long as the blocks stay decoded.
   */
  @Nullable WantedRows inDecoded(SealedRows rows, SegmentSource whole) {
    int perBlock = isCrowded ? whole.reader().copiedPerBlock(ChunkCursor.columnsOf(request)) : 0;
    int blocks = perBlock == 0 ? 0 : whole.unprunedCount();
    long most = (long) perBlock * blocks;
    int firstRows = request.lookups().firstRows();
    if (firstRows < Batch.ROWS_MAX) {
      // The more rows there are, the fewer blocks a scan reads for the first ones.
      most = Math.min(most, (long) Math.sqrt((double) most * firstRows * FINDINGS_A_COPY));
    }
    int limit = (int) most;
    WantedRows found = null;
    for (int i = 0; i < keys.size() && found == null; i++) {
      KeyRanges key = keys.get(i);
      if (!isSorted(rows, key) && limit > limit(rows, key, key.isOfValues())) {
        EntryValues values = EntryValues.of(request, key);
        found = inIndex(rows, key, limit, values);
        answered = found == null ? null : new Answer(key, values);
      }
    }
    if (found == null && !oneOf.isEmpty() && limit > PER_BLOCK_OF_VALUES * whole.blockCount()) {
      found = inBranches(rows, limit);
    }
    return found == null || blocks == whole.blockCount()
        ? found
        : found.where(row -> whole.isUnpruned(row / Batch.ROWS_MAX));
  }

  /** The rows of all branches of an OR; null if they are more than a limit, or one has no file. */
  private @Nullable WantedRows inBranches(SealedRows rows, int limit) {
    var all = new ArrayList<WantedRows>(oneOf.size());
    int left = limit;
    for (KeyRanges each : oneOf) {
      WantedRows found = isSorted(rows, each) ? null : inIndex(rows, each, left, null);
      if (found == null) {
        return null;
      }
      all.add(found);
      left -= found.count();
    }
    return WantedRows.any(all);
  }

  /** About the candidates of the last segment; null when nothing is known. */
  @Nullable Answer answered() {
    return answered;
  }

  /**
   * Whether each branch names a series and one time of it. No other condition finds fewer rows
   * then.
   */
  private boolean areBranchesPoints() {
    TableSchema.Partitioning partitioning = request.schema().partitioning();
    return partitioning != null
        && !oneOf.isEmpty()
        && Each.all(
            oneOf,
            each ->
                each.isOneKey()
                    && each.columns().size() > 1
                    && each.columns().getLast().columnId() == partitioning.timeColumnId());
  }

  private boolean areBranchesWorth(@Nullable WantedRows found) {
    return !oneOf.isEmpty()
        && (found == null || (!found.areFew() && found.count() > oneOf.size() * ROWS_A_BRANCH));
  }

  private @Nullable WantedRows byKey(SealedRows rows, SealedRows.Reader reader, KeyRanges key) {
    if (!SegmentIndexes.isScattered(rows, key.index())) {
      return null;
    }
    if (rows.indexes().by(key.index()) != null) {
      return in(rows, reader, key, true, null);
    }
    hasMissedKey |= blocks(rows.rowCount()) >= KEY_BLOCKS_MIN;
    return null;
  }

  private static @Nullable WantedRows in(SealedRows rows, SegmentIndex index, TermLookup terms) {
    try {
      return terms.in(index, rows.rowCount());
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      rows.indexes().damaged(terms.index(), index, e);
      return null;
    }
  }

  /** Narrows many candidates by the columns of an index that come behind a list of values. */
  private @Nullable WantedRows byValues(
      @Nullable WantedRows found, int rowCount, Function<KeyRanges, @Nullable WantedRows> lookup) {
    int searchesMax = (found == null ? rowCount : found.count()) / ROWS_A_COMBINATION;
    List<KeyRanges> combinations = KeyRanges.ofCombinations(request, searchesMax);
    return combinations.isEmpty() ? found : WantedRows.both(found, inOneOf(combinations, lookup));
  }

  private static @Nullable WantedRows inOneOf(
      List<KeyRanges> branches, Function<KeyRanges, @Nullable WantedRows> lookup) {
    var all = new ArrayList<WantedRows>(branches.size());
    for (KeyRanges each : branches) {
      WantedRows found = lookup.apply(each);
      if (found == null) {
        return null;
      }
      all.add(found);
    }
    return WantedRows.any(all);
  }

  /**
   * Candidates.
   *
   * @param areScattered statistics of blocks will seldom find the rows
   * @param values takes the values of an index's entries; null if none are wanted
   */
  private @Nullable WantedRows in(
      SealedRows rows,
      SealedRows.Reader reader,
      KeyRanges wanted,
      boolean areScattered,
      @Nullable EntryValues values) {
    ColumnSchema first = wanted.columns().getFirst();
    if (!rows.hasColumn(first.columnId())) {
      Vector missing = Vector.of(first.kind(), first.missingValue());
      return wanted.pruners().getFirst().wants(missing, 0) ? null : new WantedRows(new int[0], 0);
    }
    KeySieve sieve = sieve(rows, wanted);
    KeyBits bits = sieve == null ? null : sieve.bits();
    KeyRanges passing = bits == null ? wanted : sifted(wanted, bits);
    WantedRows found =
        passing == null
            ? new WantedRows(new int[0], 0)
            : search(rows, reader, passing, areScattered, values);
    if (sieve != null && bits == null && found != null) {
      sieve.missed(
          countWithinBounds(wanted, reader) - found.count(), isOfUniqueKey(wanted), reader);
    }
    return found;
  }

  /**
   * The sieve of a key that most segments lack: a unique one, or an identifier among many chunks.
   */
  private @Nullable KeySieve sieve(SealedRows rows, KeyRanges wanted) {
    boolean isRare =
        (hasRivals && isOfUniqueKey(wanted))
            || (!isPlain && wanted.columns().size() == 1 && isOfIdentifiers(rows, wanted));
    return isRare
        ? KeySieve.of(rows, wanted.index().subList(0, wanted.columns().size()), wanted.columns())
        : null;
  }

  /** Whether an index is asked for values of a column that has no part in the order of the rows. */
  private static boolean isOfIdentifiers(SealedRows rows, KeyRanges wanted) {
    return (wanted.columns().size() > 1 || wanted.isOfValues())
        && wanted.ranges().getFirst().low() != null
        && !rows.meta().isSortedBy(wanted.index().getFirst());
  }

  /** For how many identifiers, such as traces or orders, a scan of first rows asks an index. */
  int identifierCount(SealedRows rows) {
    if (request.firstOf() == null) {
      return 0;
    }
    for (KeyRanges each : keys) {
      if (isOfIdentifiers(rows, each)) {
        List<Object> listed = each.ranges().getFirst().anyOf();
        return listed == null ? 1 : listed.size();
      }
    }
    return 0;
  }

  private boolean isOfUniqueKey(KeyRanges wanted) {
    return wanted.isOfValues()
        && wanted.columns().size() == wanted.index().size()
        && Each.any(request.schema().uniqueKeys(), key -> key.columnIds().equals(wanted.index()));
  }

  /** The wanted keys that pass a filter; null for none. */
  private static @Nullable KeyRanges sifted(KeyRanges wanted, KeyBits bits) {
    long hash = 0;
    for (int i = 0; i < wanted.ranges().size() - 1; i++) {
      hash = KeyBits.hash(hash, wanted.ranges().get(i).low());
    }
    long before = hash;
    ScanRequest.ColumnRange last = wanted.ranges().getLast();
    if (last.anyOf() == null) {
      return bits.mayHave(KeyBits.hash(before, last.low())) ? wanted : null;
    }
    List<Object> passing =
        Each.kept(last.anyOf(), value -> bits.mayHave(KeyBits.hash(before, value)));
    return passing.isEmpty() ? null : wanted.withLast(passing);
  }

  /**
   * How many of the wanted keys lie between a segment's extremes, so that a block is read for them.
   */
  private static int countWithinBounds(KeyRanges wanted, SealedRows.Reader reader) {
    int count = 1;
    for (int i = 0; i < wanted.ranges().size(); i++) {
      ScanRequest.ColumnRange range = wanted.ranges().get(i);
      List<Object> values =
          range.anyOf() != null
              ? range.anyOf()
              : range.low() == null ? List.of() : List.of(range.low());
      count *=
          reader.summary(wanted.columns().get(i).columnId())
                      instanceof ScanCursor.BlockStatistics(int _, var min, var max)
                  && min != null
                  && max != null
              ? placeOf(values, max) - placeOf(values, min)
              : values.size();
    }
    return count;
  }

  private @Nullable WantedRows search(
      SealedRows rows,
      SealedRows.Reader reader,
      KeyRanges wanted,
      boolean areScattered,
      @Nullable EntryValues values) {
    if (isSorted(rows, wanted)) {
      List<Object> listed = wanted.ranges().getLast().anyOf();
      boolean isWithinKey = wanted.columns().size() > 1;
      // A hypertable mostly has many rows for each series. For a long list it is worth finding out.
      boolean isLong = listed != null && listed.size() >= LISTED_SERIES_MIN;
      return (isPlain ? areScattered || isWithinKey : wanted.isOneKey() || isLong)
          ? SortedLookup.find(rows, reader, wanted, listed == null ? 1 : listed.size())
          : null;
    }
    int rowCount = rows.rowCount();
    boolean isSmall =
        (isPlain && wanted.isOfValues())
            ? rowCount < PLAIN_ROWS_MIN
            : blocks(rowCount) < BLOCKS_MIN;
    return isSmall ? null : inIndex(rows, wanted, limit(rows, wanted, areScattered), values);
  }

  private @Nullable WantedRows inIndex(
      SealedRows rows, KeyRanges wanted, int limit, @Nullable EntryValues values) {
    SegmentIndex index = rows.indexes().by(wanted.index());
    if (index == null) {
      hasMissed |= wanted.index().stream().allMatch(rows::hasColumn);
      return null;
    }
    try {
      WantedRows found = index.find(wanted, limit, values);
      isCrowded |= found == null;
      return found;
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      rows.indexes().damaged(wanted.index(), index, e);
      return null;
    }
  }

  private int limit(SealedRows rows, KeyRanges wanted, boolean areScattered) {
    return perBlock(wanted, areScattered) * blocks(rows.rowCount());
  }

  private int perBlock(KeyRanges wanted, boolean areScattered) {
    if (isPlain
        && wanted.ranges().getLast().anyOf() != null
        && wanted.columns().getLast().kind() == PhysicalKind.BYTES) {
      return PER_BLOCK_OF_STRINGS;
    }
    if (request.lookups().firstRows() == Batch.ROWS_MAX && EntryValues.areAll(request, wanted)) {
      return PER_BLOCK_OF_ENTRIES;
    }
    return areScattered ? PER_BLOCK_OF_VALUES : PER_BLOCK;
  }

  /** Whether a segment that should have the index has it not. */
  public boolean hasMissed() {
    return hasMissed;
  }

  /** Whether a segment needs the index of a unique key that the schema gives none. */
  public boolean hasMissedKey() {
    return hasMissedKey;
  }

  /** Whether statistics tell the blocks as well. */
  private static boolean isSorted(SealedRows rows, KeyRanges wanted) {
    var order = rows.meta().sortColumns();
    int count = wanted.columns().size();
    for (int i = 0; i < count; i++) {
      if (i == order.size() || order.get(i).columnId() != wanted.index().get(i)) {
        return false;
      }
    }
    return true;
  }

  /** Candidates among committed rows, for a snapshot; null for all rows. */
  public @Nullable WantedRows in(HotView table, long readTimestamp) {
    long firstRowId = RowIds.hot(table.firstArrival());
    if (lacksTids(firstRowId, table.rowCount())) {
      return new WantedRows(new int[0], 0);
    }
    return rowIds != null
        ? named(rowIds, firstRowId, table.rowCount())
        : in(new Hot(table.rows(), table.rowCount(), table.deletes(), readTimestamp));
  }

  /** Candidates among a transaction's own rows; null for all rows. */
  @Nullable WantedRows in(StagedRows own, StagedRows.Part part) {
    long firstRowId = RowIds.staged(part.first());
    if (rowIds != null) {
      return named(rowIds, firstRowId, part.count());
    }
    // An index would name all former versions of a row that the transaction changes again and
    // again.
    int deletedMin = part.count() - LEFT_ROWS_MAX;
    if (part.count() > WantedRows.FEW && own.deletes().size() >= deletedMin) {
      RoaringBitmap rows = own.deletes().within(firstRowId, part.count());
      if (rows.getCardinality() >= deletedMin) {
        rows.flip(0L, part.count());
        return new WantedRows(rows.toArray(), rows.getCardinality());
      }
    }
    return in(new Hot(part.rows(), part.count(), DeleteSet.EMPTY, Long.MIN_VALUE));
  }

  /** Rows in memory, of which a snapshot does not see those deleted by its timestamp. */
  private record Hot(HotRows rows, int rowCount, DeleteSet deletes, long readTimestamp) {}

  private @Nullable WantedRows in(Hot hot) {
    HotRows rows = hot.rows;
    int rowCount = hot.rowCount;
    WantedRows found = null;
    for (int i = 0; i < keys.size() && (found == null || !found.areFew()); i++) {
      found = WantedRows.both(found, in(hot, keys.get(i)));
    }
    if (areBranchesWorth(found)) {
      found = WantedRows.both(found, inOneOf(oneOf, each -> in(hot, each)));
    }
    if (isPlain && (found == null || !found.areFew())) {
      found = byValues(found, rowCount, each -> in(hot, each));
    }
    for (TermLookup each : rowCount < TERM_ROWS_MIN ? List.<TermLookup>of() : terms) {
      if (found != null && found.areFew()) {
        break;
      }
      boolean hasColumn = rows.column(each.index().getFirst()) != null;
      found =
          WantedRows.both(
              found, hasColumn ? each.in(rows, rowCount, hot.deletes, hot.readTimestamp) : null);
    }
    return found;
  }

  private static @Nullable WantedRows in(Hot hot, KeyRanges wanted) {
    HotRows rows = hot.rows;
    int rowCount = hot.rowCount;
    if (wanted.isOneKey() ? rowCount <= WantedRows.FEW : blocks(rowCount) < BLOCKS_MIN) {
      return null;
    }
    List<Object> listed = wanted.ranges().getLast().anyOf();
    if (listed != null && listed.size() > rowCount / HOT_ROWS_A_SEARCH) {
      return null;
    }
    for (int columnId : wanted.index()) {
      if (rows.column(columnId) == null) {
        return null;
      }
    }
    return HotIndexes.of(rows)
        .by(wanted.index())
        .seenBy(rowCount, hot.deletes, hot.readTimestamp)
        .find(wanted, rowCount, hot.deletes, PER_HOT_BLOCK * blocks(rowCount));
  }

  private static int blocks(int rowCount) {
    return (rowCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
  }
}

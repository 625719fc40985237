package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PlainOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.TupleIds;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.index.KeyRanges;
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
  private static final int HOT_BLOCKS_MIN = 2;

  /** Candidates for each block of a hot table above which it is scanned. */
  private static final int PER_HOT_BLOCK = 128;

  /** So many hot rows are tested in the time of searching for one value of a list. */
  private static final int HOT_ROWS_A_SEARCH = 32;

  /** Rows from which on parts of values are looked up: they cost more to read than to find. */
  private static final int TERM_ROWS_MIN = 128;

  /** So many of a transaction's own rows are tested sooner than an index is asked. */
  private static final int LEFT_ROWS_MAX = 32;

  /** Blocks from which on a segment is worth an index that only queries of one key ask for. */
  private static final int KEY_BLOCKS_MIN = 32;

  /** With fewer candidates for each branch of an OR, the branches are not looked up. */
  private static final int ROWS_A_BRANCH = 16;

  private final ScanRequest request;

  /** The best index first. The next is asked where one names many rows. */
  private final List<KeyRanges> keys;

  /** A wanted row is in one of these; none when that is not known. */
  private final List<KeyRanges> oneOf;

  /** A unique key that has an index only where rows are sorted by something else. */
  private final @Nullable KeyRanges unindexed;

  private final @Nullable TermLookup terms;
  private @Nullable List<Object> rowIds;

  /** The segments into which rows with wanted tids may have moved; null unless that is known. */
  private @Nullable Set<Integer> heirs;

  /** Whether the chunk has several segments, of which at most one has a wanted key. */
  private boolean hasRivals;

  /** The look-up in the last segment, unless no index was asked there. */
  private @Nullable SegmentLookup last;

  private long proofs;
  private boolean hasMissed;
  private boolean hasMissedKey;

  private RowLookup(
      List<KeyRanges> keys,
      List<KeyRanges> oneOf,
      @Nullable KeyRanges unindexed,
      @Nullable TermLookup terms,
      ScanRequest request) {
    this.request = request;
    this.unindexed = unindexed;
    this.rowIds = request.lookups().rowIds();
    this.keys = keys;
    this.oneOf = oneOf;
    this.terms = terms;
  }

  /** The lookup of a scan; null when no index is of use. */
  public static @Nullable RowLookup of(ScanRequest request) {
    List<KeyRanges> keys = KeyRanges.of(request);
    TermLookup terms = TermLookup.of(request);
    List<KeyRanges> oneOf = KeyRanges.ofBranches(request);
    KeyRanges unindexed = KeyRanges.ofUnindexedKey(request);
    return keys.isEmpty()
            && unindexed == null
            && oneOf.isEmpty()
            && terms == null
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

  /** How many of some values are less than another. */
  static int placeOf(List<Object> ascending, Object value) {
    int place = Collections.binarySearch(ascending, value, PlainOrder::compare);
    return place < 0 ? -place - 1 : place;
  }

  /** Candidates; null for all rows. */
  @Nullable WantedRows in(SealedRows rows, SealedRows.Reader reader, long firstRowId) {
    last = null;
    proofs = 0;
    if (rowIds != null) {
      return named(rowIds, firstRowId, rows.rowCount());
    }
    if (lacksTids(firstRowId, rows.rowCount())) {
      return new WantedRows(new int[0], 0);
    }
    var segment = new SegmentLookup(request, rows, reader, hasRivals);
    last = segment;
    WantedRows points = areBranchesPoints() ? inOneOf(oneOf, segment::inScattered) : null;
    WantedRows found = points != null ? points : in(rows, segment);
    hasMissed |= segment.hasMissed();
    return found;
  }

  private @Nullable WantedRows in(SealedRows rows, SegmentLookup segment) {
    WantedRows found = segment.inAll(keys);
    if (areBranchesWorth(found)) {
      found = WantedRows.both(found, inOneOf(oneOf, segment::inScattered));
    }
    if (unindexed != null && (found == null || !found.areFew())) {
      found = WantedRows.both(found, byKey(rows, segment, unindexed));
    }
    if (terms != null && areTermsWorth(found, rows.rowCount())) {
      found = noted(segment.narrowed(found, terms));
    }
    return found == null ? null : segment.unpruned(found);
  }

  private @Nullable WantedRows noted(TermLookup.Found byTerms) {
    proofs = byTerms.proofs();
    return byTerms.rows();
  }

  /** What the candidates of the last segment or hot table satisfy; see {@link TermLookup.Found}. */
  long proofs() {
    return proofs;
  }

  /** See {@link SegmentLookup#inDecoded}; for the last segment. */
  @Nullable WantedRows inDecoded(UnprunedBlocks blocks) {
    return last == null ? null : last.inDecoded(keys, oneOf, blocks);
  }

  /** About the candidates of the last segment; null when nothing is known. */
  SegmentLookup.@Nullable Answer answered() {
    return last == null ? null : last.answered();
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

  private static boolean areTermsWorth(@Nullable WantedRows found, int rowCount) {
    return rowCount >= TERM_ROWS_MIN && (found == null || !found.areFew());
  }

  private boolean areBranchesWorth(@Nullable WantedRows found) {
    return !oneOf.isEmpty()
        && (found == null || (!found.areFew() && found.count() > oneOf.size() * ROWS_A_BRANCH));
  }

  private @Nullable WantedRows byKey(SealedRows rows, SegmentLookup segment, KeyRanges key) {
    if (!SegmentIndexes.isScattered(rows, key.index())) {
      return null;
    }
    if (rows.indexes().by(key.index()) != null) {
      return segment.inScattered(key);
    }
    hasMissedKey |= blocks(rows.rowCount()) >= KEY_BLOCKS_MIN;
    return null;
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

  /** For how many identifiers, such as traces or orders, a scan of first rows asks an index. */
  int identifierCount(SealedRows rows) {
    if (request.firstOf() == null) {
      return 0;
    }
    for (KeyRanges each : keys) {
      if (KeySifting.isOfIdentifiers(rows, each)) {
        List<Object> listed = each.ranges().getFirst().anyOf();
        return listed == null ? 1 : listed.size();
      }
    }
    return 0;
  }

  /** Whether a segment that should have the index has it not. */
  public boolean hasMissed() {
    return hasMissed;
  }

  /** Whether a segment needs the index of a unique key that the schema gives none. */
  public boolean hasMissedKey() {
    return hasMissedKey;
  }

  /** Candidates among committed rows, for a snapshot; null for all rows. */
  public @Nullable WantedRows in(HotView table, long readTimestamp) {
    proofs = 0;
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
      long most = found == null ? rowCount : (long) found.count() * SegmentLookup.ENTRIES_A_ROW;
      found = WantedRows.both(found, in(hot, keys.get(i), most));
    }
    if (areBranchesWorth(found)) {
      found = WantedRows.both(found, inOneOf(oneOf, each -> in(hot, each, rowCount)));
    }
    return terms != null && areTermsWorth(found, rowCount)
        ? noted(terms.narrowed(found, rows, rowCount, hot.deletes, hot.readTimestamp))
        : found;
  }

  /** Null if the candidates are more than a scan is worth, or than {@code most}. */
  private static @Nullable WantedRows in(Hot hot, KeyRanges wanted, long most) {
    HotRows rows = hot.rows;
    int rowCount = hot.rowCount;
    if (wanted.isOneKey() ? rowCount <= WantedRows.FEW : blocks(rowCount) < HOT_BLOCKS_MIN) {
      return null;
    }
    int searches = wanted.leading().searchCount();
    if (searches > 1 && searches > Math.min(most, rowCount) / HOT_ROWS_A_SEARCH) {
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
        .find(
            wanted,
            rowCount,
            hot.deletes,
            (int) Math.min(most, (long) PER_HOT_BLOCK * blocks(rowCount)));
  }

  private static int blocks(int rowCount) {
    return (rowCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
  }
}

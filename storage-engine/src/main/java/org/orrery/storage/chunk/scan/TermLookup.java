package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermQuery;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.TermCondition;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.HotIndexes;
import org.orrery.storage.chunk.container.TermIndexWriter;
import org.orrery.storage.chunk.index.HotTerms;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.segment.BlockPruner;
import org.roaringbitmap.RoaringBitmap;

/** Finds by an index by terms which rows may satisfy a condition. Immutable. */
final class TermLookup {

  /** When one row in this many is a candidate, scanning all rows is faster. */
  private static final int PART = 3;

  private static final int RARE_ROWS_MAX = 1_024;

  /** So many entries are read in the time of fetching and testing one candidate. */
  private static final int ENTRIES_A_CANDIDATE = 1_000;

  private final TermQuery query;
  private final List<Integer> index;

  private TermLookup(TermQuery query, List<Integer> index) {
    this.query = query;
    this.index = index;
  }

  /** The lookups of a scan. */
  static List<TermLookup> of(TableSchema schema, List<TermCondition> conditions) {
    var lookups = new ArrayList<TermLookup>();
    for (TermCondition condition : conditions) {
      int columnId = schema.columns().get(condition.column()).columnId();
      lookups.add(new TermLookup(condition.query(), condition.kind().of(columnId)));
    }
    return lookups;
  }

  /** What storage calls the index. */
  List<Integer> index() {
    return index;
  }

  /** Entries of one container. */
  @FunctionalInterface
  private interface Entries {
    /**
     * The rows of entries; null when they are more than the limit.
     *
     * @param among other rows may be left out; null for none
     */
    @Nullable RoaringBitmap of(TermQuery.Entry wanted, int limit, @Nullable RoaringBitmap among);
  }

  /** Candidates; null for all rows. */
  @Nullable WantedRows in(SegmentIndex entries, int rowCount) {
    return find((wanted, limit, among) -> find(entries, wanted, limit, among), rowCount);
  }

  /** Candidates; null for all rows. */
  @Nullable WantedRows in(HotRows rows, int rowCount, DeleteSet deletes, long readTimestamp) {
    HotTerms terms = HotIndexes.of(rows).byTerms(index).seenBy(rowCount, deletes, readTimestamp);
    WantedRows found = find((wanted, limit, _) -> terms.find(wanted, rowCount, limit), rowCount);
    if (found != null && deletes.cardinality() > 0) {
      terms.noteFound(found.toArray(), deletes);
    }
    return found;
  }

  private @Nullable WantedRows find(Entries entries, int rowCount) {
    int limit = rowCount / PART + 1;
    RoaringBitmap found = find(query, entries, limit);
    if (found == null || found.getCardinality() > limit) {
      return null;
    }
    int[] rows = found.toArray();
    return new WantedRows(rows, rows.length);
  }

  private static @Nullable RoaringBitmap find(TermQuery query, Entries entries, int limit) {
    return switch (query) {
      case TermQuery.Entry entry -> entries.of(entry, limit, null);
      case TermQuery.Some(int least, List<TermQuery> queries)
          when least == queries.size() && least > 1 ->
          inAll(queries, entries, limit);
      case TermQuery.Some(int least, List<TermQuery> queries) -> {
        var found = new ArrayList<RoaringBitmap>();
        int unknown = 0;
        for (TermQuery each : queries) {
          RoaringBitmap rows = find(each, entries, limit);
          if (rows == null) {
            unknown++;
          } else {
            found.add(rows);
          }
        }
        yield least <= unknown ? null : inAtLeast(least - unknown, found);
      }
    };
  }

  /** Finds the rare terms first; a common one is not read when few candidates are left. */
  private static @Nullable RoaringBitmap inAll(
      List<TermQuery> queries, Entries entries, int limit) {
    RoaringBitmap found = null;
    var common = new ArrayList<TermQuery>();
    for (TermQuery each : queries) {
      RoaringBitmap rows = find(each, entries, Math.min(limit, RARE_ROWS_MAX));
      if (rows == null && limit > RARE_ROWS_MAX) {
        common.add(each);
      }
      found = both(found, rows);
    }
    for (TermQuery each : common) {
      long worth = found == null ? limit : found.getLongCardinality() * ENTRIES_A_CANDIDATE;
      if (worth > RARE_ROWS_MAX) {
        int most = (int) Math.min(limit, worth);
        found =
            both(
                found,
                each instanceof TermQuery.Entry entry
                    ? entries.of(entry, most, found)
                    : find(each, entries, most));
      }
    }
    return found;
  }

  private static @Nullable RoaringBitmap both(
      @Nullable RoaringBitmap a, @Nullable RoaringBitmap b) {
    return a == null ? b : b == null ? a : RoaringBitmap.and(a, b);
  }

  /** The rows that are in at least {@code least} of some sets. */
  private static RoaringBitmap inAtLeast(int least, List<RoaringBitmap> sets) {
    var reached = new RoaringBitmap[least];
    Arrays.setAll(reached, _ -> new RoaringBitmap());
    for (int i = 0; i < sets.size(); i++) {
      // Sets that are left can bring a row only so far.
      int lowest = Math.max(0, least - sets.size() + i);
      for (int level = Math.min(i, least - 1); level >= lowest; level--) {
        RoaringBitmap set = sets.get(i);
        reached[level].or(level == 0 ? set : RoaringBitmap.and(reached[level - 1], set));
      }
    }
    return reached[least - 1];
  }

  private @Nullable RoaringBitmap find(
      SegmentIndex entries, TermQuery.Entry wanted, int limit, @Nullable RoaringBitmap among) {
    var columns = new ArrayList<ColumnSchema>(List.of(TermIndexWriter.FIRST));
    var ranges = new ArrayList<ColumnRange>();
    ranges.add(new ColumnRange(0, wanted.firstLow(), wanted.firstHigh()));
    if (wanted.lastLow() != Long.MIN_VALUE || wanted.lastHigh() != Long.MAX_VALUE) {
      columns.add(TermIndexWriter.LAST);
      ranges.add(new ColumnRange(1, wanted.lastLow(), wanted.lastHigh()));
    }
    List<BlockPruner> pruners =
        ranges.stream().map(range -> BlockPruner.of(range, TermIndexWriter.FIRST.kind())).toList();
    boolean isOneTerm = wanted.firstLow() == wanted.firstHigh();
    WantedRows rows =
        entries.find(
            new KeyRanges(index, columns, ranges, pruners),
            limit,
            among != null && isOneTerm ? among.toArray() : null);
    return rows == null ? null : RoaringBitmap.bitmapOf(rows.toArray());
  }
}

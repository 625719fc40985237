package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.term.TermQuery;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.TermCondition;
import org.orrery.storage.api.schema.ColumnSchema;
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

/**
 * Finds by indexes of terms which rows may satisfy a scan's conditions. Rare terms come first,
 * whatever their index, and a common one is read only as far as the candidates are worth.
 * Immutable.
 */
final class TermLookup {

  /** When one row in this many is a candidate, scanning all rows is faster. */
  private static final int PART = 3;

  private static final int RARE_ROWS_MAX = 1_024;

  /** So many entries are taken in the time of fetching and testing one candidate. */
  private static final int TAKEN_A_CANDIDATE = 64;

  /**
   * So many entries of one term are passed in that time, where candidates are sought among them.
   */
  private static final int PASSED_A_CANDIDATE = 1_000;

  /** For more candidates, taking all entries of a term is faster than seeking each. */
  private static final int SOUGHT_ROWS_MAX = 8_192;

  /** What each wanted row satisfies. */
  private final List<Part> parts;

  /** Whether even most rows are worth finding, since they need not be tested then. */
  private final boolean findsMost;

  /** The most entries of a term that a reader who only counts rows waits for. */
  private final long countedMax;

  /**
   * A query, what storage calls its index, and the {@link TermCondition#proof} it is needed for.
   */
  private record Part(List<Integer> index, TermQuery query, long proof) {}

  /** A query with its index of one container. */
  private record Asked(Entries entries, TermQuery query, long proof) {}

  /**
   * Candidates.
   *
   * @param rows null for all
   * @param proofs the {@linkplain TermCondition#proof bits} of the conditions that all satisfy
   */
  record Found(@Nullable WantedRows rows, long proofs) {}

  /** One index of one container. */
  @FunctionalInterface
  interface Entries {
    /**
     * The rows of entries; null when they are more than the limit, or not worth finding.
     *
     * @param among other rows may be left out; null for none
     */
    @Nullable WantedRows of(TermQuery.Entry wanted, int limit, @Nullable WantedRows among);
  }

  private TermLookup(List<Part> parts, boolean findsMost, long countedMax) {
    this.countedMax = countedMax;
    this.parts = parts;
    this.findsMost = findsMost;
  }

  /** The lookup of a scan; null if it has no such conditions. */
  static @Nullable TermLookup of(ScanRequest request) {
    List<TermCondition> conditions = request.lookups().terms();
    if (conditions.isEmpty()) {
      return null;
    }
    var parts = new ArrayList<Part>();
    for (TermCondition condition : conditions) {
      List<Integer> index =
          condition.kind().of(request.schema().columns().get(condition.column()).columnId());
      allConjuncts(condition.query())
          .forEach(query -> parts.add(new Part(index, query, condition.proof())));
    }
    int firstRows = request.lookups().firstRows();
    boolean stopsEarly = firstRows > 0 && firstRows < Batch.ROWS_MAX;
    // Few rows may have all of some common terms.
    long counted =
        (long) request.lookups().countedMax() * (parts.size() == 1 ? 1 : TAKEN_A_CANDIDATE);
    return new TermLookup(
        parts,
        !stopsEarly && Each.all(parts, part -> part.proof != 0),
        counted == 0 ? Long.MAX_VALUE : counted);
  }

  private static Stream<TermQuery> allConjuncts(TermQuery query) {
    List<TermQuery> parts = conjuncts(query);
    return parts.size() == 1 ? parts.stream() : parts.stream().flatMap(TermLookup::allConjuncts);
  }

  private static List<TermQuery> conjuncts(TermQuery query) {
    return query instanceof TermQuery.Some(int least, List<TermQuery> queries)
            && least == queries.size()
            && least > 1
        ? queries
        : List.of(query);
  }

  /**
   * Narrows the candidates of a container; null stands for all rows.
   *
   * @param indexes gives null for an index that the container lacks
   * @param entriesMax no term with more entries is worth reading
   */
  Found narrowed(
      @Nullable WantedRows before,
      Function<List<Integer>, @Nullable Entries> indexes,
      int rowCount,
      long entriesMax) {
    var asked = new ArrayList<Asked>(parts.size());
    var search = new Search();
    long proofs = 0;
    for (Part part : parts) {
      Entries entries = indexes.apply(part.index);
      proofs |= part.proof;
      if (entries == null) {
        search.unproved |= part.proof;
      } else {
        asked.add(new Asked(entries, part.query, part.proof));
      }
    }
    int limit =
        (int)
            Math.min(Math.min(entriesMax, countedMax), findsMost ? rowCount : rowCount / PART + 1);
    WantedRows found = search.inAll(asked, limit, before);
    return found == null || found.count() > limit
        ? new Found(before, 0)
        : new Found(found, proofs & ~search.unproved);
  }

  /** The same for hot rows. */
  Found narrowed(
      @Nullable WantedRows before,
      HotRows rows,
      int rowCount,
      DeleteSet deletes,
      long readTimestamp) {
    var used = new HashSet<HotTerms>();
    Function<List<Integer>, @Nullable Entries> indexes =
        index -> {
          if (rows.column(index.getFirst()) == null) {
            return null;
          }
          HotTerms terms =
              HotIndexes.of(rows).byTerms(index).seenBy(rowCount, deletes, readTimestamp);
          used.add(terms);
          return (wanted, limit, among) -> {
            RoaringBitmap found =
                terms.find(wanted, rowCount, worth(limit, among, TAKEN_A_CANDIDATE));
            return found == null ? null : rowsOf(found);
          };
        };
    Found found = narrowed(before, indexes, rowCount, rowCount);
    WantedRows candidates = found.rows;
    if (candidates != null && deletes.cardinality() > 0) {
      used.forEach(terms -> terms.noteFound(candidates.toArray(), deletes));
    }
    return found;
  }

  private static int worth(int limit, @Nullable WantedRows among, long entriesACandidate) {
    return among == null ? limit : (int) Math.min(limit, among.count() * entriesACandidate);
  }

  private static WantedRows rowsOf(RoaringBitmap rows) {
    return new WantedRows(rows.toArray(), rows.getCardinality());
  }

  /** One search of a container. */
  private static final class Search {
    /** The proofs of the conditions of which a term was left unread. */
    long unproved;

    @Nullable WantedRows inAll(List<Asked> queries, int limit, @Nullable WantedRows among) {
      WantedRows found = among;
      var common = new ArrayList<Asked>();
      int firstLimit = queries.size() == 1 ? limit : Math.min(limit, RARE_ROWS_MAX);
      for (Asked each : queries) {
        long unprovedBefore = unproved;
        WantedRows rows = find(each, firstLimit, found);
        unproved |= rows == null ? each.proof : 0;
        if (limit > firstLimit && (rows == null || unproved != unprovedBefore)) {
          common.add(each);
          unproved = unprovedBefore;
        }
        found = WantedRows.both(found, rows);
      }
      for (Asked each : common) {
        WantedRows rows = find(each, limit, found);
        unproved |= rows == null ? each.proof : 0;
        found = WantedRows.both(found, rows);
      }
      return found;
    }

    /** The rows of a query, of which those that are not among some may be missing. */
    private @Nullable WantedRows find(Asked asked, int limit, @Nullable WantedRows among) {
      if (among != null && among.count() == 0) {
        return among;
      }
      return switch (asked.query) {
        case TermQuery.Entry entry -> asked.entries.of(entry, limit, among);
        case TermQuery.Some(int least, List<TermQuery> queries) -> {
          List<Asked> parts =
              Each.mapped(queries, query -> new Asked(asked.entries, query, asked.proof));
          yield conjuncts(asked.query).size() > 1
              ? inAll(parts, limit, among)
              : inSome(least, parts, limit, among);
        }
      };
    }

    private @Nullable WantedRows inSome(
        int least, List<Asked> queries, int limit, @Nullable WantedRows among) {
      var found = new ArrayList<WantedRows>();
      int missing = least;
      for (Asked each : queries) {
        WantedRows rows = find(each, limit, among);
        if (rows != null) {
          found.add(rows);
        } else if (--missing <= 0) {
          return null;
        }
      }
      return missing <= 0
          ? null
          : missing == 1
              ? WantedRows.any(found)
              : rowsOf(
                  inAtLeast(
                      missing, Each.mapped(found, rows -> RoaringBitmap.bitmapOf(rows.toArray()))));
    }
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

  /** {@link Entries#of} for the file of a segment's index. */
  static @Nullable WantedRows inFile(
      SegmentIndex file,
      List<Integer> index,
      TermQuery.Entry wanted,
      int limit,
      @Nullable WantedRows among) {
    var columns = new ArrayList<ColumnSchema>(List.of(TermIndexWriter.FIRST));
    var ranges = new ArrayList<ColumnRange>();
    ranges.add(new ColumnRange(0, wanted.firstLow(), wanted.firstHigh()));
    if (wanted.lastLow() != Long.MIN_VALUE || wanted.lastHigh() != Long.MAX_VALUE) {
      columns.add(TermIndexWriter.LAST);
      ranges.add(new ColumnRange(1, wanted.lastLow(), wanted.lastHigh()));
    }
    List<BlockPruner> pruners =
        ranges.stream().map(range -> BlockPruner.of(range, TermIndexWriter.FIRST.kind())).toList();
    var entries = new KeyRanges(index, columns, ranges, pruners);
    return among != null
            && among.count() <= SOUGHT_ROWS_MAX
            && ranges.size() == 1
            && wanted.firstLow() == wanted.firstHigh()
        ? file.find(entries, worth(limit, among, PASSED_A_CANDIDATE), among.toArray())
        : file.find(entries, worth(limit, among, TAKEN_A_CANDIDATE), null);
  }
}

package org.orrery.sql.exec.scan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.LongKeys;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;

/**
 * The {@link KeyFilter}s that one reader of a scan applies. The filter that rejects the most rows
 * is tested first, and one that rejects few is tested only now and then. Used by one thread.
 */
final class KeyTests {

  /** After so many blocks all filters are tested once, and put in a new order. */
  private static final int BLOCKS_A_ROUND = 32;

  /** A filter that passes more than this share of the rows costs more than it saves. */
  private static final double PASSING_MAX = 0.8;

  /** So many times are hashed in the time of one search among ranges. */
  private static final int ROWS_A_SEARCH = 32;

  /** Values with parts are costly to hash, so other filters come first. */
  private static final Comparator<Test> ORDER =
      Comparator.<Test, Boolean>comparing(test -> KeptForm.maySuit(test.filter.type()))
          .thenComparingDouble(test -> test.passing);

  private final List<Test> tests = new ArrayList<>();
  private final List<Pair> pairs = new ArrayList<>(0);
  private int blockCount;

  private static final class Test {
    private final KeyFilter filter;

    /** The share of the rows that passed lately. */
    private double passing;

    /** The filter's few times as ranges; made for the first block that they suit. */
    private @Nullable KeyFilter ofTimes;

    /** Null for integers and times. */
    private final @Nullable HashedKeys hashed;

    Test(KeyFilter filter) {
      this.filter = filter;
      this.hashed = filter.isOfLongs() ? null : new HashedKeys(filter);
    }

    /** For a block in which times ascend, a filter that skips the rows between few listed ones. */
    KeyFilter forBlock(ScanCursor block, Batch batch) {
      LongKeys longs = filter.longs();
      if (longs == null || filter.listed() == null || filter.type().category() != 'D') {
        return filter;
      }
      BlockStatistics statistics = block.statistics(filter.column());
      if (statistics == null
          || !(statistics.min() instanceof Long min && statistics.max() instanceof Long max)) {
        return filter;
      }
      if (ofTimes == null) {
        long[] times = longs.values();
        KeySpans spans = KeySpans.union(times.clone(), times.clone(), times.length);
        ofTimes = KeyFilter.within(filter.column(), filter.type(), spans);
      }
      int searchesMax = batch.rowCount() / ROWS_A_SEARCH;
      int searches = requireNonNull(ofTimes.spans()).countWithin(min, max) + 1;
      long[] values = ((LongVector) batch.column(filter.column())).values();
      return searches <= searchesMax
              && searches * stretches(values, batch.rowCount()) <= searchesMax
          ? ofTimes
          : filter;
    }

    /** In how many stretches values ascend, judging by a sample. */
    private static int stretches(long[] values, int count) {
      int stretches = 1;
      for (int i = ROWS_A_SEARCH; i < count; i += ROWS_A_SEARCH) {
        stretches += values[i] < values[i - ROWS_A_SEARCH] || values[i] < values[i - 1] ? 1 : 0;
      }
      return stretches;
    }
  }

  /** The test of two columns by the ranges of each key. */
  private static final class Pair {
    private final SpansByKey spans;
    private final int keyColumn;
    private final int valueColumn;
    private SpansByKey.@Nullable Finder finder;
    private double passing;

    Pair(SpansByKey spans, int keyColumn, int valueColumn) {
      this.spans = spans;
      this.keyColumn = keyColumn;
      this.valueColumn = valueColumn;
    }

    int select(
        ScanCursor block,
        Batch batch,
        ScanFilter.Columns columns,
        int @Nullable [] selection,
        int count,
        int[] target) {
      if (finder == null) {
        finder = spans.new Finder();
      }
      columns.load(keyColumn);
      if (!finder.find(batch.column(keyColumn), selection, count)) {
        return count;
      }
      BlockStatistics statistics = block.statistics(valueColumn);
      if (statistics != null
          && statistics.min() instanceof Long min
          && statistics.max() instanceof Long max
          && !finder.overlap(min, max)) {
        return 0;
      }
      columns.load(valueColumn);
      return finder.select((LongVector) batch.column(valueColumn), selection, target);
    }
  }

  /** The tests of the filters on a scan's columns; null if there is none. */
  static @Nullable KeyTests of(List<KeyFilter> filters, List<SqlType> types) {
    int columnCount = types.size();
    KeyTests all = null;
    for (KeyFilter filter : filters) {
      if (filter.column() < columnCount
          && (filter.isOfLongs() || HashedKeys.suit(filter, types.get(filter.column())))) {
        all = all == null ? new KeyTests() : all;
        all.tests.add(new Test(filter));
      }
      Pair pair = pairOf(filter, filters, columnCount);
      if (pair != null) {
        all = all == null ? new KeyTests() : all;
        all.pairs.add(pair);
      }
    }
    return all;
  }

  /** The pair whose keys a filter is of; null unless both its columns are the scan's. */
  private static @Nullable Pair pairOf(KeyFilter ofKey, List<KeyFilter> filters, int columnCount) {
    SpansByKey.Part part = ofKey.part();
    if (part == null || !part.isOfKey() || ofKey.column() >= columnCount) {
      return null;
    }
    var other = new SpansByKey.Part(part.spans(), false);
    for (KeyFilter filter : filters) {
      if (other.equals(filter.part()) && filter.column() < columnCount) {
        return new Pair(part.spans(), ofKey.column(), filter.column());
      }
    }
    return null;
  }

  /** Whether the statistics of a block say that no row passes. */
  boolean exclude(ScanCursor block) {
    for (Test test : tests) {
      BlockStatistics statistics =
          test.hashed == null ? block.statistics(test.filter.column()) : null;
      if (statistics != null
          && statistics.min() instanceof Long min
          && statistics.max() instanceof Long max
          && !test.filter.mayOverlap(min, max)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Selects rows of a block.
   *
   * @return how many rows remain; when that is all of them, {@code target} may not be written
   */
  int select(
      ScanCursor block,
      Batch batch,
      ScanFilter.Columns columns,
      int @Nullable [] selection,
      int count,
      int[] target) {
    boolean isNewRound = blockCount++ % BLOCKS_A_ROUND == 0;
    if (isNewRound) {
      tests.sort(ORDER);
    }
    int kept = count;
    for (Pair pair : pairs) {
      if (kept > 0 && (isNewRound || pair.passing <= PASSING_MAX) && pair.spans.isWorth(kept)) {
        int passed =
            pair.select(block, batch, columns, kept < count ? target : selection, kept, target);
        pair.passing = (pair.passing + (double) passed / kept) / 2;
        kept = passed;
      }
    }
    for (Test test : tests) {
      HashedKeys hashed = test.hashed;
      if (kept > 0
          && (isNewRound || test.passing <= PASSING_MAX)
          && (hashed == null || hashed.areWorth(kept))) {
        columns.load(test.filter.column());
        boolean isWhole = selection == null && kept == count && blockCount > BLOCKS_A_ROUND;
        KeyFilter filter = isWhole ? test.forBlock(block, batch) : test.filter;
        int[] rows = kept < count ? target : selection;
        int passed =
            hashed == null
                ? filter.select(batch, rows, kept, target)
                : hashed.select(batch, rows, kept, target);
        test.passing = (test.passing + (double) passed / kept) / 2;
        kept = passed;
      }
    }
    return kept;
  }
}

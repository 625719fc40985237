package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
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

  private final List<Test> tests = new ArrayList<>();
  private int blockCount;

  private static final class Test {
    private final KeyFilter filter;

    /** The share of the rows that passed lately. */
    private double passing;

    Test(KeyFilter filter) {
      this.filter = filter;
    }
  }

  /** The tests of the filters of integers and times on a scan's columns; null if there is none. */
  static @Nullable KeyTests of(List<KeyFilter> filters, int columnCount) {
    KeyTests all = null;
    for (KeyFilter filter : filters) {
      if (filter.isTested() && filter.column() < columnCount) {
        all = all == null ? new KeyTests() : all;
        all.tests.add(new Test(filter));
      }
    }
    return all;
  }

  /** Whether the statistics of a block say that no row passes. */
  boolean exclude(ScanCursor block) {
    for (Test test : tests) {
      BlockStatistics statistics = block.statistics(test.filter.column());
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
      Batch batch,
      ScanFilter.Columns columns,
      int @Nullable [] selection,
      int count,
      int[] target) {
    boolean isNewRound = blockCount++ % BLOCKS_A_ROUND == 0;
    if (isNewRound) {
      tests.sort(Comparator.comparingDouble(test -> test.passing));
    }
    int kept = count;
    for (Test test : tests) {
      if (kept > 0 && (isNewRound || test.passing <= PASSING_MAX)) {
        columns.load(test.filter.column());
        int passed = test.filter.select(batch, kept < count ? target : selection, kept, target);
        test.passing = (test.passing + (double) passed / kept) / 2;
        kept = passed;
      }
    }
    return kept;
  }
}

package org.orrery.sql.exec.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor;

/**
 * The rows of a block that a snapshot sees, moved together when a few rows between them are
 * deleted. A loop over a whole vector is several times as fast as a loop over a selection, so a few
 * deletions do not slow a scan down.
 */
final class VisibleRows {

  private static final int RUNS_MAX = 64;

  /** Where the runs begin; empty until a block has gaps. */
  private int[] starts = {};

  private int[] ends = {};

  /** Where each run goes. */
  private int[] targets = {};

  private int runs;
  private boolean isAnyOrder;

  /** Says that rows need not keep their order, so that the last ones can fill the gaps. */
  void inAnyOrder() {
    isAnyOrder = true;
  }

  /** Turns to a block; gives whether {@link #moveTogether} is to see each vector of it, once. */
  boolean areScattered(ScanCursor block) {
    runs = 0;
    int gapCount = block.rowCount() - block.visibleCount();
    int[] gaps = gapCount == 0 || gapCount >= RUNS_MAX ? null : block.gaps();
    if (gaps == null) {
      return false;
    }
    if (starts.length == 0) {
      starts = new int[RUNS_MAX];
      ends = new int[RUNS_MAX];
      targets = new int[RUNS_MAX];
    }
    if (isAnyOrder) {
      fillGaps(gaps, gapCount, block.visibleCount());
    } else {
      closeGaps(gaps, gapCount, block.rowCount());
    }
    return true;
  }

  private void closeGaps(int[] gaps, int gapCount, int rowCount) {
    int start = 0;
    int target = 0;
    for (int i = 0; i <= gapCount; i++) {
      int end = i == gapCount ? rowCount : gaps[i];
      if (end > start) {
        add(start, end, target);
        target += end - start;
      }
      start = end + 1;
    }
  }

  /** Fills the gaps among the first {@code visibleCount} rows with the visible ones behind them. */
  private void fillGaps(int[] gaps, int gapCount, int visibleCount) {
    int row = visibleCount;
    int gapBehind = 0;
    while (gapBehind < gapCount && gaps[gapBehind] < visibleCount) {
      gapBehind++;
    }
    int count = gapBehind;
    for (int i = 0; i < count; i++) {
      while (gapBehind < gapCount && gaps[gapBehind] == row) {
        gapBehind++;
        row++;
      }
      add(row, row + 1, gaps[i]);
      row++;
    }
  }

  private void add(int start, int end, int target) {
    starts[runs] = start;
    ends[runs] = end;
    targets[runs++] = target;
  }

  /** Where ascending rows, which kept their order, were in the block before they were moved. */
  int[] inBlock(int @Nullable [] rows, int count) {
    int[] places = new int[count];
    int run = 0;
    int before = 0;
    for (int i = 0; i < count; i++) {
      int row = rows == null ? i : rows[i];
      while (row - before >= ends[run] - starts[run]) {
        before += ends[run] - starts[run];
        run++;
      }
      places[i] = starts[run] + row - before;
    }
    return places;
  }

  /** What was computed from a column, for the moved rows; null unless they keep their order. */
  @Nullable DerivedValues moved(DerivedValues stored) {
    if (isAnyOrder) {
      return null;
    }
    return new DerivedValues() {
      @Override
      public boolean read(Object formula, int @Nullable [] selection, int count, Vector target) {
        boolean isKnown = stored.read(formula, inBlock(selection, count), count, target);
        if (isKnown) {
          moveTogether(target);
        }
        return isKnown;
      }

      @Override
      public void keep(Object formula, int @Nullable [] selection, int count, Vector results) {
        int[] places = inBlock(selection, count);
        Vector spread = Vector.allocate(results.kind(), Batch.ROWS_MAX);
        for (int i = 0; i < count; i++) {
          spread.copyFrom(results, selection == null ? i : selection[i], places[i]);
        }
        stored.keep(formula, places, count, spread);
      }
    };
  }

  /** Makes the visible rows the first ones. */
  void moveTogether(Vector vector) {
    for (int run = 0; run < runs; run++) {
      if (starts[run] != targets[run]) {
        vector.moveDown(starts[run], targets[run], ends[run] - starts[run]);
      }
    }
  }
}

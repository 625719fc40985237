package org.orrery.sql.exec.window;

import org.orrery.base.error.Invariant;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.WindowFunction;

/** The window functions that tell a row's place in its partition. */
final class WindowRanks implements WindowEvaluator {
  private final WindowFunction function;
  private final WindowRows rows;
  private long denseRank;

  WindowRanks(WindowFunction function, WindowRows rows) {
    this.function = function;
    this.rows = rows;
  }

  @Override
  public void evaluate(Vector target) {
    switch (function) {
      case ROW_NUMBER -> rowNumbers(((LongVector) target).values());
      case RANK -> ranks(((LongVector) target).values());
      case DENSE_RANK -> denseRanks(((LongVector) target).values());
      case PERCENT_RANK -> shares(rows.peerStarts(), 1, ((DoubleVector) target).values());
      case CUME_DIST -> shares(rows.peerEnds(), 0, ((DoubleVector) target).values());
      case NTILE, LAG, LEAD, FIRST_VALUE, LAST_VALUE, NTH_VALUE ->
          throw Invariant.broken(function + " reads arguments");
    }
  }

  private void rowNumbers(long[] target) {
    int[] starts = rows.partitionStarts();
    for (int i = 0; i < rows.count(); i++) {
      target[i] = rows.first() + i - starts[i] + 1L;
    }
  }

  private void ranks(long[] target) {
    int[] starts = rows.partitionStarts();
    int[] peers = rows.peerStarts();
    for (int i = 0; i < rows.count(); i++) {
      target[i] = peers[i] - starts[i] + 1L;
    }
  }

  private void denseRanks(long[] target) {
    int[] starts = rows.partitionStarts();
    int[] peers = rows.peerStarts();
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.first() + i;
      denseRank = starts[i] == row ? 1 : denseRank + (peers[i] == row ? 1 : 0);
      target[i] = denseRank;
    }
  }

  /** The rows before a border, divided by the partition's rows less some. */
  private void shares(int[] borders, int leftOut, double[] target) {
    int[] starts = rows.partitionStarts();
    int[] ends = rows.partitionEnds();
    for (int i = 0; i < rows.count(); i++) {
      double before = borders[i] - starts[i];
      target[i] = before / Math.max(1, ends[i] - starts[i] - leftOut);
    }
  }
}

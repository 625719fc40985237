package org.orrery.sql.exec.sort;

import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.VectorCopy;

/** Sorted runs in files as one. Among equal rows, the earlier run's rows come first. */
final class MergedRuns {

  private final List<SqlType> types;
  private final RowOrder order;
  private final PriorityQueue<Run> runs;

  /** The run that gave the last rows. */
  private int lastNumber = -1;

  MergedRuns(List<SpillFile> files, RowOrder order) {
    this.order = order;
    types = files.getFirst().types();
    runs = new PriorityQueue<>(files.size(), (a, b) -> compare(a, a.row, b));
    for (int i = 0; i < files.size(); i++) {
      var run = new Run(i, files.get(i).reader());
      if (run.advance(0)) {
        runs.add(run);
      }
    }
  }

  private int compare(Run run, int row, Run other) {
    int compared = order.compare(run.columns, row, other.columns, other.row);
    return compared != 0 ? compared : Integer.compare(run.number, other.number);
  }

  /** Where the merge is in a run. */
  private static final class Run {
    private final int number;
    private final SpillFile.Reader reader;
    private Vector[] columns = new Vector[0];
    private int rowCount;
    private int row;

    Run(int number, SpillFile.Reader reader) {
      this.number = number;
      this.reader = reader;
    }

    boolean advance(int count) {
      row += count;
      if (row < rowCount) {
        return true;
      }
      Batch batch = reader.next();
      if (batch == null) {
        return false;
      }
      columns = batch.columns();
      rowCount = batch.rowCount();
      row = 0;
      return true;
    }
  }

  /** The next rows, at most so many; null at the end. */
  @Nullable Batch next(int rowsMax) {
    if (runs.isEmpty()) {
      return null;
    }
    Vector[] target = VectorCopy.allocate(types, rowsMax);
    int count = 0;
    while (count < rowsMax) {
      Run first = runs.poll();
      if (first == null) {
        break;
      }
      // Runs that take turns row by row are spared the search.
      int length = first.number == lastNumber ? leadingRows(first, rowsMax - count) : 1;
      lastNumber = first.number;
      for (int column = 0; column < target.length; column++) {
        if (length == 1) {
          target[column].copyFrom(first.columns[column], first.row, count);
        } else {
          VectorCopy.gather(first.columns[column], null, first.row, length, target[column], count);
        }
      }
      count += length;
      if (first.advance(length)) {
        runs.add(first);
      }
    }
    return new Batch(target, count);
  }

  /**
   * How many of the first run's rows come before those of all others; searched in growing steps.
   */
  private int leadingRows(Run first, int countMax) {
    Run second = runs.peek();
    int low = 1;
    int high = Math.min(countMax, first.rowCount - first.row);
    while (second != null && low < high) {
      int at = low + Math.min(low - 1, (high - low) / 2);
      if (compare(first, first.row + at, second) < 0) {
        low = at + 1;
      } else {
        high = at;
      }
    }
    return high;
  }
}

package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;

/**
 * Sorted runs in files as one. Among equal rows, the earlier run's rows come first.
 *
 * <p>Each run has a batch in memory. No unread row comes before the end of the batch that ends
 * first, so all rows up to there are taken together. Sorting these by their ranks costs less than
 * comparing them one by one.
 */
final class MergedRuns {
  /** Rows are taken until they are so many, or have so many bytes, and then sorted. */
  private static final int ROUND_ROWS = 4 * Batch.ROWS_MAX;

  private static final int ROUND_BYTES = 256 << 10;

  private final List<SqlType> types;
  private final RowOrder order;
  private final ExecutionContext context;

  /** The runs that have rows left, in their order. */
  private final List<Run> runs = new ArrayList<>();

  private @Nullable SortedRows round;

  /** Where the merge is in a run. */
  private static final class Run {
    private final SpillFile.Reader reader;
    private Batch batch;
    private int row;

    Run(SpillFile.Reader reader, Batch first) {
      this.reader = reader;
      this.batch = first;
    }

    /** Reads on if the batch is used up; false at the end. */
    boolean hasRows() {
      if (row < batch.size()) {
        return true;
      }
      Batch next = reader.next();
      if (next == null) {
        return false;
      }
      batch = next;
      row = 0;
      return true;
    }
  }

  MergedRuns(List<SpillFile> files, RowOrder order, ExecutionContext context) {
    this.types = files.getFirst().types();
    this.order = order;
    this.context = context;
    for (SpillFile file : files) {
      SpillFile.Reader reader = file.reader();
      Batch first = reader.next();
      if (first != null) {
        runs.add(new Run(reader, first));
      }
    }
  }

  /** The next rows, at most so many; null at the end. */
  @Nullable Batch next(int rowsMax) {
    Batch batch = round == null ? null : round.next(rowsMax);
    if (batch != null || runs.isEmpty()) {
      return batch;
    }
    round = null;
    var rows = new RowStore(types);
    boolean isSorted = true;
    while (!runs.isEmpty() && rows.rowCount() < ROUND_ROWS && rows.retainedBytes() < ROUND_BYTES) {
      isSorted &= take(rows) == 1;
      runs.removeIf(run -> !run.hasRows());
    }
    round =
        isSorted
            ? new SortedRows(rows, IntStream.range(0, rows.rowCount()).toArray())
            : SortedRows.sort(rows, order, context);
    return round.next(rowsMax);
  }

  /** Takes the rows up to the end of the batch that ends first; returns how many runs gave some. */
  private int take(RowStore target) {
    int first = 0;
    for (int i = 1; i < runs.size(); i++) {
      Batch batch = runs.get(i).batch;
      first = compareWithEnd(batch, batch.size() - 1, runs.get(first).batch) < 0 ? i : first;
    }
    Batch bound = runs.get(first).batch;
    int givers = 0;
    for (int i = 0; i < runs.size(); i++) {
      Run run = runs.get(i);
      int end = i == first ? bound.size() : endBefore(run, bound, i < first);
      if (end > run.row) {
        target.append(run.batch, run.row, end - run.row);
        run.row = end;
        givers++;
      }
    }
    return givers;
  }

  private int compareWithEnd(Batch batch, int row, Batch other) {
    return order.compare(batch.columns(), row, other.columns(), other.size() - 1);
  }

  /** A run's first row that comes after the last of a batch; searched in growing steps. */
  private int endBefore(Run run, Batch bound, boolean takesEqual) {
    int low = run.row;
    int high = run.batch.size();
    while (low < high) {
      int at = low + Math.min(low - run.row, (high - low) / 2);
      if (compareWithEnd(run.batch, at, bound) < (takesEqual ? 1 : 0)) {
        low = at + 1;
      } else {
        high = at;
      }
    }
    return low;
  }
}

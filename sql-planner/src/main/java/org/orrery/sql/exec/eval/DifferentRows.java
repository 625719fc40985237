package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.KeyRuns;

/**
 * Leaves out rows that repeat an earlier row of their batch, as far as runs and dictionaries show
 * that. So the keys of all rows' tags are listed once for each different set of tags. One thread.
 */
public final class DifferentRows {
  private final KeyRuns runs = new KeyRuns();
  private final CodedCalls codes = new CodedCalls();

  /** A view of a batch, valid until the next call; null for null. */
  public @Nullable Batch of(@Nullable Batch rows) {
    if (rows == null || Arrays.asList(rows.columns()).contains(null)) {
      return rows;
    }
    int[] selection = rows.selection();
    if (runs.findLong(rows.columns(), selection, rows.size())) {
      return rows.at(runs.firstRows(selection), runs.count());
    }
    List<Vector> varying =
        Each.kept(
            Arrays.asList(rows.columns()), column -> !Runs.isOne(column, selection, rows.size()));
    if (varying.size() == 1
        && varying.getFirst() instanceof BytesVector strings
        && !strings.mayHaveNulls()
        && CodedCalls.isWorth(strings, rows.size())) {
      int count = codes.choose(strings, selection, rows.size());
      return rows.at(codes.chosen(), count);
    }
    return rows;
  }
}

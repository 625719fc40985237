package org.orrery.sql.exec.stream;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Lets a LATERAL or a function that gives rows run once for a long run of equal arguments, as a
 * device's tags are beside its readings. It gets the run's first row. The whole run then comes once
 * for each row that it makes, so the reader must need no order.
 */
public final class RunsInTurn {
  private final Operator input;
  private final Supplier<@Nullable Shape> asked;
  private final KeyRuns runs = new KeyRuns();
  private @Nullable Shape shape;
  private boolean hasAsked;

  /** The input's batch, if it has long runs; else null. */
  private @Nullable Batch batch;

  private int run;

  /** What was made of the current run's first row, and the next of these rows. */
  private @Nullable Batch made;

  private int madeIndex;
  private Vector[] added = {};
  private int[] positions = {};

  /**
   * What an operator does with its input.
   *
   * @param arguments the columns that its rows follow from
   * @param width how many columns of the input it passes on
   * @param types of all columns that it gives
   */
  public record Shape(List<Integer> arguments, int width, List<SqlType> types) {}

  /** {@code asked} is called for the first large batch; null says that each row needs its run. */
  public RunsInTurn(Operator input, Supplier<@Nullable Shape> asked) {
    this.input = input;
    this.asked = asked;
  }

  /** The operator's next input. It must have passed on all that it has made of the last one. */
  public @Nullable Batch nextInput() {
    if (batch == null || ++run == runs.count()) {
      Batch next = input.next();
      batch = next != null && hasLongRuns(next) ? next : null;
      run = 0;
      if (batch == null) {
        return next;
      }
    }
    return batch.range(runs.starts()[run], runs.starts()[run] + 1);
  }

  private boolean hasLongRuns(Batch rows) {
    if (rows.size() < KeyRuns.COSTLY_RUN_ROWS || rows.rowCount() > Batch.ROWS_MAX) {
      return false;
    }
    shape = hasAsked ? shape : asked.get();
    hasAsked = true;
    return shape != null
        && runs.findVeryLong(rows.columns(shape.arguments()), rows.selection(), rows.size());
  }

  /** The next batch for the reader, of those that the operator gives. */
  public @Nullable Batch next(Supplier<@Nullable Batch> operator) {
    if (made == null || madeIndex == made.size()) {
      made = operator.get();
      madeIndex = 0;
    }
    Batch rows = made;
    if (rows == null || batch == null || shape == null) {
      made = null;
      return rows;
    }
    return beside(batch, shape, rows, rows.position(madeIndex++));
  }

  /** The current run, with the further columns of one row. */
  private Batch beside(Batch rows, Shape of, Batch source, int position) {
    int from = runs.starts()[run];
    int count = runs.starts()[run + 1] - from;
    if (positions.length == 0) {
      added =
          VectorCopy.allocate(of.types().subList(of.width(), of.types().size()), Batch.ROWS_MAX);
      positions = new int[Batch.ROWS_MAX];
    }
    // The reader may narrow the selection in place.
    RangeKernels.select(rows.selection(), from, from + count, positions, 0);
    Vector[] columns = Arrays.copyOf(rows.columns(), of.types().size());
    for (int i = 0; i < added.length; i++) {
      added[i].clear();
      added[i].copyFrom(source.column(of.width() + i), position, positions[0]);
      VectorCopy.spread(added[i], positions, 1, positions[count - 1] + 1);
      columns[of.width() + i] = added[i];
    }
    var output = new Batch(columns, rows.rowCount());
    output.select(count == rows.rowCount() ? null : positions, count);
    return output;
  }
}

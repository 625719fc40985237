package org.orrery.sql.exec.sort;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** Sorts all input rows with a {@link RowSorter}. */
public final class SortOperator implements Operator {
  /** Most rows that {@code TopOperator} is used for. */
  public static final long TOP_ROWS_MAX = 100_000;

  /** Null once it is read; any thread may then close the sort. */
  private @Nullable Operator input;

  private final ExecutionContext context;
  private final RowSorter rows;

  public SortOperator(Operator input, PhysicalPlan.Sort sort, ExecutionContext context) {
    this.input = input;
    this.context = context;
    this.rows = new RowSorter(sort.types(), sort.keys(), context);
  }

  @Override
  public @Nullable Batch next() {
    if (input != null) {
      var _ = inMemory();
    }
    return rows.next();
  }

  /** Sorts all rows, before the first is asked for; null when they did not fit into memory. */
  public @Nullable SortedRows inMemory() {
    Operator all = Objects.requireNonNull(input);
    for (Batch batch = all.next(); batch != null; batch = all.next()) {
      context.checkCancelled();
      rows.add(batch);
    }
    all.close();
    input = null;
    return rows.finish();
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
    }
    rows.close();
  }
}

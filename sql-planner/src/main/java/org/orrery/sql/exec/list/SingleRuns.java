package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;

/**
 * A part of a subquery that runs for one {@linkplain OuterSlice owner} after the other, such as the
 * scan of a range of time. The joins and subqueries above it still run once for all.
 */
final class SingleRuns implements Operator {

  private final PhysicalPlan plan;
  private final Supplier<Operator> start;
  private final IntToLongFunction rowsMax;
  private final OuterSlice slice;
  private final ExecutionContext context;
  private @Nullable Operator lastRun;
  private @Nullable RowStore rows;
  private long[] owners = new long[0];
  private int givenCount;

  /**
   * Runs of a plan.
   *
   * @param start makes its operators
   * @param rowsMax how many rows an owner wants at most; with 0 it gets no run
   */
  SingleRuns(
      PhysicalPlan plan,
      Supplier<Operator> start,
      IntToLongFunction rowsMax,
      ListOperators operators) {
    this.plan = plan;
    this.start = start;
    this.rowsMax = rowsMax;
    this.slice = operators.slice();
    this.context = operators.factory().context();
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Outer outer) {
            var _ = slice.provide(outer);
          }
        });
  }

  @Override
  public @Nullable Batch next() {
    rows = rows == null ? readAll() : rows;
    int count = Math.min(Batch.ROWS_MAX, rows.rowCount() - givenCount);
    if (count == 0) {
      return null;
    }
    var columns = new Vector[1 + rows.types().size()];
    columns[0] = new LongVector(Arrays.copyOfRange(owners, givenCount, givenCount + count));
    System.arraycopy(rows.pageOf(givenCount), 0, columns, 1, columns.length - 1);
    givenCount += count;
    return new Batch(columns, count);
  }

  private RowStore readAll() {
    var all = new RowStore(plan.types());
    try {
      for (int owner = 0; owner < slice.size(); owner++) {
        long wanted = rowsMax.applyAsLong(owner);
        if (wanted > 0) {
          read(owner, wanted, all);
        }
      }
    } finally {
      slice.leave(context);
    }
    return all;
  }

  private void read(int owner, long wanted, RowStore all) {
    context.checkCancelled();
    slice.bind(owner, context);
    int first = all.rowCount();
    long scannedBefore = context.scannedRows();
    lastRun =
        lastRun != null && context.reruns(plan).mayRewind() && lastRun.rewind()
            ? lastRun
            : start.get();
    try (Operator run = lastRun) {
      long left = wanted;
      for (Batch batch = run.next(); batch != null; batch = left > 0 ? run.next() : null) {
        int count = (int) Math.min(left, batch.size());
        all.append(batch, 0, count);
        left -= count;
        slice.made(count);
        slice.holds(all.retainedBytes());
      }
    }
    // A single run of the whole subquery might have ended such a scan early.
    slice.searched(
        plan instanceof PhysicalPlan.TableScan ? context.scannedRows() - scannedBefore : 0);
    owners = owners.length < all.rowCount() ? Arrays.copyOf(owners, 2 * all.rowCount()) : owners;
    Arrays.fill(owners, first, all.rowCount(), owner);
  }

  @Override
  public boolean rewind() {
    rows = null;
    givenCount = 0;
    return true;
  }

  @Override
  public void close() {
    rows = null;
  }
}

package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;

/** Reads the last round of a recursive union, or the kept rows of a query or write in WITH. */
public final class WorkTableOperator implements Operator {

  private final PhysicalPlan.WorkTable table;
  private final ExecutionContext context;
  private RowStore.@Nullable Reader reader;

  public WorkTableOperator(PhysicalPlan.WorkTable table, ExecutionContext context) {
    this.table = table;
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    if (reader == null) {
      RowStore rows = context.stored(table.number());
      if (rows == null) {
        throw Invariant.broken("work table is read before it has rows");
      }
      reader = rows.reader();
    }
    return reader.next();
  }

  @Override
  public boolean rewind() {
    reader = null;
    return true;
  }

  @Override
  public void close() {}
}

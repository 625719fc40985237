package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Reads its input to the end before it gives the first row. Functions that write get rows this way:
 * a scan would see what they have written.
 */
public final class KeptInputOperator implements Operator {

  private final Operators factory;
  private final PhysicalPlan input;
  private final QueryMemory.Share memory;
  private @Nullable RowStore rows;
  private RowStore.@Nullable Reader reader;

  public KeptInputOperator(PhysicalPlan input, Operators factory) {
    this.factory = factory;
    this.input = input;
    this.memory = factory.context().memory().share("The input of functions");
  }

  @Override
  public @Nullable Batch next() {
    RowStore.Reader from = reader;
    if (from == null) {
      RowStore kept = SpoolOperator.readAll(factory, input, memory);
      rows = kept;
      from = kept.reader();
      reader = from;
    }
    return from.next();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    memory.close();
  }
}

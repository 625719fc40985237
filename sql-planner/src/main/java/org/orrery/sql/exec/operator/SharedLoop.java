package org.orrery.sql.exec.operator;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.spool.SpoolOperator;

/**
 * The right rows of a nested loop whose left rows several readers share, as in a join of a large
 * table with ranges or with one row of statistics. The first reader computes them.
 */
final class SharedLoop implements AutoCloseable {
  /** Each reader may make an index of the rows, so they must be few. */
  private static final long BYTES_MAX = 8L << 20;

  private final PhysicalPlan.NestedLoop join;
  private final OperatorFactory factory;
  private final QueryMemory.Share memory;
  private @Nullable RowStore rows;
  private boolean isOwned;

  SharedLoop(PhysicalPlan.NestedLoop join, OperatorFactory factory) {
    this.join = join;
    this.factory = factory;
    this.memory = factory.context().memory().share("A nested loop");
  }

  /** Whether a loop may be worth sharing. */
  static boolean suits(PhysicalPlan.NestedLoop join, OperatorFactory factory) {
    return join.correlation() < 0
        && !join.kind().keepsRight()
        && SharedInput.isOverLargeScan(join, factory)
        && !Plans.hasEffects(join);
  }

  /** All right rows. */
  RowStore rows() {
    if (rows == null) {
      RowStore kept = factory.builds().rightRows(join);
      isOwned = kept == null;
      rows = kept != null ? kept : SpoolOperator.readAll(factory, join.right(), memory);
    }
    return rows;
  }

  /** Whether further readers may use the rows now. */
  boolean isReady() {
    return rows != null && !rows.isFiled() && rows.retainedBytes() <= BYTES_MAX;
  }

  @Override
  public void close() {
    if (rows != null && isOwned) {
      rows.close();
    }
    memory.close();
  }
}

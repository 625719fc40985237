package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.ProjectOperator;

/**
 * The rows of a hash join with few right rows, found by look-ups. All are read before the first is
 * given, so that the hash join can still take over: it is faster where the partners are many.
 */
final class LookedUpPairs implements AutoCloseable {
  private final RowStore rows;
  private final QueryMemory.Share memory;
  private final FewOuterRows.Paired few;
  private final OperatorFactory factory;

  LookedUpPairs(FewOuterRows.Paired few, OperatorFactory factory) {
    this.few = few;
    this.factory = factory;
    this.rows = new RowStore(few.loop().types());
    this.memory = factory.context().memory().share("A hash join");
  }

  /** Looks up the partners of the right rows; false when the hash join has to find them. */
  boolean read(RowStore right) {
    try (var loop = new NestedLoopOperator(few.loop(), factory, new StoredRowsOperator(right))) {
      for (Batch batch = loop.next(); batch != null; batch = loop.next()) {
        rows.append(batch);
        if (rows.rowCount() > few.pairsMax() || memory.isLarge(rows.retainedBytes())) {
          return false;
        }
      }
    } catch (OrreryException e) {
      // The hash join fails too if it gets as far as that value.
      if (ValueErrors.isOfValue(e)) {
        return false;
      }
      throw e;
    }
    memory.set(rows.retainedBytes());
    return true;
  }

  /** The pairs that were read, with the columns of the hash join. */
  Operator start() {
    PhysicalPlan.NestedLoop loop = few.loop();
    List<Expr> columns = new ArrayList<>();
    loop.types().forEach(type -> columns.add(new Expr.Input(columns.size(), type)));
    Collections.rotate(columns, loop.right().types().size());
    return new ProjectOperator(new StoredRowsOperator(rows), columns, factory.expressions());
  }

  @Override
  public void close() {
    memory.close();
  }
}

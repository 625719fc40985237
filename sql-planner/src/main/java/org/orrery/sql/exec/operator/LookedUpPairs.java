package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.ProjectOperator;

/**
 * The rows of a hash join with few outer rows, found by look-ups. All are read before the first is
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

  /**
   * Looks up the partners of a join's left rows if these are few. They are read for that only if
   * this costs less than to read the right table, since the hash join would read them again.
   */
  boolean readForLeft(PhysicalPlan.HashJoin join, List<KeyFilter> filters) {
    if (!(join.right() instanceof PhysicalPlan.TableScan right)) {
      return false;
    }
    long rightRows = (long) factory.context().access().rowsEstimate(right.table().storageId());
    FewRows cheap = FewRows.counted(factory).or(scan -> factory.findsAtMost(scan, rightRows));
    if (!cheap.of(join.left(), filters)) {
      return false;
    }
    var outer = new RowStore(join.left().types());
    try (Operator input = SharedInput.alone(join.left(), factory, filters)) {
      return collect(input, outer, few.rowsMax()) && read(outer);
    }
  }

  /** Looks up the partners of the outer rows; false when the hash join has to find them. */
  boolean read(RowStore outer) {
    try (var loop = new NestedLoopOperator(few.loop(), factory, new StoredRowsOperator(outer))) {
      if (!collect(loop, rows, few.pairsMax())) {
        return false;
      }
    }
    memory.set(rows.retainedBytes());
    return true;
  }

  /** Reads all rows of an input; false when they are too many, or one of them fails. */
  private boolean collect(Operator input, RowStore rows, long rowsMax) {
    try {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        rows.append(batch);
        if (rows.rowCount() > rowsMax || memory.isLarge(rows.retainedBytes())) {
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
    return true;
  }

  /** The pairs that were read, with the columns of the hash join. */
  Operator start() {
    PhysicalPlan.NestedLoop loop = few.loop();
    List<Expr> columns = new ArrayList<>();
    loop.types().forEach(type -> columns.add(new Expr.Input(columns.size(), type)));
    Collections.rotate(columns, few.isOfLeft() ? 0 : loop.right().types().size());
    return new ProjectOperator(new StoredRowsOperator(rows), columns, factory.expressions());
  }

  @Override
  public void close() {
    memory.close();
  }
}

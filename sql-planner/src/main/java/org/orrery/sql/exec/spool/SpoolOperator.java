package org.orrery.sql.exec.spool;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/** Reads a result that is computed once per execution, by whichever reader comes first. */
public final class SpoolOperator implements Operator {

  private final PhysicalPlan.Spool spool;
  private final Operators factory;
  private RowStore.@Nullable Reader reader;

  public SpoolOperator(PhysicalPlan.Spool spool, Operators factory) {
    this.spool = spool;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    if (reader == null) {
      reader = rows().reader();
    }
    return reader.next();
  }

  private RowStore rows() {
    ExecutionContext context = factory.context();
    RowStore stored = context.stored(spool.number());
    if (stored == null) {
      // Other readers of the spool may come later, so the rows last as long as the execution.
      QueryMemory.Share memory = context.memory().share("A common table");
      stored = readAll(factory, spool.input(), memory);
      context.store(spool, stored, memory);
    }
    return stored;
  }

  /**
   * Runs a plan to its end and keeps its rows, which {@code memory} is told of: in a file once it
   * is short. The caller closes them.
   */
  public static RowStore readAll(Operators factory, PhysicalPlan plan, QueryMemory.Share memory) {
    try (Operator operator = factory.create(plan)) {
      return readAll(factory.context(), operator, plan.types(), memory);
    }
  }

  /** Runs an operator to its end and keeps its rows, like the above. */
  public static RowStore readAll(
      ExecutionContext context, Operator operator, List<SqlType> types, QueryMemory.Share memory) {
    var rows = RowStore.forJumps(types);
    try {
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        context.checkCancelled();
        rows.append(batch);
        memory.hold(rows);
      }
      return rows;
    } catch (RuntimeException e) {
      rows.close();
      memory.close();
      throw e;
    }
  }

  @Override
  public void close() {}
}

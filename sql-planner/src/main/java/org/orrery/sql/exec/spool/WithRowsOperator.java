package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;

/** Computes a WITH query for the present outer row, then runs the plan that reads its rows. */
public final class WithRowsOperator implements Operator {

  private final PhysicalPlan.WithRows plan;
  private final Operators factory;
  private @Nullable Operator input;

  public WithRowsOperator(PhysicalPlan.WithRows plan, Operators factory) {
    this.plan = plan;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    if (input == null) {
      ExecutionContext context = factory.context();
      QueryMemory.Share memory = context.memory().share("A common table");
      context.store(
          plan.number(), SpoolOperator.readAll(factory, plan.definition(), memory), memory);
      input = factory.create(plan.input());
    }
    return input.next();
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
    }
  }
}

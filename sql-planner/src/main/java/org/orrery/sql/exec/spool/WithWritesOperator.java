package org.orrery.sql.exec.spool;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.storage.api.ConcurrentChange;

/**
 * Runs a statement with writes in WITH, each of them once and to its end. As in PostgreSQL, a write
 * runs before whatever reads its rows; the others run after the main statement, the last one first.
 */
public final class WithWritesOperator implements Operator {

  private final PhysicalPlan.WithWrites plan;
  private final Operators factory;
  private @Nullable Operator input;

  /** Numbers of the writes that have begun. */
  private final BitSet begun = new BitSet();

  /** 0 before the first row. */
  private int savepoint;

  public WithWritesOperator(PhysicalPlan.WithWrites plan, Operators factory) {
    this.plan = plan;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    return input != null ? input.next() : plan.isInTurn() ? firstInTurn() : first();
  }

  /** The first rows, which there are only once all parts have written. */
  private @Nullable Batch first() {
    ExecutionContext context = factory.context();
    savepoint = context.transaction().savepoint();
    context.beginWrites(savepoint, context.restarts() == null ? null : leading());
    try (StatementTriggers triggers =
        context.session(StatementTriggers.Source.class).open(context)) {
      runRead(plan.input());
      Operator main = factory.create(plan.input());
      input = main;
      Batch batch = main.next();
      plan.writes().reversed().forEach(this::run);
      triggers.finish(context::endWrites);
      return batch;
    } catch (OrreryException e) {
      throw undone(e);
    }
  }

  /** The only write that takes no rows from another; null if there are several. */
  private @Nullable PhysicalPlan leading() {
    var writes = new ArrayList<PhysicalPlan>();
    Plans.visit(
        plan,
        node -> {
          if (node instanceof Modify write && Plans.isClosed(write)) {
            writes.add(write);
          }
        });
    return writes.size() == 1 ? writes.getFirst() : null;
  }

  private @Nullable Batch firstInTurn() {
    ExecutionContext context = factory.context();
    savepoint = context.transaction().savepoint();
    var results = new HashSet<Integer>();
    try {
      for (PhysicalPlan.WithWrites.Write write : plan.writes()) {
        run(write);
        results.add(write.number());
        context.nextStatement(results);
      }
    } catch (OrreryException e) {
      throw undone(e);
    }
    input = factory.create(plan.input());
    return input.next();
  }

  /** After a concurrent change the statement may run again, but only if nothing was written. */
  private OrreryException undone(OrreryException error) {
    if (error.getCause() instanceof ConcurrentChange) {
      factory.context().undo(savepoint);
    }
    return error;
  }

  /** Runs the writes whose rows a plan reads. */
  private void runRead(PhysicalPlan reader) {
    Plans.visit(
        reader,
        node -> {
          if (node instanceof PhysicalPlan.WorkTable table) {
            plan.writes().stream()
                .filter(each -> each.number() == table.number())
                .forEach(this::run);
          }
        });
  }

  private void run(PhysicalPlan.WithWrites.Write write) {
    if (!begun.get(write.number())) {
      begun.set(write.number());
      runRead(write.plan());
      ExecutionContext context = factory.context();
      QueryMemory.Share memory = context.memory().share("RETURNING");
      context.store(write.number(), SpoolOperator.readAll(factory, write.plan(), memory), memory);
    }
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
    }
    if (savepoint > 0) {
      factory.context().transaction().release(savepoint);
    }
  }
}

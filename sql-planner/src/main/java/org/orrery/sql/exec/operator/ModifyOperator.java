package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.group.DistinctOnOperator;
import org.orrery.sql.exec.join.KeyJoin;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.write.BatchViews;
import org.orrery.sql.exec.write.KeptRows;
import org.orrery.sql.exec.write.UntouchedRows;
import org.orrery.sql.exec.write.Write;

/**
 * Reads the input of INSERT, UPDATE, DELETE or MERGE and hands it to a {@link Write}. A statement
 * must not meet its own rows, so all but an INSERT that reads other tables read to the end first.
 */
final class ModifyOperator implements Operator {

  private final Modify plan;
  private final OperatorFactory factory;
  private final ExecutionContext context;
  private final Write write;
  private final UntouchedRows untouched;
  private RowStore.@Nullable Reader result;

  ModifyOperator(Modify plan, OperatorFactory factory) {
    this.plan = plan;
    this.factory = factory;
    this.context = factory.context();
    this.write = new Write(plan, context, factory.expressions());
    this.untouched = new UntouchedRows(write);
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      result = write.run(this::feed).reader();
      write.reportAppended(false);
    }
    return result.next();
  }

  private void feed() {
    if (write.isRowByRow() && write.takesWholeSets()) {
      drain(SingleRowsOperator.bySets(plan.input(), factory), write::write);
    } else if (write.isRowByRow()) {
      drain(
          once(SingleRowsOperator.of(plan.input(), factory)),
          rows -> {
            for (int i = 0; i < rows.size(); i++) {
              Batch row = rows.rowCount() == 1 ? rows : BatchViews.single(rows, rows.position(i));
              write.write(untouched.of(row));
            }
          });
      untouched.finish();
    } else if (plan.kind() == Modify.Kind.INSERT && !plan.traits().readsTarget()) {
      drain(
          isStepwise()
              ? SingleRowsOperator.of(plan.input(), factory)
              : factory.create(plan.input()),
          rows -> {
            int count = rows.size();
            write.write(rows);
            context.inserted(count);
          });
    } else {
      try (QueryMemory.Share memory = context.memory().share("A write");
          var rows = new KeptRows(context.memory(), memory, plan.input().types())) {
        keep(rows);
        untouched.finish();
        rows.finish();
        write.write(rows);
      }
    }
  }

  /** Whether a few listed rows draw from sequences, which rows behind a bad one must not do. */
  private boolean isStepwise() {
    return plan.input() instanceof PhysicalPlan.Values(var rows)
        && rows.size() > 1
        && rows.size() <= Write.FEW_ROWS
        && !Plans.isRepeatable(plan.input());
  }

  /** Reads the input; a scan by several threads, unless RETURNING shows the order of its rows. */
  private void keep(KeptRows rows) {
    if (KeyJoin.isLookUp(plan.input())) {
      drain(once(factory.create(plan.input())), batch -> rows.append(untouched.of(batch)));
      return;
    }
    boolean isDivisible =
        plan.kind() != Modify.Kind.INSERT
            && plan.returning() == null
            && !untouched.areClaimed()
            && !context.hasSeveralWrites()
            && plan.traits().givesRowsOnce();
    var lock = new ReentrantLock();
    ParallelParts.read(
        plan.input(),
        factory,
        List.of(),
        isDivisible,
        input -> {
          drain(
              once(input),
              batch -> {
                lock.lock();
                try {
                  rows.append(untouched.of(batch));
                } finally {
                  lock.unlock();
                }
              });
          return true;
        });
  }

  /** A join may give a stored row several times; UPDATE and DELETE take the first. */
  private Operator once(Operator input) {
    if (plan.kind() == Modify.Kind.INSERT
        || plan.kind() == Modify.Kind.MERGE
        || plan.target().isWrittenByTriggers()
        || plan.traits().givesRowsOnce()) {
      return input;
    }
    int width = plan.target().columnTypes().size();
    List<Integer> name = List.of(width + Modify.CHUNK_AT, width + Modify.ROW_AT);
    return new DistinctOnOperator(input, new PhysicalPlan.DistinctOn(plan.input(), name), context);
  }

  private void drain(Operator input, Consumer<Batch> consumer) {
    try (input) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        context.checkCancelled();
        consumer.accept(batch);
      }
    }
  }

  @Override
  public void close() {
    write.close();
  }
}

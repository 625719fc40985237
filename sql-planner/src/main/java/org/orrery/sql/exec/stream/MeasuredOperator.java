package org.orrery.sql.exec.stream;

import java.util.BitSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.storage.api.DerivedValues;

/** Measures another operator. */
public final class MeasuredOperator implements Operator {

  private final Operator measured;
  private final PlanMeasures.Measure measure;
  private final Clock clock;
  private final @Nullable Object run;
  private boolean hasGiven;

  /** Time that was spent before the operator was made, and is not counted yet. */
  private long preparedNanos;

  private MeasuredOperator(
      Operator measured, PlanMeasures.Measure measure, Clock clock, @Nullable Object run) {
    this.run = run;
    this.measured = measured;
    this.measure = measure;
    this.clock = clock;
  }

  /**
   * The operator of a plan node, measured if the execution is.
   *
   * @param run what the operators have in common that read the node's rows together; null for one
   *     that reads them alone
   */
  public static Operator of(
      PhysicalPlan node, Operator operator, ExecutionContext context, @Nullable Object run) {
    PlanMeasures measures = context.measures();
    if (measures == null) {
      return operator;
    }
    return new MeasuredOperator(operator, measures.of(node), context.clock(), run);
  }

  /** Measures an operator whose node took some time to prepare. */
  public static Operator of(
      PhysicalPlan node, Operator operator, ExecutionContext context, Object run, long nanos) {
    Operator result = of(node, operator, context, run);
    if (result instanceof MeasuredOperator measuring) {
      measuring.preparedNanos = nanos;
    }
    return result;
  }

  /** The operator itself. */
  public static Operator inner(Operator operator) {
    return operator instanceof MeasuredOperator measuring ? measuring.measured : operator;
  }

  @Override
  public @Nullable Batch next() {
    if (!hasGiven) {
      measure.begin(run);
    }
    long start = clock.nanos() - preparedNanos;
    preparedNanos = 0;
    Batch batch = measured.next();
    measure.gave(batch == null ? 0 : batch.size(), clock.nanos() - start, !hasGiven);
    hasGiven = true;
    return batch;
  }

  @Override
  public void readLate(Needs needs) {
    measured.readLate(needs == Needs.DIFFERENT_ROWS ? Needs.ROWS : needs);
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    measured.readOnly(use);
  }

  @Override
  public void defer() {
    measured.defer();
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return measured.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    measured.complete(rows, columns);
  }

  @Override
  public boolean rewind() {
    hasGiven = false;
    return measured.rewind();
  }

  @Override
  public long rejectedCount() {
    return measured.rejectedCount();
  }

  @Override
  public void close() {
    measured.close();
  }
}

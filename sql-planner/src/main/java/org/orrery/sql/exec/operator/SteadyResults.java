package org.orrery.sql.exec.operator;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;

/**
 * The parts of a subquery that read nothing of its outer row, and that no condition on that row can
 * get into: the ten newest events, groups whose counts it compares, or a recursion. Their rows are
 * kept for all runs. One execution, one thread.
 */
final class SteadyResults {
  /** {@link KeptBuilds} keeps the input of a join at its second start, and needs no third. */
  private static final int STARTS_MIN = 3;

  /** Some operators make new nodes for each run. */
  private static final int NODES_MAX = 256;

  private final OperatorFactory factory;

  /** By the node itself. */
  private final IdentityHashMap<PhysicalPlan, Known> nodes = new IdentityHashMap<>(1);

  private boolean isReading;

  private static final class Known {
    long startCount;
    @Nullable RowStore rows;

    /** Whether runs note their rows, until one has reached the end. */
    boolean isNoted;
  }

  SteadyResults(OperatorFactory factory) {
    this.factory = factory;
  }

  /**
   * Whether a node does most of its work before its first row, so that all rows cost no more, or is
   * a recursion.
   */
  static boolean maySuit(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashAggregate _,
          PhysicalPlan.DistinctOn _,
          PhysicalPlan.Window _,
          PhysicalPlan.SetOperation _,
          PhysicalPlan.RecursiveUnion _ ->
          true;
      case PhysicalPlan.Limit limit -> Pipelines.isOverSort(limit.input());
      default -> false;
    };
  }

  /** Counts a start of a node, and gives its kept rows; null when it must run. */
  @Nullable Operator start(PhysicalPlan plan) {
    if (isReading || (nodes.size() >= NODES_MAX && !nodes.containsKey(plan))) {
      return null;
    }
    Known known = nodes.computeIfAbsent(plan, _ -> new Known());
    if (++known.startCount == STARTS_MIN && isSteady(plan)) {
      known.isNoted = plan instanceof PhysicalPlan.RecursiveUnion;
      known.rows = known.isNoted ? null : read(plan);
    }
    if (known.isNoted) {
      return new NotedRun(plan, known);
    }
    return known.rows == null ? null : new StoredRowsOperator(known.rows);
  }

  private boolean isSteady(PhysicalPlan plan) {
    return Plans.isClosed(plan)
        && Plans.isPure(plan)
        && (factory.keepsSettings() || !Plans.mayReadSettings(plan))
        && !Plans.has(plan, PhysicalPlan.LockRows.class::isInstance);
  }

  /** All rows; null when memory is short or a value fails, which a run may never get to. */
  private @Nullable RowStore read(PhysicalPlan plan) {
    var rows = new RowStore(plan.types());
    QueryMemory.Share memory = factory.context().shareOfExecution("A subquery");
    isReading = true;
    try {
      boolean isComplete =
          RowsByKey.read(
              () -> factory.create(plan),
              batch -> {
                rows.append(batch);
                memory.set(rows.retainedBytes());
                return !memory.isTight();
              });
      memory.set(isComplete ? rows.retainedBytes() : 0);
      return isComplete ? rows : null;
    } finally {
      isReading = false;
    }
  }

  /** A run of a recursion, which may be endless: only a reader can tell that it has an end. */
  private final class NotedRun implements Operator {
    private final Operator run;
    private final Known known;
    private final RowStore rows;
    private final QueryMemory.Share memory = factory.context().memory().share("A subquery");

    NotedRun(PhysicalPlan plan, Known known) {
      this.known = known;
      this.rows = new RowStore(plan.types());
      isReading = true;
      try {
        this.run = factory.create(plan);
      } finally {
        isReading = false;
      }
    }

    @Override
    public @Nullable Batch next() {
      Batch batch = run.next();
      if (!known.isNoted) {
        return batch;
      }
      if (batch == null) {
        memory.close();
        factory.context().shareOfExecution("A subquery").set(rows.retainedBytes());
        known.rows = rows;
      } else {
        rows.append(batch);
        memory.set(rows.retainedBytes());
      }
      known.isNoted = batch != null && !memory.isTight();
      return batch;
    }

    @Override
    public void close() {
      memory.close();
      run.close();
    }
  }
}

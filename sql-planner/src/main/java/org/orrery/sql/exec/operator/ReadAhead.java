package org.orrery.sql.exec.operator;

import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.DerivedValues;

/**
 * A scan with the filters, projections and joins above it, for one reader. One chain of operators
 * begins alone. Once {@link AheadCosts} finds that help would pay, {@link RoundsAhead} takes the
 * rest. Rows and errors come in the order in which one thread would give them.
 */
final class ReadAhead implements Operator {
  /** A scan does not look at the clock before it has read so many rows. */
  private static final int TABLE_ROWS_MIN = 16 * Batch.ROWS_MAX;

  private final Supplier<Operator> start;
  private final int width;
  private final ExecutionContext context;
  private final Operator first;
  private @Nullable SharedInput owned;
  private boolean hasFirstEnded;

  /** Null while the scan is short. */
  private @Nullable AheadCosts costs;

  /** What {@link #costs} knows of the first chain. */
  private long countedNanos;

  private long countedRejections;
  private @Nullable RoundsAhead rest;
  private @Nullable Supplier<ColumnUse> read;
  private boolean isPicky;

  /**
   * The rows of a prepared plan, which stays the caller's.
   *
   * @param start makes its operators, and those above it that give rows of these types
   */
  ReadAhead(SharedInput input, Supplier<Operator> start, List<SqlType> types) {
    this.start = start;
    this.width = types.size();
    this.context = input.factory().context();
    ScanSplits splits = input.separableSplits();
    if (splits != null) {
      splits.helpOnce(this::beginsToPay);
      splits.onMuch(() -> rest = new RoundsAhead(this::another, types, splits, costs(), context));
    }
    this.first = start.get();
  }

  /** The rows of a plan; null unless it {@link #suits}, and hides no scan from other nodes. */
  static @Nullable Operator of(PhysicalPlan plan, OperatorFactory factory) {
    if (!suits(plan, factory)) {
      return null;
    }
    if (plan instanceof PhysicalPlan.Project project
        && SpreadScanOperator.suits(project.input(), factory)) {
      return SpreadScanOperator.below(project, factory);
    }
    if (Each.any(Pipelines.links(plan), link -> SpreadScanOperator.suits(link, factory))) {
      return null;
    }
    if (Pipelines.scan(plan) == null) {
      // A join reads its right input only when a row is asked for.
      return SharedInput.alone(plan, factory, input -> ofJoins(input, plan.types()));
    }
    var input = new SharedInput(plan, factory, List.of(), null);
    var rows = new ReadAhead(input, input::start, plan.types());
    rows.owned = input;
    return rows;
  }

  /** Joins that have exchanged their sides may have no scan left. Their operators can rewind. */
  private static Operator ofJoins(SharedInput input, List<SqlType> types) {
    return input.separableSplits() == null
        ? input.start()
        : new ReadAhead(input, input::start, types);
  }

  /** Whether threads could run a plan for stretches of its scan, and that may be long. */
  static boolean suits(PhysicalPlan plan, OperatorFactory factory) {
    ExecutionContext context = factory.context();
    PhysicalPlan.TableScan scan = context.isParallelSafe() ? Pipelines.joinedScan(plan) : null;
    return scan != null
        && context.threadCount() > 1
        && !scan.withRowIds()
        && scan.indexes().firstOf() == null
        && !scan.isByKey()
        && factory.unfinished() == null
        && !factory.portioning.isOfPortion()
        && context.rowsOf(scan) > TABLE_ROWS_MIN
        && Each.all(Pipelines.links(plan), link -> isShared(link, factory));
  }

  private static boolean isShared(PhysicalPlan link, OperatorFactory factory) {
    return switch (link) {
      case PhysicalPlan.TableScan scan ->
          Pipelines.hasSafeFilter(scan, Pipelines::isSafeOnceSettled);
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.HashJoin _ ->
          Each.all(Plans.expressions(link), Pipelines::isParallelSafe);
      case PhysicalPlan.NestedLoop join when join.correlation() < 0 ->
          SharedLoop.suits(join, factory);
      default -> SharedInput.isOverLargeScan(link, factory);
    };
  }

  private Operator another() {
    Operator rows = start.get();
    if (read != null) {
      rows.readOnly(read);
    }
    return rows;
  }

  private AheadCosts costs() {
    if (costs == null) {
      countedNanos = context.clock().nanos();
      countedRejections = rejectedCount();
      costs = new AheadCosts(countedNanos, width, () -> isPicky);
    }
    return costs;
  }

  /** The scan asks this from time to time, also for later readers of a failed node's share. */
  private boolean beginsToPay() {
    if (hasFirstEnded) {
      return false;
    }
    count(null);
    return costs().roundNanos(countedNanos) > 0;
  }

  private void count(@Nullable Batch batch) {
    AheadCosts known = costs();
    long now = context.clock().nanos();
    known.add(now - countedNanos, rejectedCount() - countedRejections, batch);
    countedNanos = now;
    countedRejections = rejectedCount();
  }

  @Override
  public @Nullable Batch next() {
    if (!hasFirstEnded) {
      countedNanos = costs == null ? 0 : context.clock().nanos();
      Batch batch = first.next();
      if (costs != null) {
        count(batch);
      }
      if (batch != null) {
        return batch;
      }
      hasFirstEnded = true;
    }
    return rest == null ? null : rest.next();
  }

  @Override
  public void readLate(Needs needs) {
    first.readLate(needs);
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    read = use;
    first.readOnly(use);
  }

  @Override
  public void readFirst(List<SortKey> order, int rows) {
    isPicky = true;
    first.readFirst(order, rows);
  }

  @Override
  public void defer() {
    isPicky = true;
    first.defer();
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return hasFirstEnded ? null : first.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (!hasFirstEnded) {
      first.complete(rows, columns);
    }
  }

  @Override
  public long rejectedCount() {
    return first.rejectedCount();
  }

  @Override
  public void close() {
    try (SharedInput _ = owned;
        first;
        Operator _ = rest) {
      hasFirstEnded = true;
      rest = null;
    }
  }
}

package org.orrery.sql.exec.operator;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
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

  private final PhysicalPlan plan;
  private final OperatorFactory factory;
  private final ExecutionContext context;
  private @Nullable SharedInput input;

  /** The chain that begins; that of a join is made when a row is asked for. */
  private @Nullable Operator first;

  private boolean hasFirstEnded;

  /** Null while the scan is short. */
  private @Nullable AheadCosts costs;

  /** What {@link #costs} knows of the first chain. */
  private long countedNanos;

  private long countedRejections;
  private @Nullable RoundsAhead rest;
  private @Nullable Supplier<BitSet> read;
  private boolean isDeferring;
  private boolean isPicky;

  ReadAhead(PhysicalPlan plan, OperatorFactory factory) {
    this.plan = plan;
    this.factory = factory;
    this.context = factory.context();
    if (Pipelines.scan(plan) != null) {
      var _ = first();
    }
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
        && context.access().rowsEstimate(scan.table().storageId()) > TABLE_ROWS_MIN
        && Each.all(
            Pipelines.links(plan),
            link -> isShared(link, factory) && !SpreadScanOperator.suits(link, factory));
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

  private Operator first() {
    if (first == null) {
      var prepared = new SharedInput(plan, factory, List.of(), null);
      input = prepared;
      ScanSplits splits = prepared.separableSplits();
      if (splits != null) {
        splits.shareCostlyWhile(() -> true);
        splits.shareOnce(this::beginsToPay);
        splits.onMuch(
            () -> rest = new RoundsAhead(this::another, plan.types(), splits, costs(), context));
      }
      first = prepared.start();
      if (isDeferring) {
        first.defer();
      }
    }
    return first;
  }

  private Operator another() {
    Operator rows = Objects.requireNonNull(input).start();
    if (read != null) {
      rows.readOnly(read);
    }
    return rows;
  }

  private AheadCosts costs() {
    if (costs == null) {
      countedNanos = context.clock().nanos();
      countedRejections = rejectedCount();
      costs = new AheadCosts(countedNanos, plan.types().size(), () -> isPicky);
    }
    return costs;
  }

  /** The scan asks this from time to time, while the first chain reads. */
  private boolean beginsToPay() {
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
      Batch batch = first().next();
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
    if (first != null) {
      first.readLate(needs);
    }
  }

  @Override
  public void readOnly(Supplier<BitSet> columns) {
    read = columns;
    if (first != null) {
      first.readOnly(columns);
    }
  }

  @Override
  public void readFirst(List<SortKey> order, int rows) {
    isPicky = true;
    if (first != null) {
      first.readFirst(order, rows);
    }
  }

  @Override
  public void defer() {
    isPicky = true;
    isDeferring = true;
    if (first != null) {
      first.defer();
    }
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return first == null || hasFirstEnded ? null : first.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (first != null && !hasFirstEnded) {
      first.complete(rows, columns);
    }
  }

  @Override
  public long rejectedCount() {
    return first == null ? 0 : first.rejectedCount();
  }

  @Override
  public void close() {
    try (SharedInput _ = input;
        Operator _ = first;
        Operator _ = rest) {
      hasFirstEnded = true;
      rest = null;
    }
  }
}

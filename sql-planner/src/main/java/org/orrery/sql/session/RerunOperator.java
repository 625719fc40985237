package org.orrery.sql.session;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.ReadWaits;
import org.orrery.data.Batch;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.storage.api.ConcurrentChange;

/**
 * The rows of a user's statement, which {@linkplain RerunPoint runs again} until it has given one.
 */
public final class RerunOperator implements Operator {

  /** The rows of smaller tables are kept at less cost than later writes are hidden from them. */
  private static final int LARGE_ROWS_MIN = 16_384;

  private final PlannedStatement planned;
  private final boolean isCursor;
  private boolean mayPause;
  private ExecutionContext context;
  private @Nullable Operator rows;
  private RowStore.@Nullable Reader kept;

  /** Undoes what a query's functions write; 0 for none. A write takes its own savepoint. */
  private int savepoint;

  /** Hides from a query what its functions write; 0 for none. */
  private int fence;

  /** Whether the query sees nothing that its transaction writes from now on. */
  private boolean isBlind;

  /** How many more rows a cursor's reader has asked for. */
  private long needed = 1;

  /** A statement that starts when its first rows are asked for. */
  public RerunOperator(PlannedStatement planned, ExecutionContext context, boolean isCursor) {
    this.planned = planned;
    this.context = context;
    this.isCursor = isCursor;
    this.mayPause = isCursor;
  }

  /** Says before the first row that other statements may run between its rows. */
  public void mayPause() {
    mayPause = true;
  }

  /** Says how many more rows a cursor's reader has asked for, which may be computed together. */
  public void need(long rowCount) {
    needed = Math.min(rowCount, Batch.ROWS_MAX);
  }

  /** The execution of the last run. */
  public ExecutionContext context() {
    return context;
  }

  @Override
  public @Nullable Batch next() {
    return ReadWaits.<@Nullable Batch>cancellable(() -> context.checkCancelled(), this::nextBatch);
  }

  private @Nullable Batch nextBatch() {
    if (rows == null) {
      return first();
    }
    try {
      return kept == null ? rows.next() : kept.next();
    } catch (OrreryException e) {
      throw e.getCause() instanceof ConcurrentChange ? forGood(e) : e;
    }
  }

  private @Nullable Batch first() {
    try {
      Batch first =
          SessionAccess.of(context).rerunPoint().<@Nullable Batch>repeat(context, this::run);
      if (isCursor) {
        context.markRowsGiven();
      }
      return first;
    } finally {
      if (savepoint > 0) {
        context.transaction().release(savepoint);
      }
    }
  }

  private @Nullable Batch run(ExecutionContext execution) {
    context = execution;
    if (savepoint == 0 && !planned.isWriting() && planned.locksRows() && planned.callsWriter()) {
      savepoint = context.transaction().savepoint();
    }
    try {
      prepareForWrites();
      if (fence > 0) {
        context.hideWrites(fence);
      }
      var factory = new OperatorFactory(context);
      rows =
          isCursor
              ? factory.startCursor(planned.plan(), () -> needed)
              : factory.start(planned.plan());
      if (!isCursor && planned.locksRows() && !planned.isWriting() && !locksFirst(planned.plan())) {
        keepAll(rows);
      }
      return kept == null ? rows.next() : kept.next();
    } catch (OrreryException e) {
      if (e.getCause() instanceof ConcurrentChange) {
        closeRun();
        if (savepoint > 0) {
          context.undo(savepoint);
        } else if (!planned.isWriting() && planned.callsWriter()) {
          throw forGood(e);
        }
      }
      throw e;
    }
  }

  /**
   * Whether the transaction may write before the query goes on. That is so if its own calls have
   * effects, it reads a large table or it locks rows as they are fetched. It is then blind to all
   * later writes.
   */
  public boolean bearsWrites() {
    if (planned.locksRows() && !locksAsFetched()) {
      return false;
    }
    if (rows == null) {
      prepareForWrites();
    }
    return isBlind;
  }

  private boolean locksAsFetched() {
    return isCursor && planned.locksAsFetched();
  }

  /**
   * Sets a fence if a query may read tables, itself or in a stable function, after its volatile
   * functions have written. A snapshot from before the transaction's first write needs none, unless
   * a second run may replace it.
   */
  private void prepareForWrites() {
    PhysicalPlan plan = planned.plan();
    if (isBlind || planned.isWriting()) {
      return;
    }
    boolean isLocking = locksAsFetched();
    isBlind = isLocking || hasCallsBetweenWrites() || pausesInLargeTable();
    if (isLocking
        || (isBlind
            && context.snapshot().transactionId() != 0
            && (Plans.scansStorage(plan)
                || Plans.hasExpression(plan, RerunOperator::sharesSnapshot)))) {
      fence = context.transaction().fence();
    }
  }

  /** Whether its functions write, or it is a cursor whose calls must wait for their rows. */
  private boolean hasCallsBetweenWrites() {
    PhysicalPlan plan = planned.plan();
    return (isCursor && Plans.hasExpression(plan, Exprs::changesState))
        || (planned.callsWriter()
            && Plans.hasExpression(
                plan, context.session(StatementTriggers.Source.class)::mayWrite));
  }

  /**
   * Whether too many rows may be left to read them before a write. No fence hides changes of
   * catalogs.
   */
  private boolean pausesInLargeTable() {
    return mayPause
        && !planned.locksRows()
        && Plans.has(
            planned.plan(),
            node ->
                node instanceof PhysicalPlan.TableScan scan
                    && !scan.isByKey()
                    && context.rowsOf(scan) >= LARGE_ROWS_MIN)
        && !Plans.has(planned.plan(), PhysicalPlan.SystemScan.class::isInstance);
  }

  private static boolean sharesSnapshot(Expr node) {
    return node instanceof Expr.Call call
        && !call.function().isVolatile()
        && !Oids.isBuiltIn(call.function().oid());
  }

  /** Whether a plan locks its rows at its top, and so before it gives the first. */
  private static boolean locksFirst(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> locksFirst(project.input());
      case PhysicalPlan.Limit limit ->
          limit.input() instanceof PhysicalPlan.LockRows && limit.tieKeys().isEmpty();
      default -> plan instanceof PhysicalPlan.LockRows;
    };
  }

  /** Reads to the end, so that no row is given before a later one turns out to be changed. */
  private void keepAll(Operator all) {
    QueryMemory.Share memory = context.shareOfExecution("FOR UPDATE");
    RowStore stored = SpoolOperator.readAll(context, all, planned.plan().types(), memory);
    context.whenClosed(stored::close);
    kept = stored.reader();
  }

  /** An error after which no statement around this one runs again: it might repeat writes. */
  private static OrreryException forGood(OrreryException error) {
    return error.causedBy(new IllegalStateException("the statement cannot run again", error));
  }

  /** Ends a run before the next. A cursor stays blind to what was written since it was opened. */
  private void closeRun() {
    closeRows();
    if (!locksAsFetched()) {
      close();
    }
  }

  private void closeRows() {
    if (rows != null) {
      rows.close();
      rows = null;
      kept = null;
    }
  }

  @Override
  public void close() {
    closeRows();
    isBlind = false;
    if (fence > 0) {
      int former = fence;
      fence = 0;
      context.transaction().removeFence(former);
    }
  }
}

package org.orrery.sql.exec.operator;

import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.join.JoinBuild;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TurnedJoins;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.function.FunctionDef;

/**
 * The hash tables and rows of joins that run again and again, as in a recursion or a subquery,
 * while one of their inputs stays the same. They last to the end of the execution.
 *
 * <p>A table of all right rows is kept from its second making. An input that each run narrows by
 * its keys, or a left one, is read whole once the runs have cost as much as that does.
 */
final class KeptBuilds {

  /** So many rows go into a hash table in the time of a run that looks one key up. */
  private static final double ROWS_A_RUN = 250;

  /** So many rows are scanned while one goes into a hash table. */
  private static final double SCANNED_A_HASHED_ROW = 8;

  /** A system relation does not tell its size. */
  private static final double SYSTEM_ROWS = 10_000;

  /** How many times as much a row costs with a function of a text or a document. */
  private static final double CALL_COST = 16;

  /** The same with a subquery or a nested loop. */
  private static final double LOOP_COST = 1_000;

  /** Storage counts so many rows in about the time of a run. */
  private static final int FEW_ROWS = 1_024;

  private static final int COUNT_GROWTH = 8;

  private static final double NEVER = Double.POSITIVE_INFINITY;

  private final OperatorFactory factory;
  private final ExecutionContext context;

  /** By the node itself. */
  private final IdentityHashMap<HashJoin, Known> joins = new IdentityHashMap<>(1);

  private final IdentityHashMap<NestedLoop, Loop> loops = new IdentityHashMap<>(1);

  private static final class Loop {
    long runCount;
    @Nullable RowStore kept;
  }

  private static final class Known {
    int madeCount;
    long runCount;
    long scannedAtFirstRun;

    /** After so many runs the steady rows are counted again, as far as these runs have cost. */
    long runsAtCount = 4 * COUNT_GROWTH;

    /** The runs that ended at their first rows, and that are not among the others. */
    long shortRunCount;

    /** The join, or its turned form, whose right rows may be kept. */
    @Nullable HashJoin steady;

    /** What reading these rows costs, in rows of a hash table. */
    double cost = NEVER;

    @Nullable JoinBuild kept;
    @Nullable PhysicalPlan turned;
  }

  KeptBuilds(OperatorFactory factory) {
    this.factory = factory;
    this.context = factory.context();
  }

  /** All right rows of a join; null when they are not kept. */
  synchronized @Nullable JoinBuild of(HashJoin join) {
    Known known = joins.get(join);
    return known == null || context.isOutdated(join.right()) ? null : known.kept;
  }

  /**
   * Begins a run of a join, and reads its steady input if that pays now.
   *
   * @return what takes the join's place once its left rows are kept; else null
   */
  @Nullable PhysicalPlan beginRun(HashJoin join) {
    if (context.isOutdated(join)) {
      return null;
    }
    HashJoin due = due(join);
    // Without the lock: other threads may help to read the input.
    JoinBuild build = due == null ? null : JoinBuild.ifItFits(due, factory);
    synchronized (this) {
      if (due != null && build != null) {
        context.whenClosed(build::close);
        known(due).kept = build;
        if (known(join).kept == null) {
          known(join).turned = TurnedJoins.restored(join, due);
        }
      }
      return known(join).turned;
    }
  }

  /** Counts a run that ends at its first rows; false once such runs cost as much as some rows. */
  synchronized boolean beginShortRun(HashJoin join, double rows) {
    return ++known(join).shortRunCount * ROWS_A_RUN <= rows;
  }

  private Known known(HashJoin join) {
    return joins.computeIfAbsent(join, _ -> new Known());
  }

  /** Counts a run. Returns the join whose right rows are to be read now, which is tried once. */
  private synchronized @Nullable HashJoin due(HashJoin join) {
    Known known = known(join);
    if (known.kept != null) {
      return null;
    }
    if (++known.runCount == 1) {
      known.scannedAtFirstRun = context.scannedRows();
    } else if (known.runCount == 2) {
      weigh(join, known);
    } else if (known.runCount == known.runsAtCount && known.steady != null && known.cost < NEVER) {
      // The input's own conditions may leave far fewer rows than its table has.
      known.runsAtCount *= COUNT_GROWTH;
      long counted = (long) (known.runCount * ROWS_A_RUN);
      known.cost = Math.min(known.cost, cost(known.steady.right(), true, counted));
    }
    double scanned = (double) (context.scannedRows() - known.scannedAtFirstRun);
    if (known.runCount * ROWS_A_RUN + scanned / SCANNED_A_HASHED_ROW < known.cost
        || !context.mayReadMore(0)) {
      return null;
    }
    known.cost = NEVER;
    return known.steady;
  }

  private void weigh(HashJoin join, Known known) {
    boolean isRightSteady = Plans.isClosed(join.right());
    if (isRightSteady == Plans.isClosed(join.left())) {
      return;
    }
    HashJoin steady = isRightSteady ? join : TurnedJoins.of(join);
    if (steady == null
        || steady.kind().keepsRight()
        || !Plans.isRepeatable(steady.right())
        || Plans.has(steady.right(), PhysicalPlan.LockRows.class::isInstance)) {
      return;
    }
    boolean wasReadThrough =
        !isRightSteady
            && join.kind().givesPairs()
            && Plans.has(join.right(), PhysicalPlan.WorkTable.class::isInstance);
    known.steady = steady;
    known.cost = cost(steady.right(), wasReadThrough, FEW_ROWS);
  }

  /**
   * What reading all rows of a plan costs.
   *
   * @param wasReadThrough whether a round has read the plan to its end. Else rows that come from no
   *     table may have no end
   * @param counted up to how many rows storage is asked to count
   */
  private double cost(PhysicalPlan plan, boolean wasReadThrough, long counted) {
    double ofOtherRows = wasReadThrough ? 0 : NEVER;
    if (plan instanceof PhysicalPlan.Spool spool) {
      return context.stored(spool.number()) == null ? ofOtherRows : 0;
    }
    double rows =
        switch (plan) {
          case PhysicalPlan.TableScan scan -> rowsRead(scan, counted);
          case PhysicalPlan.SystemScan _ -> SYSTEM_ROWS;
          case PhysicalPlan.FunctionScan scan -> giveParts(scan.calls()) ? 0 : ofOtherRows;
          case PhysicalPlan.ProjectSet sets -> giveParts(sets.calls()) ? 0 : ofOtherRows;
          case PhysicalPlan.RecursiveUnion _ -> ofOtherRows;
          default -> 0;
        };
    for (PhysicalPlan input : Plans.inputs(plan)) {
      rows += cost(input, wasReadThrough, counted);
    }
    double factor = plan instanceof PhysicalPlan.NestedLoop ? LOOP_COST : 1;
    for (Expr each : Plans.expressions(plan)) {
      // A user's function may raise any error for a row that no run asks for.
      if (Exprs.has(each, KeptBuilds::callsRoutine)) {
        return NEVER;
      }
      if (Exprs.hasCorrelatedSubquery(each)) {
        factor = LOOP_COST;
      } else if (Exprs.has(each, Exprs::isCostlyCall)) {
        factor = Math.max(factor, CALL_COST);
      }
    }
    return rows * factor;
  }

  /** A table's rows, unless storage finds only a few for the scan's own bounds. */
  private double rowsRead(PhysicalPlan.TableScan scan, long counted) {
    double rows = context.rowsOf(scan);
    // Below a loop of the plan, bounds may read a left row, and there is none yet.
    if (rows <= counted || Plans.readsAround(scan) || Plans.hasSubqueries(scan)) {
      return rows;
    }
    try {
      return factory.findsAtMost(scan, counted) ? (double) counted : rows;
    } catch (OrreryException e) {
      // A bound fails, which counts only for a run that reads the scan.
      if (ValueErrors.mayWaitForRow(e)) {
        return NEVER;
      }
      throw e;
    }
  }

  /** Whether calls only take values apart, as {@code unnest} does, so that their rows end soon. */
  private static boolean giveParts(List<Expr.Call> calls) {
    return calls.stream()
        .map(Expr.Call::function)
        .allMatch(
            function ->
                Oids.isBuiltIn(function.oid())
                    && function.volatility() == FunctionDef.Volatility.IMMUTABLE
                    && !function.name().equals("generate_series"));
  }

  private static boolean callsRoutine(Expr node) {
    return node instanceof Expr.Subquery subquery
        ? Plans.hasExpression(subquery.plan(), Exprs::runsStatements)
        : Exprs.runsStatements(node);
  }

  /** The independent right rows of a loop, from its second run on; null when they are not kept. */
  @Nullable RowStore rightRows(NestedLoop join) {
    if (context.isOutdated(join.right())) {
      return null;
    }
    Loop loop;
    synchronized (this) {
      loop = loops.computeIfAbsent(join, _ -> new Loop());
      if (++loop.runCount != 2 || !isSteady(join.right())) {
        return loop.kept;
      }
    }
    RowStore rows =
        SpoolOperator.readAll(factory, join.right(), context.shareOfExecution("A nested loop"));
    synchronized (this) {
      context.whenClosed(rows::close);
      loop.kept = rows;
    }
    return rows;
  }

  private static boolean isSteady(PhysicalPlan plan) {
    return Plans.isClosed(plan) && Plans.isRepeatable(plan);
  }

  /** Counts a reading of all right rows of a join; true if it is the one to {@link #keep}. */
  synchronized boolean wantsNext(HashJoin join) {
    return ++known(join).madeCount == 2 && isSteady(join.right());
  }

  /**
   * Offers all right rows of a join; true when they are kept, and the caller must not close them.
   */
  synchronized boolean keep(HashJoin join, JoinBuild build) {
    if (!build.servesSeveralRuns()) {
      return false;
    }
    known(join).kept = build;
    context.whenClosed(build::close);
    return true;
  }
}

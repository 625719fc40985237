package org.orrery.sql.exec.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.function.FunctionDef;

/**
 * Finds the plans whose rows must take turns, because a call can see what another call has done for
 * an earlier row. In {@code SELECT add_user(name) FROM staged WHERE NOT has_user(name)}, a name is
 * tested only after the name before it has been added.
 */
final class RowTurns {

  /** A batch ends early at this size, so that large values do not pile up. */
  private static final long GATHERED_BYTES_MAX = 1 << 20;

  private final ExecutionContext context;

  /** How many calls would each be made for a whole batch. */
  private int places;

  private int changes;
  private boolean changesMoreThanSequences;
  private boolean hasReader;

  private RowTurns(ExecutionContext context) {
    this.context = context;
  }

  /** Whether the calls at the top of a plan must take turns with each other or with lower ones. */
  static boolean matter(PhysicalPlan plan, ExecutionContext context) {
    boolean hasCall =
        switch (plan) {
          case PhysicalPlan.Project project -> Exprs.any(project.expressions(), RowTurns::hasCall);
          case PhysicalPlan.Filter filter -> hasCall(filter.condition());
          case PhysicalPlan.TableScan scan -> scan.filter() != null && hasCall(scan.filter());
          case PhysicalPlan.NestedLoop join ->
              join.correlation() >= 0 && Plans.hasExpression(join.right(), RowTurns::isCall);
          case PhysicalPlan.ProjectSet sets -> sets.calls().stream().anyMatch(RowTurns::hasCall);
          default -> false;
        };
    if (!hasCall || !hasSeveralCalls(plan)) {
      return false;
    }
    var calls = new RowTurns(context);
    calls.countFrom(plan);
    return calls.places > 1
        && (calls.changes > 1 || (calls.changesMoreThanSequences && calls.hasReader));
  }

  /** Computes a plan's rows one after the other, and gives them in batches. */
  static Operator inBatches(PhysicalPlan plan, OperatorFactory factory) {
    Operator single = SingleRowsOperator.ofQuery(plan, factory);
    return new Operator() {
      private boolean isEnded;

      @Override
      public @Nullable Batch next() {
        var rows = new RowStore(plan.types());
        while (!isEnded
            && rows.rowCount() < Batch.ROWS_MAX
            && rows.retainedBytes() < GATHERED_BYTES_MAX) {
          Batch row = single.next();
          isEnded = row == null;
          if (row != null) {
            rows.append(row);
          }
        }
        return rows.reader().next();
      }

      @Override
      public void close() {
        single.close();
      }
    };
  }

  /** Asked at each start of a plan, so it spares the usual lone call the closer look. */
  private static boolean hasSeveralCalls(PhysicalPlan plan) {
    var count = new int[1];
    Plans.visitExpressions(plan, node -> count[0] += isCall(node) ? 1 : 0);
    return count[0] > 1;
  }

  private static boolean hasCall(Expr expression) {
    return Exprs.has(
        expression,
        node ->
            isCall(node)
                || (node instanceof Expr.Subquery subquery
                    && Plans.hasExpression(subquery.plan(), RowTurns::isCall)));
  }

  /** Whether a node itself may change the session's state or read it. */
  private static boolean isCall(Expr node) {
    return node instanceof Expr.Call(FunctionDef function, var _, var _)
        && function.volatility() != FunctionDef.Volatility.IMMUTABLE
        && (isOfUser(function) || function.hasEffects() || Exprs.isSettingRead(node));
  }

  private void countFrom(PhysicalPlan top) {
    PhysicalPlan step = top;
    while (step != null && !Plans.isRepeatable(step)) {
      step = count(step);
    }
  }

  /** Counts the calls of one node; returns its input if that can give single rows too. */
  private @Nullable PhysicalPlan count(PhysicalPlan step) {
    switch (step) {
      case PhysicalPlan.Project project -> {
        countColumns(project.expressions());
        return project.input();
      }
      case PhysicalPlan.Filter filter -> {
        Exprs.visit(filter.condition(), this::countApart);
        return filter.input();
      }
      case PhysicalPlan.NestedLoop join when join.correlation() >= 0 -> {
        Plans.visitExpressions(join.right(), node -> places += isCounted(node) ? 1 : 0);
        return join.left();
      }
      case PhysicalPlan.TableScan scan when scan.filter() != null ->
          Exprs.conjuncts(scan.filter()).stream()
              .filter(SingleRowsOperator::isLate)
              .forEach(conjunct -> Exprs.visit(conjunct, this::countApart));
      case PhysicalPlan.Values values -> countColumns(values.rows().expressions());
      case PhysicalPlan.ProjectSet sets -> {
        sets.calls().forEach(call -> Exprs.visit(call, this::countApart));
        return sets.input();
      }
      case PhysicalPlan.Limit limit when SingleRowsOperator.isCounted(limit) -> {
        return limit.input();
      }
      case PhysicalPlan.Append append -> append.inputs().forEach(this::countFrom);
      default -> {}
    }
    return null;
  }

  /** The volatile calls and {@code current_setting} of one list take turns by themselves. */
  private void countColumns(List<Expr> columns) {
    var isInTurns = new boolean[1];
    for (Expr column : columns) {
      Exprs.visit(
          column,
          node -> {
            if (Exprs.changesState(node) || Exprs.isSettingRead(node)) {
              isInTurns[0] |= isCounted(node);
            } else {
              countApart(node);
            }
          });
    }
    places += isInTurns[0] ? 1 : 0;
  }

  private void countApart(Expr node) {
    if (node instanceof Expr.Subquery subquery) {
      Plans.visitExpressions(subquery.plan(), inner -> places += isCounted(inner) ? 1 : 0);
    } else {
      places += isCounted(node) ? 1 : 0;
    }
  }

  /** Notes what a node may do; false if it neither changes nor reads anything. */
  private boolean isCounted(Expr node) {
    if (!isCall(node)) {
      return false;
    }
    FunctionDef function = ((Expr.Call) node).function();
    StatementTriggers.Quiet quiet =
        function.isVolatile() && isOfUser(function) ? quiet(function) : null;
    if (!function.isVolatile() || (quiet != null && !quiet.inserts())) {
      hasReader = true;
      changes += quiet != null && !quiet.draws().isEmpty() ? 1 : 0;
    } else {
      changes++;
      changesMoreThanSequences |= isOfUser(function) || !function.name().equals("nextval");
    }
    return true;
  }

  private static boolean isOfUser(FunctionDef function) {
    return function.runsStatements() || function.isSetOfUser();
  }

  private StatementTriggers.@Nullable Quiet quiet(FunctionDef function) {
    return context.session(StatementTriggers.Source.class).quiet(function.oid()).orElse(null);
  }
}

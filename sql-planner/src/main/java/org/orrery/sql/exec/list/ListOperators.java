package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;

/**
 * Makes the operators that compute expressions for a whole {@link OuterSlice}. Their batches have
 * the owner, the columns of the plan's node, and perhaps further columns that mean nothing.
 */
final class ListOperators {

  private static final Expr OWNER = new Expr.Input(0, BuiltinTypes.INT8);

  private final OuterSlice slice;
  private final ListPlanner planner;
  private final ExpressionCompiler compiler;
  private boolean onlySplit = true;

  ListOperators(OuterSlice slice, ListPlanner planner) {
    this.slice = slice;
    this.planner = planner;
    this.compiler = planner.factory().expressions().with(this::evaluator);
  }

  OuterSlice slice() {
    return slice;
  }

  Operators factory() {
    return planner.factory();
  }

  /** Whether all functions of the operators so far only take their argument apart. */
  boolean onlySplit() {
    return onlySplit;
  }

  /** The runs of a plan whose outer rows are rows of this slice's lists. */
  SliceRuns nested(ListPlan plan, List<SqlType> types, int correlation) {
    onlySplit = false;
    return new SliceRuns(
        plan,
        types,
        new ListOperators(new OuterSlice(correlation, slice, planner.rowsMax(plan)), planner));
  }

  private @Nullable Evaluator evaluator(Expr.Subquery subquery) {
    ListPlan plan = planner.expressions().listOf(subquery);
    return plan == null
        ? null
        : new NestedSubquery(
            subquery,
            nested(plan, subquery.plan().types(), subquery.correlation()),
            compiler,
            factory().context());
  }

  /** Gives one batch: the owners, and their values of some expressions. */
  Operator ofOwners(List<Expr> values) {
    return project(slice.rows(), 0, values);
  }

  /** The rows of an input with {@code width} columns that meet all conditions. */
  Operator filter(Operator input, int width, List<Expr> conditions) {
    if (conditions.isEmpty()) {
      return input;
    }
    Widened below = widened(input, width, conditions);
    return new FilterOperator(below.rows, below.moved(new Expr.And(conditions)), compiler);
  }

  Operator project(Operator input, int width, List<Expr> columns) {
    Widened below = widened(input, width, columns);
    var all = new ArrayList<>(List.of(OWNER));
    columns.forEach(each -> all.add(below.moved(each)));
    return new ProjectOperator(below.rows, all, compiler);
  }

  Operator sets(Operator input, PhysicalPlan.ProjectSet sets) {
    Widened below = widened(input, sets.input().types().size(), sets.calls());
    return calls(
        new ProjectSetOperator(below.moved(sets.calls()), factory(), below.rows, 1 + below.width));
  }

  Operator functions(Operator owners, PhysicalPlan.FunctionScan ofOne) {
    Widened below = widened(owners, 0, ofOne.calls());
    var scan =
        new PhysicalPlan.FunctionScan(
            below.moved(ofOne.calls()), ofOne.withOrdinality(), ofOne.types());
    return calls(new ProjectSetOperator(scan, factory(), below.rows, 1));
  }

  Operator values(Operator owners, PhysicalPlan.Values values) {
    int rowCount = values.rows().size();
    var cells = new ArrayList<Expr>();
    for (int row = 0; row < rowCount; row++) {
      cells.addAll(values.row(row));
    }
    Operator wide = project(owners, 0, cells);
    return rowCount == 1 ? wide : new UnpivotOperator(wide, values.types(), rowCount);
  }

  private Operator calls(ProjectSetOperator calls) {
    onlySplit &= calls.onlySplits();
    return counted(calls);
  }

  /** The same rows, which count towards the slice's budget. */
  Operator counted(Operator rows) {
    return new ChangedBatches(
        rows,
        batch -> {
          slice.made(batch.size());
          return batch;
        });
  }

  Widened widened(Operator input, int width, List<? extends Expr> expressions) {
    return new Widened(input, width, expressions);
  }

  /** The input of a node, followed by the outer columns that the node's expressions read. */
  final class Widened {
    private final List<Expr.Outer> outerColumns = new ArrayList<>();
    private final int width;
    private final Operator rows;

    private Widened(Operator input, int width, List<? extends Expr> expressions) {
      expressions.forEach(each -> Exprs.visit(each, this::note));
      this.width = width;
      this.rows =
          outerColumns.isEmpty()
              ? input
              : new ChangedBatches(input, batch -> slice.withOuter(batch, 1 + width, outerColumns));
    }

    private void note(Expr node) {
      if (node instanceof Expr.Outer outer
          && !outerColumns.contains(outer)
          && slice.provide(outer)) {
        outerColumns.add(outer);
      }
    }

    Operator rows() {
      return rows;
    }

    List<SqlType> outerTypes() {
      return Exprs.types(outerColumns);
    }

    /**
     * An expression that may also read the other side of a join, which follows the outer columns.
     */
    Evaluator compile(Expr expression) {
      return compiler.compile(moved(expression));
    }

    private List<Expr.Call> moved(List<Expr.Call> calls) {
      return Each.mapped(calls, call -> (Expr.Call) moved(call));
    }

    private Expr moved(Expr expression) {
      return Exprs.withLeaves(
          expression,
          leaf ->
              switch (leaf) {
                case Expr.Input(int index, var type) ->
                    new Expr.Input(1 + index + (index < width ? 0 : outerColumns.size()), type);
                case Expr.Outer outer when outerColumns.contains(outer) ->
                    new Expr.Input(1 + width + outerColumns.indexOf(outer), outer.type());
                case Expr.Subquery subquery when planner.expressions().listOf(subquery) != null ->
                    NestedSubquery.capturing(subquery, OWNER);
                default -> leaf;
              });
    }
  }
}

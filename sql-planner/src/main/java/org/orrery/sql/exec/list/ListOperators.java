package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;

/**
 * Makes the operators that compute expressions for a whole {@link OuterSlice}. Their batches have
 * the owner, the columns of the plan's node, and perhaps further columns that mean nothing.
 */
final class ListOperators {

  static final Expr OWNER = new Expr.Input(0, BuiltinTypes.INT8);

  private final OuterSlice slice;
  private final ListPlanner planner;
  private final ExpressionCompiler compiler;
  private final ExistsTrial trial;

  /** By the node itself: what {@link #onceAnOwner} has marked, until it is compiled. */
  private final Set<Expr> outerWork = Collections.newSetFromMap(new IdentityHashMap<>(1));

  private boolean onlySplit = true;

  ListOperators(OuterSlice slice, ListPlanner planner, ExistsTrial trial) {
    this.trial = trial;
    this.slice = slice;
    this.planner = planner;
    this.compiler = planner.factory().expressions().wrapping(this::evaluator);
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

  /** The trial of the subquery that the operators belong to. */
  ExistsTrial trial() {
    return trial;
  }

  /** The runs of a join's other side, whose outer rows are rows of this slice's lists. */
  SliceRuns otherSide(ListPlan plan, List<SqlType> types, int correlation) {
    return new SliceRuns(plan, types, nested(plan, correlation, trial), false);
  }

  private ListOperators nested(ListPlan plan, int correlation, ExistsTrial ofSubquery) {
    onlySplit = false;
    return new ListOperators(
        new OuterSlice(correlation, slice, planner.rowsMax(plan)), planner, ofSubquery);
  }

  private Evaluator evaluator(Expr node, ExpressionCompiler around, Supplier<Evaluator> own) {
    boolean isOuterWork = outerWork.remove(node);
    Evaluator nested = node instanceof Expr.Subquery subquery ? ofNested(subquery, around) : null;
    Evaluator ofRows = nested == null ? own.get() : nested;
    return isOuterWork ? new OwnersValue(ofRows) : ofRows;
  }

  /** Marks an expression of outer rows alone, and returns it. */
  Expr onceAnOwner(Expr work) {
    outerWork.add(work);
    return work;
  }

  private @Nullable Evaluator ofNested(Expr.Subquery subquery, ExpressionCompiler around) {
    ListPlan plan = planner.expressions().listOf(subquery);
    if (plan == null) {
      return null;
    }
    ListOperators operators = nested(plan, subquery.correlation(), new ExistsTrial());
    return new NestedSubquery(
        subquery,
        new SliceRuns(plan, subquery.plan().types(), operators, true),
        around,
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
    WidenedLists below = widened(input, width, conditions);
    return new FilterOperator(below.rows(), below.moved(new Expr.And(conditions)), compiler);
  }

  Operator project(Operator input, int width, List<Expr> columns) {
    WidenedLists below = widened(input, width, columns);
    var all = new ArrayList<>(List.of(OWNER));
    columns.forEach(each -> all.add(below.moved(each)));
    return new ProjectOperator(below.rows(), all, compiler);
  }

  Operator sets(Operator input, PhysicalPlan.ProjectSet sets) {
    WidenedLists below = widened(input, sets.input().types().size(), List.copyOf(sets.calls()));
    return calls(
        new ProjectSetOperator(
            below.moved(sets.calls()), factory(), below.rows(), 1 + sets.input().types().size()));
  }

  Operator functions(Operator owners, PhysicalPlan.FunctionScan ofOne) {
    WidenedLists below = widened(owners, 0, List.copyOf(ofOne.calls()));
    var scan =
        new PhysicalPlan.FunctionScan(
            below.moved(ofOne.calls()), ofOne.withOrdinality(), ofOne.types());
    return calls(new ProjectSetOperator(scan, factory(), below.rows(), 1));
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

  WidenedLists widened(Operator input, int width, List<Expr> expressions) {
    return new WidenedLists(input, width, expressions, this);
  }

  /** Whether a subquery reads the rows around the lists. */
  boolean isNested(Expr.Subquery subquery) {
    return planner.expressions().listOf(subquery) != null;
  }

  /** Compiles an expression that is {@linkplain WidenedLists#moved moved}. */
  Evaluator compile(Expr expression) {
    return compiler.compile(expression);
  }
}

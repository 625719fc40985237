package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * Turns the columns of each row into a fixed number of rows, as {@code LATERAL (VALUES …)} and
 * {@code unnest(ARRAY[…])} do, for a reader that needs no order. Each batch comes once for each of
 * these rows, so nothing is copied. Closing it leaves the input open.
 */
final class RowsInTurn implements Operator {

  /** More rows are a table of values rather than columns, and each would need its evaluators. */
  private static final int ROWS_MAX = 256;

  private final Operator input;
  private final int width;
  private final List<ColumnEvaluators> turns;
  private final ExecutionContext context;
  private @Nullable Batch batch;
  private int turn;

  private RowsInTurn(Operator input, int width, List<List<Expr>> rows, Operators factory) {
    this.input = input;
    this.width = width;
    this.context = factory.context();
    this.turns = Each.mapped(rows, row -> new ColumnEvaluators(row, factory.expressions()));
  }

  /** The rows of a select list's functions over an input; null unless they are such ones. */
  static @Nullable Operator of(PhysicalPlan.ProjectSet sets, Operator input, Operators factory) {
    return ofRows(unnested(sets.calls()), sets.input().types().size(), input, factory);
  }

  /** The rows of expressions behind so many columns of an input; null for none, or too many. */
  static @Nullable Operator ofRows(
      List<List<Expr>> rows, int width, Operator input, Operators factory) {
    return rows.isEmpty()
            || rows.size() > ROWS_MAX
            || factory.context().measures() != null
            || !Each.all(rows, FlatLateral::arePlain)
        ? null
        : new RowsInTurn(input, width, rows, factory);
  }

  /** The rows that calls give side by side; none unless each unnests an array of known length. */
  private static List<List<Expr>> unnested(List<Expr.Call> calls) {
    List<List<Expr>> columns = Each.mapped(calls, RowsInTurn::elements);
    int count = columns.getFirst().size();
    var rows = new ArrayList<List<Expr>>();
    for (int row = 0; row < count && Each.all(columns, each -> each.size() == count); row++) {
      int place = row;
      rows.add(Each.mapped(columns, each -> each.get(place)));
    }
    return rows;
  }

  private static List<Expr> elements(Expr.Call call) {
    if (!Oids.isBuiltIn(call.function().oid())
        || !call.function().name().equals("unnest")
        || call.arguments().size() != 1
        || !call.type().equals(call.arguments().getFirst().type().element())) {
      return List.of();
    }
    return switch (call.arguments().getFirst()) {
      case Expr.ArrayOf array when !array.isNested() -> array.elements();
      case Expr.Constant(byte[] array, SqlType _) when ArrayValue.count(array) <= ROWS_MAX ->
          ArrayValue.elementsOf(call.type(), array).stream()
              .<Expr>map(value -> new Expr.Constant(value, call.type()))
              .toList();
      default -> List.of();
    };
  }

  /** The rows of a plan, if it lists them; else none. */
  static List<List<Expr>> rowsOf(PhysicalPlan plan) {
    var rows = new ArrayList<List<Expr>>();
    switch (plan) {
      case PhysicalPlan.Values(var values) when values.size() <= ROWS_MAX -> {
        for (int row = 0; row < values.size(); row++) {
          rows.add(values.row(row, Expr.Constant::new));
        }
      }
      case PhysicalPlan.FunctionScan scan when scan.types().equals(Exprs.types(scan.calls())) ->
          rows.addAll(unnested(scan.calls()));
      case PhysicalPlan.Append union when Each.all(union.inputs(), RowsInTurn::isOneRow) ->
          union.inputs().forEach(each -> rows.add(((PhysicalPlan.Project) each).expressions()));
      default -> {}
    }
    return rows;
  }

  /** Whether a plan is a SELECT without FROM. */
  private static boolean isOneRow(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project(PhysicalPlan.Values(var values), var _)
        && values.size() == 1
        && values.types().isEmpty();
  }

  @Override
  public @Nullable Batch next() {
    context.checkCancelled();
    if (turn == 0) {
      batch = input.next();
    }
    if (batch == null) {
      return null;
    }
    Vector[] made = turns.get(turn).evaluate(batch);
    turn = (turn + 1) % turns.size();
    Vector[] all = Arrays.copyOf(batch.columns(), width + made.length);
    System.arraycopy(made, 0, all, width, made.length);
    Batch output = batch.withColumns(all);
    int[] selection = batch.selection();
    // The reader may narrow the selection in place.
    output.select(selection == null ? null : selection.clone(), batch.size());
    return output;
  }

  @Override
  public void close() {}
}

package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Computes the columns of rows, one column after the other. Calls that can see each other's
 * effects, such as {@code nextval} and {@code currval}, are all made for one row, then for the
 * next.
 */
public final class ColumnEvaluators {

  private static final int[] NONE = {};

  /** Fewer rows are computed before the search for {@link RepeatedCalls} would pay. */
  private static final int ROWS_BEFORE_SHARING = 2 * Batch.ROWS_MAX;

  private final List<Expr> expressions;
  private final ExpressionCompiler compiler;
  private final Evaluator[] evaluators;

  /** The columns that are computed row by row, ascending. */
  private final int[] ordered;

  private final List<SqlType> orderedTypes;
  private int rowsBeforeSharing = ROWS_BEFORE_SHARING;
  private @Nullable RepeatedCalls repeated;

  /** The evaluators for whole batches, which may share calls. */
  private Evaluator[] together;

  public ColumnEvaluators(List<Expr> expressions, ExpressionCompiler compiler) {
    this.expressions = expressions;
    this.compiler = compiler;
    this.evaluators = new Evaluator[expressions.size()];
    for (int i = 0; i < evaluators.length; i++) {
      evaluators[i] = compiler.compile(expressions.get(i));
    }
    this.together = evaluators;
    this.ordered = ordered(expressions, compiler);
    this.orderedTypes =
        ordered.length == 0
            ? List.of()
            : Arrays.stream(ordered).mapToObj(i -> expressions.get(i).type()).toList();
  }

  private static int[] ordered(List<Expr> expressions, ExpressionCompiler compiler) {
    int calls = 0;
    for (int i = 0; i < expressions.size(); i++) {
      calls += callsWithEffects(expressions.get(i), compiler);
    }
    if (calls == 0 || calls + expressions.stream().filter(Exprs::readsSetting).count() < 2) {
      return NONE;
    }
    return IntStream.range(0, expressions.size())
        .filter(
            i ->
                callsWithEffects(expressions.get(i), compiler) > 0
                    || Exprs.readsSetting(expressions.get(i)))
        .toArray();
  }

  private static int callsWithEffects(Expr expression, ExpressionCompiler compiler) {
    if (expression instanceof Expr.Input || expression instanceof Expr.Parameter) {
      return 0;
    }
    var count = new int[1];
    Exprs.visit(
        expression,
        node ->
            count[0] +=
                node instanceof Expr.Call call && compiler.showsOrder(call.function()) ? 1 : 0);
    return count[0];
  }

  /** The evaluator of one column. */
  public Evaluator get(int column) {
    return evaluators[column];
  }

  /** The columns, with values at the positions that the batch selects. */
  public Vector[] evaluate(Batch batch) {
    var columns = new Vector[evaluators.length];
    if (ordered.length > 0) {
      evaluateInOrder(batch, columns);
    } else if (rowsBeforeSharing > 0) {
      rowsBeforeSharing -= batch.size();
      if (rowsBeforeSharing <= 0 && mayCompileAgain() && RepeatedCalls.of(expressions) != null) {
        compileAgain(compiler);
      }
    }
    if (repeated != null) {
      repeated.begin(Selections.extent(batch.selection(), batch.size()), batch.size());
    }
    for (int i = 0; i < columns.length; i++) {
      if (columns[i] == null) {
        columns[i] = together[i].evaluate(batch, batch.selection(), batch.size());
      }
    }
    return columns;
  }

  /** Whether {@link #compileAgain} may be called. */
  public boolean mayCompileAgain() {
    return ordered.length == 0 && Each.all(expressions, ExpressionCompiler::mayCompileAgain);
  }

  /** Has another compiler make the evaluators of the computed columns, which then share calls. */
  public void compileAgain(ExpressionCompiler other) {
    rowsBeforeSharing = 0;
    repeated = RepeatedCalls.of(expressions);
    ExpressionCompiler sharing = repeated == null ? other : other.sharing(repeated);
    together = evaluators.clone();
    for (int i = 0; i < together.length; i++) {
      if (!(expressions.get(i) instanceof Expr.Input)) {
        together[i] = sharing.compile(expressions.get(i));
      }
    }
  }

  private void evaluateInOrder(Batch batch, Vector[] columns) {
    Vector[] results = VectorCopy.allocate(orderedTypes, batch.rowCount());
    var one = new int[1];
    for (int i = 0; i < batch.size(); i++) {
      one[0] = batch.position(i);
      for (int each = 0; each < ordered.length; each++) {
        results[each].copyFrom(evaluators[ordered[each]].evaluate(batch, one, 1), one[0], one[0]);
      }
    }
    for (int each = 0; each < ordered.length; each++) {
      columns[ordered[each]] = results[each];
    }
  }
}

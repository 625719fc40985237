package org.orrery.sql.exec.list;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.SubqueryAnswers;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowLists;

/**
 * A subquery that is computed for the rows of lists, and that also reads the outer rows of these
 * lists.
 */
final class NestedSubquery implements Evaluator {

  private final SliceRuns runs;
  private final Evaluator[] captures;
  private final Evaluator[] operands;
  private final SubqueryAnswers answers;
  private final PhysicalKind kind;

  /** The subquery comes from {@link #capturing}. */
  NestedSubquery(
      Expr.Subquery subquery,
      SliceRuns runs,
      ExpressionCompiler compiler,
      ExecutionContext context) {
    this.runs = runs;
    this.captures = compiler.compileAll(subquery.captures()).toArray(Evaluator[]::new);
    this.operands = compiler.compileAll(subquery.operands()).toArray(Evaluator[]::new);
    this.answers = new SubqueryAnswers(subquery, context);
    this.kind = subquery.type().kind();
  }

  /**
   * A subquery that captures its row's owner last. So nothing takes it to be the same for all rows.
   */
  static Expr capturing(Expr.Subquery subquery, Expr owner) {
    var captures = new ArrayList<>(subquery.captures());
    captures.add(owner);
    return subquery.with(captures, subquery.operands(), null);
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    int extent = selection == null || count == 0 ? count : selection[count - 1] + 1;
    Vector[] compared = Evaluator.evaluateAll(operands, input, selection, count);
    var outer = new Batch(Evaluator.evaluateAll(captures, input, selection, count), extent);
    outer.select(selection, count);
    Vector result = Vector.allocate(kind, input.rowCount());
    for (int done = 0; done < count; ) {
      RowLists lists = runs.of(outer, done);
      answers.answerAll(lists, compared, outer.range(done, done + lists.count()), result);
      done += lists.count();
    }
    return result;
  }
}

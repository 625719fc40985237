package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Expr;

/** CASE: each branch is computed only for the rows that take it. */
final class CaseEvaluator implements Evaluator {

  private final Evaluator[] conditions;
  private final Evaluator[] results;
  private final Evaluator otherwise;
  private final Scratch scratch;
  private final @Nullable RepeatedCalls repeated;
  private int[] open = new int[0];
  private int[] taken = new int[0];

  CaseEvaluator(Expr.Case branches, ExpressionCompiler around) {
    repeated = around.isSharing() ? null : RepeatedCalls.of(List.of(branches));
    ExpressionCompiler compiler = repeated == null ? around : around.sharing(repeated);

    int count = branches.whens().size();
    conditions = new Evaluator[count];
    results = new Evaluator[count];
    for (int i = 0; i < count; i++) {
      conditions[i] = compiler.compile(branches.whens().get(i).condition());
      results[i] = compiler.compile(branches.whens().get(i).result());
    }
    otherwise = compiler.compile(branches.otherwise());
    scratch = new Scratch(branches.type().kind());
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    int extent = Selections.extent(selection, count);
    if (repeated != null) {
      repeated.begin(extent, count);
    }
    Vector result = scratch.cleared(extent);
    open = Scratch.positions(open, count);
    taken = Scratch.positions(taken, count);
    // A pivot's CASE has no ELSE, and most rows take none of its branches.
    boolean isRestNull =
        otherwise instanceof ConstantEvaluator constant && constant.value() == null;
    if (isRestNull) {
      result.setAllNull(extent);
    }
    // Until a branch has taken rows, those without a selection keep their faster loops.
    int[] left = selection;
    int openCount = count;
    for (int i = 0; i < conditions.length && openCount > 0; i++) {
      int takenCount = conditions[i].filter(input, left, openCount, taken);
      if (takenCount > 0) {
        Selections.copy(results[i].evaluate(input, taken, takenCount), taken, takenCount, result);
        if (isRestNull && i == conditions.length - 1) {
          break;
        }
        openCount = Selections.minus(left, openCount, taken, takenCount, open);
        left = open;
      }
    }
    if (openCount > 0 && !isRestNull) {
      Selections.copy(otherwise.evaluate(input, left, openCount), left, openCount, result);
    }
    return result;
  }
}

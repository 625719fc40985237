package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Expr;

/** CASE: each branch is computed only for the rows that take it. */
final class CaseEvaluator implements Evaluator {

  private final Evaluator[] conditions;
  private final Evaluator[] results;
  private final Evaluator otherwise;
  private final Scratch scratch;
  private final @Nullable RepeatedCalls repeated;

  /** Whether ELSE is a constant, which all rows get first. */
  private final boolean isRestGiven;

  /** Whether there is one branch, and NULL beside it. */
  private final boolean isPivot;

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
    isRestGiven = otherwise instanceof ConstantEvaluator;
    isPivot =
        count == 1 && otherwise instanceof ConstantEvaluator constant && constant.value() == null;
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    int extent = Selections.extent(selection, count);
    if (repeated != null) {
      repeated.begin(extent, count);
    }
    open = Scratch.positions(open, count);
    taken = Scratch.positions(taken, count);
    Vector result = null;
    // Until a branch has taken rows, those without a selection keep their faster loops.
    int[] left = selection;
    int openCount = count;
    for (int i = 0; i < conditions.length && openCount > 0; i++) {
      int takenCount = conditions[i].filter(input, left, openCount, taken);
      if (takenCount == count) {
        return results[i].evaluate(input, selection, count);
      }
      if (takenCount > 0) {
        result = result == null ? begin(input, selection, count) : result;
        take(results[i].evaluate(input, taken, takenCount), takenCount, result);
        if (isRestGiven && i == conditions.length - 1) {
          break;
        }
        openCount = Selections.minus(left, openCount, taken, takenCount, open);
        left = open;
      }
    }
    if (result == null) {
      return count == 0 ? scratch.cleared(0) : otherwise.evaluate(input, selection, count);
    }
    if (openCount > 0 && !isRestGiven) {
      Selections.copy(otherwise.evaluate(input, left, openCount), left, openCount, result);
    }
    return result;
  }

  private Vector begin(Batch input, int @Nullable [] selection, int count) {
    int extent = Selections.extent(selection, count);
    Vector result = scratch.cleared(extent);
    if (isRestGiven) {
      int first = selection == null ? 0 : selection[0];
      result.copyFrom(otherwise.evaluate(input, null, 1), 0, first);
      Runs.repeat(result, first, extent);
    }
    return result;
  }

  /** A pivot's doubles stay decimals, which are summed sooner. */
  private void take(Vector values, int takenCount, Vector result) {
    if (isPivot && values instanceof DoubleVector doubles) {
      ((DoubleVector) result).copyRange(doubles, 0, Selections.extent(taken, takenCount));
      Selections.copyNulls(values, taken, takenCount, result);
    } else {
      Selections.copy(values, taken, takenCount, result);
    }
  }
}

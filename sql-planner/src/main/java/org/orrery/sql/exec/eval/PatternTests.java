package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.text.LikePatterns;

/** {@code LIKE ANY} and {@code NOT LIKE ALL} of one long array, and the ORs that mean the first. */
final class PatternTests implements QuantifiedEvaluator.ArrayTest {

  private final LikePatterns patterns;
  private final boolean hasNull;
  private final boolean isAll;
  private final Scratch scratch = new Scratch(PhysicalKind.LONG);

  private PatternTests(LikePatterns patterns, boolean hasNull, boolean isAll) {
    this.patterns = patterns;
    this.hasNull = hasNull;
    this.isAll = isAll;
  }

  /** The test by an array; null for other operators, and for arrays that do not suit. */
  static @Nullable PatternTests of(
      EvaluationContext context, FunctionDef operator, ArrayValue array, boolean isAll) {
    HeapGuard.requireObjects(2L * array.count());
    LikePatterns patterns =
        LikePatterns.isLike(operator, isAll)
            ? LikePatterns.of(context, (BytesVector) array.elements(), array.count())
            : null;
    return patterns == null
        ? null
        : new PatternTests(patterns, patterns.count() < array.count(), isAll);
  }

  /** The operands of an OR, with one LIKE ANY for each long run of LIKEs that test one text. */
  static List<Expr> gathered(List<Expr> operands) {
    var gathered = new ArrayList<Expr>();
    for (int from = 0, to; from < operands.size(); from = to) {
      Expr text = testedText(operands.get(from));
      to = from + 1;
      while (text != null && to < operands.size() && text.equals(testedText(operands.get(to)))) {
        to++;
      }
      List<Expr> run = operands.subList(from, to);
      gathered.addAll(run.size() < LikePatterns.COUNT_MIN ? run : List.of(likeAny(run)));
    }
    return gathered;
  }

  /** The text of a LIKE whose pattern is a constant or a parameter; null for other conditions. */
  private static @Nullable Expr testedText(Expr condition) {
    return condition instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var _)
            && LikePatterns.isLike(function, false)
            && (arguments.getLast() instanceof Expr.Constant
                || arguments.getLast() instanceof Expr.Parameter)
            && Exprs.isRepeatable(arguments.getFirst())
        ? arguments.getFirst()
        : null;
  }

  private static Expr likeAny(List<Expr> likes) {
    var first = (Expr.Call) likes.getFirst();
    List<Expr> patterns =
        likes.stream().map(like -> ((Expr.Call) like).arguments().getLast()).toList();
    var array = new Expr.ArrayOf(patterns, false, BuiltinTypes.TEXT_ARRAY);
    return new Expr.Quantified(first.arguments().getFirst(), array, first.function(), false, false);
  }

  @Override
  public LongVector test(Vector operands, int @Nullable [] selection, int count) {
    var texts = (BytesVector) operands;
    LongVector result = scratch.longs(Selections.extent(selection, count));
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      boolean isMatch =
          !texts.isNull(row)
              && patterns.matchesAny(texts.data(), texts.offsets()[row], texts.lengths()[row]);
      if (!isMatch && (hasNull || texts.isNull(row))) {
        result.setNull(row);
      } else {
        result.setLong(row, isMatch == isAll ? 0 : 1);
      }
    }
    return result;
  }
}

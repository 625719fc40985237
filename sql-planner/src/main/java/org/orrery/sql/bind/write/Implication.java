package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * Proves that rows which meet a condition are in a partial index. It uses the parts of both
 * conditions, comparisons with constants or parameters, and values that cannot be NULL. Without a
 * proof the answer is no.
 */
final class Implication {

  private final Analysis analysis;

  Implication(Analysis analysis) {
    this.analysis = analysis;
  }

  /** A comparison of a value with a constant or a parameter. */
  private record Comparison(RexNode value, SqlKind kind, RexNode constant) {}

  /**
   * When {@code conclusion} is true wherever {@code premise} is: a condition on the statement's
   * parameters, or a constant if they do not matter.
   */
  RexNode when(RexNode premise, RexNode conclusion) {
    return follows(parts(premise, SqlKind.AND), conclusion);
  }

  private RexNode follows(List<RexNode> given, RexNode conclusion) {
    if (given.contains(conclusion)) {
      return analysis.bool(true);
    }
    List<RexNode> all = parts(conclusion, SqlKind.AND);
    if (!all.equals(List.of(conclusion))) {
      return joined(true, all, part -> follows(given, part));
    }
    List<RexNode> choices = parts(conclusion, SqlKind.OR);
    RexNode byChoice =
        joined(false, choices.size() > 1 ? choices : List.of(), part -> follows(given, part));
    if (is(byChoice, true)) {
      return byChoice;
    }
    RexNode byPart = joined(false, given, each -> followsFrom(each, given, conclusion));
    return joined(false, List.of(byChoice, byPart), each -> each);
  }

  private RexNode followsFrom(RexNode part, List<RexNode> given, RexNode conclusion) {
    List<RexNode> cases = parts(part, SqlKind.OR);
    if (cases.size() == 1) {
      return implies(cases.getFirst(), conclusion);
    }
    return joined(
        true,
        cases,
        each -> {
          var known = new ArrayList<>(given);
          // What was a choice is none in this case, so that this ends.
          known.removeIf(other -> parts(other, SqlKind.OR).size() > 1);
          known.addAll(parts(each, SqlKind.AND));
          return follows(known, conclusion);
        });
  }

  /** When all or any of the parts have a proof. Stops at the first part that decides. */
  private RexNode joined(boolean isAll, List<RexNode> parts, UnaryOperator<RexNode> proof) {
    var open = new ArrayList<RexNode>();
    for (RexNode part : parts) {
      RexNode condition = proof.apply(part);
      if (is(condition, !isAll)) {
        return condition;
      } else if (!is(condition, isAll)) {
        open.add(condition);
      }
    }
    return switch (open.size()) {
      case 0 -> analysis.bool(isAll);
      case 1 -> open.getFirst();
      default -> analysis.logic(isAll ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR, open);
    };
  }

  /** Whether a condition is the constant true, or the constant false. */
  boolean is(RexNode condition, boolean truth) {
    return condition.equals(analysis.bool(truth));
  }

  /** The operands of AND or OR; IN with a list is an OR too, and NOT IN an AND. */
  private List<RexNode> parts(RexNode condition, SqlKind kind) {
    if (condition instanceof RexCall call && call.isA(kind)) {
      var parts = new ArrayList<RexNode>();
      call.getOperands().forEach(operand -> parts.addAll(parts(operand, kind)));
      return parts;
    }
    boolean isNegated = condition.isA(SqlKind.NOT);
    RexNode list = isNegated ? ((RexCall) condition).getOperands().getFirst() : condition;
    List<RexNode> tests = comparisons(list, isNegated, kind == SqlKind.AND);
    return tests.isEmpty() ? List.of(condition) : tests;
  }

  /**
   * The comparisons that a list stands for; none for other conditions.
   *
   * @param isNegated whether NOT stands before the list
   * @param isExcluding whether NOT IN and {@code <> ALL (ARRAY[…])} are wanted, and not IN and
   *     {@code = ANY (ARRAY[…])}
   */
  private List<RexNode> comparisons(RexNode list, boolean isNegated, boolean isExcluding) {
    if (!(list instanceof RexCall call)
        || !(call.getOperator() instanceof PgForm form)
        || call.getOperands().isEmpty()) {
      return List.of();
    }
    RexNode value = call.getOperands().getFirst();
    String symbol = isExcluding ? "<>" : "=";
    return switch (form.form()) {
      case PgForm.In _ when isNegated == isExcluding ->
          call.getOperands().stream().skip(1).map(each -> call(value, symbol, each)).toList();
      case PgForm.Quantified(FunctionDef operator, boolean isAll)
          when !isNegated
              && isAll == isExcluding
              && call.getOperands().get(1) instanceof RexCall array
              && array.getOperator() instanceof PgForm ofArray
              && ofArray.form() instanceof PgForm.ArrayOf -> {
        List<RexNode> found =
            array.getOperands().stream().map(each -> call(value, symbol, each)).toList();
        boolean isSame =
            found.stream()
                .allMatch(
                    each ->
                        each instanceof RexCall test
                            && test.getOperator() instanceof PgOperator known
                            && known.function().equals(operator));
        yield isSame ? found : List.of();
      }
      default -> List.of();
    };
  }

  private RexNode call(RexNode value, String symbol, RexNode constant) {
    Bound test =
        new OperatorResolver(analysis)
            .call(
                OperatorName.of(symbol),
                value(value),
                value(constant),
                OrreryException.NO_POSITION);
    return analysis.coercion.value(test).rex();
  }

  private RexNode implies(RexNode premise, RexNode conclusion) {
    if (conclusion.isA(SqlKind.IS_NOT_NULL)) {
      return analysis.bool(needs(premise, ((RexCall) conclusion).getOperands().getFirst()));
    }
    Comparison known = comparison(premise);
    Comparison wanted = comparison(conclusion);
    if (known == null || wanted == null || !known.value.equals(wanted.value)) {
      return analysis.bool(false);
    }
    String operator = test(known.kind, wanted.kind);
    return operator == null
        ? analysis.bool(false)
        : compared(known.constant, operator, wanted.constant);
  }

  /** Whether a condition is only true when a value is not NULL. */
  private static boolean needs(RexNode condition, RexNode value) {
    if (condition.equals(value)) {
      return true;
    }
    boolean isStrict =
        condition instanceof RexCall call
            && ((call.getOperator() instanceof PgOperator operator
                    && operator.function().isStrict())
                || (call.getOperator() instanceof PgForm form
                    && form.form() instanceof PgForm.Relabel));
    return isStrict
        && ((RexCall) condition).getOperands().stream().anyMatch(each -> needs(each, value));
  }

  private @Nullable Comparison comparison(RexNode condition) {
    boolean isNegated = condition.isA(SqlKind.NOT);
    RexNode flag = isNegated ? ((RexCall) condition).getOperands().getFirst() : condition;
    if (flag instanceof RexInputRef) {
      return new Comparison(flag, SqlKind.EQUALS, analysis.bool(!isNegated));
    }
    if (!(condition instanceof RexCall call)
        || !(call.getOperator() instanceof PgOperator operator)
        || !SqlKind.COMPARISON.contains(operator.getKind())
        || call.getOperands().size() != 2) {
      return null;
    }
    RexNode left = analysis.fold(call.getOperands().get(0));
    RexNode right = analysis.fold(call.getOperands().get(1));
    if (isFixed(right)) {
      return new Comparison(left, operator.getKind(), right);
    }
    return isFixed(left) ? new Comparison(right, operator.getKind().reverse(), left) : null;
  }

  /**
   * How the constants of two comparisons of a value have to compare, so that the second is true
   * wherever the first is; null when nothing helps.
   */
  private static @Nullable String test(SqlKind known, SqlKind wanted) {
    boolean isStrict = known == SqlKind.LESS_THAN || known == SqlKind.GREATER_THAN;
    return switch (known) {
      case EQUALS -> symbol(wanted);
      case NOT_EQUALS -> wanted == SqlKind.NOT_EQUALS ? "=" : null;
      case LESS_THAN, LESS_THAN_OR_EQUAL ->
          switch (wanted) {
            case LESS_THAN, NOT_EQUALS -> isStrict ? "<=" : "<";
            case LESS_THAN_OR_EQUAL -> "<=";
            default -> null;
          };
      case GREATER_THAN, GREATER_THAN_OR_EQUAL ->
          switch (wanted) {
            case GREATER_THAN, NOT_EQUALS -> isStrict ? ">=" : ">";
            case GREATER_THAN_OR_EQUAL -> ">=";
            default -> null;
          };
      default -> null;
    };
  }

  private static @Nullable String symbol(SqlKind kind) {
    return switch (kind) {
      case EQUALS -> "=";
      case NOT_EQUALS -> "<>";
      case LESS_THAN -> "<";
      case LESS_THAN_OR_EQUAL -> "<=";
      case GREATER_THAN -> ">";
      case GREATER_THAN_OR_EQUAL -> ">=";
      default -> null;
    };
  }

  /** Whether a value is a constant or a parameter, as it is or converted. */
  private static boolean isFixed(RexNode value) {
    return Folding.isConstant(value)
        || value instanceof RexDynamicParam
        || (value instanceof RexCall call
            && call.getOperands().size() == 1
            && !Volatility.isVolatile(call)
            && isFixed(call.getOperands().getFirst()));
  }

  private RexNode compared(RexNode left, String operator, RexNode right) {
    int nowhere = OrreryException.NO_POSITION;
    RexNode test =
        new OperatorResolver(analysis)
            .call(OperatorName.of(operator), value(left), value(right), nowhere)
            .rex();
    return Folding.isConstant(left) && Folding.isConstant(right)
        ? analysis.bool(Folding.value(analysis.fold(test)) instanceof Long truth && truth != 0)
        : test;
  }

  private static Bound.Value value(RexNode rex) {
    return new Bound.Value(rex, PgRelType.typeOf(rex.getType()), -1, OrreryException.NO_POSITION);
  }
}

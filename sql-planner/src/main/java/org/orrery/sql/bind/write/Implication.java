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
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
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
    return follows(parts(normal(premise, false), SqlKind.AND), normal(conclusion, false));
  }

  private RexNode follows(List<RexNode> given, RexNode conclusion) {
    List<RexNode> choices = parts(conclusion, SqlKind.OR);
    // Finding a choice among the given parts costs far less than comparing constants with each.
    if (given.contains(conclusion) || given.stream().anyMatch(choices::contains)) {
      return analysis.bool(true);
    }
    if (conclusion.isA(SqlKind.AND)) {
      return joined(true, parts(conclusion, SqlKind.AND), part -> follows(given, part));
    }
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
    return chain(open, isAll);
  }

  /** Whether a condition is the constant true, or the constant false. */
  boolean is(RexNode condition, boolean truth) {
    return condition.equals(analysis.bool(truth));
  }

  /** The operands of AND or OR. */
  private static List<RexNode> parts(RexNode condition, SqlKind kind) {
    return condition instanceof RexCall call && call.isA(kind)
        ? call.getOperands()
        : List.of(condition);
  }

  /** A condition or its negation, with lists as AND and OR, and NOT only before single tests. */
  private RexNode normal(RexNode condition, boolean isNegated) {
    if (condition instanceof RexCall call) {
      List<RexNode> operands = call.getOperands();
      if (call.isA(SqlKind.NOT)) {
        return normal(operands.getFirst(), !isNegated);
      }
      if (call.isA(SqlKind.AND) || call.isA(SqlKind.OR)) {
        return normal(operands, call.isA(SqlKind.AND), isNegated);
      }
      if (isNegated && (call.isA(SqlKind.IS_NULL) || call.isA(SqlKind.IS_NOT_NULL))) {
        return analysis.rex.makeCall(
            call.isA(SqlKind.IS_NULL)
                ? SqlStdOperatorTable.IS_NOT_NULL
                : SqlStdOperatorTable.IS_NULL,
            operands);
      }
      FunctionDef negator =
          isNegated
                  && call.getOperator() instanceof PgOperator test
                  && !call.isA(SqlKind.COMPARISON)
              ? analysis.functions.negator(test.function())
              : null;
      if (negator != null) {
        return analysis.call(negator, BuiltinTypes.BOOL, operands);
      }
      RexNode list = call.getOperator() instanceof PgForm form ? list(form, operands) : null;
      if (list != null) {
        return normal(list, isNegated);
      }
    }
    return isNegated ? analysis.logic(SqlStdOperatorTable.NOT, List.of(condition)) : condition;
  }

  private RexNode normal(List<RexNode> parts, boolean isAll, boolean isNegated) {
    return chain(parts.stream().map(each -> normal(each, isNegated)).toList(), isAll != isNegated);
  }

  private RexNode chain(List<RexNode> parts, boolean isAll) {
    return switch (parts.size()) {
      case 0 -> analysis.bool(isAll);
      case 1 -> parts.getFirst();
      default -> analysis.logic(isAll ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR, parts);
    };
  }

  /** The comparisons that IN, ANY or ALL of known elements stands for; null for other forms. */
  private @Nullable RexNode list(PgForm form, List<RexNode> operands) {
    if (form.form() instanceof PgForm.In) {
      RexNode value = operands.getFirst();
      return chain(operands.stream().skip(1).map(each -> call(value, "=", each)).toList(), false);
    }
    if (form.form() instanceof PgForm.Quantified(FunctionDef operator, boolean isAll)) {
      SqlKind kind = analysis.collations.kindOf(operator);
      List<RexNode> tests =
          elements(operands.getLast()).stream()
              .map(each -> List.of(operands.getFirst(), each))
              .map(pair -> analysis.call(operator, kind, BuiltinTypes.BOOL, pair))
              .toList();
      return tests.isEmpty() ? null : chain(tests, isAll);
    }
    return null;
  }

  /** The elements of a constant or of {@code ARRAY[…]}; none for other arrays. */
  private List<RexNode> elements(RexNode array) {
    if (array instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.ArrayOf(boolean isNested)
        && !isNested) {
      return call.getOperands();
    }
    RexNode folded = analysis.fold(array);
    SqlType element = PgRelType.typeOf(array.getType()).element();
    if (element == null || !Folding.isConstant(folded) || Folding.value(folded) == null) {
      return List.of();
    }
    return ArrayValue.elementsOf(element, Folding.value(folded)).stream()
        .map(each -> analysis.constant(element, each))
        .toList();
  }

  private RexNode call(RexNode left, String symbol, RexNode right) {
    Bound test =
        new OperatorResolver(analysis)
            .call(OperatorName.of(symbol), value(left), value(right), OrreryException.NO_POSITION);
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
            && (call.isA(SqlKind.NOT)
                || (call.getOperator() instanceof PgOperator operator
                    && operator.function().isStrict())
                || (call.getOperator() instanceof PgForm form
                    && form.form() instanceof PgForm.Relabel));
    return isStrict
        && ((RexCall) condition).getOperands().stream().anyMatch(each -> needs(each, value));
  }

  private @Nullable Comparison comparison(RexNode condition) {
    boolean isNegated = condition.isA(SqlKind.NOT);
    RexNode flag = isNegated ? ((RexCall) condition).getOperands().getFirst() : condition;
    if (flag instanceof RexInputRef && PgRelType.typeOf(flag.getType()) == BuiltinTypes.BOOL) {
      return new Comparison(flag, SqlKind.EQUALS, analysis.bool(!isNegated));
    }
    if (!(flag instanceof RexCall call)
        || !(call.getOperator() instanceof PgOperator operator)
        || !SqlKind.COMPARISON.contains(operator.getKind())
        || call.getOperands().size() != 2) {
      return null;
    }
    RexNode left = analysis.fold(call.getOperands().get(0));
    RexNode right = analysis.fold(call.getOperands().get(1));
    SqlKind kind = isNegated ? operator.getKind().negateNullSafe() : operator.getKind();
    if (isFixed(right)) {
      return comparison(left, kind, right);
    }
    return isFixed(left) ? comparison(right, kind.reverse(), left) : null;
  }

  /** A boolean that differs from one truth value equals the other. */
  private Comparison comparison(RexNode value, SqlKind kind, RexNode constant) {
    return kind == SqlKind.NOT_EQUALS && PgRelType.typeOf(constant.getType()) == BuiltinTypes.BOOL
        ? new Comparison(
            value,
            SqlKind.EQUALS,
            analysis.fold(analysis.logic(SqlStdOperatorTable.NOT, List.of(constant))))
        : new Comparison(value, kind, constant);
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
    RexNode test = call(left, operator, right);
    return Folding.isConstant(left) && Folding.isConstant(right)
        ? analysis.bool(Folding.value(analysis.fold(test)) instanceof Long truth && truth != 0)
        : test;
  }

  private static Bound.Value value(RexNode rex) {
    return new Bound.Value(rex, PgRelType.typeOf(rex.getType()), -1, OrreryException.NO_POSITION);
  }
}

package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Folding;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * Proves that rows which meet a condition are in a partial index. It uses the parts of both
 * conditions, comparisons with constants, and values that cannot be NULL. Without a proof the
 * answer is no.
 */
final class Implication {

  private final Analysis analysis;

  Implication(Analysis analysis) {
    this.analysis = analysis;
  }

  /** A comparison of a value with a constant. */
  private record Comparison(RexNode value, SqlKind kind, RexNode constant) {}

  /** Whether {@code conclusion} is true wherever {@code premise} is. */
  boolean holds(RexNode premise, RexNode conclusion) {
    return follows(parts(premise, SqlKind.AND), conclusion);
  }

  private boolean follows(List<RexNode> given, RexNode conclusion) {
    if (given.contains(conclusion)) {
      return true;
    }
    if (conclusion.isA(SqlKind.AND)) {
      return parts(conclusion, SqlKind.AND).stream().allMatch(part -> follows(given, part));
    }
    List<RexNode> choices = parts(conclusion, SqlKind.OR);
    if (choices.size() > 1 && choices.stream().anyMatch(part -> follows(given, part))) {
      return true;
    }
    for (RexNode each : given) {
      List<RexNode> cases = parts(each, SqlKind.OR);
      if (cases.size() == 1 ? implies(each, conclusion) : inAllCases(given, cases, conclusion)) {
        return true;
      }
    }
    return false;
  }

  private boolean inAllCases(List<RexNode> given, List<RexNode> cases, RexNode conclusion) {
    for (RexNode each : cases) {
      var known = new ArrayList<>(given);
      // What was a choice is none in this case, so that this ends.
      known.removeIf(part -> parts(part, SqlKind.OR).size() > 1);
      known.addAll(parts(each, SqlKind.AND));
      if (!follows(known, conclusion)) {
        return false;
      }
    }
    return true;
  }

  /** The operands of AND or OR; {@code x IN (1, 2)} is a choice too. */
  private List<RexNode> parts(RexNode condition, SqlKind kind) {
    if (condition instanceof RexCall call && call.isA(kind)) {
      var parts = new ArrayList<RexNode>();
      call.getOperands().forEach(operand -> parts.addAll(parts(operand, kind)));
      return parts;
    }
    List<RexNode> equalities = kind == SqlKind.OR ? equalities(condition) : List.of();
    return equalities.isEmpty() ? List.of(condition) : equalities;
  }

  /** The comparisons that IN and {@code = ANY (ARRAY[…])} stand for; none for other conditions. */
  private List<RexNode> equalities(RexNode condition) {
    if (!(condition instanceof RexCall call) || !(call.getOperator() instanceof PgForm form)) {
      return List.of();
    }
    RexNode value = call.getOperands().getFirst();
    return switch (form.form()) {
      case PgForm.In _ ->
          call.getOperands().stream().skip(1).map(each -> equality(value, each)).toList();
      case PgForm.Quantified(FunctionDef operator, boolean isAll)
          when !isAll
              && call.getOperands().get(1) instanceof RexCall array
              && array.getOperator() instanceof PgForm ofArray
              && ofArray.form() instanceof PgForm.ArrayOf -> {
        List<RexNode> found =
            array.getOperands().stream().map(each -> equality(value, each)).toList();
        boolean isEquality =
            found.stream()
                .allMatch(
                    each ->
                        each instanceof RexCall test
                            && test.getOperator() instanceof PgOperator known
                            && known.function().equals(operator));
        yield isEquality ? found : List.of();
      }
      default -> List.of();
    };
  }

  private RexNode equality(RexNode value, RexNode constant) {
    Bound test =
        new OperatorResolver(analysis)
            .call(OperatorName.of("="), value(value), value(constant), OrreryException.NO_POSITION);
    return analysis.coercion.value(test).rex();
  }

  private boolean implies(RexNode premise, RexNode conclusion) {
    if (conclusion.isA(SqlKind.IS_NOT_NULL)) {
      return needs(premise, ((RexCall) conclusion).getOperands().getFirst());
    }
    Comparison known = comparison(premise);
    Comparison wanted = comparison(conclusion);
    if (known == null || wanted == null || !known.value.equals(wanted.value)) {
      return false;
    }
    String operator = test(known.kind, wanted.kind);
    return operator != null && isTrue(known.constant, operator, wanted.constant);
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
    if (!(condition instanceof RexCall call)
        || !(call.getOperator() instanceof PgOperator operator)
        || !SqlKind.COMPARISON.contains(operator.getKind())
        || call.getOperands().size() != 2) {
      return null;
    }
    RexNode left = Folding.fold(analysis, call.getOperands().get(0));
    RexNode right = Folding.fold(analysis, call.getOperands().get(1));
    if (Folding.isConstant(right)) {
      return new Comparison(left, operator.getKind(), right);
    }
    return Folding.isConstant(left)
        ? new Comparison(right, operator.getKind().reverse(), left)
        : null;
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

  private boolean isTrue(RexNode left, String operator, RexNode right) {
    int nowhere = OrreryException.NO_POSITION;
    Bound test =
        new OperatorResolver(analysis)
            .call(OperatorName.of(operator), value(left), value(right), nowhere);
    return test instanceof Bound.Value value
        && Folding.value(Folding.fold(analysis, value.rex())) instanceof Long truth
        && truth != 0;
  }

  private static Bound.Value value(RexNode rex) {
    return new Bound.Value(rex, PgRelType.typeOf(rex.getType()), -1, OrreryException.NO_POSITION);
  }
}

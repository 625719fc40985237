package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.OperatorDef;

/**
 * Finds the conditions of a scan that an index by terms answers: operators on arrays, jsonb,
 * documents, ranges and the like.
 *
 * @param kept what rows of the table may be looked up by beside columns
 */
public record TermPaths(TableScan scan, List<KeptExpression> kept, FunctionRegistry functions) {

  /** What indexes know of a condition. */
  List<TermBound> of(Expr condition) {
    return switch (condition) {
      case Expr.Call(FunctionDef function, List<Expr> operands, var _) when operands.size() == 2 ->
          of(function, operands.getFirst(), operands.getLast(), condition);
      case Expr.In in when in.operand().type() == BuiltinTypes.CITEXT ->
          bounds(
              in.operand(),
              "=",
              Objects.requireNonNull(ConditionBounds.listed(in)),
              true,
              condition);
      case Expr.Quantified(Expr operand, Expr array, FunctionDef operator, boolean isAll, var _)
          when !isAll && "=".equals(functions.symbol(operator)) && !isFolded(operand) -> {
        SqlType type = BuiltinTypes.arrayOf(operand.type());
        yield type == null || type != array.type()
            ? List.of()
            : bounds(
                array, "@>", new Expr.ArrayOf(List.of(operand), false, type), false, condition);
      }
      case Expr.Quantified(Expr operand, Expr array, FunctionDef function, boolean isAll, var _)
          when !isAll -> {
        OperatorDef operator = builtIn(function);
        yield operator == null
            ? List.of()
            : bounds(operand, operator.name(), array, true, condition);
      }
      default -> List.of();
    };
  }

  private List<TermBound> of(FunctionDef function, Expr left, Expr right, Expr condition) {
    OperatorDef operator = builtIn(function);
    if (operator == null) {
      return List.of();
    }
    List<TermBound> bounds = bounds(left, operator.name(), right, false, condition);
    OperatorDef commutator = functions.operator(operator.commutator());
    return bounds.isEmpty() && commutator != null
        ? bounds(right, commutator.name(), left, false, condition)
        : bounds;
  }

  /** The operator of a function; null when it has none, or a user's. */
  private @Nullable OperatorDef builtIn(FunctionDef function) {
    String symbol = functions.symbol(function);
    for (OperatorDef operator :
        symbol == null ? List.<OperatorDef>of() : functions.operators(symbol)) {
      if (operator.function().oid() == function.oid()
          && operator.function().equals(function)
          && !operator.isUsers()) {
        return operator;
      }
    }
    return null;
  }

  private List<TermBound> bounds(
      Expr column, String operator, Expr value, boolean isAny, Expr condition) {
    int position = Exprs.isKnownAtStart(value) ? position(column) : -1;
    TermKind kind = position < 0 ? null : kindOf(position, operator);
    // A cast to another type has another equality.
    return kind == null || (kind == TermKind.FOLDED && column.type() != BuiltinTypes.CITEXT)
        ? List.of()
        : List.of(new TermBound(position, kind, operator, value, isAny, condition));
  }

  private boolean isFolded(Expr operand) {
    return operand.type() == BuiltinTypes.CITEXT && position(operand) >= 0;
  }

  /** Position in the schema of what an expression reads; -1 when it is not kept as it is. */
  private int position(Expr expression) {
    Expr bare = expression instanceof Expr.Relabel(Expr operand, var _) ? operand : expression;
    if (bare instanceof Expr.Input(int index, var _)) {
      return index < scan.columns().size() ? scan.columns().get(index) : -1;
    }
    for (KeptExpression each : kept) {
      if (each.is(
          expression, index -> index < scan.columns().size() ? scan.columns().get(index) : -1)) {
        return each.column();
      }
    }
    return -1;
  }

  private @Nullable TermKind kindOf(int position, String operator) {
    int columnId = scan.table().columns().get(position).columnId();
    for (List<Integer> index : scan.table().indexes()) {
      TermKind kind = TermKind.of(index);
      if (index.getFirst() == columnId && kind != null && kind.answers(operator)) {
        return kind;
      }
    }
    return null;
  }

  /** What indexes know of conditions that all hold. */
  public List<TermBound> of(List<Expr> conditions) {
    var bounds = new ArrayList<TermBound>();
    conditions.forEach(each -> bounds.addAll(of(each)));
    return bounds;
  }
}

package org.orrery.sql.plan.estimate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.function.FunctionRegistry;

/**
 * The share of a plan's rows that a condition holds for. Equalities go by the number of values in a
 * column, and IS NULL by its share of NULLs. Other conditions get fixed shares, because their
 * constants are mostly parameters of a plan that is kept.
 */
final class Selectivity {

  /** A condition of which nothing is known. */
  static final double UNKNOWN = 1.0 / 3;

  private static final double EQUAL = 0.01;
  private static final double MATCHING = 0.1;
  private static final double NULLS = 0.05;
  private static final Set<String> MATCHES = Set.of("~~", "~~*", "~", "~*", "^@", "@>", "&&", "@@");
  private static final Set<String> MISMATCHES = Set.of("!~~", "!~~*", "!~", "!~*");

  /** How many elements an array is taken to have. */
  static final int ELEMENTS = 10;

  private final RowEstimates estimates;
  private final FunctionRegistry functions;
  private final PhysicalPlan rows;

  /** For conditions over the output of {@code rows}. */
  Selectivity(RowEstimates estimates, FunctionRegistry functions, PhysicalPlan rows) {
    this.estimates = estimates;
    this.functions = functions;
    this.rows = rows;
  }

  double of(Expr condition) {
    return switch (condition) {
      case Expr.And(var operands) -> all(operands);
      case Expr.Or(var operands) ->
          1 - operands.stream().mapToDouble(each -> 1 - of(each)).reduce(1, (a, b) -> a * b);
      case Expr.Not(Expr operand) -> Math.max(EQUAL, 1 - of(operand));
      case Expr.IsNull test -> test.isNegated() ? 1 - nulls(test.operand()) : nulls(test.operand());
      case Expr.In in -> Math.min(1, in.values().size() * equal(in.operand()));
      case Expr.Quantified any when !any.isAll() && "=".equals(functions.symbol(any.operator())) ->
          any.array() instanceof Expr.Constant(byte[] array, SqlType _)
              ? Math.min(1, ArrayValue.count(array) * equal(any.operand()))
              : Math.min(UNKNOWN, ELEMENTS * equal(any.operand()));
      case Expr.Call call when call.arguments().size() == 2 -> comparison(call);
      default -> UNKNOWN;
    };
  }

  private double all(List<Expr> conjuncts) {
    double share = 1;
    // Conditions on the same columns are not independent: one often follows from another.
    Map<Set<Integer>, Integer> conditionCounts = new HashMap<>();
    for (Expr conjunct : conjuncts) {
      boolean isFurther = conditionCounts.merge(Exprs.inputs(conjunct), 1, Integer::sum) > 1;
      share *= isFurther ? Math.max(UNKNOWN, of(conjunct)) : of(conjunct);
    }
    return share;
  }

  private double comparison(Expr.Call call) {
    String symbol = functions.symbol(call.function());
    Expr varying = varying(call.arguments());
    if (symbol == null) {
      return UNKNOWN;
    }
    if (symbol.equals("=") || symbol.equals("<>")) {
      double equal = varying == null ? EQUAL : equal(varying);
      return symbol.equals("=") ? equal : Math.max(UNKNOWN, 1 - equal);
    }
    return MATCHES.contains(symbol)
        ? MATCHING
        : MISMATCHES.contains(symbol) ? 1 - MATCHING : UNKNOWN;
  }

  /** The one of two operands that depends on the row; null when both do. */
  private static @Nullable Expr varying(List<Expr> operands) {
    if (Exprs.isSameForAllRows(operands.getLast())) {
      return operands.getFirst();
    }
    return Exprs.isSameForAllRows(operands.getFirst()) ? operands.getLast() : null;
  }

  /** A sample may be old, so neither answer of IS NULL is taken to be very rare. */
  private double nulls(Expr operand) {
    ColumnSource source = ColumnSource.of(rows, operand);
    return source == null ? NULLS : Math.clamp(estimates.nullShare(source), NULLS, 1 - NULLS);
  }

  private double equal(Expr operand) {
    ColumnSource source = ColumnSource.of(rows, operand);
    return source == null ? EQUAL : 1 / estimates.values(List.of(source));
  }
}

package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * What a reader needs of each column of some rows, if it does not care how often a row comes. Rows
 * that agree in the compared columns may then become one, with the extremes of the others.
 */
final class ColumnNeeds {
  /** A later one is enough for an earlier one, except that the greatest value is not the least. */
  enum Need {
    NONE,
    LEAST,
    GREATEST,
    BOTH_ENDS,
    /** Each value, but one of equal ones is enough, such as 1.0 for 1.00. */
    KEY,
    /** Each value as it is. */
    WHOLE;

    boolean isExtreme() {
      return this == LEAST || this == GREATEST || this == BOTH_ENDS;
    }

    private Need and(Need other) {
      if (this != other && isExtreme() && other.isExtreme()) {
        return BOTH_ENDS;
      }
      return compareTo(other) > 0 ? this : other;
    }
  }

  private final List<Need> needs;

  /** No need of so many columns. */
  ColumnNeeds(int width) {
    this(Collections.nCopies(width, Need.NONE));
  }

  private ColumnNeeds(List<Need> needs) {
    this.needs = new ArrayList<>(needs);
  }

  Need of(int column) {
    return needs.get(column);
  }

  void add(int column, Need need) {
    needs.set(column, of(column).and(need));
  }

  /** Adds all that an expression reads. */
  void add(Expr expression) {
    Exprs.inputs(expression).forEach(column -> add(column, Need.WHOLE));
  }

  /** A copy for the columns {@code [from, to)}. */
  ColumnNeeds range(int from, int to) {
    return new ColumnNeeds(needs.subList(from, to));
  }

  boolean hasExtremes() {
    return Each.any(needs, Need::isExtreme);
  }

  /** The columns of which each value is needed. */
  List<Integer> keys() {
    return IntStream.range(0, needs.size())
        .filter(column -> of(column).compareTo(Need.KEY) >= 0)
        .boxed()
        .toList();
  }

  /**
   * A plan with the same columns and one row for each key, or two if both ends are needed; null
   * where a type does not allow that. Without keys an empty input gives a row of NULLs.
   */
  @Nullable PhysicalPlan grouped(PhysicalPlan rows, PlanContext context) {
    List<SqlType> types = rows.types();
    if (Each.any(keys(), key -> of(key) == Need.WHOLE && !isSameIfEqual(types.get(key)))) {
      return null;
    }
    PhysicalPlan low = grouped(rows, Need.LEAST, context);
    if (low == null || !needs.contains(Need.BOTH_ENDS)) {
      return low;
    }
    PhysicalPlan high = Pipelines.scan(rows) == null ? null : grouped(rows, Need.GREATEST, context);
    return high == null ? null : new PhysicalPlan.Append(List.of(low, high), types, null);
  }

  private @Nullable PhysicalPlan grouped(PhysicalPlan rows, Need ofBoth, PlanContext context) {
    List<Integer> keys = keys();
    var calls = new ArrayList<AggregateCall>();
    var outputs = new ArrayList<Expr>();
    for (SqlType type : rows.types()) {
      int column = outputs.size();
      Need need = of(column) == Need.BOTH_ENDS ? ofBoth : of(column);
      int place = keys.indexOf(column);
      if (need.isExtreme()) {
        FunctionDef extreme = aggregate(need == Need.LEAST ? "min" : "max", type, context);
        if (extreme == null) {
          return null;
        }
        place = keys.size() + calls.size();
        calls.add(new AggregateCall(extreme, List.of(column), -1, false, List.of(), type));
      }
      outputs.add(place < 0 ? new Expr.Constant(null, type) : new Expr.Input(place, type));
    }
    List<Integer> set = IntStream.range(0, keys.size()).boxed().toList();
    return new PhysicalPlan.Project(
        FirstOfKeys.of(new PhysicalPlan.HashAggregate(rows, keys, List.of(set), calls)), outputs);
  }

  private static boolean isSameIfEqual(SqlType type) {
    return type.kind() == PhysicalKind.LONG || DistinctCalls.PLAIN_STRINGS.contains(type);
  }

  private static @Nullable FunctionDef aggregate(String name, SqlType type, PlanContext context) {
    for (FunctionDef function : context.catalog().functions().functions(name)) {
      if (Oids.isBuiltIn(function.oid()) && function.argumentTypes().equals(List.of(type))) {
        return function;
      }
    }
    return null;
  }
}

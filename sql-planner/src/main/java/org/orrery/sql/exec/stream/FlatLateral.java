package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef;

/**
 * Computes the right side of a LATERAL in columns behind those of the left side, without a run for
 * each left row. EXPLAIN ANALYZE counts these runs, so it does without.
 */
public final class FlatLateral {
  /** These cost no more than those with a splitter. Others may gain by remembered runs. */
  private static final Set<String> COUNTING = Set.of("generate_series", "generate_subscripts");

  private final PhysicalPlan.NestedLoop join;
  private final Operator left;
  private final Operators factory;

  /** The LATERAL of a join over its left rows, which the caller closes. */
  public FlatLateral(PhysicalPlan.NestedLoop join, Operator left, Operators factory) {
    this.join = join;
    this.left = left;
    this.factory = factory;
  }

  /** The join's rows in no order, if each left row has a list of {@link RowsInTurn}; else null. */
  public @Nullable Operator inTurn() {
    boolean keepsAll =
        join.kind() == JoinKind.LEFT
            && join.condition() == null
            && !Plans.has(join.right(), PhysicalPlan.Filter.class::isInstance);
    return join.kind() == JoinKind.INNER || keepsAll ? over(this::listed) : null;
  }

  /**
   * The join's rows in order, if functions such as {@code unnest} only split or count; else null.
   */
  public @Nullable Operator split() {
    Expr condition = join.condition();
    boolean isPadded =
        join.kind() == JoinKind.LEFT
            && condition == null
            && join.right() instanceof PhysicalPlan.FunctionScan;
    return isPadded
            || (join.kind() == JoinKind.INNER
                && (condition == null || arePlain(List.of(condition))))
        ? over(bottom -> split(bottom, isPadded))
        : null;
  }

  /** Whether expressions may be computed for any rows, in any order. */
  static boolean arePlain(List<? extends Expr> expressions) {
    return Each.all(
        expressions,
        each ->
            Exprs.isRepeatable(each)
                && !Exprs.hasEffects(each)
                && !Exprs.has(each, Expr.Let.class::isInstance));
  }

  private @Nullable Operator over(Function<PhysicalPlan, @Nullable Operator> bottom) {
    if (join.correlation() < 0 || factory.context().measures() != null) {
      return null;
    }
    Operator pairs = beside(join.right(), bottom);
    return pairs == null || join.condition() == null
        ? pairs
        : new FilterOperator(pairs, join.condition(), factory.expressions());
  }

  private @Nullable Operator beside(
      PhysicalPlan right, Function<PhysicalPlan, @Nullable Operator> bottom) {
    return switch (right) {
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) -> {
        // A condition on the left row alone may guard the values.
        boolean isGuard =
            Each.any(Exprs.conjuncts(condition), each -> Exprs.inputs(each).isEmpty());
        Operator rows = !isGuard && arePlain(List.of(condition)) ? beside(input, bottom) : null;
        yield rows == null
            ? null
            : new FilterOperator(rows, placed(condition), factory.expressions());
      }
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) -> {
        Operator rows = arePlain(outputs) ? beside(input, bottom) : null;
        yield rows == null
            ? null
            : new ProjectOperator(rows, behindLeft(outputs), factory.expressions());
      }
      default -> bottom.apply(right);
    };
  }

  private @Nullable Operator listed(PhysicalPlan bottom) {
    return RowsInTurn.ofRows(
        Each.mapped(RowsInTurn.rowsOf(bottom), row -> Each.mapped(row, this::placed)),
        join.left().types().size(),
        left,
        factory);
  }

  private @Nullable Operator split(PhysicalPlan bottom, boolean isPadded) {
    if (!(bottom instanceof PhysicalPlan.FunctionScan scan)
        || !Each.all(scan.calls(), call -> splits(call.function()) && Exprs.hasNoTrace(call))
        || !arePlain(scan.calls())) {
      return null;
    }
    List<Expr.Call> calls = Each.mapped(scan.calls(), call -> (Expr.Call) placed(call));
    var sets =
        new ProjectSetOperator(
            new PhysicalPlan.FunctionScan(calls, scan.withOrdinality(), scan.types()),
            factory,
            left,
            join.left().types().size());
    if (isPadded) {
      sets.padEmpty();
    }
    return sets;
  }

  private static boolean splits(FunctionDef function) {
    return function.implementation() instanceof FunctionDef.Implementation.SetReturning(var set)
        && (set.splitter() != null
            || (Oids.isBuiltIn(function.oid()) && COUNTING.contains(function.name())));
  }

  private List<Expr> behindLeft(List<Expr> outputs) {
    var all = new ArrayList<Expr>();
    join.left().types().forEach(type -> all.add(new Expr.Input(all.size(), type)));
    outputs.forEach(each -> all.add(placed(each)));
    return all;
  }

  private Expr placed(Expr ofRight) {
    int width = join.left().types().size();
    return Exprs.withLeaves(
        ofRight,
        leaf ->
            switch (leaf) {
              case Expr.Input(int index, SqlType type) -> new Expr.Input(width + index, type);
              case Expr.Outer outer when outer.correlation() == join.correlation() ->
                  new Expr.Input(outer.index(), outer.type());
              default -> leaf;
            });
  }
}

package org.orrery.sql.plan;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.top.WindowEnds;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * The greatest value that a condition allows a column which counts rows, as {@code n <= 3} and
 * {@code n IN (1, 2)} do.
 */
record RankBound(Expr.Input counter, FirstOfSeries.Count count) {

  /** What a bound is taken for if it is a parameter. */
  private static final long USUAL = 4;

  /** Longer lists name pages or samples, and no first rows. */
  private static final int LISTED_MAX = 16;

  /** Null unless a condition bounds one column by values that are known at the start. */
  static @Nullable RankBound of(Expr condition, PlanContext context) {
    return switch (condition) {
      case Expr.Call(FunctionDef function, List<Expr> sides, var _) when sides.size() == 2 ->
          switch (context.ordering(function)) {
            case LESS, LESS_OR_EQUAL -> of(sides.getFirst(), sides.getLast(), context);
            case GREATER, GREATER_OR_EQUAL -> of(sides.getLast(), sides.getFirst(), context);
            case EQUAL ->
                sides.getFirst() instanceof Expr.Input
                    ? of(sides.getFirst(), sides.getLast(), context)
                    : of(sides.getLast(), sides.getFirst(), context);
            case null, default -> null;
          };
      case Expr.In(Expr column, List<Object> values, var _) when isCount(column) -> {
        long last = values.stream().mapToLong(Long.class::cast).max().orElse(0);
        yield of(column, new Expr.Constant(last, BuiltinTypes.INT8), context);
      }
      case Expr.Quantified any
          when !any.isAll()
              && context.isEquality(any.operator())
              && any.array() instanceof Expr.ArrayOf list
              && !list.isNested() ->
          greatest(list.elements(), each -> of(any.operand(), each, context));
      case Expr.Or(List<Expr> branches) -> greatest(branches, each -> of(each, context));
      default -> null;
    };
  }

  private static @Nullable RankBound of(Expr column, Expr bound, PlanContext context) {
    if (!(column instanceof Expr.Input counter)
        || !isCount(counter)
        || !ScanOrder.isSame(BuiltinTypes.INT8, bound.type())
        || !Exprs.isKnownAtStart(bound)
        || !LimitedWindows.isGiven(bound)) {
      return null;
    }
    Expr last = new Expr.Relabel(bound, BuiltinTypes.INT8);
    Expr none = new Expr.Constant(0L, BuiltinTypes.INT8);
    FunctionDef less = context.comparison("<", BuiltinTypes.INT8, BuiltinTypes.INT8);
    var positive =
        new Expr.Case.When(new Expr.Call(less, List.of(none, last), BuiltinTypes.BOOL), last);
    return new RankBound(
        counter,
        new FirstOfSeries.Count(
            new Expr.Case(List.of(positive), none, BuiltinTypes.INT8),
            bound instanceof Expr.Constant(Long known, var _) ? known : USUAL));
  }

  private static boolean isCount(Expr column) {
    return column.type() == BuiltinTypes.INT8;
  }

  private static @Nullable RankBound greatest(
      List<Expr> parts, Function<Expr, @Nullable RankBound> boundOf) {
    RankBound all = null;
    for (Expr part : parts.size() <= LISTED_MAX ? parts : List.<Expr>of()) {
      RankBound own = boundOf.apply(part);
      if (own == null || (all != null && !own.counter.equals(all.counter))) {
        return null;
      }
      all = all == null ? own : all.or(own);
    }
    return all;
  }

  private RankBound or(RankBound other) {
    return new RankBound(
        counter,
        new FirstOfSeries.Count(
            WindowEnds.greater(count.value(), other.count.value()),
            Math.max(count.likely(), other.count.likely())));
  }
}

package org.orrery.sql.plan;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.plan.ColumnNeeds.Need;
import org.orrery.sql.rule.PlanContext;

/**
 * Groups the inputs of joins whose reader does not count rows: EXISTS, DISTINCT, {@code min} and
 * {@code max}. For an inequality, as in "no later row of this device", one value of a key decides.
 * So a join of two series costs their sum, not their product.
 */
final class FewerPartners {
  /** With fewer rows for each key, the groups cost what they save. */
  private static final double ROWS_A_KEY_MIN = 2;

  /** Fewer left rows of a semi join are kept instead, and their keys narrow the right ones. */
  private static final double RIGHT_ROWS_A_LEFT_ROW_MAX = 16;

  /** So are left rows with fewer keys. */
  private static final double GROUPS_AN_ASKED_KEY_MAX = 4;

  /** So many pairs are made in the time in which a row is grouped. */
  private static final double PAIRS_A_ROW_MIN = 4;

  private static final double ROWS_MIN = 100_000;

  private final PlanContext context;

  FewerPartners(PlanContext context) {
    this.context = context;
  }

  /** Whether {@link #ofExists} is worth a try for inputs of so many rows. */
  static boolean maySuit(JoinCondition condition, double leftRows, double rightRows) {
    return condition.alternatives().size() == 1
        && condition.residual().size() == 1
        && leftRows >= Math.max(ROWS_MIN, rightRows / RIGHT_ROWS_A_LEFT_ROW_MAX)
        && rightRows >= ROWS_MIN
        && !SubqueryFinder.hasSubquery(condition.residual().getFirst());
  }

  /** A semi or anti join with its right rows grouped; null where that is wrong or does not pay. */
  @Nullable PhysicalPlan ofExists(HashJoin join) {
    ColumnNeeds pair = ofPairs(join, null);
    int width = join.left().types().size();
    ColumnNeeds needs = pair.range(width, width + join.right().types().size());
    PhysicalPlan grouped =
        needs.hasExtremes() && isPlain(join) ? needs.grouped(join.right(), context) : null;
    if (grouped == null
        || !(rows(join.left()) >= rows(join.right())
            ? shrinks(join.right(), grouped, needs)
            : areAsked(grouped, join))) {
      return null;
    }
    PhysicalPlan result = join.with(join.left(), grouped);
    context.estimates().assume(result, rows(join));
    return result;
  }

  /** Whether the left rows ask for many of some groups, and each of them several times. */
  private boolean areAsked(PhysicalPlan groups, HashJoin join) {
    List<Integer> keys = join.alternatives().getFirst().left();
    var asked =
        new PhysicalPlan.HashAggregate(
            join.left(),
            keys,
            List.of(IntStream.range(0, keys.size()).boxed().toList()),
            List.of());
    return rows(groups)
        <= Math.min(rows(join.left()) / ROWS_A_KEY_MIN, rows(asked) * GROUPS_AN_ASKED_KEY_MAX);
  }

  /** The same groups, from fewer pairs where it can be. */
  PhysicalPlan.HashAggregate ofGroups(PhysicalPlan.HashAggregate plan) {
    if (!Each.all(plan.calls(), call -> need(call) != Need.NONE)
        || !Plans.has(plan, this::multiplies)
        || !isPlain(plan.input())) {
      return plan;
    }
    var needs = new ColumnNeeds(plan.input().types().size());
    plan.keys().forEach(key -> needs.add(key, Need.KEY));
    for (AggregateCall call : plan.calls()) {
      call.arguments().forEach(argument -> needs.add(argument, need(call)));
      call.order().forEach(key -> needs.add(key.column(), Need.WHOLE));
      if (call.filter() >= 0) {
        needs.add(call.filter(), Need.WHOLE);
      }
    }
    return new PhysicalPlan.HashAggregate(
        reduced(plan.input(), needs), plan.keys(), plan.groupingSets(), plan.calls());
  }

  /** What a call needs of its arguments; NONE if it counts rows. */
  private static Need need(AggregateCall call) {
    if (!Oids.isBuiltIn(call.function().oid())) {
      return Need.NONE;
    }
    // Strings have several orders.
    boolean isString = call.type().kind() == PhysicalKind.BYTES;
    return switch (call.function().name()) {
      case "min" -> isString ? Need.WHOLE : Need.LEAST;
      case "max" -> isString ? Need.WHOLE : Need.GREATEST;
      case "bool_and", "bool_or", "every" -> Need.WHOLE;
      default -> call.isDistinct() ? Need.KEY : Need.NONE;
    };
  }

  private static boolean isPlain(PhysicalPlan plan) {
    return Plans.isPure(plan) && Plans.isClosed(plan);
  }

  private boolean multiplies(PhysicalPlan plan) {
    return plan instanceof HashJoin join
        && join.kind().givesPairs()
        && rows(join)
            >= Math.max(ROWS_MIN, PAIRS_A_ROW_MIN * (rows(join.left()) + rows(join.right())));
  }

  private PhysicalPlan reduced(PhysicalPlan plan, ColumnNeeds needs) {
    if (!Plans.has(plan, this::multiplies)) {
      return plan;
    }
    return switch (plan) {
      case PhysicalPlan.Project project -> projected(project, needs);
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) -> {
        ColumnNeeds below = needs.range(0, input.types().size());
        below.add(condition);
        yield new PhysicalPlan.Filter(reduced(input, below), condition);
      }
      case HashJoin join when join.kind().givesPairs() && !mayLookUp(join) ->
          joined(join, ofPairs(join, needs));
      default -> plan;
    };
  }

  /** Other inputs would cost a join its look-ups for rows that prove to be few. */
  private static boolean mayLookUp(HashJoin join) {
    return join.ifFew() != null && !(join.ifFew() instanceof FewOuterRows.Frequent);
  }

  private PhysicalPlan projected(PhysicalPlan.Project project, ColumnNeeds needs) {
    List<SqlType> types = project.input().types();
    var below = new ColumnNeeds(types.size());
    for (int i = 0; i < project.expressions().size(); i++) {
      Expr output = project.expressions().get(i);
      if (output instanceof Expr.Input(int column, SqlType type) && type == types.get(column)) {
        below.add(column, needs.of(i));
      } else {
        below.add(output);
      }
    }
    return new PhysicalPlan.Project(reduced(project.input(), below), project.expressions());
  }

  private PhysicalPlan joined(HashJoin join, ColumnNeeds pair) {
    int width = join.left().types().size();
    return join.with(
        side(join, join.left(), pair.range(0, width)),
        side(join, join.right(), pair.range(width, join.types().size())));
  }

  private PhysicalPlan side(HashJoin join, PhysicalPlan input, ColumnNeeds needs) {
    PhysicalPlan rows = reduced(input, needs);
    PhysicalPlan grouped =
        multiplies(join) && !needs.keys().isEmpty() ? needs.grouped(rows, context) : null;
    return grouped != null && shrinks(rows, grouped, needs) ? grouped : rows;
  }

  private boolean shrinks(PhysicalPlan rows, PhysicalPlan grouped, ColumnNeeds needs) {
    return rows(grouped) * ROWS_A_KEY_MIN <= rows(rows)
        || !context.estimates().areNearlyUnique(rows, needs.keys());
  }

  /**
   * What a join needs of the columns of both inputs.
   *
   * @param above what its reader needs; null for a semi or anti join, which gives all left rows as
   *     they are
   */
  private ColumnNeeds ofPairs(HashJoin join, @Nullable ColumnNeeds above) {
    int width = join.left().types().size();
    int end = width + join.right().types().size();
    ColumnNeeds pair = above == null ? new ColumnNeeds(end) : above.range(0, end);
    for (HashJoin.Keys keys : join.alternatives()) {
      keys.left().forEach(key -> pair.add(key, Need.KEY));
      keys.right().forEach(key -> pair.add(width + key, Need.KEY));
    }
    if (join.residual() instanceof Expr.Call comparison && comparesSides(comparison, width)) {
      for (int place = 0; place < 2; place++) {
        Expr operand = comparison.arguments().get(place);
        // A row without a partner shows on a side that is kept. Two extremes may be of two rows.
        if (operand instanceof Expr.Input(int column, var _)
            && !isKept(join.kind(), column < width)
            && !(column < width ? pair.range(0, width) : pair.range(width, end)).hasExtremes()) {
          pair.add(column, deciding(comparison.function(), place == 0));
        } else {
          pair.add(operand);
        }
      }
    } else if (join.residual() != null) {
      pair.add(join.residual());
    }
    return pair;
  }

  private static boolean isKept(JoinKind kind, boolean isLeft) {
    return isLeft ? kind != JoinKind.INNER && kind != JoinKind.RIGHT : kind.keepsRight();
  }

  /**
   * Whether a built-in call has one operand of each input, both of one type. Compared with another
   * type, two times may turn their order when clocks change.
   */
  private static boolean comparesSides(Expr.Call call, int leftWidth) {
    List<SqlType> types = Exprs.types(call.arguments());
    if (types.size() != 2
        || types.getFirst() != types.getLast()
        || types.getFirst().kind() == PhysicalKind.BYTES
        || !call.function().argumentTypes().equals(types)
        || !Oids.isBuiltIn(call.function().oid())) {
      return false;
    }
    List<List<Boolean>> sides =
        Each.mapped(
            call.arguments(),
            operand -> Exprs.inputs(operand).stream().map(column -> column < leftWidth).toList());
    return Collections.disjoint(sides.getFirst(), sides.getLast());
  }

  /** The values of an operand of which one passes a comparison if any does. */
  private Need deciding(FunctionDef comparison, boolean isFirst) {
    return switch (context.ordering(comparison)) {
      case LESS, LESS_OR_EQUAL -> isFirst ? Need.LEAST : Need.GREATEST;
      case GREATER, GREATER_OR_EQUAL -> isFirst ? Need.GREATEST : Need.LEAST;
      case null, default -> context.isInequality(comparison) ? Need.BOTH_ENDS : Need.WHOLE;
    };
  }

  private double rows(PhysicalPlan plan) {
    return context.estimates().rows(plan);
  }
}

package org.orrery.sql.exec.list;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Subplans.Need;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * Plans the joins of a subquery as {@link JoinedLists}. The side that costs less leads. The other
 * side is found by the outer row too, or looked up by the keys of the join.
 */
final class ListedJoins {

  private static final HashJoin.Keys NO_KEYS = new HashJoin.Keys(List.of(), List.of());

  /**
   * The most rows that a join may look up for an outer row if a single run may end at its first
   * pair.
   */
  private static final int EARLY_COST_MAX = 256;

  /** Likewise for any join. Beyond it, starting a single run is a small part of its cost. */
  private static final int COST_MAX = 2_048;

  /** Only the leading rows that pass their conditions ask for the other side. */
  private static final double PASSING_SHARE = 0.75;

  private final ListPlanner planner;

  /**
   * The last number under which a looked-up side reads the leading row. Plans have none below -1.
   */
  private int lastCorrelation = -1;

  ListedJoins(ListPlanner planner) {
    this.planner = planner;
  }

  /**
   * The rows of a list that meet some conditions. Those on the outer row alone guard the making of
   * the list.
   */
  ListPlan filtered(ListPlan list, List<SqlType> types, List<Expr> conditions) {
    Map<Boolean, List<Expr>> byGuarding =
        conditions.stream().collect(Collectors.partitioningBy(Exprs::isSameForAllRows));
    List<Expr> guards = Objects.requireNonNull(byGuarding.get(true));
    List<Expr> others = Objects.requireNonNull(byGuarding.get(false));
    ListPlan rows = list.then((input, operators) -> operators.filter(input, types.size(), others));
    if (guards.isEmpty()) {
      return rows;
    }
    var join = new ListJoin(JoinKind.INNER, List.of(), types, NO_KEYS, false, null, false);
    return joined(
        join,
        ListPlan.ONE_ROW.then((owners, operators) -> operators.filter(owners, 0, guards)),
        rows,
        -1);
  }

  @Nullable ListPlan of(HashJoin plan, ListDemand demand) {
    HashJoin.Keys keys = plan.alternatives().size() == 1 ? plan.alternatives().getFirst() : NO_KEYS;
    ListPlan byKeys =
        of(
            plan,
            new ListJoin(
                plan.kind(),
                plan.left().types(),
                plan.right().types(),
                keys,
                plan.nullsMatch(),
                plan.residual(),
                false),
            demand);
    PhysicalPlan byRanges = byKeys == null ? forFewRows(plan) : null;
    return byRanges == null ? byKeys : planner.of(byRanges, demand);
  }

  /** The same join by a look-up for each row of one side; null for none. */
  private static @Nullable PhysicalPlan forFewRows(HashJoin join) {
    if (join.ifFew() instanceof FewOuterRows.Tested tested) {
      return tested.of(join);
    }
    return join.ifFew() instanceof FewOuterRows.Paired paired && paired.isOfLeft()
        ? paired.loop()
        : null;
  }

  @Nullable ListPlan of(PhysicalPlan.NestedLoop loop, ListDemand demand) {
    var join =
        new ListJoin(
            loop.kind(),
            loop.left().types(),
            loop.right().types(),
            NO_KEYS,
            false,
            loop.condition(),
            false);
    if (loop.correlation() < 0) {
      return of(loop, join, demand);
    }
    ListPlan left =
        join.mayLead() && suits(loop, demand) ? planner.of(loop.left(), join.onLeft(demand)) : null;
    if (left == null) {
      return null;
    }
    boolean areSpare = demand.mayEndEarly() && !ListPlanner.isLimited(loop);
    if (loop.condition() == null
        && !areSpare
        && ListExpressions.isOnItsOwn(loop.right(), loop.correlation())
        && ListExpressions.isQuiet(loop.right())) {
      return left.then(
              (rows, operators) ->
                  operators.counted(ForEachSlice.of(loop, rows, operators.factory())))
          .withRows(Math.max(2, left.rows()));
    }
    ListPlan right =
        planner.of(
            loop.right(),
            loop.kind().givesPairs()
                ? join.turned().onLeft(demand)
                : new ListDemand(Need.FIRST_ROWS));
    return right == null ? null : ifCheap(joined(join, left, right, loop.correlation()), demand);
  }

  private @Nullable ListPlan of(PhysicalPlan plan, ListJoin join, ListDemand demand) {
    if (join.kind() == JoinKind.FULL || !suits(plan, demand)) {
      return null;
    }
    List<PhysicalPlan> sides = Plans.inputs(plan);
    ListJoin turned = join.turned();
    ListPlan left = planner.of(sides.getFirst(), join.onLeft(demand));
    ListPlan right = planner.of(sides.getLast(), turned.onLeft(demand));
    ListPlan byLeft = left != null ? led(join, left, sides.getLast(), right, demand) : null;
    ListPlan byRight =
        right != null && (byLeft == null || right.isCheaperThan(byLeft))
            ? led(turned, right, sides.getFirst(), left, demand)
            : null;
    ListPlan best =
        byLeft == null || (byRight != null && byRight.isCheaperThan(byLeft)) ? byRight : byLeft;
    return best == null ? null : ifCheap(best, demand);
  }

  private boolean suits(PhysicalPlan join, ListDemand demand) {
    return planner.expressions().suit(Plans.expressions(join), demand.mayEndEarly());
  }

  private static @Nullable ListPlan ifCheap(ListPlan join, ListDemand demand) {
    return join.cost() <= (demand.mayEndEarly() ? EARLY_COST_MAX : COST_MAX) ? join : null;
  }

  /**
   * The cheaper way to the other side's rows; {@code alone} finds them without the keys of the
   * join.
   */
  private @Nullable ListPlan led(
      ListJoin join,
      ListPlan leading,
      PhysicalPlan other,
      @Nullable ListPlan alone,
      ListDemand demand) {
    // Only the leading side keeps its order.
    if (Pipelines.isOverSort(other)) {
      return null;
    }
    if (join.isRightInLeft()) {
      // Each key leads once. Its columns follow those of the result, where they mean nothing.
      ListPlan keys =
          leading.then(
              (rows, operators) ->
                  new CountedLists(rows, join.leftTypes(), join.keys().left(), operators.slice()));
      return alone == null ? led(join.rightFirst(), keys, other, null, demand) : null;
    }
    if (!join.mayLead()) {
      return null;
    }
    ListPlan plain = alone == null ? null : joined(join, leading, alone, -1);
    if (join.nullsMatch() || join.keys().left().isEmpty()) {
      return plain;
    }
    int correlation = --lastCorrelation;
    ListPlan found =
        planner.of(
            other, new ListDemand(join.turned().onLeft(demand).need(), join.wanted(correlation)));
    ListPlan lookedUp = found == null ? null : joined(join, leading, found, correlation);
    return plain == null || (lookedUp != null && lookedUp.isCheaperThan(plain)) ? lookedUp : plain;
  }

  /**
   * {@code other} reads the leading row under the number {@code correlation}, unless that is -1.
   */
  private static ListPlan joined(ListJoin join, ListPlan leading, ListPlan other, int correlation) {
    double pairs =
        correlation == -1 && !join.keys().left().isEmpty()
            ? Math.max(leading.rows(), other.rows())
            : leading.rows() * other.rows();
    return new ListPlan(
        join.kind().givesPairs() ? pairs : leading.rows(),
        leading.cost()
            + PASSING_SHARE * (correlation == -1 ? 1 : leading.rows()) * other.cost()
            + (other.readsTables() ? leading.rows() * other.rows() / JoinedLists.PAIRS_A_ROW : 0),
        leading.searched() + other.searched(),
        operators ->
            new JoinedLists(
                join,
                leading.maker().make(operators),
                operators.otherSide(other, join.rightTypes(), correlation),
                operators));
  }
}

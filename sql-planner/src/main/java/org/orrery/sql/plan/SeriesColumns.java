package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The columns of a pure plan that name a series, and the one that orders its rows. They can be
 * followed down through projections, conditions and joins. What these read becomes part of the
 * name, so that they treat all rows of a series alike.
 *
 * @param isSame whether the series are still those that the way down began with, and no parts
 */
record SeriesColumns(PhysicalPlan plan, Set<Integer> keys, int time, boolean isSame) {

  /** The start of a way down. */
  static SeriesColumns of(PhysicalPlan plan, List<Integer> keys, int time) {
    return new SeriesColumns(plan, new TreeSet<>(keys), time, true);
  }

  /** The same columns of another plan. */
  SeriesColumns in(PhysicalPlan other) {
    return new SeriesColumns(other, keys, time, isSame);
  }

  /** The columns of the input that has the time; null unless the plan is such a node. */
  @Nullable SeriesColumns below() {
    return switch (plan) {
      case PhysicalPlan.Project project -> below(project);
      case PhysicalPlan.Filter filter ->
          with(filter.input(), keys, Exprs.inputs(filter.condition()), time);
      case HashJoin join -> below(join);
      default -> null;
    };
  }

  /** These columns, and those in each node below while all rows have a time. */
  List<SeriesColumns> wayDown() {
    var way = new ArrayList<SeriesColumns>();
    for (SeriesColumns at = this; at != null; at = at.padsTime() ? null : at.below()) {
      way.add(at);
    }
    return way;
  }

  /** The plan with another input in the place of that {@link #below}. */
  PhysicalPlan over(PhysicalPlan input) {
    return plan instanceof HashJoin join && !hasTimeLeft(join)
        ? join.with(join.left(), input)
        : Plans.withInput(plan, input);
  }

  /** Whether the plan is an outer join that gives rows without a time. */
  boolean padsTime() {
    return plan instanceof HashJoin join
        && (join.kind() == JoinKind.FULL
            || join.kind() == (hasTimeLeft(join) ? JoinKind.RIGHT : JoinKind.LEFT));
  }

  private boolean hasTimeLeft(HashJoin join) {
    return join.kind().givesPairs() ? time < join.left().types().size() : join.kind().givesLeft();
  }

  private @Nullable SeriesColumns below(PhysicalPlan.Project project) {
    if (!(project.expressions().get(time) instanceof Expr.Input(int input, var _))) {
      return null;
    }
    var passed = new TreeSet<Integer>();
    var read = new TreeSet<Integer>();
    for (int key : keys) {
      Expr value = project.expressions().get(key);
      (isPassed(value) ? passed : read).addAll(Exprs.inputs(value));
    }
    return with(project.input(), passed, read, input);
  }

  private static boolean isPassed(Expr value) {
    return value instanceof Expr.Input
        || (value instanceof Expr.Relabel && Pipelines.input(value) >= 0);
  }

  private SeriesColumns below(HashJoin join) {
    boolean isLeft = hasTimeLeft(join);
    int width = join.left().types().size();
    PhysicalPlan side = isLeft ? join.left() : join.right();
    // Where only one side comes out, its columns are in their places.
    int first = isLeft || !join.kind().givesPairs() ? 0 : width;
    var passed = new TreeSet<Integer>();
    for (int key : keys) {
      int column = !join.kind().givesPairs() || key < width == isLeft ? key - first : -1;
      column = column < 0 ? equalColumn(join, isLeft, key) : column;
      if (column >= 0) {
        passed.add(column);
      }
    }
    var read = new TreeSet<Integer>();
    join.alternatives().forEach(each -> read.addAll(isLeft ? each.left() : each.right()));
    if (join.residual() != null) {
      for (int input : Exprs.inputs(join.residual())) {
        if (input < width == isLeft) {
          read.add(isLeft ? input : input - width);
        }
      }
    }
    return with(side, passed, read, time - first);
  }

  /** The column of one input that an inner join equates with a column of the other; else -1. */
  private static int equalColumn(HashJoin join, boolean isLeft, int other) {
    if (join.kind() != JoinKind.INNER || join.alternatives().size() != 1) {
      return -1;
    }
    HashJoin.Keys compared = join.alternatives().getFirst();
    int place =
        isLeft
            ? compared.right().indexOf(other - join.left().types().size())
            : compared.left().indexOf(other);
    return place < 0 ? -1 : (isLeft ? compared.left() : compared.right()).get(place);
  }

  private SeriesColumns with(PhysicalPlan input, Set<Integer> passed, Set<Integer> read, int at) {
    var all = new TreeSet<>(passed);
    boolean isFiner = all.addAll(read);
    return new SeriesColumns(input, all, at, isSame && !isFiner);
  }
}

package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * A lowered node, which may have fewer columns than the logical one, or in another order.
 *
 * @param plan the physical plan
 * @param columns for each column of the logical node its place in the plan, or {@link #ABSENT}
 */
record Lowered(PhysicalPlan plan, int[] columns) {

  static final int ABSENT = -1;

  /** All columns in their places. */
  static Lowered same(PhysicalPlan plan) {
    var columns = new int[plan.types().size()];
    Arrays.setAll(columns, i -> i);
    return new Lowered(plan, columns);
  }

  /** The places of so many logical columns in a plan that has only some of them, in order. */
  static int[] places(ImmutableBitSet present, int width) {
    var columns = new int[width];
    Arrays.setAll(columns, i -> present.get(i) ? present.indexOf(i) : ABSENT);
    return columns;
  }

  /** Place of a logical column. */
  int column(int logical) {
    int place = columns[logical];
    if (place == ABSENT) {
      throw Invariant.broken("column " + logical + " was pruned but is used");
    }
    return place;
  }

  /** A plan with all the logical node's columns in order; none may be absent. */
  PhysicalPlan complete() {
    boolean isSame = columns.length == plan.types().size();
    for (int i = 0; isSame && i < columns.length; i++) {
      isSame = columns[i] == i;
    }
    if (isSame) {
      return plan;
    }
    List<Expr> outputs = new ArrayList<>();
    for (int i = 0; i < columns.length; i++) {
      outputs.add(new Expr.Input(column(i), plan.types().get(columns[i])));
    }
    return new PhysicalPlan.Project(plan, outputs);
  }

  /** A plan with all the logical node's columns in order, NULL where they are absent. */
  PhysicalPlan completeWithNulls(List<SqlType> types) {
    if (Arrays.stream(columns).noneMatch(place -> place == ABSENT)) {
      return complete();
    }
    List<Expr> outputs = new ArrayList<>();
    for (int i = 0; i < columns.length; i++) {
      SqlType type = types.get(i);
      outputs.add(
          columns[i] == ABSENT ? new Expr.Constant(null, type) : new Expr.Input(columns[i], type));
    }
    return new PhysicalPlan.Project(plan, outputs);
  }

  /** These rows for a node above that adds columns, of which none is read. */
  Lowered asFirstOf(RelNode node) {
    int[] all = Arrays.copyOf(columns, node.getRowType().getFieldCount());
    Arrays.fill(all, columns.length, all.length, ABSENT);
    return new Lowered(plan, all);
  }

  /** So many of the first logical columns. */
  Lowered first(int count) {
    return new Lowered(plan, Arrays.copyOf(columns, count));
  }

  /** The same columns without a projection on top that only leaves out and moves columns. */
  Lowered bare() {
    if (!(plan instanceof PhysicalPlan.Project project)) {
      return this;
    }
    var places = new int[columns.length];
    for (int i = 0; i < places.length; i++) {
      places[i] = ABSENT;
      if (columns[i] != ABSENT) {
        if (!(project.expressions().get(columns[i]) instanceof Expr.Input(int index, var type))
            || (type == BuiltinTypes.TEXT && project.input().types().get(index) != type)) {
          return this;
        }
        places[i] = index;
      }
    }
    return new Lowered(project.input(), places);
  }

  /** The logical columns that are wanted, and no others, so that later joins keep less. */
  Lowered narrowed(IntPredicate isWanted) {
    List<SqlType> types = plan.types();
    List<Expr> outputs = new ArrayList<>();
    var places = new int[columns.length];
    for (int i = 0; i < places.length; i++) {
      places[i] = ABSENT;
      if (columns[i] != ABSENT && isWanted.test(i)) {
        places[i] = outputs.size();
        outputs.add(new Expr.Input(columns[i], types.get(columns[i])));
      }
    }
    return outputs.size() == types.size()
        ? this
        : new Lowered(new PhysicalPlan.Project(plan, outputs), places);
  }

  /** The same columns behind another operator that keeps them. */
  Lowered over(PhysicalPlan newPlan) {
    return new Lowered(newPlan, columns);
  }
}

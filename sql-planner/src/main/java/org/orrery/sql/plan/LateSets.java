package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;

/**
 * Calls the set-returning functions of a select list that are volatile or a user's above its ORDER
 * BY. So {@code SELECT process(id) FROM jobs ORDER BY id LIMIT 3} processes three jobs, not all.
 */
final class LateSets {

  private LateSets() {}

  /** The input of a limit, with its sort below such calls if no key reads them. */
  static PhysicalPlan of(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs)) {
      return below instanceof PhysicalPlan.Sort sort && suits(sort)
          ? new PhysicalPlan.Project(of(sort), outputs)
          : plan;
    }
    if (!(plan instanceof PhysicalPlan.Sort sort && suits(sort))) {
      return plan;
    }
    var project = (PhysicalPlan.Project) sort.input();
    var sets = (PhysicalPlan.ProjectSet) project.input();
    List<SqlType> types = sets.input().types();
    var columns = new ArrayList<Expr>();
    types.forEach(type -> columns.add(new Expr.Input(columns.size(), type)));
    var withKeys = new ArrayList<>(columns);
    var keys = new ArrayList<SortKey>();
    for (SortKey key : sort.keys()) {
      keys.add(new SortKey(withKeys.size(), key.lessThan(), key.isDescending(), key.nullsFirst()));
      withKeys.add(project.expressions().get(key.column()));
    }
    var sorted = new PhysicalPlan.Sort(new PhysicalPlan.Project(sets.input(), withKeys), keys);
    return new PhysicalPlan.Project(
        new PhysicalPlan.ProjectSet(new PhysicalPlan.Project(sorted, columns), sets.calls()),
        project.expressions());
  }

  private static boolean suits(PhysicalPlan.Sort sort) {
    if (!(sort.input()
        instanceof PhysicalPlan.Project(PhysicalPlan.ProjectSet sets, List<Expr> outputs))) {
      return false;
    }
    int width = sets.input().types().size();
    return sets.calls().stream().anyMatch(Exprs::isCountedSet)
        && sort.keys().stream()
            .map(key -> outputs.get(key.column()))
            .allMatch(
                key ->
                    Exprs.isRepeatable(key) && Exprs.inputs(key).stream().allMatch(i -> i < width));
  }
}

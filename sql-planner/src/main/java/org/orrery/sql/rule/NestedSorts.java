package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Joins a query's ORDER BY and the ORDER BY of the view that it reads into one sort. The view's
 * keys then only decide between equal rows, and a LIMIT above need not wait for all rows to be
 * sorted.
 */
final class NestedSorts extends PlanShuttle {

  private NestedSorts() {}

  /** The plan with such sorts merged; the same object when there are none. */
  static RelNode merged(RelNode plan) {
    return plan.accept(new NestedSorts());
  }

  @Override
  public RelNode visit(RelNode node) {
    if (node instanceof LimitRel limit && limit.withTies()) {
      return belowFirstSort(limit);
    }
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalSort outer)) {
      return visited;
    }
    List<RelFieldCollation> keys = outer.getCollation().getFieldCollations();
    if (outer.getInput() instanceof LogicalSort inner) {
      return sorted(keys, inner);
    }
    if (outer.getInput() instanceof LogicalProject project
        && project.getInput() instanceof LogicalSort inner
        && project.getProjects().stream().allMatch(RexInputRef.class::isInstance)) {
      var below = new ArrayList<RelFieldCollation>();
      for (RelFieldCollation key : keys) {
        var column = (RexInputRef) project.getProjects().get(key.getFieldIndex());
        below.add(key.withFieldIndex(column.getIndex()));
      }
      return project.copy(project.getTraitSet(), List.of(sorted(below, inner)));
    }
    return outer;
  }

  /** Leaves the keys of the first sort as they are, because they say which rows tie. */
  private RelNode belowFirstSort(RelNode node) {
    if (node instanceof LogicalSort || !(node instanceof SingleRel single)) {
      return visitChildren(node);
    }
    RelNode input = belowFirstSort(single.getInput());
    return input.equals(single.getInput()) ? node : node.copy(node.getTraitSet(), List.of(input));
  }

  /** The rows of a sort, by other keys before its own. */
  private static RelNode sorted(List<RelFieldCollation> first, LogicalSort sort) {
    var all = new ArrayList<>(first);
    all.addAll(sort.getCollation().getFieldCollations());
    var keys = new ArrayList<RelFieldCollation>();
    for (RelFieldCollation key : all) {
      if (keys.stream().noneMatch(each -> each.getFieldIndex() == key.getFieldIndex())) {
        keys.add(key);
      }
    }
    return LogicalSort.create(sort.getInput(), RelCollations.of(keys), null, null);
  }
}

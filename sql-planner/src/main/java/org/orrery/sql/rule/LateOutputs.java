package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.plan.RowIdColumns;

/**
 * Computes a select list above its LIMIT, for the rows of the result only: always if it has a
 * subquery, and else for a page of sorted rows. The keys of the sort stay below, and so does FOR
 * UPDATE.
 */
final class LateOutputs {

  /**
   * For more rows, built-in calls do better below the sort: on all processors, and with less to
   * carry.
   */
  private static final int PAGE_ROWS = 10_000;

  private LateOutputs() {}

  /** A limit below the projection that it has read; the same object where that gains nothing. */
  static RelNode above(LimitRel limit) {
    LockRowsRel lock = limit.getInput() instanceof LockRowsRel locked ? locked : null;
    RelNode ordered = lock == null ? limit.getInput() : lock.getInput();
    LogicalSort sort = ordered instanceof LogicalSort sorted ? sorted : null;
    RelNode below = sort == null ? ordered : sort.getInput();
    if (limit.fetch() == null
        || !(below instanceof LogicalProject project)
        || !Each.all(project.getProjects(), RexUtil::isDeterministic)
        || (sort == null && limit.withTies())) {
      return limit;
    }
    List<RelFieldCollation> order =
        sort == null ? List.of() : sort.getCollation().getFieldCollations();
    RelNode rows = project.getInput();
    var early =
        new ArrayList<RexNode>(
            rows.getCluster().getRexBuilder().identityProjects(rows.getRowType()));
    var late = new ArrayList<>(project.getProjects());
    var keys = new ArrayList<RelFieldCollation>();
    for (RelFieldCollation key : order) {
      RexNode value = project.getProjects().get(key.getFieldIndex());
      int place = value instanceof RexInputRef reference ? reference.getIndex() : early.size();
      if (place == early.size()) {
        early.add(value);
      }
      late.set(key.getFieldIndex(), new RexInputRef(place, value.getType()));
      keys.add(key.withFieldIndex(place));
    }
    List<LockRowsRel.Table> tables = lock == null ? List.of() : named(lock, early, late);
    boolean isSortedPage = sort != null && isPage(limit);
    if (late.stream()
        .filter(each -> each instanceof RexCall && RexUtil.containsInputRef(each))
        .noneMatch(each -> isSortedPage || SubqueryFinder.hasSubquery(each))) {
      return limit;
    }
    if (early.size() > rows.getRowType().getFieldCount()) {
      rows = SplitProjection.over(rows, early);
    }
    if (sort != null) {
      rows = LogicalSort.create(rows, RelCollations.of(keys), null, null);
    }
    if (lock != null) {
      rows = lock.over(rows, tables);
    }
    return project.copy(
        project.getTraitSet(),
        limit.copy(limit.getTraitSet(), List.of(rows)),
        late,
        project.getRowType());
  }

  /** Moves the names of the locked rows to the early columns; gives the tables that read them. */
  private static List<LockRowsRel.Table> named(
      LockRowsRel lock, List<RexNode> early, List<RexNode> late) {
    var tables = new ArrayList<LockRowsRel.Table>();
    for (LockRowsRel.Table each : lock.tables()) {
      RowIdColumns names = each.names();
      tables.add(new LockRowsRel.Table(names.at(early.size()), each.lock(), each.policy()));
      for (int column = names.column(); column < names.column() + names.width(); column++) {
        early.add(late.set(column, new RexInputRef(early.size(), late.get(column).getType())));
      }
    }
    return tables;
  }

  /** Whether a limit keeps few rows of a sort. */
  static boolean isSortedPage(LimitRel limit) {
    return limit.getInput() instanceof LogicalSort && isPage(limit);
  }

  /** A count that is not known yet is taken for small. */
  private static boolean isPage(LimitRel limit) {
    RexNode fetch = limit.fetch();
    return fetch != null
        && (!Folding.isConstant(fetch)
            || (Folding.value(fetch) instanceof Long count && count <= PAGE_ROWS));
  }
}

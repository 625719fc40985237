package org.orrery.sql.exec.top;

import java.util.List;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.ShortRanges;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.TopBound;

/** What the sizes of a plan's tables tell about the best way to its first rows in an order. */
public final class JoinedSizes {
  /** A table may be sorted in each of a few rounds, and all may be in vain. */
  private static final int JOINED_A_SORTED_ROW = 24;

  private JoinedSizes() {}

  /** Whether sorting one table of a plan costs little beside joining it with the others. */
  public static boolean isSlight(PhysicalPlan table, PhysicalPlan plan, TableSizes sizes) {
    return JOINED_A_SORTED_ROW * Plans.tableRows(table, sizes) <= unboundedRows(plan, sizes)
        && !Plans.hasExpression(table, Exprs::isCostlyCall);
  }

  /** The rows of the joined tables that no index narrows. */
  private static double unboundedRows(PhysicalPlan plan, TableSizes sizes) {
    if (plan instanceof PhysicalPlan.TableScan scan) {
      return ShortRanges.hasRange(scan) || FewRows.asksForValues(scan) ? 0 : sizes.rowsOf(scan);
    }
    return plan instanceof PhysicalPlan.Limit || plan instanceof PhysicalPlan.Spool
        ? 0
        : Plans.inputs(plan).stream().mapToDouble(input -> unboundedRows(input, sizes)).sum();
  }

  /** The rows of the largest table whose rows each come out of a plan's joins; else 0. */
  public static double pairedRows(PhysicalPlan plan, TableSizes sizes) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> sizes.rowsOf(scan);
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.NestedLoop _ ->
          pairedRows(Plans.inputs(plan).getFirst(), sizes);
      case PhysicalPlan.Append union ->
          union.inputs().stream().mapToDouble(part -> pairedRows(part, sizes)).sum();
      case PhysicalPlan.HashJoin join when join.kind().givesPairs() ->
          Math.max(pairedRows(join.left(), sizes), pairedRows(join.right(), sizes));
      case PhysicalPlan.HashJoin join ->
          pairedRows(join.kind().givesLeft() ? join.left() : join.right(), sizes);
      default -> 0;
    };
  }

  /** Whether a plan has no rows of functions, catalogs or the like, whose cost is not known. */
  public static boolean readsOnlyTables(PhysicalPlan plan) {
    return !Plans.has(
        plan,
        node ->
            Plans.inputs(node).isEmpty()
                && !(node instanceof PhysicalPlan.TableScan
                    || node instanceof PhysicalPlan.Values));
  }

  /**
   * Whether one pass over a hypertable's best chunks gives the first rows of a sort, because its
   * joins keep few rows of other tables.
   */
  public static boolean areBestChunksEnough(PhysicalPlan.Sort sort, Operators factory) {
    PhysicalPlan plan = sort.input();
    TopBound bound = sort.keys().isEmpty() ? null : TopBound.of(plan, sort.keys().getFirst());
    if (bound == null || !bound.isTimeColumn()) {
      return false;
    }
    FewRows few = new ShortRanges(factory, ShortRanges.SHORT_ROWS).fewRows();
    int count = largeScans(plan, few);
    for (PhysicalPlan link : Pipelines.links(plan)) {
      if (count > 1
          && link instanceof PhysicalPlan.HashJoin join
          && !Plans.hasSubqueries(join.right())
          && few.of(join.right(), List.of())) {
        count -= largeScans(join.right(), few);
      }
    }
    return count == 1;
  }

  private static int largeScans(PhysicalPlan plan, FewRows few) {
    var count = new int[1];
    Plans.visit(
        plan,
        node -> count[0] += node instanceof PhysicalPlan.TableScan && !few.isSmall(node) ? 1 : 0);
    return count[0];
  }
}

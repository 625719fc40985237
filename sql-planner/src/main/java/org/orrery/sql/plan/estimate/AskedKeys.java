package org.orrery.sql.plan.estimate;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.PhysicalKind;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.KeyedRows;
import org.orrery.sql.exec.plan.Plans;

/**
 * Narrows a subquery that is computed for all keys at once to the keys that the outer rows have.
 * The outer rows are read a second time for that, and a semi-join hands their keys down to the
 * subquery's scans (a magic set: Seshadri et al., 1996).
 */
public final class AskedKeys {

  /** The outer rows may ask for at most this share of the keys. */
  private static final double ASKED_SHARE_MAX = 0.25;

  private final RowEstimates estimates;
  private final int correlation;
  private final List<Expr> captures;

  /** Serves a subquery that reads these expressions over the outer row under a number. */
  public AskedKeys(RowEstimates estimates, int correlation, List<Expr> captures) {
    this.estimates = estimates;
    this.correlation = correlation;
    this.captures = captures;
  }

  /**
   * The subquery for the keys of one of the plans, if that saves time.
   *
   * @param sides the plans whose columns, side by side, make the outer row
   */
  public KeyedRows narrowed(KeyedRows keyed, List<PhysicalPlan> sides) {
    int first = 0;
    for (PhysicalPlan side : sides) {
      var keys = new ArrayList<Integer>();
      var columns = new ArrayList<Integer>();
      for (int key = 0; key < keyed.keys().size(); key++) {
        int column = column(keyed.keys().get(key)) - first;
        if (column >= 0 && column < side.types().size()) {
          keys.add(key);
          columns.add(column);
        }
      }
      if (!keys.isEmpty() && isWorth(keyed.all(), side)) {
        var compared = List.of(new HashJoin.Keys(keys, columns));
        return keyed.with(
            keyed.each(),
            new HashJoin(PhysicalPlan.JoinKind.SEMI, keyed.all(), side, compared, false, null));
      }
      first += side.types().size();
    }
    return keyed;
  }

  /** The column of the outer row that a key of integers or times is; -1 for other keys. */
  private int column(Expr key) {
    if (key instanceof Expr.Outer(int of, int index, var type)
        && of == correlation
        && type.kind() == PhysicalKind.LONG
        && captures.get(index) instanceof Expr.Input(int column, var _)) {
      return column;
    }
    return -1;
  }

  private boolean isWorth(PhysicalPlan all, PhysicalPlan outer) {
    return isPlain(outer)
        && Plans.isRepeatable(outer)
        && !Plans.hasEffects(outer)
        && !Plans.hasSubqueries(outer)
        && !Plans.readsAround(outer)
        && estimates.rows(outer) <= ASKED_SHARE_MAX * estimates.rows(all)
        && rowsScanned(outer) < rowsScanned(all);
  }

  /** Whether a plan has only operators that give the same rows in each run, unlike LIMIT. */
  private static boolean isPlain(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.TableScan
            || plan instanceof PhysicalPlan.Filter
            || plan instanceof PhysicalPlan.Project
            || plan instanceof HashJoin)
        && Plans.inputs(plan).stream().allMatch(AskedKeys::isPlain);
  }

  private double rowsScanned(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.TableScan scan
        ? estimates.rowsOf(scan.table().tableOid())
        : Plans.inputs(plan).stream().mapToDouble(this::rowsScanned).sum();
  }
}

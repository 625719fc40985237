package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;

/** The {@link Subplans.Lists} of a subquery or a LATERAL, made once enough outer rows ask. */
public final class SubqueryLists {
  private final Subplans operators;
  private final PhysicalPlan plan;
  private final int correlation;
  private final Subplans.Need need;
  private long askedCount;
  private boolean isMade;
  private int keptScanCount;
  private Subplans.@Nullable Lists lists;

  /** See {@link Subplans#lists}. */
  public SubqueryLists(Subplans operators, PhysicalPlan plan, int correlation, Subplans.Need need) {
    this.operators = operators;
    this.plan = plan;
    this.correlation = correlation;
    this.need = need;
  }

  /**
   * The lists for a batch of so many outer rows; null if there are none, or the rows are too few.
   */
  public Subplans.@Nullable Lists forBatch(int rowCount) {
    if (rowCount < Subplans.LISTED_MIN) {
      return null;
    }
    if (keptScanCount != operators.keptScanCount()) {
      keptScanCount = operators.keptScanCount();
      isMade &= (lists != null && lists.looksUp()) || !Plans.scansStorage(plan);
    }
    // Many small batches pay for the making as one large batch does.
    if (!isMade
        && (Math.max(rowCount, ++askedCount) >= Subplans.LOOKED_UP_MIN
            || !Plans.scansStorage(plan)
            || Plans.readsSeveral(plan))) {
      isMade = true;
      lists = operators.lists(plan, correlation, need);
    }
    return lists;
  }

  /** The lists that will look up the rows of tables for such a batch; null for none. */
  public Subplans.@Nullable Lists lookingUp(int rowCount) {
    Subplans.Lists found = isMade || Plans.scansStorage(plan) ? forBatch(rowCount) : null;
    return found != null && found.looksUp() ? found : null;
  }
}

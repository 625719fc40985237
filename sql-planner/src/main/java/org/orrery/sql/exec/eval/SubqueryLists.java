package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;

/** The {@link Subplans.Lists} of a subquery or a LATERAL, made once enough outer rows ask. */
public final class SubqueryLists {

  /** So many lists are looked up in the time of a single run. */
  private static final int LISTS_A_RUN = 8;

  /** Lists that are looked up between two offers to read their table once instead. */
  private static final int LISTS_AN_OFFER = 8_192;

  private final Subplans operators;
  private final ExecutionContext context;
  private final PhysicalPlan plan;
  private final int correlation;
  private final Subplans.Need need;
  private long askedCount;
  private int listedCount;
  private boolean isMade;
  private int keptScanCount;
  private Subplans.@Nullable Lists lists;

  /** The lists that those in memory have replaced. They return if these give up. */
  private Subplans.@Nullable Lists lookedUp;

  /** See {@link Subplans#lists}. */
  public SubqueryLists(
      Subplans operators,
      ExecutionContext context,
      PhysicalPlan plan,
      int correlation,
      Subplans.Need need) {
    this.operators = operators;
    this.context = context;
    this.plan = plan;
    this.correlation = correlation;
    this.need = need;
  }

  /**
   * The lists for a batch of so many outer rows; null if there are none, or the rows are too few.
   */
  public Subplans.@Nullable Lists forBatch(int rowCount) {
    if (rowCount < Subplans.LISTED_MIN
        || (!context.mayReadMore(rowCount) && Plans.scansStorage(plan))) {
      return null;
    }
    if (lookedUp != null && lists != null && !lists.looksUp()) {
      lists = lookedUp;
      lookedUp = null;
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
    listedCount += lists != null && lists.looksUp() ? rowCount : 0;
    if (listedCount >= LISTS_AN_OFFER) {
      Subplans.Lists inMemory =
          operators.keepsAfter(plan, listedCount / LISTS_A_RUN)
              ? operators.lists(plan, correlation, need)
              : null;
      if (inMemory != null) {
        lookedUp = lists;
        lists = inMemory;
      }
      listedCount = 0;
    }
    return lists;
  }

  /** The lists that will look up the rows of tables for such a batch; null for none. */
  public Subplans.@Nullable Lists lookingUp(int rowCount) {
    Subplans.Lists found = isMade || Plans.scansStorage(plan) ? forBatch(rowCount) : null;
    return found != null && found.looksUp() ? found : null;
  }
}

package org.orrery.sql.exec.list;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.top.KeptScan;

/**
 * Runs a LATERAL or a subquery for many outer rows at once, if each has a short list of rows: from
 * functions such as {@code unnest}, from VALUES, from an index, or from rows in memory. A run for
 * each outer row would cost more than its two or three rows do.
 *
 * <p>This computes rows that single runs might never reach, so the plan must have no effects. Once
 * an outer row fails, or the lists prove to be long, its slice and all later rows are left to
 * single runs.
 */
public final class ShortLists implements Subplans.Lists {

  private final ListPlan listed;
  private final SliceRuns runs;
  private final boolean isCheap;
  private final boolean readsTables;

  /** Null where remembered runs are never better. */
  private final @Nullable OuterRepeats repeats;

  private boolean isGivenUp;

  private ShortLists(PhysicalPlan plan, int correlation, ListPlan listed, ListPlanner planner) {
    var operators =
        new ListOperators(
            new OuterSlice(correlation, null, planner.rowsMax(listed)), planner, new ExistsTrial());
    this.listed = listed;
    this.runs = new SliceRuns(listed, plan.types(), operators, true);
    this.isCheap = operators.onlySplit() && !planner.isCompound();
    this.readsTables = Plans.scansStorage(plan);
    this.repeats = readsTables && !planner.hasTotals() ? new OuterRepeats(plan, correlation) : null;
  }

  /**
   * See {@link Subplans#lists}; null also when the runs are measured.
   *
   * @param kept by the scan itself, the rows that it has in memory
   */
  public static @Nullable ShortLists of(
      PhysicalPlan plan,
      int correlation,
      Subplans.Need need,
      IdentityHashMap<PhysicalPlan, KeptScan> kept,
      Operators factory) {
    if (factory.context().measures() != null) {
      return null;
    }
    var planner = new ListPlanner(plan, kept, factory);
    ListPlan listed = planner.of(plan, new ListDemand(need));
    return listed == null ? null : new ShortLists(plan, correlation, listed, planner);
  }

  @Override
  public boolean isCheap() {
    return isCheap;
  }

  @Override
  public boolean looksUp() {
    return readsTables && !isGivenUp;
  }

  @Override
  public @Nullable RowLists of(Batch outer, int from) {
    if (isGivenUp) {
      return null;
    }
    try {
      RowLists lists = runs.of(outer, from);
      isGivenUp =
          repeats != null && repeats.areManyWith(outer.range(from, from + lists.count()), runs);
      return lists;
    } catch (GivenUp _) {
      isGivenUp = true;
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e) && e.state() != SqlState.OUT_OF_MEMORY) {
        throw e;
      }
      // Single runs tell whether the failing row is reached.
      isGivenUp = true;
    }
    return null;
  }

  @Override
  public double cost(int rowCount) {
    return Plans.costOfListed(rowCount, listed.cost())
        + listed.searched() / SearchCosts.REJECTED_A_KEPT_ROW;
  }
}

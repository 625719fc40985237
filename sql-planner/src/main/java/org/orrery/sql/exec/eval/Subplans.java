package org.orrery.sql.exec.eval;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanValues;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;

/** Runs the plans of subqueries for the expressions that hold them. */
public interface Subplans {

  /** Fewer outer rows are served as fast one by one as by {@link #readListed}. */
  int LISTED_MIN = 4;

  /** The same for {@link #lists} that read tables. */
  int LOOKED_UP_MIN = 16;

  /** How many rows the reader of a single run needs. */
  enum Need {
    ALL_ROWS,
    /** It may stop after the first ones. */
    FIRST_ROWS,
    /** It only asks whether there is a row. Lists then have no rows, only sizes. */
    ANY_ROW
  }

  /** Starts the operator of a plan node and the operators of its inputs. */
  Operator create(PhysicalPlan plan);

  /** Starts a plan of which any one row is enough. It may end after its first batch. */
  Operator anyRow(PhysicalPlan plan);

  /** Whether a plan is a scan for which storage finds at most so many rows. Reads none. */
  boolean findsAtMost(PhysicalPlan plan, long rowsMax);

  /** Whether the statement runs nothing that could change a setting, such as the time zone. */
  boolean keepsSettings();

  /** Whether the {@link ScanValues} of a plan are the same in all its runs. */
  default boolean keepsScanValues(PhysicalPlan plan) {
    return keepsSettings() || !Plans.hasExpression(plan, ScanValues::isCall);
  }

  /** The rows that a subquery finds by keys, shared within one execution. */
  Keyed keyed(PhysicalPlan.KeyedRows rows);

  /** The runs of a plan that has a short list of rows for each outer row; null for other plans. */
  @Nullable Lists lists(PhysicalPlan plan, int correlation, Need need);

  /**
   * The rows of a plan that is the first row with the outer row's keys; else it finds none.
   *
   * @param isValue whether no row means the same as a row of NULL, as in a scalar subquery
   */
  Firsts firsts(PhysicalPlan plan, int correlation, boolean isValue);

  /**
   * How many scans of subqueries have read the rows for all outer rows, which {@link #lists} can
   * use.
   */
  int keptScanCount();

  /**
   * Says that lists have cost as much as so many further runs of a plan. True if the rows for all
   * outer rows were read because of that, as for the last row before each outer row's time.
   */
  boolean keepsAfter(PhysicalPlan plan, long startCount);

  /**
   * Reads the rows of a plan whose first columns have the keys of some outer rows. Other rows may
   * come too.
   *
   * @param maySearch whether a scan without an index pays, since each single run would need one
   * @return false when that does not pay or fails, so that the subquery must run for each outer row
   */
  boolean readListed(
      PhysicalPlan plan,
      Vector[] keys,
      int @Nullable [] selection,
      int count,
      boolean maySearch,
      Predicate<Batch> reader);

  /** The rows of a subquery for all outer rows, in chains by key. */
  interface Keyed {

    /** Behind the last row of a key. */
    int NONE = -1;

    /**
     * Finds the rows for each selected row of a batch; null when the subquery should run for each.
     *
     * @param correlation the number that the subquery reads these rows by
     * @param lists what may serve the rows in the place of single runs
     * @return what {@link #first} takes, for the {@code i}th selected row at {@code i}; valid until
     *     the next call
     */
    int @Nullable [] find(
        int correlation,
        Batch around,
        int @Nullable [] selection,
        int count,
        @Nullable SubqueryLists lists);

    /** Where all rows are. */
    RowStore rows();

    /** The first row of a key, or {@link #NONE}. */
    int first(int key);

    /** The row after another of the same key, or {@link #NONE}. */
    int next(int row);
  }

  /** Finds the one row that a plan has for each outer row, without running the plan. */
  interface Firsts {
    /** The rows for a batch's selected rows; null when single runs are better. */
    @Nullable Found find(Batch outer);
  }

  /**
   * Rows that were found.
   *
   * @param rows begin with the plan's columns; valid until the next search
   * @param numbers for each selected outer row its row, or a negative number for none
   */
  record Found(RowStore rows, int[] numbers) {}

  /** Runs a plan for many outer rows at once. */
  interface Lists {
    /** Whether its functions cost no more than remembering their results would. */
    boolean isCheap();

    /** Whether it reads tables, and has not given up. */
    boolean looksUp();

    /** What the lists of so many outer rows cost, in rows that go into a hash table. */
    double cost(int rowCount);

    /** The rows for some outer rows from an index on; null if each needs a run of its own. */
    @Nullable RowLists of(Batch outer, int from);
  }
}

package org.orrery.sql.exec.plan;

/**
 * What takes the place of a hash join whose outer rows prove to be few. Estimates take all values
 * of a column to be equally frequent, so they cannot tell that {@code state = 'open'} is rare. It
 * reads and computes nothing that the join does not. With more than {@code rowsMax} outer rows the
 * join costs less.
 */
public sealed interface FewOuterRows {

  /**
   * For a semi or anti join.
   *
   * @param test says of an outer row whether the join gives it, by a subquery that an index serves
   */
  record Tested(Expr test, long rowsMax) implements FewOuterRows {

    /** The plan in the place of its join. */
    public PhysicalPlan of(PhysicalPlan.HashJoin join) {
      return new PhysicalPlan.Filter(join.kind().givesLeft() ? join.left() : join.right(), test);
    }
  }

  /**
   * For a join that gives pairs.
   *
   * @param loop the join with the outer rows on its left, in which an index finds their partners
   * @param isOfLeft whether the outer rows are the left ones of the hash join
   * @param pairsMax with more pairs the join costs less
   * @param rejectedMax likewise if the table's own conditions reject more rows that are looked up
   */
  record Paired(
      PhysicalPlan.NestedLoop loop, boolean isOfLeft, long rowsMax, long pairsMax, long rejectedMax)
      implements FewOuterRows {}

  /**
   * The other way round: the join compares all pairs because its right rows were taken to be few.
   *
   * @param loop looks them up for each left row, if they are more than {@code rowsMax}
   */
  record Crowded(PhysicalPlan.NestedLoop loop, long rowsMax) implements FewOuterRows {}

  /**
   * For an inner or semi join by one key, of which each value has many left rows. Few right rows do
   * not make its result small, but their keys may lead to its first rows in an order.
   */
  record Frequent() implements FewOuterRows {
    /** The most right rows that are read for their keys alone. */
    public static final int ROWS_MAX = 64;
  }
}

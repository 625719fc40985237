package org.orrery.sql.exec.list;

import org.orrery.sql.exec.Operator;

/**
 * How a node of a subquery's plan runs for many outer rows at once, and its estimates for one of
 * them.
 *
 * @param rows how many rows the list has
 * @param cost how many rows of tables are looked up for it
 * @param searched how many rows the tables have that each slice searches without an index
 */
record ListPlan(double rows, double cost, double searched, Maker maker) {

  /** A search passes so many rows while a small slice looks up one row for each of its owners. */
  private static final int SEARCHED_A_ROW = 1_024;

  /** Makes the operators of a list. */
  interface Maker {
    Operator make(ListOperators operators);
  }

  /** Puts an operator above another. */
  interface Step {
    Operator over(Operator input, ListOperators operators);
  }

  /** One row without columns for each outer row. */
  static final ListPlan ONE_ROW = new ListPlan(1, 0, 0, operators -> operators.slice().rows());

  ListPlan then(Step step) {
    return new ListPlan(
        rows, cost, searched, operators -> step.over(maker.make(operators), operators));
  }

  ListPlan withRows(double others) {
    return new ListPlan(others, cost, searched, maker);
  }

  boolean readsTables() {
    return cost > 0;
  }

  boolean isCheaperThan(ListPlan other) {
    return cost + searched / SEARCHED_A_ROW < other.cost + other.searched / SEARCHED_A_ROW;
  }
}

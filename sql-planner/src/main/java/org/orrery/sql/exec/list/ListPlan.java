package org.orrery.sql.exec.list;

import org.orrery.sql.exec.Operator;

/**
 * How a node of a subquery's plan runs for many outer rows at once, and its estimates for one of
 * them.
 *
 * @param rows how many rows the list has
 * @param cost how many rows are looked up and paired for it
 * @param scanCount how many scans a single run would start
 */
record ListPlan(double rows, double cost, int scanCount, Maker maker) {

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
        rows, cost, scanCount, operators -> step.over(maker.make(operators), operators));
  }

  ListPlan withRows(double others) {
    return new ListPlan(others, cost, scanCount, maker);
  }
}

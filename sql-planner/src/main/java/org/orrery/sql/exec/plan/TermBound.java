package org.orrery.sql.exec.plan;

import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermKind;

/**
 * A condition on parts of a column's values, by which storage may look rows up.
 *
 * @param column position of the column in the table's schema
 * @param kind the kind of the index by terms that the column has
 * @param operator the operator that has the column at its left
 * @param value the operand at its right, known when execution starts
 * @param isAny whether the value is an array, and the operator holds for one of its elements
 * @param condition the condition as it stands in the filter
 * @param test storage may be asked only if this is true at the start; null when it always may
 */
public record TermBound(
    int column,
    TermKind kind,
    String operator,
    Expr value,
    boolean isAny,
    Expr condition,
    @Nullable Expr test) {

  /** A condition that storage may always be asked. */
  public TermBound(
      int column, TermKind kind, String operator, Expr value, boolean isAny, Expr condition) {
    this(column, kind, operator, value, isAny, condition, null);
  }

  /** A copy for the executions in which a test is true. */
  public TermBound onlyIf(Expr holds) {
    return new TermBound(column, kind, operator, value, isAny, condition, holds);
  }
}

package org.orrery.sql.exec.plan;

/**
 * What takes the place of a semi or anti join whose outer rows prove to be few. Estimates take all
 * values of a column to be equally frequent, so they cannot tell that {@code state = 'open'} is
 * rare.
 *
 * @param test says of an outer row whether the join gives it, by a subquery that an index serves.
 *     It reads and computes nothing that the join does not
 * @param rowsMax with more outer rows the join costs less
 */
public record FewOuterRows(Expr test, long rowsMax) {}

package org.orrery.sql.exec.top;

/**
 * The rows that a subquery's scan has read for all rows around, or its {@link RunningTotals}.
 *
 * @param isFirst whether the subquery needs only the first rows of a range, in the groups' order.
 *     Else it needs all, in the order of the scan
 * @param rowsMax how many first rows it needs; else how many rows a range may have
 */
public record KeptScan(SortedGroups groups, boolean isFirst, long rowsMax) {}

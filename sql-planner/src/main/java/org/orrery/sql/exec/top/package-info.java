/**
 * Finds the first rows of an order without sorting all rows: by indexes, by chunks in time order,
 * or by keeping the best rows. Also keeps a table in order for a subquery that asks for a few of
 * its rows again and again ({@code RepeatedOrder}, {@code RepeatedRanges}).
 */
@NullMarked
package org.orrery.sql.exec.top;

import org.jspecify.annotations.NullMarked;

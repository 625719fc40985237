/**
 * Finds the first rows of an order without sorting all rows: by indexes, by chunks in time order,
 * or by keeping the best rows.
 */
@NullMarked
package org.orrery.sql.exec.top;

import org.jspecify.annotations.NullMarked;

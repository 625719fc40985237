/**
 * Continuous aggregates: their creation and refresh, and the record of what has changed since.
 *
 * <p>Rows are kept in a hypertable, final values for each bucket and group. Two times, kept in
 * tables of the catalog schema, say which rows count. A transaction that changes rows below a
 * source's <em>threshold</em> adds a row to the invalidation log, which commits with the change. A
 * real-time read takes the kept rows below an aggregate's <em>watermark</em>, and computes the
 * rest. Why no change is missed: {@code docs/decisions/0009-invalidation-by-writers.md}.
 *
 * <p>Times in these tables have the units of {@link
 * org.orrery.sql.timeseries.hypertable.InternalTime}; everywhere else they are in the physical unit
 * of the time column. Threads: the session's.
 */
@NullMarked
package org.orrery.sql.cagg;

import org.jspecify.annotations.NullMarked;

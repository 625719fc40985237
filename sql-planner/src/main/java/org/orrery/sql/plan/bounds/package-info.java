/**
 * Which rows a scan need not read. {@code ConditionBounds} and its helpers derive ranges of columns
 * from conditions, {@code IndexPath} and {@code TermPaths} choose indexes, and {@code
 * PartitionPruning} leaves out partitions. Thread: the planner's.
 */
@NullMarked
package org.orrery.sql.plan.bounds;

import org.jspecify.annotations.NullMarked;

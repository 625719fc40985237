/**
 * Tables that stand for several: parents and partitioned tables. {@code TableTree} lists the tables
 * below one, and {@code Partitions} says which rows belong to each. The commands that build trees
 * are in {@code sql.command}. All of it is immutable or without state.
 */
@NullMarked
package org.orrery.sql.inheritance;

import org.jspecify.annotations.NullMarked;

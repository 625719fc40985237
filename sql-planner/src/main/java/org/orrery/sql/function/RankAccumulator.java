package org.orrery.sql.function;

import java.util.function.IntToLongFunction;

/**
 * An accumulator that picks values by their places among sorted rows, as percentiles do. It gets
 * the rows group by group, and keeps only the values that it picks.
 */
public interface RankAccumulator extends Accumulator {
  /** Says, before any row, how many of each group's rows have a last argument that is not NULL. */
  void expect(IntToLongFunction valueCounts);
}

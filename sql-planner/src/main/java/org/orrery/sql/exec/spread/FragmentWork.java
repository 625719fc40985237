package org.orrery.sql.exec.spread;

import java.util.List;
import org.orrery.sql.exec.PlanMeasures;

/**
 * The head of the answer to a fragment; {@link UnfinishedJoins} and the result follow.
 *
 * @param rows the rows that the scan read
 * @param counts for each operator of the fragment down to the scan, then for those that they
 *     repeat; none unless the fragment is measured
 */
public record FragmentWork(long rows, long nanos, List<PlanMeasures.Counts> counts) {}

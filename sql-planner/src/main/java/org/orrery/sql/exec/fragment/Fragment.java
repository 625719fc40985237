package org.orrery.sql.exec.fragment;

import java.util.List;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * The top of a plan over one table scan, for a node without a session. A {@link FragmentRun} has
 * the values for it.
 *
 * @param plan an aggregation, a DISTINCT ON, a LIMIT or the scan alone, with parameters in place of
 *     what the session says, and work tables in place of the right inputs of joins
 * @param tables the types of the work tables, by number
 * @param format loses the transaction's time, so that all runs of a plan have the same fragment
 */
public record Fragment(PhysicalPlan plan, List<List<SqlType>> tables, FormatSettings format) {
  public Fragment {
    format = format.at(0);
  }
}

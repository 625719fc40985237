package org.orrery.sql.exec.plan;

/** How large the tables are that a statement reads. */
public interface TableSizes {

  /** About how many rows the table of a scan has, with those of the statement's transaction. */
  double rowsOf(PhysicalPlan.TableScan scan);
}

package org.orrery.sql.plan.estimate;

import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.storage.api.schema.TableSchema;

/** What planning knows of table sizes. Estimates: plans stay right when they are wrong. */
@FunctionalInterface
public interface TableStatistics extends ColumnSamples {

  /** Rows of a table, roughly; never negative. */
  double rowCount(TableEntry table);

  @Override
  default TableStatistics seenBy(long transactionId) {
    return this;
  }

  /**
   * The average length of a column's strings; 0 when it is not known. Unlike {@link #width} it is
   * known of small tables too: one row may hold a million elements.
   */
  default double length(TableSchema table, int column) {
    return 0;
  }

  /** The share of a column's rows that are NULL, roughly; 0 when that is not known. */
  default double nullShare(TableSchema table, int column, SqlType type) {
    return 0;
  }
}

package org.orrery.sql.plan.estimate;

import java.util.List;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.schema.TableSchema;

/** What planning knows of table sizes. Estimates: plans stay right when they are wrong. */
@FunctionalInterface
public interface TableStatistics {

  /** Rows of a table, roughly; never negative. */
  double rowCount(TableEntry table);

  /**
   * Different values that a column has, roughly; 0 when that is not known.
   *
   * @param column position in the schema
   */
  default double valueCount(TableSchema table, int column, SqlType type) {
    return 0;
  }

  /** The share of such a column's rows that are NULL, roughly; 0 when that is not known. */
  default double nullShare(TableSchema table, int column, SqlType type) {
    return 0;
  }

  /** The bytes that a row has in the strings of some columns, roughly; 0 when that is not known. */
  default double width(TableSchema table, List<Integer> columns) {
    return 0;
  }
}

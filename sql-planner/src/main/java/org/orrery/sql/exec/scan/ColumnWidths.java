package org.orrery.sql.exec.scan;

import org.orrery.storage.api.schema.TableSchema;

/** How long the strings in tables are. Estimates: answers stay right when they are wrong. */
@FunctionalInterface
public interface ColumnWidths {

  /**
   * The bytes that a row has in a column of strings, on average; 0 when that is not known.
   *
   * @param column position in the schema
   */
  double of(TableSchema table, int column);
}

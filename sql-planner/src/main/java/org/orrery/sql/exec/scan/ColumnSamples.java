package org.orrery.sql.exec.scan;

import java.util.List;
import org.orrery.storage.api.schema.TableSchema;

/** How long the strings in tables are. Estimates: answers stay right when they are wrong. */
@FunctionalInterface
public interface ColumnWidths {

  /**
   * The bytes that a row has in those of some columns that hold strings, on average; 0 when that is
   * not known.
   *
   * @param columns positions in the schema
   */
  double of(TableSchema table, List<Integer> columns);
}

package org.orrery.server.engine;

import java.util.List;
import org.orrery.base.seam.Clock;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.plan.estimate.DistinctValues;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.schema.TableSchema;

/** Table sizes as storage counts them, and the values of columns as samples show them. */
public final class StoredRowCounts implements TableStatistics {

  /**
   * Uncommitted rows count from here on: a join must not keep a table in memory that its own
   * transaction has loaded. Fewer do no harm, and would make plans depend on other sessions.
   */
  private static final int STAGED_ROWS_MIN = 10_000;

  private final TableAccess tables;
  private final DistinctValues values;

  public StoredRowCounts(TableAccess tables, Clock clock) {
    this.tables = tables;
    this.values = new DistinctValues(tables, clock);
  }

  @Override
  public double rowCount(TableEntry table) {
    double staged = tables.stagedRowsEstimate(table.storageId());
    return tables.rowsEstimate(table.storageId()) + (staged < STAGED_ROWS_MIN ? 0 : staged);
  }

  @Override
  public double valueCount(TableSchema table, int column, SqlType type) {
    return values.of(table, column, type);
  }

  @Override
  public double nullShare(TableSchema table, int column, SqlType type) {
    return values.nullShare(table, column, type);
  }

  @Override
  public double length(TableSchema table, int column) {
    return values.length(table, column);
  }

  @Override
  public double width(TableSchema table, List<Integer> columns) {
    return values.width(table, columns);
  }
}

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

  private final TableAccess tables;
  private final DistinctValues values;
  private final long transactionId;

  /** Of the committed rows. */
  public StoredRowCounts(TableAccess tables, Clock clock) {
    this(tables, new DistinctValues(tables, clock), 0);
  }

  private StoredRowCounts(TableAccess tables, DistinctValues values, long transactionId) {
    this.tables = tables;
    this.values = values;
    this.transactionId = transactionId;
  }

  @Override
  public TableStatistics seenBy(long writer) {
    return writer == transactionId
        ? this
        : new StoredRowCounts(tables, values.seenBy(writer), writer);
  }

  @Override
  public double rowCount(TableEntry table) {
    return tables.rowsEstimate(table.storageId(), transactionId);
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

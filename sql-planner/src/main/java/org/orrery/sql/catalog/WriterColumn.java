package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.PhysicalKind;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

/**
 * {@code xmin}: the column behind all others of a plain table in which storage keeps the number of
 * the transaction that has written a row. Rows of one transaction, or from before the column, take
 * no room for it.
 */
public final class WriterColumn {

  /** What PostgreSQL called rows that are older than all transactions. */
  private static final long FROZEN = 2;

  static final ColumnSchema COLUMN =
      new ColumnSchema(TableSchema.WRITER_ID, "xmin", PhysicalKind.LONG, false, FROZEN);

  /** A table of nothing but this column, for reading it. */
  public static final TableSchema ALONE =
      new TableSchema(0, 0, 0, "", "", List.of(COLUMN), List.of(), null, List.of(), List.of());

  private WriterColumn() {}
}

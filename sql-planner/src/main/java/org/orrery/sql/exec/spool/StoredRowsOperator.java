package org.orrery.sql.exec.spool;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowStore;

/** Gives rows that are in memory. */
public final class StoredRowsOperator implements Operator {
  private final RowStore.Reader reader;

  public StoredRowsOperator(RowStore rows) {
    this.reader = rows.reader();
  }

  @Override
  public @Nullable Batch next() {
    return reader.next();
  }

  @Override
  public void close() {}
}

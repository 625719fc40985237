package org.orrery.sql.exec.operator;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowStore;

/** Gives rows that are in memory. */
final class StoredRowsOperator implements Operator {
  private final RowStore.Reader reader;

  StoredRowsOperator(RowStore rows) {
    this.reader = rows.reader();
  }

  @Override
  public @Nullable Batch next() {
    return reader.next();
  }

  @Override
  public void close() {}
}

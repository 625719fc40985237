package org.orrery.sql.exec.spread;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanCursor;

/** Reads what {@link UnsealedRows} has written, as the blocks of a chunk. */
final class SentRowsCursor implements ScanCursor {
  private final RowStore.Reader pages;
  private @Nullable Batch page;

  SentRowsCursor(List<SqlType> types, byte[] bytes) {
    this.pages = BatchBytes.readAll(types, ByteBuffer.wrap(bytes)).reader();
  }

  @Override
  public boolean next() {
    page = pages.next();
    return page != null;
  }

  @Override
  public int rowCount() {
    return Objects.requireNonNull(page).size();
  }

  @Override
  public int visibleCount() {
    return rowCount();
  }

  @Override
  public int @Nullable [] visible() {
    return null;
  }

  @Override
  public int @Nullable [] gaps() {
    return null;
  }

  @Override
  public Vector column(int index) {
    return Objects.requireNonNull(page).column(index);
  }

  @Override
  public @Nullable BlockStatistics statistics(int index) {
    return null;
  }

  @Override
  public long[] rowIds() {
    throw Invariant.broken("a scan with row ids stays on the leader");
  }

  @Override
  public void close() {}
}

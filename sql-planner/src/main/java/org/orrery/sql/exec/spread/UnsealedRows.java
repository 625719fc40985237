package org.orrery.sql.exec.spread;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanCursor;

/** Writes the rows of one node's portions that only the leader has, up to a limit. One thread. */
final class UnsealedRows {
  private final List<SqlType> types;
  private final ExecutionContext context;
  private long rowsLeft;
  private long bytesLeft = FragmentWriter.rowBytesMax();

  UnsealedRows(List<SqlType> types, long rowsMax, ExecutionContext context) {
    this.types = types;
    this.rowsLeft = rowsMax;
    this.context = context;
  }

  /**
   * The visible rows of a cursor, which is closed, for a {@link SentRowsCursor}; null for none.
   *
   * @throws NotPortable when all rows so far are too many
   */
  byte @Nullable [] write(@Nullable ScanCursor cursor) {
    if (cursor == null) {
      return null;
    }
    var rows = new RowStore(types);
    try (cursor) {
      while (cursor.next()) {
        context.checkCancelled();
        var columns = new Vector[types.size()];
        Arrays.setAll(columns, cursor::column);
        var block = new Batch(columns, cursor.rowCount());
        block.select(cursor.visible(), cursor.visibleCount());
        rows.append(block);
        if (rows.rowCount() > rowsLeft || rows.retainedBytes() > bytesLeft) {
          throw new NotPortable("too many rows are not sealed");
        }
      }
    }
    if (rows.rowCount() == 0) {
      return null;
    }
    var sink = new ByteSink(4096);
    BatchBytes.writeAll(rows, sink);
    rowsLeft -= rows.rowCount();
    bytesLeft -= sink.length();
    return sink.toByteArray();
  }
}

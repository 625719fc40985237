package org.orrery.sql.reference;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFiles;

/**
 * Owns the files of rows that outlast the statement which made them. No query's memory counts these
 * rows, so a store goes to a file early. Thread: the session's.
 */
final class OutlastingRows implements AutoCloseable {

  /** What share of the heap one store may take. A transaction has one for each constraint. */
  private static final int HEAP_DIVISOR = 256;

  private final long storeBytesMax;
  private final Set<RowStore> filed = new HashSet<>();

  OutlastingRows() {
    this(HeapGuard.divisibleBytes() / HEAP_DIVISOR);
  }

  OutlastingRows(long storeBytesMax) {
    this.storeBytesMax = storeBytesMax;
  }

  private boolean isLarge(RowStore rows) {
    return rows.rowCount() > Batch.ROWS_MAX && rows.valueBytes() > storeBytesMax;
  }

  /** A store has more rows than before; puts it into a file if it is large. */
  void grown(RowStore rows, SpillFiles files) {
    if (!rows.isFiled() && isLarge(rows)) {
      filed.add(rows);
      rows.spill(files);
    }
  }

  /** Appends all rows of one store to another. */
  void append(RowStore target, RowStore rows, SpillFiles files) {
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      target.append(batch);
      grown(target, files);
    }
  }

  /** The same changes, which last until they are released. */
  KeyChanges keep(KeyChanges changes, SpillFiles files) {
    return new KeyChanges(
        changes.watched(), keep(changes.before(), files), keep(changes.after(), files));
  }

  private @Nullable RowStore keep(@Nullable RowStore rows, SpillFiles files) {
    if (rows == null || !(rows.isFiled() || isLarge(rows))) {
      return rows;
    }
    var copy = new RowStore(rows.types());
    append(copy, rows, files);
    return copy;
  }

  /** Removes those files of some changes that are kept here. */
  void release(KeyChanges changes) {
    release(changes.before());
    release(changes.after());
  }

  private void release(@Nullable RowStore rows) {
    if (rows != null && filed.remove(rows)) {
      rows.close();
    }
  }

  /** Removes all files. Further rows may be kept afterwards. */
  @Override
  public void close() {
    while (!filed.isEmpty()) {
      release(filed.iterator().next());
    }
  }
}

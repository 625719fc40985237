package org.orrery.sql.exec.rows;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;

/**
 * A column of a {@link RowStore} that has long strings. Once its rows prove to repeat them, as the
 * rows of a join do, each string is kept once, and the pages refer to its bytes.
 */
final class SharedStrings {
  private final RowStore rows;
  private final int column;

  /** Null once it is decided whether the strings are shared. */
  private @Nullable RepeatWatch watch = new RepeatWatch();

  /** Null unless all rows share their strings. */
  private @Nullable CodedStrings coded;

  private long valueBytes;

  SharedStrings(RowStore rows, int column) {
    this.rows = rows;
    this.column = column;
  }

  /**
   * Sets the next rows of the store's last page, which has room for them, to some selected rows.
   *
   * @return false if the caller has to copy them
   */
  boolean append(BytesVector source, int @Nullable [] selection, int first, int count) {
    RepeatWatch watching = watch;
    if (watching != null && !rows.isFiled()) {
      if (watching.repeats(source, selection, first, count)) {
        watch = null;
        shareEarlierRows();
      } else if (watching.differentBytes() > CodedStrings.BYTES_MAX) {
        watch = null;
      }
    }
    CodedStrings strings = coded;
    if (strings == null) {
      return false;
    }
    int row = rows.rowCount();
    var page = (BytesVector) rows.columnOf(row, column);
    if (rows.isFiled() || !strings.add(source, selection, first, count)) {
      coded = null;
      page.unshare(RowStore.positionOf(row));
      return false;
    }
    valueBytes += strings.refer(row, count, page);
    VectorCopy.nulls(source, selection, first, count, page, RowStore.positionOf(row));
    return true;
  }

  /** The pages get new vectors, since a reader may be busy with the present ones. */
  private void shareEarlierRows() {
    var strings = new CodedStrings();
    int end = rows.rowCount();
    for (int row = 0; row < end; row += Batch.ROWS_MAX) {
      var page = (BytesVector) rows.columnOf(row, column);
      if (!strings.add(page, null, 0, Math.min(Batch.ROWS_MAX, end - row))) {
        return;
      }
    }
    for (int row = 0; row <= end; row += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, end - row);
      var sharing = new BytesVector(Batch.ROWS_MAX);
      valueBytes += strings.refer(row, count, sharing);
      VectorCopy.nulls(rows.columnOf(row, column), null, 0, count, sharing, 0);
      rows.replace(row, column, sharing);
    }
    coded = strings;
  }

  /** The strings of all rows; null unless these share them. */
  @Nullable CodedStrings coded() {
    return coded;
  }

  /** About the bytes that the rows which share strings would have with a copy each. */
  long valueBytes() {
    return valueBytes;
  }
}

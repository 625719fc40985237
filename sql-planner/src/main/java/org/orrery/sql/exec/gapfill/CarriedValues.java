package org.orrery.sql.exec.gapfill;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.RowStore;

/** {@code locf} of one column of one group: a gap gets the last value seen. */
final class CarriedValues implements ColumnFiller {
  private final RowStore rows;
  private final int column;
  private final Supplier<@Nullable Object> previous;
  private final boolean treatsNullAsMissing;
  private int lastRow = RowStore.NO_ROW;

  /** What {@link #previous} gave, which is carried while there is no last row. */
  private @Nullable Object given;

  /**
   * Carries one column.
   *
   * @param previous is asked at the range's first bucket, if nothing is known
   * @param treatsNullAsMissing whether a row's NULL is filled instead of carried
   */
  CarriedValues(
      RowStore rows, int column, Supplier<@Nullable Object> previous, boolean treatsNullAsMissing) {
    this.rows = rows;
    this.column = column;
    this.previous = previous;
    this.treatsNullAsMissing = treatsNullAsMissing;
  }

  @Override
  public void fill(FilledBuckets buckets, Vector target) {
    var sources = new int[buckets.count()];
    int firstGiven = 0;
    for (int i = 0; i < sources.length; i++) {
      int row = buckets.rows()[i];
      if (row != RowStore.NO_ROW
          && !(treatsNullAsMissing && ColumnFiller.isNull(rows, row, column))) {
        lastRow = row;
      } else if (buckets.isFirst(i)
          && (lastRow == RowStore.NO_ROW
              ? given == null
              : ColumnFiller.isNull(rows, lastRow, column))) {
        given = previous.get();
        lastRow = RowStore.NO_ROW;
        firstGiven = i;
      }
      sources[i] = lastRow;
    }
    rows.gather(column, sources, 0, sources.length, target);
    for (int i = firstGiven;
        given != null && i < sources.length && sources[i] == RowStore.NO_ROW;
        i++) {
      target.set(i, given);
    }
  }
}

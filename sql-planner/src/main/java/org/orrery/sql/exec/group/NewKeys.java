package org.orrery.sql.exec.group;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.orrery.data.Batch;
import org.orrery.sql.exec.rows.RowScatter;

/** Tells from the share of new keys among recent rows when {@link GroupPartitions} would pay. */
final class NewKeys {
  /** The table of fewer keys is near enough to the processor, and soon merged. */
  private static final int KEYS_MIN = 1 << 17;

  private static final int WINDOW_ROWS = 16 * Batch.ROWS_MAX;

  /** What partitions save for each new key, in bytes that can be copied meanwhile. */
  private static final int KEY_GAIN = 128;

  /** What they cost for each row, beside its strings, which are copied twice. */
  private static final int ROW_COST = 32;

  /** Keys that have not come again may be the first round of series, if the input has so many. */
  private static final int ROUNDS_MIN = 16;

  /** So many keys are too many even for series that come in turn. */
  private static final int SERIES_MAX = 1 << 20;

  /**
   * Series have only new keys while a bucket begins, but fewer than this part of all their rows.
   */
  private static final double NEW_SHARE_MIN = 0.45;

  /** After so many windows in a row with both new and old keys, the keys come by chance. */
  private static final int MIXED_WINDOWS_MIN = 4;

  private final LongSupplier inputRows;
  private final IntPredicate isRead;
  private int mixedWindows;
  private long allRows;
  private int rows;
  private int keysBefore;

  /**
   * A watch over an empty table.
   *
   * @param inputRows about how many rows all readers get at most
   * @param isRead which columns partitions would copy
   */
  NewKeys(LongSupplier inputRows, IntPredicate isRead) {
    this.inputRows = inputRows;
    this.isRead = isRead;
  }

  /**
   * Counts rows, after which the table has so many keys.
   *
   * @param numbers the first {@code lookUps} are the numbers of the batch's keys
   */
  boolean areManyAfter(Batch batch, int[] numbers, int lookUps, int keyCount) {
    rows += batch.size();
    allRows += batch.size();
    if (rows < WINDOW_ROWS) {
      return false;
    }
    long gain = (long) (keyCount - keysBefore) * KEY_GAIN / rows - ROW_COST;
    boolean pays = gain > 0 && gain > 2 * stringBytes(batch) / batch.size();
    mixedWindows = pays && hasOld(numbers, lookUps) ? mixedWindows + 1 : 0;
    rows = 0;
    keysBefore = keyCount;
    return pays && keyCount >= KEYS_MIN && (comeByChance() || areNoSeries(keyCount));
  }

  private boolean areNoSeries(int keyCount) {
    return keyCount >= NEW_SHARE_MIN * allRows
        && keyCount >= Math.clamp(inputRows.getAsLong() / ROUNDS_MIN, 2 * KEYS_MIN, SERIES_MAX);
  }

  /** Whether old keys come among the new ones, as users do and series do not. */
  boolean comeByChance() {
    return mixedWindows >= MIXED_WINDOWS_MIN;
  }

  private boolean hasOld(int[] numbers, int count) {
    return Arrays.stream(numbers, 0, count).anyMatch(number -> number < keysBefore);
  }

  private long stringBytes(Batch batch) {
    long bytes = 0;
    for (int column = 0; column < batch.columns().length; column++) {
      bytes += isRead.test(column) ? RowScatter.stringBytes(batch, column) : 0;
    }
    return bytes;
  }
}

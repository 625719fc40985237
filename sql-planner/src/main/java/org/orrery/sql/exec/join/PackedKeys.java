package org.orrery.sql.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.KeySteps;
import org.orrery.sql.exec.rows.LongKeys;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Turns a join's key of several integers or times into one long. Each column gets as many bits as
 * its {@link KeySteps} in the right rows need. A key of one column stays as it is. Immutable.
 */
final class PackedKeys {

  /** What a key outside the ranges becomes; packed keys are not negative. */
  private static final long OUTSIDE = -1;

  private final RowStore rows;
  private final List<Integer> columns;
  private final KeySteps[] ranges;

  /** The columns from the highest bits to the lowest. Rows that follow each other get near keys. */
  private final int[] order;

  private PackedKeys(RowStore rows, List<Integer> columns, KeySteps[] ranges) {
    this.rows = rows;
    this.columns = columns;
    this.ranges = ranges;
    this.order = new int[ranges.length];
    for (int i = 0, high = 0, low = order.length; i < order.length; i++) {
      order[beginsWithRun(columns.get(i)) ? high++ : --low] = i;
    }
  }

  private boolean beginsWithRun(int column) {
    return rows.rowCount() > 1
        && rows.column(0, column) instanceof LongVector values
        && values.getLong(0) == values.getLong(1);
  }

  /** The packing of some columns; null when they are of other kinds or need too many bits. */
  static @Nullable PackedKeys of(RowStore rows, List<Integer> columns) {
    for (int column : columns) {
      if (rows.types().get(column).kind() != PhysicalKind.LONG) {
        return null;
      }
    }
    var ranges = new KeySteps[columns.size() == 1 ? 0 : columns.size()];
    int bits = 0;
    for (int i = 0; i < ranges.length; i++) {
      ranges[i] = KeySteps.of(rows, columns.get(i));
      bits += ranges[i].bits();
    }
    return bits < Long.SIZE ? new PackedKeys(rows, columns, ranges) : null;
  }

  /** The values of one column, if they are longs and are few or make a bitmap; else null. */
  static @Nullable LongKeys ofColumn(RowStore rows, int column, boolean areFew) {
    PackedKeys single = of(rows, List.of(column));
    if (single == null) {
      return null;
    }
    KeySteps range = KeySteps.ofOne(rows, column);
    return areFew || LongKeys.isDense(range.min(), range.max(), rows.rowCount())
        ? single.keys()
        : null;
  }

  /** The packed keys of the right rows that have no NULL in them. */
  LongKeys keys() {
    long[] all = HeapGuard.allocate(8L * rows.rowCount(), () -> new long[rows.rowCount()]);
    var packed = new long[ranges.length == 0 ? 0 : Math.min(rows.rowCount(), Batch.ROWS_MAX)];
    int count = 0;
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null; page = reader.next()) {
      Vector[] key = page.columns(columns);
      long[] values = ((LongVector) key[0]).values();
      if (key.length > 1) {
        pack(key, null, page.size(), packed);
        values = packed;
      }
      if (!mayHaveNulls(key)) {
        System.arraycopy(values, 0, all, count, page.size());
        count += page.size();
        continue;
      }
      for (int row = 0; row < page.size(); row++) {
        all[count] = values[row];
        count += hasNull(key, row) ? 0 : 1;
      }
    }
    return LongKeys.of(all, count);
  }

  private static boolean mayHaveNulls(Vector[] key) {
    for (Vector column : key) {
      if (column.mayHaveNulls()) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasNull(Vector[] key, int row) {
    for (Vector column : key) {
      if (column.isNull(row)) {
        return true;
      }
    }
    return false;
  }

  /** Packs keys of several columns, to the same positions of {@code target}. */
  void pack(Vector[] key, int @Nullable [] selection, int count, long[] target) {
    for (int column = 0; column < key.length; column++) {
      long[] values = ((LongVector) key[order[column]]).values();
      KeySteps steps = ranges[order[column]];
      int bits = steps.bits();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        long before = column == 0 ? 0 : target[row];
        long step = steps.stepOf(values[row]);
        target[row] = before != OUTSIDE && steps.has(step) ? before << bits | step : OUTSIDE;
      }
    }
  }
}

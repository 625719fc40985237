package org.orrery.sql.function.aggregate;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.storage.kernel.NullKernels;

/** An accumulator that ignores rows whose first argument is NULL. */
abstract class ColumnAccumulator implements Accumulator {

  private int capacity;
  private int[] rows = new int[0];
  private int[] rowGroups = new int[0];

  /** Makes arrays large enough for {@code count} groups. */
  abstract void grow(int count);

  /** Groups there is room for. */
  final int capacity() {
    return capacity;
  }

  /** Adds rows whose first argument is not NULL. */
  abstract void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups);

  /** Adds rows whose first argument is not NULL to one group. */
  abstract void addRowsToGroup(
      Vector[] arguments, int @Nullable [] selection, int count, int group);

  @Override
  public final void ensureGroups(int count) {
    if (count > capacity) {
      int larger = Accumulator.grown(capacity, count);
      grow(larger);
      capacity = larger;
    }
  }

  @Override
  public final void add(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    long[] nulls = arguments[0].nulls();
    if (nulls == null) {
      addRows(arguments, selection, count, groups);
      return;
    }
    reserve(count);
    int kept = 0;
    if (selection == null) {
      kept = NullKernels.select(nulls, false, null, count, rows);
      for (int i = 0; i < kept; i++) {
        rowGroups[i] = groups[rows[i]];
      }
    } else {
      for (int i = 0; i < count; i++) {
        rows[kept] = selection[i];
        rowGroups[kept] = groups[i];
        kept += NullKernels.bit(nulls, selection[i]) ^ 1;
      }
    }
    addRows(arguments, rows, kept, rowGroups);
  }

  @Override
  public final void addToGroup(
      Vector[] arguments, int @Nullable [] selection, int count, int group) {
    long[] nulls = arguments[0].nulls();
    if (nulls == null) {
      addRowsToGroup(arguments, selection, count, group);
      return;
    }
    reserve(count);
    addRowsToGroup(
        arguments, rows, NullKernels.select(nulls, false, selection, count, rows), group);
  }

  /** Takes a value out that is not NULL, like {@link #remove}. */
  public boolean removeValue(Vector values, int row, int group) {
    return false;
  }

  @Override
  public final boolean remove(Vector[] arguments, int row, int group) {
    return arguments[0].isNull(row) || removeValue(arguments[0], row, group);
  }

  private void reserve(int count) {
    if (rows.length < count) {
      rows = new int[count];
      rowGroups = new int[count];
    }
  }
}

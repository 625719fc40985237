package org.orrery.data;

import static java.util.Objects.requireNonNull;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Views of some rows of vectors that have {@link PackedBytes}. */
public final class PackedViews {

  /** Rows that have a smaller part of a vector's packed bytes are unpacked by themselves. */
  private static final int SHARE = 4;

  /** The heap that an unread string takes, roughly. */
  private static final int UNREAD_VALUE_BYTES = 64;

  private PackedViews() {}

  /**
   * A vector for a reader of some rows. Whoever reads the bytes of a vector unpacks all its values,
   * so the other rows are left out if they have most of these.
   *
   * @param selection null for all rows
   */
  public static Vector narrowed(Vector values, int @Nullable [] selection, int count) {
    if (selection == null || !(values instanceof BytesVector strings) || !strings.hasPacked()) {
      return values;
    }
    long wanted = 0;
    for (int i = 0; i < count; i++) {
      wanted += strings.packed(selection[i]) == null ? 0 : strings.lengths()[selection[i]];
    }
    return wanted * SHARE >= strings.packedBytes() ? values : only(strings, selection, count);
  }

  /** A batch whose columns are {@linkplain #narrowed(Vector, int[], int) narrowed} to its rows. */
  public static Batch narrowed(Batch rows) {
    Batch view = rows;
    for (int column = 0; rows.selection() != null && column < rows.columns().length; column++) {
      if (rows.column(column) instanceof BytesVector strings && strings.hasPacked()) {
        view = view.withColumns(view.columns().clone());
        view.columns()[column] = narrowed(strings, rows.selection(), rows.size());
      }
    }
    return view;
  }

  /** The rows of a batch from index {@code from} to before {@code to}, without others' strings. */
  public static Batch slice(Batch rows, int from, int to) {
    Batch slice = rows.range(from, to).withColumns(rows.columns().clone());
    for (int column = 0; column < rows.columns().length; column++) {
      if (rows.column(column) instanceof BytesVector strings && strings.hasPacked()) {
        slice.columns()[column] = only(strings, requireNonNull(slice.selection()), slice.size());
      }
    }
    return slice;
  }

  private static BytesVector only(BytesVector strings, int[] selection, int count) {
    var some = new BytesVector(strings.capacity());
    for (int i = 0; i < count; i++) {
      some.copyFrom(strings, selection[i], selection[i]);
    }
    return some;
  }

  /** How much less heap the rows of a batch's column take while their strings stay unread. */
  public static long unreadBytes(Batch rows, int column) {
    long bytes = 0;
    if (rows.column(column) instanceof BytesVector strings && strings.hasPacked()) {
      PackedBytes before = null;
      for (int i = 0; i < rows.size(); i++) {
        int row = rows.position(i);
        PackedBytes value = strings.isNull(row) ? null : strings.packed(row);
        if (value != null && value.isUnread() && !value.equals(before)) {
          bytes += value.length() - UNREAD_VALUE_BYTES;
        }
        before = value;
      }
    }
    return bytes;
  }

  /** The rows of a batch with {@linkplain PackedBytes#detached detached} values. */
  public static Batch detached(Batch rows) {
    Vector[] columns = rows.columns().clone();
    var known = new IdentityHashMap<PackedBytes, PackedBytes>();
    for (int column = 0; column < columns.length; column++) {
      if (columns[column] instanceof BytesVector strings && strings.hasPacked()) {
        var own = new BytesVector(strings.capacity());
        for (int i = 0; i < rows.size(); i++) {
          int row = rows.position(i);
          PackedBytes value = strings.isNull(row) ? null : strings.packed(row);
          if (value == null) {
            own.copyFrom(strings, row, row);
          } else {
            own.setPacked(row, known.computeIfAbsent(value, PackedBytes::detached));
          }
        }
        columns[column] = own;
      }
    }
    return rows.withColumns(columns);
  }
}

package org.orrery.storage.hot;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.PackedBytes;
import org.orrery.data.RowSelection;

/**
 * Byte strings of a column that are too long to lie with the others, each in an array of its own:
 * so whoever appends never needs one array for all of them. Threads as {@link LongSlabs}.
 */
final class LargeValues {

  /** Shorter values lie with the others. */
  static final int BYTES_MIN = 4096;

  /** The first {@code count} are there, in the order of their rows. */
  private record Values(int[] rows, PackedBytes[] bytes, int count) {}

  /**
   * A value that came unpacked.
   *
   * @param isShared whether rows after one another have it, as an added column's default. Vectors
   *     get it as a packed value, which they hold once.
   */
  private record Plain(byte[] bytes, boolean isShared) implements PackedBytes {
    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public void unpack(byte[] target, int at) {
      System.arraycopy(bytes, 0, target, at, bytes.length);
    }
  }

  private static final Values NONE = new Values(new int[0], new PackedBytes[0], 0);

  private volatile Values values = NONE;
  private long bytes;

  /** Keeps the value of a row behind all so far. */
  void add(int row, BytesVector source, int position) {
    Values all = values;
    int[] rows = all.rows;
    PackedBytes[] arrays = all.bytes;
    if (all.count == rows.length) {
      rows = Arrays.copyOf(rows, Math.max(4, all.count * 2));
      arrays = Arrays.copyOf(arrays, Math.max(4, all.count * 2));
    }
    rows[all.count] = row;
    PackedBytes value = source.packed(position);
    if (value == null) {
      var copy = new byte[source.lengths()[position]];
      source.copyValue(position, copy, 0);
      value = plain(copy, all.count == 0 ? null : arrays[all.count - 1]);
    }
    arrays[all.count] = value.detached();
    bytes += value.length();
    values = new Values(rows, arrays, all.count + 1);
  }

  /** A value that many rows have; nobody may change the bytes. */
  static PackedBytes shared(byte[] bytes) {
    return new Plain(bytes, true);
  }

  private static Plain plain(byte[] bytes, @Nullable PackedBytes before) {
    if (before instanceof Plain same && Arrays.equals(same.bytes, bytes)) {
      return same.isShared ? same : new Plain(same.bytes, true);
    }
    return new Plain(bytes, false);
  }

  /** The value of a row; null when it is not a large one. */
  @Nullable PackedBytes get(int row) {
    Values all = values;
    int at = all.count == 0 ? -1 : Arrays.binarySearch(all.rows, 0, all.count, row);
    return at < 0 ? null : all.bytes[at];
  }

  /**
   * Sets the large values of rows {@code [from, from + count)} in a vector that has the other
   * values.
   *
   * @param wanted which of these rows, by their place among them; null for all
   */
  void copyTo(int from, int count, @Nullable RowSelection wanted, BytesVector target) {
    Values all = values;
    if (all.count == 0 || all.rows[all.count - 1] < from) {
      return;
    }
    if (wanted != null) {
      boolean isFirst = true;
      for (int i = 0; i < wanted.count(); i++) {
        int row = wanted.positions()[i];
        PackedBytes value = get(from + row);
        if (value != null) {
          if (isFirst) {
            target.unshare(count);
            isFirst = false;
          }
          set(value, target, row);
        }
      }
      return;
    }
    int found = Arrays.binarySearch(all.rows, 0, all.count, from);
    int first = found < 0 ? -found - 1 : found;
    int end = first;
    long total = 0;
    while (end < all.count && all.rows[end] < from + count) {
      total += copiedBytes(all.bytes[end++]);
    }
    if (end > first) {
      makeRoom(target, count, total);
    }
    for (int i = first; i < end; i++) {
      set(all.bytes[i], target, all.rows[i] - from);
    }
  }

  /**
   * Sets the large values of {@code rows[from, from + count)} in a vector that has the other
   * values.
   */
  void gather(int[] rows, int from, int count, BytesVector target) {
    if (values.count == 0) {
      return;
    }
    long total = 0;
    boolean hasAny = false;
    for (int i = from; i < from + count; i++) {
      PackedBytes value = get(rows[i]);
      hasAny |= value != null;
      total += copiedBytes(value);
    }
    if (!hasAny) {
      return;
    }
    makeRoom(target, count, total);
    for (int i = 0; i < count; i++) {
      PackedBytes value = get(rows[from + i]);
      if (value != null) {
        set(value, target, i);
      }
    }
  }

  /** The vector may share the small values of a whole slab, which are not to be copied. */
  private static void makeRoom(BytesVector target, int rowCount, long more) {
    target.unshare(rowCount);
    if (more > 0) {
      target.makeRoom(more);
    }
  }

  /** Sets a row of a vector to a value that {@link #get} gave. */
  static void set(PackedBytes value, BytesVector target, int row) {
    if (value instanceof Plain(byte[] plain, boolean isShared) && !isShared) {
      target.setBytes(row, plain, 0, plain.length);
    } else {
      target.setPacked(row, value);
    }
  }

  private static int copiedBytes(@Nullable PackedBytes value) {
    return value instanceof Plain plain && !plain.isShared ? value.length() : 0;
  }

  /** Heap taken, in bytes. Packed values count in full, because sealing unpacks them. */
  long bytes() {
    return bytes + 12L * values.rows.length;
  }
}

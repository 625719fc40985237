package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.ByteArrays;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.PackedBytes;

/** The strings of a growing number of rows: each different one once, and a code for each row. */
final class CodedStrings {

  /** The different strings take at most so much, since they lie in one array. */
  static final long BYTES_MAX = Math.clamp(HeapGuard.divisibleBytes() / 32, 1 << 20, 32 << 20);

  /** Heap for a different string besides its bytes. */
  private static final int ENTRY_BYTES = 32;

  private static final int TOO_MANY = -1;

  private final BytesInterner strings = new BytesInterner();
  private final IdentityHashMap<PackedBytes, Integer> packedCodes = new IdentityHashMap<>();

  /** 0 for NULL. */
  private int[] codes = new int[0];

  private int rowCount;

  /** Adds some selected rows; false if too many strings differ, and this is of no further use. */
  boolean add(BytesVector source, int @Nullable [] selection, int first, int count) {
    if (codes.length - rowCount < count) {
      int length = Math.clamp(rowCount * 3L / 2, rowCount + count, ByteArrays.BYTES_MAX);
      codes = HeapGuard.allocate(4L * length, () -> Arrays.copyOf(codes, length));
    }
    Dictionary dictionary = source.dictionary();
    int[] sourceCodes = source.codes();
    int[] known = dictionary == null ? null : strings.idsOf(dictionary, count);
    int before = -1;
    int code = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      if (source.isNull(row)) {
        continue;
      }
      if (known != null && sourceCodes != null) {
        code = known[sourceCodes[row]] < 0 ? codeOf(source, row) : known[sourceCodes[row]];
        known[sourceCodes[row]] = code;
      } else if (before < 0 || source.hasPacked() || !source.isAt(row, before)) {
        code = codeOf(source, row);
      }
      if (code == TOO_MANY) {
        return false;
      }
      codes[rowCount + i] = code;
      before = row;
    }
    rowCount += count;
    return true;
  }

  private int codeOf(BytesVector source, int row) {
    int length = source.lengths()[row];
    PackedBytes packed = source.packed(row);
    Integer known = packed == null ? null : packedCodes.get(packed);
    if (known != null) {
      return known;
    }
    if (strings.byteCount() + (long) ENTRY_BYTES * strings.count() + length > BYTES_MAX) {
      return TOO_MANY;
    }
    if (!source.hasPacked()) {
      return strings.id(source, row, false, true);
    }
    var bytes = new byte[length];
    source.copyValue(row, bytes, 0);
    int code = strings.id(bytes, 0, length, true);
    if (packed != null) {
      // Each look-up of a row may give its string packed anew.
      if (packedCodes.size() > strings.count() + Batch.ROWS_MAX) {
        packedCodes.clear();
      }
      packedCodes.put(packed, code);
    }
    return code;
  }

  /** Lets some rows' places in their page refer to their strings; returns the bytes of these. */
  long refer(int firstRow, int count, BytesVector page) {
    return strings.refer(codes, firstRow, count, page, RowStore.positionOf(firstRow));
  }

  /** The rows so far. Later rows do not change them. */
  PagedColumn.Coded view() {
    return new PagedColumn.Coded(strings.view(), codes);
  }

  /** Bytes of heap held besides the strings, which the pages count. */
  long retainedBytes() {
    return 4L * codes.length + (long) ENTRY_BYTES * (strings.count() + packedCodes.size());
  }
}

package org.orrery.data.hstore;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.orrery.data.BytesVector;

/**
 * Finds pairs in the bytes of an {@link Hstore}, without taking it apart. One thread; made once and
 * moved from row to row.
 */
public final class HstoreCursor {

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private byte[] data = new byte[0];
  private int end;
  private int keyStart;
  private int keyEnd;
  private int valueLength;

  /** Where the pair after the current one begins. */
  private int nextAt;

  /** Moves to before the first pair of a row that is not NULL. */
  public void reset(BytesVector source, int row) {
    data = source.data();
    nextAt = source.offsets()[row] + Integer.BYTES;
    end = source.offsets()[row] + source.lengths()[row];
  }

  private boolean next() {
    if (nextAt == end) {
      return false;
    }
    keyStart = nextAt + Integer.BYTES;
    keyEnd = keyStart + (int) INTS.get(data, nextAt);
    valueLength = (int) INTS.get(data, keyEnd);
    nextAt = valueStart() + Math.max(0, valueLength);
    return true;
  }

  private int valueStart() {
    return keyEnd + Integer.BYTES;
  }

  /** Moves on to the pair whose key is a row's text; false when there is none. */
  public boolean find(BytesVector keys, int row) {
    int from = keys.offsets()[row];
    return find(keys.data(), from, from + keys.lengths()[row]);
  }

  private boolean find(byte[] key, int from, int to) {
    while (next() && keyEnd - keyStart <= to - from) {
      if (Arrays.equals(data, keyStart, keyEnd, key, from, to)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the current pair's value is not NULL. */
  public boolean hasValue() {
    return valueLength >= 0;
  }

  /** Stores the current pair's value, which is not NULL, in a row. */
  public void storeValue(BytesVector target, int row) {
    target.setBytes(row, data, valueStart(), valueLength);
  }

  /** Whether all pairs that lie ahead of another cursor lie ahead of this one. Moves both. */
  public boolean containsAll(HstoreCursor wanted) {
    while (wanted.next()) {
      // The bytes behind a key are the value with its length, which tells NULL from the empty text.
      if (!find(wanted.data, wanted.keyStart, wanted.keyEnd)
          || !Arrays.equals(data, keyEnd, nextAt, wanted.data, wanted.keyEnd, wanted.nextAt)) {
        return false;
      }
    }
    return true;
  }
}

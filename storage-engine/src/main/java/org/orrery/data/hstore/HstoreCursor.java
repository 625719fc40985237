package org.orrery.data.hstore;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;

/**
 * Finds pairs in the bytes of an {@link Hstore}, without taking it apart. One thread; made once and
 * moved from row to row.
 */
public final class HstoreCursor {

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  /** Fewer pairs are read through as fast as they are looked up. */
  private static final int LISTED_PAIRS_MIN = 16;

  /** Listing the pairs costs as much as a few look-ups. */
  private static final int REPEATS_BEFORE_LISTING = 3;

  private byte[] data = new byte[0];
  private int end;
  private int keyStart;
  private int keyEnd;
  private int valueLength;

  /** Where the pair after the current one begins. */
  private int nextAt;

  /** Where the row of the last {@link #reset} begins, and how many before it had the same value. */
  private int start = -1;

  private int repeats;

  /** Where each pair of that value begins, once it has been repeated. */
  private int @Nullable [] places;

  /**
   * Moves to before the first pair of a row that is not NULL. All rows are of one unchanged vector.
   * Where they share a large value, as a constant or after a join, it is read through only once.
   */
  public void reset(BytesVector source, int row) {
    data = source.data();
    int offset = source.offsets()[row];
    end = offset + source.lengths()[row];
    if (offset != start) {
      start = offset;
      repeats = 0;
      places = null;
    } else if (++repeats == REPEATS_BEFORE_LISTING && pairCount() >= LISTED_PAIRS_MIN) {
      places = listed();
    }
    nextAt = offset + Integer.BYTES;
  }

  private int pairCount() {
    return (int) INTS.get(data, start);
  }

  private int[] listed() {
    int[] all = HeapGuard.allocate((long) Integer.BYTES * pairCount(), () -> new int[pairCount()]);
    nextAt = start + Integer.BYTES;
    for (int i = 0; next(); i++) {
      all[i] = keyStart - Integer.BYTES;
    }
    return all;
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
    if (places != null) {
      return search(places, key, from, to);
    }
    while (next() && keyEnd - keyStart <= to - from) {
      if (Arrays.equals(data, keyStart, keyEnd, key, from, to)) {
        return true;
      }
    }
    return false;
  }

  /** Short keys come first, keys of one length by their bytes. */
  private boolean search(int[] pairs, byte[] key, int from, int to) {
    int low = 0;
    int high = pairs.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      nextAt = pairs[middle];
      var _ = next();
      int longer = (keyEnd - keyStart) - (to - from);
      int order =
          longer == 0 ? Arrays.compareUnsigned(data, keyStart, keyEnd, key, from, to) : longer;
      if (order == 0) {
        return true;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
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

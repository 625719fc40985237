package org.orrery.data.json;

import java.util.Arrays;
import org.orrery.base.limit.HeapGuard;

/** Where the parts of one jsonb array or object lie, for many look-ups in it. One thread. */
final class JsonParts {
  /** For each part: where its key begins and ends, and where its value does. */
  private static final int WIDTH = 4;

  private final byte[] data;
  private int[] places = new int[16 * WIDTH];
  private int count;

  JsonParts(byte[] data) {
    this.data = data;
  }

  /** Adds the part that a cursor is at. */
  void add(JsonCursor part) {
    int at = WIDTH * count++;
    if (at == places.length) {
      places = HeapGuard.allocate(2L * Integer.BYTES * at, () -> Arrays.copyOf(places, 2 * at));
    }
    places[at] = part.keyStart();
    places[at + 1] = part.keyEnd();
    places[at + 2] = part.start();
    places[at + 3] = part.end();
  }

  int count() {
    return count;
  }

  int start(int part) {
    return places[WIDTH * part + 2];
  }

  int end(int part) {
    return places[WIDTH * part + 3];
  }

  /** The member of a key, if no key has an escape; -1 for none. Keys come by their lengths. */
  int member(byte[] key, int from, int to) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int start = places[WIDTH * middle];
      int end = places[WIDTH * middle + 1];
      int order =
          end - start == to - from
              ? Arrays.compareUnsigned(data, start, end, key, from, to)
              : (end - start) - (to - from);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return -1;
  }

  /** Whether a part is written as a string of exactly these bytes. */
  boolean hasString(byte[] text, int from, int to) {
    for (int part = 0; part < count; part++) {
      int start = start(part);
      int end = end(part);
      if (end - start - 2 == to - from
          && data[start] == '"'
          && Arrays.equals(data, start + 1, end - 1, text, from, to)) {
        return true;
      }
    }
    return false;
  }
}

package org.orrery.data.json;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where the parts of a few large arrays and objects lie, which a statement looks into
 * again and again, as a routine's loop over {@code doc -> i} does. Each look would otherwise read
 * the value from its start. Values are known by their place in bytes that never change.
 * Thread-safe.
 */
public final class ListedJson {

  /** A shorter value is read through about as fast as it is found here. */
  static final int BYTES_MIN = 512;

  /** Enough for a few nested loops, and for the elements that they pass meanwhile. */
  private static final int VALUES_MAX = 8;

  /** Listing the parts costs as much as a few look-ups. */
  private static final int LOOKS_BEFORE_LISTING = 3;

  private static final class Value {
    final byte[] data;
    final int start;
    int looks;
    @Nullable JsonParts parts;

    Value(byte[] data, int start) {
      this.data = data;
      this.start = start;
    }
  }

  /** The one that was looked into last comes first. */
  private final @Nullable Value[] values = new Value[VALUES_MAX];

  /** The parts of the value that begins at a place; null while it is read through. */
  synchronized @Nullable JsonParts parts(
      byte[] data, int start, Supplier<@Nullable JsonParts> listing) {
    int at = 0;
    while (at < VALUES_MAX - 1 && !isAt(values[at], data, start)) {
      at++;
    }
    Value value = values[at];
    if (value == null || !isAt(value, data, start)) {
      value = new Value(data, start);
    }
    System.arraycopy(values, 0, values, 1, at);
    values[0] = value;
    if (value.looks < LOOKS_BEFORE_LISTING && ++value.looks == LOOKS_BEFORE_LISTING) {
      value.parts = listing.get();
    }
    return value.parts;
  }

  /** Lets go of the values, which may be large. */
  public synchronized void clear() {
    Arrays.fill(values, null);
  }

  @SuppressWarnings("ReferenceEquality") // The same bytes, not equal ones.
  private static boolean isAt(@Nullable Value value, byte[] data, int start) {
    return value != null && value.data == data && value.start == start;
  }
}

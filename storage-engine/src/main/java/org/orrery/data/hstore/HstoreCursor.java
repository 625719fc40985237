package org.orrery.data.hstore;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.json.JsonWriter;

/**
 * Finds, copies and prints pairs in the bytes of an {@link Hstore}, without taking it apart. One
 * thread; made once and moved from row to row.
 */
public final class HstoreCursor {

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  /** Fewer pairs are read through as fast as they are looked up. */
  private static final int LISTED_PAIRS_MIN = 16;

  /** Listing the pairs costs as much as a few look-ups. */
  private static final int REPEATS_BEFORE_LISTING = 3;

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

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

  /** A cursor before the first pair of a row that is not NULL. */
  public static HstoreCursor of(BytesVector source, int row) {
    var cursor = new HstoreCursor();
    cursor.reset(source, row);
    return cursor;
  }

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

  /** How many pairs the row has. */
  public int pairCount() {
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

  /** Moves to the next pair; false behind the last. */
  public boolean next() {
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
  private int compareKey(byte[] key, int from, int to) {
    int longer = (keyEnd - keyStart) - (to - from);
    return longer == 0 ? Arrays.compareUnsigned(data, keyStart, keyEnd, key, from, to) : longer;
  }

  private boolean search(int[] pairs, byte[] key, int from, int to) {
    int low = 0;
    int high = pairs.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      nextAt = pairs[middle];
      var _ = next();
      int order = compareKey(key, from, to);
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

  /** Stores the current pair's key in a row. */
  public void storeKey(BytesVector target, int row) {
    target.setBytes(row, data, keyStart, keyEnd - keyStart);
  }

  /** Stores the current pair's value in a row. */
  public void storeValue(BytesVector target, int row) {
    if (hasValue()) {
      target.setBytes(row, data, valueStart(), valueLength);
    } else {
      target.setNull(row);
    }
  }

  /** Whether all pairs that lie ahead of another cursor lie ahead of this one. Moves both. */
  public boolean containsAll(HstoreCursor wanted) {
    while (wanted.next()) {
      if (!find(wanted.data, wanted.keyStart, wanted.keyEnd) || !hasValueOf(wanted)) {
        return false;
      }
    }
    return true;
  }

  /** The bytes behind a key are the value with its length, which tells NULL from the empty text. */
  private boolean hasValueOf(HstoreCursor other) {
    return Arrays.equals(data, keyEnd, nextAt, other.data, other.keyEnd, other.nextAt);
  }

  /** Gives -1, 0 or 1 for two rows that are not NULL. */
  public static int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    var first = new ByteSink(a.lengths()[rowA] + 1);
    var second = new ByteSink(b.lengths()[rowB] + 1);
    writeSortKey(a, rowA, first);
    writeSortKey(b, rowB, second);
    return Integer.signum(
        Arrays.compareUnsigned(
            first.array(), 0, first.length(), second.array(), 0, second.length()));
  }

  /**
   * Writes bytes in PostgreSQL's order of the values, which has no meaning: by all keys and values
   * written in a row, then by the number of pairs, then by the lengths of the texts.
   */
  public static void writeSortKey(BytesVector values, int row, ByteSink key) {
    HstoreCursor pair = of(values, row);
    while (pair.next()) {
      key.writeBytes(pair.data, pair.keyStart, pair.keyEnd - pair.keyStart);
      key.writeBytes(pair.data, pair.valueStart(), pair.nextAt - pair.valueStart());
    }
    key.writeByte(0);
    key.writeInt(pair.pairCount());
    pair.reset(values, row);
    while (pair.next()) {
      key.writeInt(pair.keyEnd - pair.keyStart);
      // NULL comes between the empty text and all others.
      key.writeInt(pair.hasValue() ? 2 * pair.valueLength : 1);
    }
  }

  /** Which pairs of two values make a third. */
  public enum Merge {
    /** All; the second value's where both have a key. */
    UNION,
    /** The first value's whose keys the second has. */
    SAME_KEYS,
    /** The first value's whose keys the second lacks. */
    OTHER_KEYS,
    /** The first value's that the second lacks. */
    OTHER_PAIRS
  }

  /** Writes a value made of the pairs ahead of this cursor and of a second one. Moves both. */
  public void merge(Merge how, HstoreCursor second, ByteSink sink) {
    int countAt = sink.skipInt();
    int count = 0;
    boolean hasFirst = next();
    boolean hasSecond = second.next();
    while (hasFirst || (hasSecond && how == Merge.UNION)) {
      int order =
          !hasFirst ? 1 : !hasSecond ? -1 : compareKey(second.data, second.keyStart, second.keyEnd);
      boolean isKept =
          switch (how) {
            case UNION -> true;
            case SAME_KEYS -> order == 0;
            case OTHER_KEYS -> order < 0;
            case OTHER_PAIRS -> order < 0 || (order == 0 && !hasValueOf(second));
          };
      if (isKept) {
        (how == Merge.UNION && order >= 0 ? second : this).writePair(sink);
        count++;
      }
      hasFirst = order <= 0 ? next() : hasFirst;
      hasSecond = order >= 0 ? second.next() : hasSecond;
    }
    sink.putInt(countAt, count);
  }

  private void writePair(ByteSink sink) {
    int from = keyStart - Integer.BYTES;
    sink.writeBytes(data, from, nextAt - from);
  }

  /** Writes the pairs ahead in the text form: {@code "a"=>"1", "b"=>NULL}. */
  void writeText(ByteSink sink) {
    for (boolean isFirst = true; next(); isFirst = false) {
      if (!isFirst) {
        sink.writeShort(',' << 8 | ' ');
      }
      quote(keyStart, keyEnd, sink);
      sink.writeShort('=' << 8 | '>');
      if (hasValue()) {
        quote(valueStart(), nextAt, sink);
      } else {
        sink.writeString("NULL");
      }
    }
  }

  private void quote(int from, int to, ByteSink sink) {
    sink.writeByte('"');
    int written = from;
    for (int at = from; at < to; at++) {
      if (data[at] == '"' || data[at] == '\\') {
        sink.writeBytes(data, written, at - written);
        sink.writeByte('\\');
        written = at;
      }
    }
    sink.writeBytes(data, written, to - written);
    sink.writeByte('"');
  }

  /**
   * Writes the pairs ahead as a JSON object.
   *
   * @param isLoose whether texts that look like numbers or booleans become such
   */
  public void writeJson(boolean isLoose, ByteSink sink) {
    sink.writeByte('{');
    for (boolean isFirst = true; next(); isFirst = false) {
      if (!isFirst) {
        sink.writeShort(',' << 8 | ' ');
      }
      writeJsonString(keyStart, keyEnd, sink);
      sink.writeShort(':' << 8 | ' ');
      String loose = isLoose && hasValue() ? text(valueStart(), nextAt) : "";
      if (!hasValue()) {
        sink.writeString("null");
      } else if (loose.equals("t") || loose.equals("f")) {
        sink.writeString(loose.equals("t") ? "true" : "false");
      } else if (isLoose && NUMBER.matcher(loose).matches()) {
        sink.writeString(loose);
      } else {
        writeJsonString(valueStart(), nextAt, sink);
      }
    }
    sink.writeByte('}');
  }

  private void writeJsonString(int from, int to, ByteSink sink) {
    if (JsonWriter.isPlain(data, from, to)) {
      quote(from, to, sink);
    } else {
      JsonWriter.writeString(text(from, to), sink);
    }
  }

  private String text(int from, int to) {
    return new String(data, from, to - from, StandardCharsets.UTF_8);
  }
}

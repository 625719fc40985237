package org.orrery.data.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;

/**
 * Finds values inside valid JSON text without building trees: the parts of a value are slices of
 * its bytes. Works on json as written and on jsonb's canonical text. One thread; made once and
 * moved from row to row.
 *
 * <p>A cursor is at one value, {@link #start} to {@link #end}. {@link #enter} goes to the first
 * part of an array or object, {@link #next} to the one after.
 */
public final class JsonCursor {

  /** A shorter value is read through as fast as its parts are looked up. */
  private static final int LISTED_BYTES_MIN = 256;

  /** Listing the parts costs as much as a few look-ups. */
  private static final int REPEATS_BEFORE_LISTING = 3;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long EACH_BYTE = 0x0101_0101_0101_0101L;

  private byte[] data = new byte[0];
  private int start;
  private int end;
  private int limit;
  private int keyStart;
  private int keyEnd;
  private boolean isObject;

  /** Whether the text is jsonb's, whose keys are unique and come by their lengths. */
  private boolean isCanonical;

  /** Whether the string that was skipped last has a backslash. */
  private boolean hasEscape;

  private boolean hasKeyEscape;

  /** The value of the last {@link #nextRow}, and how many rows before it had the same. */
  private int rowStart = -1;

  private int rowEnd;
  private int repeats;

  /** The parts of that value, once it has been repeated. */
  private @Nullable JsonParts parts;

  /** Knows the large arrays and objects inside that value, once it is listed. */
  private @Nullable ListedJson inner;

  /** Knows values that earlier cursors have read; null unless the bytes never change. */
  private @Nullable ListedJson earlier;

  /** Moves to the value of a row that is not NULL. */
  public void reset(BytesVector source, int row) {
    int offset = source.offsets()[row];
    reset(source.data(), offset, offset + source.lengths()[row]);
  }

  /** Moves to the value that is {@code bytes[from … to)}, blanks around it allowed. */
  public void reset(byte[] bytes, int from, int to) {
    data = bytes;
    isCanonical = false;
    limit = to;
    start = skipSpaces(from);
    end = to;
    while (end > start && data[end - 1] >= 0 && data[end - 1] <= ' ') {
      end--;
    }
  }

  /** Moves to a row's jsonb, which has no blanks around it and so need not be read for its end. */
  public void resetCanonical(BytesVector source, int row) {
    int offset = source.offsets()[row];
    resetCanonical(source.data(), offset, offset + source.lengths()[row]);
  }

  /**
   * Moves to a row's jsonb, for a cursor that sees nothing but the rows of one unchanged vector.
   * Where rows share a large value, as a constant or after a join, it is read through only once.
   */
  public void nextRow(BytesVector source, int row) {
    resetCanonical(source, row);
    if (start != rowStart || end != rowEnd) {
      rowStart = start;
      rowEnd = end;
      repeats = 0;
      parts = null;
      inner = null;
    } else if (++repeats == REPEATS_BEFORE_LISTING
        && end - start >= LISTED_BYTES_MIN
        && (isObject() || isArray())) {
      parts = listed();
      inner = new ListedJson();
    }
  }

  /** Whether the value is a row's whose parts are listed, so that a look-up reads none of it. */
  public boolean isListed() {
    return parts != null && start == rowStart;
  }

  /** Shares what it reads with other cursors. It must see only bytes that never change. */
  public void shareWith(@Nullable ListedJson others) {
    earlier = others;
  }

  /** The parts of the array or object that the cursor is at, if they are known. */
  private @Nullable JsonParts known() {
    if (isListed()) {
      return parts;
    }
    ListedJson lists = earlier == null ? inner : earlier;
    return lists != null && end - start >= ListedJson.BYTES_MIN && (isCanonical || isArray())
        ? lists.parts(data, start, this::listed)
        : null;
  }

  /** The parts of the value; null when a key has an escape. */
  private @Nullable JsonParts listed() {
    var listed = new JsonParts(data);
    var part = new JsonCursor();
    part.reset(this);
    for (boolean has = part.enter(); has; has = part.next()) {
      if (part.isObject && part.hasKeyEscape) {
        return null;
      }
      listed.add(part);
    }
    return listed;
  }

  private boolean moveTo(JsonParts listed, long part) {
    boolean isThere = part >= 0 && part < listed.count();
    start = isThere ? listed.start((int) part) : -1;
    end = isThere ? listed.end((int) part) : -1;
    return isThere;
  }

  /** Moves to the jsonb that is {@code bytes[from … to)}. */
  void resetCanonical(byte[] bytes, int from, int to) {
    data = bytes;
    isCanonical = true;
    start = from;
    end = to;
    limit = to;
  }

  /** Moves to where another cursor is. */
  public void reset(JsonCursor other) {
    data = other.data;
    isCanonical = other.isCanonical;
    limit = other.end;
    start = other.start;
    end = other.end;
  }

  /** The bytes that all positions are in. */
  public byte[] data() {
    return data;
  }

  /** Where the value begins. */
  public int start() {
    return start;
  }

  /** Where the value ends. */
  public int end() {
    return end;
  }

  /** Where the current member's key begins, inside its quotes. */
  public int keyStart() {
    return keyStart;
  }

  /** Where the current member's key ends, inside its quotes. */
  public int keyEnd() {
    return keyEnd;
  }

  /** Whether the value is an object. */
  public boolean isObject() {
    return data[start] == '{';
  }

  /** Whether the value is an array. */
  public boolean isArray() {
    return data[start] == '[';
  }

  /** Whether the value is a string. */
  public boolean isString() {
    return data[start] == '"';
  }

  /** Whether the value is a number. */
  public boolean isNumber() {
    return data[start] == '-' || (data[start] >= '0' && data[start] <= '9');
  }

  /** Whether the value is null. */
  public boolean isNull() {
    return data[start] == 'n';
  }

  /** The name of the value's type, as {@code json_typeof} gives it. */
  public String type() {
    return switch (data[start]) {
      case '{' -> "object";
      case '[' -> "array";
      case '"' -> "string";
      case 't', 'f' -> "boolean";
      case 'n' -> "null";
      default -> "number";
    };
  }

  /** Moves to the first part of an array or object; false when it has none. */
  public boolean enter() {
    isObject = isObject();
    limit = end;
    int at = skipSpaces(start + 1);
    if (data[at] == '}' || data[at] == ']') {
      return false;
    }
    part(at);
    return true;
  }

  /** Moves to the next part of what was entered; false at its end. */
  public boolean next() {
    int at = skipSpaces(end);
    if (data[at] != ',') {
      return false;
    }
    part(skipSpaces(at + 1));
    return true;
  }

  private void part(int at) {
    int value = at;
    if (isObject) {
      int keyLimit = skipString(at);
      hasKeyEscape = hasEscape;
      keyStart = at + 1;
      keyEnd = keyLimit - 1;
      value = skipSpaces(skipSpaces(keyLimit) + 1);
    }
    start = value;
    end = skipValue(value);
  }

  /** The number of parts of an array or object; the cursor stays. */
  public int count() {
    JsonParts known = known();
    if (known != null) {
      return known.count();
    }
    int count = 0;
    var each = new JsonCursor();
    each.reset(this);
    for (boolean has = each.enter(); has; has = each.next()) {
      count++;
    }
    return count;
  }

  /** Moves to the last member of a key; false, at an unspecified place, when there is none. */
  public boolean member(byte[] key, int from, int to) {
    if (!isObject()) {
      return false;
    }
    JsonParts known = known();
    if (known != null) {
      return moveTo(known, known.member(key, from, to));
    }
    if (isCanonical) {
      return canonicalMember(key, from, to);
    }
    int foundStart = -1;
    int foundEnd = -1;
    for (boolean has = enter(); has; has = next()) {
      if (isKey(key, from, to)) {
        foundStart = start;
        foundEnd = end;
      }
    }
    start = foundStart;
    end = foundEnd;
    return foundStart >= 0;
  }

  /** A jsonb has one blank behind each colon and comma, and no shorter key behind a longer one. */
  private boolean canonicalMember(byte[] key, int from, int to) {
    byte[] text = data;
    isObject = true;
    limit = end;
    for (int at = start + 1; at < limit - 1; ) {
      int quote = quoteOrEscape(text, at + 1);
      boolean isPlain = text[quote] == '"';
      int excess = quote - at - 1 - (to - from);
      if (excess > 0) {
        break;
      }
      if (isPlain && excess < 0) {
        at = skipValue(quote + "\": ".length()) + ", ".length();
        continue;
      }
      part(at);
      if (isKey(key, from, to)) {
        return true;
      }
      at = end + ", ".length();
    }
    start = -1;
    end = -1;
    return false;
  }

  /**
   * Stays at the current member of a jsonb object, or moves on, until its key is that of another
   * cursor's member in a jsonb; false, at an unspecified place, when there is none.
   */
  public boolean advanceToKeyOf(JsonCursor other) {
    int length = other.keyEnd - other.keyStart;
    do {
      if (isWrittenKey(other.data, other.keyStart, other.keyEnd)) {
        return true;
      }
    } while ((hasKeyEscape || keyEnd - keyStart <= length) && next());
    return false;
  }

  /**
   * Moves to an element, counted from 0 or from the end when negative; false when there is none.
   */
  public boolean element(long index) {
    if (!isArray()) {
      return false;
    }
    JsonParts known = known();
    if (known != null) {
      return moveTo(known, index < 0 ? index + known.count() : index);
    }
    long left = index < 0 ? index + count() : index;
    if (left < 0) {
      return false;
    }
    for (boolean has = enter(); has; has = next()) {
      if (left-- == 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a text is a key of a jsonb object, an element of an array, or the value itself. Leaves
   * the cursor at an unspecified place.
   */
  public boolean has(byte[] text, int from, int to) {
    if (isObject()) {
      return member(text, from, to);
    }
    boolean isPlain = true;
    for (int at = from; at < to; at++) {
      isPlain &= text[at] != '"' && text[at] != '\\' && (text[at] & 0xff) >= ' ';
    }
    if (!isArray()) {
      return isText(text, from, to, isPlain);
    }
    JsonParts known = isPlain ? known() : null;
    if (known != null) {
      return known.hasString(text, from, to);
    }
    for (boolean has = enter(); has; has = next()) {
      if (isText(text, from, to, isPlain)) {
        return true;
      }
    }
    return false;
  }

  /** {@code isPlain} says that jsonb writes the text without escapes. */
  private boolean isText(byte[] text, int from, int to, boolean isPlain) {
    return isString()
        && (isPlain
            ? Arrays.equals(data, start + 1, end - 1, text, from, to)
            : text().equals(new String(text, from, to - from, StandardCharsets.UTF_8)));
  }

  private boolean isKey(byte[] key, int from, int to) {
    if (hasKeyEscape) {
      byte[] decoded = key().getBytes(StandardCharsets.UTF_8);
      return Arrays.equals(decoded, 0, decoded.length, key, from, to);
    }
    return isWrittenKey(key, from, to);
  }

  private boolean isWrittenKey(byte[] key, int from, int to) {
    // Keys of one length often differ only at their ends.
    return keyEnd - keyStart == to - from
        && (to == from || data[keyEnd - 1] == key[to - 1])
        && Arrays.equals(data, keyStart, keyEnd, key, from, to);
  }

  /** The current member's key. */
  public String key() {
    return decoded(keyStart - 1, keyEnd + 1);
  }

  /** The value's text: a string without quotes and escapes, anything else as it is written. */
  public String text() {
    return isString()
        ? decoded(start, end)
        : new String(data, start, end - start, StandardCharsets.UTF_8);
  }

  /** Stores the value's {@link #text()} in a row. */
  public void storeText(BytesVector target, int row) {
    if (!isString()) {
      target.setBytes(row, data, start, end - start);
    } else if (hasEscapes()) {
      target.setString(row, decoded(start, end));
    } else {
      target.setBytes(row, data, start + 1, end - start - 2);
    }
  }

  /** Whether the value, which is a string, is written with a backslash. */
  public boolean hasEscapes() {
    return quoteOrEscape(data, start + 1) < end - 1;
  }

  /** Stores the value, as it is written, in a row. */
  public void store(BytesVector target, int row) {
    if (earlier != null && end - start >= ListedJson.BYTES_MIN) {
      // The next step of "doc -> 'items' -> i" finds the part at the same place each time.
      target.setFixed(row, data, start, end - start);
    } else {
      target.setBytes(row, data, start, end - start);
    }
  }

  /** The string that lies between two places with its quotes. */
  String decoded(int from, int to) {
    String quoted = new String(data, from, to - from, StandardCharsets.UTF_8);
    return quoted.indexOf('\\') < 0
        ? quoted.substring(1, quoted.length() - 1)
        : ((JsonValue.JsonString) JsonParser.parse(quoted)).value();
  }

  private int skipSpaces(int from) {
    int at = from;
    // Valid JSON has no other bytes below the blank, and none above 127, outside of strings.
    while (at < limit && data[at] <= ' ') {
      at++;
    }
    return at;
  }

  private int skipString(int from) {
    byte[] text = data;
    hasEscape = false;
    int at = quoteOrEscape(text, from + 1);
    while (text[at] != '"') {
      hasEscape = true;
      at = quoteOrEscape(text, at + 2);
    }
    return at + 1;
  }

  /** The next quote or backslash inside a string, searched for in eight bytes at a time. */
  private static int quoteOrEscape(byte[] text, int from) {
    int at = from;
    while (at <= text.length - Long.BYTES) {
      long word = (long) WORDS.get(text, at);
      long found = firstZero(word ^ (EACH_BYTE * '"')) | firstZero(word ^ (EACH_BYTE * '\\'));
      if (found != 0) {
        return at + (Long.numberOfTrailingZeros(found) >>> 3);
      }
      at += Long.BYTES;
    }
    while (text[at] != '"' && text[at] != '\\') {
      at++;
    }
    return at;
  }

  /** A word whose lowest set bit is in the lowest byte of {@code word} that is zero; 0 for none. */
  private static long firstZero(long word) {
    return (word - EACH_BYTE) & ~word & (EACH_BYTE << 7);
  }

  private int skipValue(int from) {
    return switch (data[from]) {
      case '"' -> skipString(from);
      case '{', '[' -> skipContainer(from);
      default -> skipWord(from);
    };
  }

  private int skipContainer(int from) {
    byte[] text = data;
    int depth = 1;
    int at = from;
    while (true) {
      byte c = text[++at];
      if (c == '"') {
        at = quoteOrEscape(text, at + 1);
        while (text[at] != '"') {
          at = quoteOrEscape(text, at + 2);
        }
      } else if (c >= '[') {
        if (c == '{' || c == '[') {
          depth++;
        } else if ((c == '}' || c == ']') && --depth == 0) {
          return at + 1;
        }
      }
    }
  }

  private int skipWord(int from) {
    int at = from;
    while (at < limit && isWordPart(data[at])) {
      at++;
    }
    return at;
  }

  private static boolean isWordPart(byte c) {
    return c > ' ' && c != ',' && c != ']' && c != '}';
  }
}

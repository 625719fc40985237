package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.orrery.data.BytesVector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.type.ArrayValue;

/** Keys and strings that are looked for in jsonb values; sorted, so a long list costs little. */
final class AskedTexts {

  /** Up to so many texts are each looked for; for more, the value is read through once. */
  private static final int SINGLE_MAX = 4;

  private final byte[][] texts;

  private AskedTexts(byte[]... texts) {
    this.texts = texts;
    Arrays.sort(texts, Arrays::compareUnsigned);
  }

  static AskedTexts of(String text) {
    return new AskedTexts(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The elements of a {@code text[]} that are not NULL. */
  static AskedTexts of(ArrayValue array) {
    var elements = (BytesVector) array.elements();
    var texts = new byte[array.count()][];
    int count = 0;
    for (int i = 0; i < texts.length; i++) {
      if (elements.get(i) instanceof byte[] text) {
        texts[count++] = text;
      }
    }
    return new AskedTexts(Arrays.copyOf(texts, count));
  }

  /** {@code ?&}; the cursor sees only the rows of {@code values}. */
  boolean areAllIn(JsonCursor cursor, BytesVector values, int row) {
    return !isAny(false, cursor, values, row);
  }

  /** {@code ?|}; the cursor sees only the rows of {@code values}. */
  boolean isAnyIn(JsonCursor cursor, BytesVector values, int row) {
    cursor.nextRow(values, row);
    boolean isObject = cursor.isObject();
    if (texts.length <= SINGLE_MAX
        || !Jsons.isContainer(cursor)
        || (isObject && cursor.isListed() && cursor.count() > texts.length)) {
      return isAny(true, cursor, values, row);
    }
    for (boolean has = cursor.enter(); has; has = cursor.next()) {
      if (isObject ? hasKey(cursor) : hasString(cursor)) {
        return true;
      }
    }
    return false;
  }

  /** Whether one of the texts is there, or one is missing. */
  private boolean isAny(boolean isThere, JsonCursor cursor, BytesVector values, int row) {
    for (byte[] text : texts) {
      cursor.nextRow(values, row);
      if (cursor.has(text, 0, text.length) == isThere) {
        return true;
      }
    }
    return false;
  }

  /** Whether the key of a cursor's member is among the texts. */
  boolean hasKey(JsonCursor member) {
    return isPlain(member.data(), member.keyStart(), member.keyEnd())
        ? has(member.data(), member.keyStart(), member.keyEnd())
        : has(member.key());
  }

  /** Whether a cursor's value is a string that is among the texts. */
  boolean hasString(JsonCursor value) {
    return value.isString()
        && (isPlain(value.data(), value.start(), value.end())
            ? has(value.data(), value.start() + 1, value.end() - 1)
            : has(value.text()));
  }

  private static boolean isPlain(byte[] data, int from, int to) {
    for (int at = from; at < to; at++) {
      if (data[at] == '\\') {
        return false;
      }
    }
    return true;
  }

  private boolean has(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return has(bytes, 0, bytes.length);
  }

  private boolean has(byte[] data, int from, int to) {
    int low = 0;
    int high = texts.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = Arrays.compareUnsigned(texts[middle], 0, texts[middle].length, data, from, to);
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
}

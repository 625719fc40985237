package org.orrery.data.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.number.DecimalKeys;

/** The order and equality of jsonb values, which are kept as canonical text. */
public final class JsonOrder {

  private JsonOrder() {}

  /** Equal values have one canonical text, but for the zeros behind a decimal point. */
  public static boolean isEqual(BytesVector a, BytesVector b, int row) {
    int fromA = a.offsets()[row];
    int fromB = b.offsets()[row];
    int at =
        Arrays.mismatch(
            a.data(), fromA, fromA + a.lengths()[row], b.data(), fromB, fromB + b.lengths()[row]);
    return at < 0
        || ((mayPad(a, row, at) || mayPad(b, row, at))
            && (has(a, row, '.') || has(b, row, '.'))
            && compare(a, row, b, row) == 0);
  }

  /** Whether a byte of a text is one that lengthens a number without changing its value. */
  private static boolean mayPad(BytesVector texts, int row, int index) {
    int at = texts.offsets()[row] + index;
    return index < texts.lengths()[row] && (texts.data()[at] == '0' || texts.data()[at] == '.');
  }

  /**
   * PostgreSQL's order of whole values. A scalar counts as an array of one element there, so an
   * empty array comes before it.
   */
  public static int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    var left = new JsonCursor();
    var right = new JsonCursor();
    left.resetCanonical(a, rowA);
    right.resetCanonical(b, rowB);
    int empty = Boolean.compare(isEmptyArray(right), isEmptyArray(left));
    return empty != 0 ? empty : Integer.signum(compare(left, right));
  }

  private static boolean isEmptyArray(JsonCursor value) {
    return value.isArray() && value.end() - value.start() == 2;
  }

  /** Reads only as far as the values are equal, once it has counted their parts. */
  private static int compare(JsonCursor a, JsonCursor b) {
    int order = rank(a) - rank(b);
    if (order != 0) {
      return order;
    }
    int written =
        Arrays.compareUnsigned(a.data(), a.start(), a.end(), b.data(), b.start(), b.end());
    if (written == 0) {
      return 0;
    } else if (a.isArray() || a.isObject()) {
      return compareParts(a, b);
    } else if (a.isString()) {
      return compareStrings(a, a.start() + 1, a.end() - 1, b, b.start() + 1, b.end() - 1);
    } else if (!a.isNumber()) {
      return written;
    } else if (isNatural(a) && isNatural(b)) {
      int longer = (a.end() - a.start()) - (b.end() - b.start());
      return longer != 0 ? longer : written;
    }
    return JsonNumbers.ofJsonb(a.data(), a.start(), a.end())
        .compareTo(JsonNumbers.ofJsonb(b.data(), b.start(), b.end()));
  }

  private static boolean isNatural(JsonCursor number) {
    return number.data()[number.start()] != '-'
        && !has(number.data(), number.start(), number.end(), '.');
  }

  private static int compareParts(JsonCursor a, JsonCursor b) {
    int order = a.count() - b.count();
    var x = new JsonCursor();
    var y = new JsonCursor();
    x.reset(a);
    y.reset(b);
    for (boolean has = order == 0 && x.enter() && y.enter(); has; has = x.next() && y.next()) {
      if (a.isObject()) {
        order = compareStrings(x, x.keyStart(), x.keyEnd(), y, y.keyStart(), y.keyEnd());
      }
      order = order == 0 ? compare(x, y) : order;
      if (order != 0) {
        break;
      }
    }
    return order;
  }

  /** Strings by what stands between their quotes. */
  private static int compareStrings(
      JsonCursor a, int fromA, int toA, JsonCursor b, int fromB, int toB) {
    return has(a.data(), fromA, toA, '\\') || has(b.data(), fromB, toB, '\\')
        ? Arrays.compareUnsigned(
            a.decoded(fromA - 1, toA + 1).getBytes(StandardCharsets.UTF_8),
            b.decoded(fromB - 1, toB + 1).getBytes(StandardCharsets.UTF_8))
        : Arrays.compareUnsigned(a.data(), fromA, toA, b.data(), fromB, toB);
  }

  /** Writes bytes whose order is the values' order, so that a sort parses each value once. */
  public static void writeSortKey(BytesVector values, int row, ByteSink key) {
    JsonValue value = JsonParser.parse(values.getString(row));
    if (!(value instanceof JsonArray(var elements) && elements.isEmpty())) {
      write(value, key);
    }
  }

  private static void write(JsonValue value, ByteSink key) {
    key.writeByte(rank(value));
    switch (value) {
      case JsonNull _ -> {}
      case JsonString(var text) -> write(text, key);
      case JsonNumber(var number) -> DecimalKeys.write(number.value(), key);
      case JsonBoolean(var isTrue) -> key.writeByte(isTrue ? 1 : 0);
      case JsonArray(var elements) -> {
        key.writeInt(elements.size());
        for (JsonValue element : elements) {
          write(element, key);
        }
      }
      case JsonObject(var members) -> {
        key.writeInt(members.size());
        for (Map.Entry<String, JsonValue> member : members.entrySet()) {
          write(member.getKey(), key);
          write(member.getValue(), key);
        }
      }
    }
  }

  /** No text has the byte 0. */
  private static void write(String text, ByteSink key) {
    key.writeString(text);
    key.writeByte(0);
  }

  private static boolean has(BytesVector texts, int row, char character) {
    int from = texts.offsets()[row];
    return has(texts.data(), from, from + texts.lengths()[row], character);
  }

  private static boolean has(byte[] data, int from, int to, char character) {
    for (int at = to - 1; at >= from; at--) {
      if (data[at] == character) {
        return true;
      }
    }
    return false;
  }

  /** Object &gt; array &gt; boolean &gt; number &gt; string &gt; null. */
  private static int rank(JsonValue value) {
    return switch (value) {
      case JsonNull _ -> 0;
      case JsonString _ -> 1;
      case JsonNumber _ -> 2;
      case JsonBoolean _ -> 3;
      case JsonArray _ -> 4;
      case JsonObject _ -> 5;
    };
  }

  /** As {@link #rank(JsonValue)}. */
  private static int rank(JsonCursor value) {
    return switch (value.data()[value.start()]) {
      case 'n' -> 0;
      case '"' -> 1;
      case 't', 'f' -> 3;
      case '[' -> 4;
      case '{' -> 5;
      default -> 2;
    };
  }
}

package org.orrery.data.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.form.Ascii;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;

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

  /** Whole numbers, and strings without escapes, are compared as they are written. */
  public static int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    int fromA = a.offsets()[rowA];
    int fromB = b.offsets()[rowB];
    if (Ascii.isDigit(a.data()[fromA])
        && Ascii.isDigit(b.data()[fromB])
        && !has(a, rowA, '.')
        && !has(b, rowB, '.')) {
      int longer = Integer.compare(a.lengths()[rowA], b.lengths()[rowB]);
      return longer != 0 ? longer : Integer.signum(BytesVector.compare(a, rowA, b, rowB));
    }
    if (a.data()[fromA] == '"'
        && b.data()[fromB] == '"'
        && !has(a, rowA, '\\')
        && !has(b, rowB, '\\')) {
      return Integer.signum(
          Arrays.compareUnsigned(
              a.data(),
              fromA,
              fromA + a.lengths()[rowA] - 1,
              b.data(),
              fromB,
              fromB + b.lengths()[rowB] - 1));
    }
    return compareRoots(JsonParser.parse(a.getString(rowA)), JsonParser.parse(b.getString(rowB)));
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
      case JsonNumber(var number) -> write(number.value(), key);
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

  /** The sign, then the magnitude and the digits, which are inverted below zero. */
  private static void write(BigDecimal number, ByteSink key) {
    key.writeByte(number.signum() + 1);
    if (number.signum() == 0) {
      return;
    }
    int inverted = number.signum() < 0 ? -1 : 0;
    key.writeInt((number.precision() - number.scale()) ^ Integer.MIN_VALUE ^ inverted);
    String digits = number.unscaledValue().abs().toString();
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    for (int i = 0; i < end; i++) {
      key.writeByte(digits.charAt(i) ^ inverted);
    }
    key.writeByte(inverted);
  }

  private static boolean has(BytesVector texts, int row, char character) {
    byte[] data = texts.data();
    int from = texts.offsets()[row];
    for (int at = from + texts.lengths()[row] - 1; at >= from; at--) {
      if (data[at] == character) {
        return true;
      }
    }
    return false;
  }

  /**
   * PostgreSQL's order of whole values. A scalar counts as an array of one element there, so an
   * empty array comes before it.
   */
  private static int compareRoots(JsonValue a, JsonValue b) {
    if (a instanceof JsonArray(var elements) && isScalar(b)) {
      return elements.isEmpty() ? -1 : 1;
    }
    if (isScalar(a) && b instanceof JsonArray(var elements)) {
      return elements.isEmpty() ? 1 : -1;
    }
    return compare(a, b);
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

  private static boolean isScalar(JsonValue value) {
    return !(value instanceof JsonArray) && !(value instanceof JsonObject);
  }

  private static int compare(JsonValue a, JsonValue b) {
    int ranks = Integer.signum(rank(a) - rank(b));
    if (ranks != 0) {
      return ranks;
    }
    return switch (a) {
      case JsonNull _ -> 0;
      case JsonString(var text) -> compareTexts(text, ((JsonString) b).value());
      case JsonNumber(var number) -> number.compareTo(((JsonNumber) b).value());
      case JsonBoolean(var isTrue) -> Boolean.compare(isTrue, ((JsonBoolean) b).value());
      case JsonArray(var elements) -> compareArrays(elements, ((JsonArray) b).elements());
      case JsonObject(var members) -> compareObjects(members, ((JsonObject) b).members());
    };
  }

  private static int compareTexts(String a, String b) {
    return Integer.signum(
        Arrays.compareUnsigned(
            a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8)));
  }

  private static int compareArrays(List<JsonValue> a, List<JsonValue> b) {
    int order = Integer.compare(a.size(), b.size());
    for (int i = 0; i < a.size() && order == 0; i++) {
      order = compare(a.get(i), b.get(i));
    }
    return order;
  }

  private static int compareObjects(Map<String, JsonValue> a, Map<String, JsonValue> b) {
    int order = Integer.compare(a.size(), b.size());
    Iterator<Map.Entry<String, JsonValue>> others = b.entrySet().iterator();
    Iterator<Map.Entry<String, JsonValue>> members = a.entrySet().iterator();
    while (order == 0 && members.hasNext()) {
      Map.Entry<String, JsonValue> member = members.next();
      Map.Entry<String, JsonValue> other = others.next();
      order = compareTexts(member.getKey(), other.getKey());
      order = order == 0 ? compare(member.getValue(), other.getValue()) : order;
    }
    return order;
  }
}

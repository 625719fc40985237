package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.orrery.data.ByteSink;
import org.orrery.data.json.JsonCursor;

/**
 * Writes a changed array or object by copying pieces of its canonical text, so that no tree is
 * made. Each method leaves its cursors at an unspecified place.
 */
final class JsonbPieces {

  private JsonbPieces() {}

  /** {@code ||}: two objects are merged, and anything else becomes one array. */
  static void concatenate(JsonCursor left, JsonCursor right, ByteSink sink) {
    if (left.isObject() && right.isObject()) {
      merge(left, right, sink);
    } else {
      sink.writeByte('[');
      elements(left, sink);
      elements(right, sink);
      sink.writeByte(']');
    }
  }

  /** An object without the members of these keys, or an array without these strings. */
  static void without(JsonCursor value, AskedTexts texts, ByteSink sink) {
    boolean isObject = value.isObject();
    sink.writeByte(isObject ? '{' : '[');
    for (boolean has = value.enter(); has; has = value.next()) {
      if (isObject && !texts.hasKey(value)) {
        part(value.data(), value.keyStart() - 1, value.end(), sink);
      } else if (!isObject && !texts.hasString(value)) {
        part(value.data(), value.start(), value.end(), sink);
      }
    }
    sink.writeByte(isObject ? '}' : ']');
  }

  /** An array without the element at an index from 0, if it has one. */
  static void without(JsonCursor array, long index, ByteSink sink) {
    sink.writeByte('[');
    int at = 0;
    for (boolean has = array.enter(); has; has = array.next()) {
      if (at++ != index) {
        part(array.data(), array.start(), array.end(), sink);
      }
    }
    sink.writeByte(']');
  }

  /** An array with one more element, before that at an index from 0 or else at the nearer end. */
  static void insert(JsonCursor array, long index, JsonCursor added, ByteSink sink) {
    int end = array.end() - 1;
    sink.writeByte('[');
    boolean has = array.enter();
    for (int at = 0; has && at < index; at++) {
      part(array.data(), array.start(), array.end(), sink);
      has = array.next();
    }
    part(added.data(), added.start(), added.end(), sink);
    if (has) {
      part(array.data(), array.start(), end, sink);
    }
    sink.writeByte(']');
  }

  /** A value without the members that are null, at any depth. */
  static void withoutNulls(JsonCursor value, ByteSink sink) {
    byte[] data = value.data();
    int end = value.end();
    int copied = value.start();
    int keyStart = copied;
    for (int at = copied; at < end; at++) {
      if (data[at] == '"') {
        keyStart = at;
        for (at++; data[at] != '"'; at++) {
          at += data[at] == '\\' ? 1 : 0;
        }
      } else if (data[at] == ':' && data[at + 2] == 'n') {
        sink.writeBytes(data, copied, keyStart - copied);
        copied = at + ": null".length();
        if (data[copied] == ',') {
          copied += ", ".length();
        } else if (sink.array()[sink.length() - 1] != '{') {
          sink.truncate(sink.length() - ", ".length());
        }
      }
    }
    sink.writeBytes(data, copied, end - copied);
  }

  /** Writes an array's elements, or any other value as one element. */
  private static void elements(JsonCursor value, ByteSink sink) {
    int bracket = value.isArray() ? 1 : 0;
    part(value.data(), value.start() + bracket, value.end() - bracket, sink);
  }

  /** Writes parts behind the opening bracket or the parts before. */
  private static void part(byte[] data, int from, int to, ByteSink sink) {
    if (from == to) {
      return;
    }
    byte last = sink.array()[sink.length() - 1];
    if (last != '[' && last != '{') {
      sink.writeByte(',');
      sink.writeByte(' ');
    }
    sink.writeBytes(data, from, to - from);
  }

  /** Both objects have their keys in order; the right one's member wins. */
  private static void merge(JsonCursor old, JsonCursor added, ByteSink sink) {
    int oldEnd = old.end() - 1;
    boolean hasOld = old.enter();
    sink.writeByte('{');
    for (boolean has = added.enter(); has; has = added.next()) {
      int from = old.keyStart() - 1;
      int to = from;
      boolean isEscaped = hasEscapes(added);
      while (hasOld && compareKeys(old, added, isEscaped) < 0) {
        to = old.end();
        hasOld = old.next();
      }
      part(old.data(), from, to, sink);
      if (hasOld && compareKeys(old, added, isEscaped) == 0) {
        hasOld = old.next();
      }
      part(added.data(), added.keyStart() - 1, added.end(), sink);
    }
    if (hasOld) {
      part(old.data(), old.keyStart() - 1, oldEnd, sink);
    }
    sink.writeByte('}');
  }

  /** Shorter keys come first, keys of one length by their bytes. */
  private static int compareKeys(JsonCursor a, JsonCursor b, boolean isEscaped) {
    int longer = (a.keyEnd() - a.keyStart()) - (b.keyEnd() - b.keyStart());
    // Escapes only make a key's text longer than the key.
    if (isEscaped || (longer >= 0 && hasEscapes(a))) {
      byte[] x = a.key().getBytes(StandardCharsets.UTF_8);
      byte[] y = b.key().getBytes(StandardCharsets.UTF_8);
      return x.length != y.length ? x.length - y.length : Arrays.compareUnsigned(x, y);
    }
    return longer != 0
        ? longer
        : Arrays.compareUnsigned(
            a.data(), a.keyStart(), a.keyEnd(), b.data(), b.keyStart(), b.keyEnd());
  }

  private static boolean hasEscapes(JsonCursor member) {
    byte[] data = member.data();
    for (int at = member.keyStart(); at < member.keyEnd(); at++) {
      if (data[at] == '\\') {
        return true;
      }
    }
    return false;
  }
}

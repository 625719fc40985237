package org.orrery.data.json;

import org.orrery.data.ByteSink;

/** Writes JSON in jsonb's form: a blank after each comma and colon. */
public final class JsonWriter {

  private static final String HEX = "0123456789abcdef";

  private JsonWriter() {}

  static void write(JsonValue value, ByteSink sink) {
    switch (value) {
      case JsonValue.JsonNull _ -> sink.writeString("null");
      case JsonValue.JsonBoolean(boolean isTrue) -> sink.writeString(isTrue ? "true" : "false");
      case JsonValue.JsonNumber(var number) -> sink.writeString(number.toString());
      case JsonValue.JsonString(String text) -> writeString(text, sink);
      case JsonValue.JsonArray(var elements) -> {
        sink.writeByte('[');
        String separator = "";
        for (JsonValue element : elements) {
          sink.writeString(separator);
          write(element, sink);
          separator = ", ";
        }
        sink.writeByte(']');
      }
      case JsonValue.JsonObject(var members) -> {
        if (LazyJson.copy(members, sink)) {
          return;
        }
        sink.writeByte('{');
        String separator = "";
        for (var member : members.entrySet()) {
          sink.writeString(separator);
          writeString(member.getKey(), sink);
          sink.writeString(": ");
          write(member.getValue(), sink);
          separator = ", ";
        }
        sink.writeByte('}');
      }
    }
  }

  /** Appends a string in quotes, with the escapes that PostgreSQL uses. */
  public static void writeString(String text, ByteSink sink) {
    sink.writeByte('"');
    int written = 0;
    for (int i = 0; i < text.length(); i++) {
      if (!isPlain(text.charAt(i))) {
        sink.writeString(text.substring(written, i));
        writeEscape(text.charAt(i), sink);
        written = i + 1;
      }
    }
    sink.writeString(text.substring(written));
    sink.writeByte('"');
  }

  private static void writeEscape(char c, ByteSink sink) {
    sink.writeByte('\\');
    switch (c) {
      case '"', '\\' -> sink.writeByte(c);
      case '\b' -> sink.writeByte('b');
      case '\f' -> sink.writeByte('f');
      case '\n' -> sink.writeByte('n');
      case '\r' -> sink.writeByte('r');
      case '\t' -> sink.writeByte('t');
      default -> {
        sink.writeString("u00");
        sink.writeByte(HEX.charAt(c >> 4));
        sink.writeByte(HEX.charAt(c & 15));
      }
    }
  }

  /** Whether UTF-8 stands between quotes as it is. */
  public static boolean isPlain(byte[] text, int from, int end) {
    for (int at = from; at < end; at++) {
      if (!isPlain((char) (text[at] & 0xff))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlain(char c) {
    return c >= ' ' && c != '"' && c != '\\';
  }
}

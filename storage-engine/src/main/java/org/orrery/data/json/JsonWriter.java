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
    int plain = 0;
    while (plain < text.length() && isPlain(text.charAt(plain))) {
      plain++;
    }
    if (plain == text.length()) {
      sink.writeByte('"');
      sink.writeString(text);
      sink.writeByte('"');
      return;
    }
    var escaped = new StringBuilder(text.length() + 2).append('"').append(text, 0, plain);
    for (int i = plain; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> escaped.append("\\\"");
        case '\\' -> escaped.append("\\\\");
        case '\b' -> escaped.append("\\b");
        case '\f' -> escaped.append("\\f");
        case '\n' -> escaped.append("\\n");
        case '\r' -> escaped.append("\\r");
        case '\t' -> escaped.append("\\t");
        default -> {
          if (c < ' ') {
            escaped.append("\\u00").append(HEX.charAt(c >> 4)).append(HEX.charAt(c & 15));
          } else {
            escaped.append(c);
          }
        }
      }
    }
    sink.writeString(escaped.append('"').toString());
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

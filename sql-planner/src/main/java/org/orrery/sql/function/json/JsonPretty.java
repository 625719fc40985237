package org.orrery.sql.function.json;

import org.orrery.data.ByteSink;
import org.orrery.data.json.JsonCursor;

/** {@code jsonb_pretty}: a line for each part, four blanks for each level. */
final class JsonPretty {
  private static final byte[] INDENT = {' ', ' ', ' ', ' '};

  private JsonPretty() {}

  /** Copies a jsonb's text in one pass, and breaks it at the brackets and commas. */
  static void write(JsonCursor value, ByteSink sink) {
    byte[] text = value.data();
    int copied = value.start();
    int level = 0;
    boolean isInString = false;
    for (int at = copied; at < value.end(); at++) {
      byte c = text[at];
      if (c == '"') {
        isInString = !isInString;
      } else if (isInString) {
        at += c == '\\' ? 1 : 0;
      } else if (isClosing(c)) {
        line(text, copied, at, --level, sink);
        copied = at;
      } else if (c == ',') {
        line(text, copied, at + 1, level, sink);
        copied = at + ", ".length();
      } else if (c == '[' || c == '{') {
        level++;
        if (!isClosing(text[at + 1])) {
          line(text, copied, at + 1, level, sink);
          copied = at + 1;
        }
      }
    }
    sink.writeBytes(text, copied, value.end() - copied);
  }

  private static boolean isClosing(byte c) {
    return c == ']' || c == '}';
  }

  /** Ends a line with {@code text[from … to)}, and indents the next. */
  private static void line(byte[] text, int from, int to, int level, ByteSink sink) {
    sink.writeBytes(text, from, to - from);
    sink.writeByte('\n');
    for (int i = 0; i < level; i++) {
      sink.writeBytes(INDENT, 0, INDENT.length);
    }
  }
}

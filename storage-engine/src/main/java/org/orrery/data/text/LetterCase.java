package org.orrery.data.text;

import org.orrery.data.ByteSink;

/** Upper and lower case, one character for one, as C libraries have them (ß stays ß). */
public enum LetterCase {
  LOWER,
  UPPER;

  /** The characters of one or two bytes are looked up. */
  private static final int TABLE_SIZE = 0x800;

  private static final char[] LOWERS = LOWER.table();
  private static final char[] UPPERS = UPPER.table();

  private char[] table() {
    char[] table = new char[TABLE_SIZE];
    for (int code = 0; code < table.length; code++) {
      table[code] = (char) computed(code);
    }
    return table;
  }

  private int computed(int code) {
    return this == LOWER ? Character.toLowerCase(code) : Character.toUpperCase(code);
  }

  /** A character in this case. */
  public int of(int code) {
    return code < TABLE_SIZE ? (this == LOWER ? LOWERS : UPPERS)[code] : computed(code);
  }

  /** Appends the UTF-8 in {@code [from, to)} in this case, which may take more or fewer bytes. */
  public void write(byte[] text, int from, int to, ByteSink sink) {
    char[] table = this == LOWER ? LOWERS : UPPERS;
    sink.ensure(to - from);
    for (int at = from; at < to; ) {
      if (text[at] >= 0) {
        sink.writeByte(table[text[at++]]);
      } else {
        int next = CodePoints.after(text, at, to);
        CodePoints.write(of(CodePoints.of(text, at, next)), sink);
        at = next;
      }
    }
  }
}

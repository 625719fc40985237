package org.orrery.data.regex;

import java.util.Locale;

/** The named classes of characters, with the members that the locale C.UTF-8 gives them. */
enum CharClass {
  ALNUM,
  ALPHA,
  ASCII,
  BLANK,
  CNTRL,
  DIGIT,
  GRAPH,
  LOWER,
  PRINT,
  PUNCT,
  SPACE,
  UPPER,
  XDIGIT,
  WORD;

  /** The class that stands between {@code [:} and {@code :]}. */
  static CharClass named(String name) {
    for (CharClass each : values()) {
      if (each.name().toLowerCase(Locale.ROOT).equals(name)) {
        return each;
      }
    }
    throw RegexError.CHARACTER_CLASS.exception();
  }

  boolean contains(int c, boolean isAsciiOnly) {
    return (c < 0x80 || !isAsciiOnly || this == CNTRL) && contains(c);
  }

  private boolean contains(int c) {
    return switch (this) {
      case ALNUM -> Character.isAlphabetic(c) || Character.isDigit(c);
      case ALPHA -> ALNUM.contains(c) && !DIGIT.contains(c);
      case ASCII -> c < 0x80;
      case BLANK -> c == ' ' || c == '\t';
      case CNTRL -> Character.isISOControl(c);
      case DIGIT -> c >= '0' && c <= '9';
      case GRAPH -> PRINT.contains(c) && !SPACE.contains(c);
      case LOWER -> Character.isLowerCase(c) || Character.toUpperCase(c) != c;
      case PRINT -> Character.isDefined(c) && !CNTRL.contains(c) && c != 0x2028 && c != 0x2029;
      case PUNCT -> GRAPH.contains(c) && !ALNUM.contains(c);
      case SPACE -> Character.isWhitespace(c) && (c < 0x1c || c > 0x1f);
      case UPPER -> Character.isUpperCase(c) || Character.toLowerCase(c) != c;
      case XDIGIT -> c < 0x80 && Character.digit(c, 16) >= 0;
      case WORD -> c == '_' || ALNUM.contains(c);
    };
  }
}

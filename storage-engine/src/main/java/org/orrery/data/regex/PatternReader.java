package org.orrery.data.regex;

import org.jspecify.annotations.Nullable;

/** A position in the text of an expression; reads the escapes that stand for characters. */
final class PatternReader {

  /** Stands for no character and no number. */
  static final int NONE = -1;

  private final String text;
  private int at;

  PatternReader(String text) {
    this.text = text;
  }

  int position() {
    return at;
  }

  void moveTo(int position) {
    at = position;
  }

  boolean isAtEnd() {
    return at == text.length();
  }

  int peek() {
    return isAtEnd() ? NONE : text.codePointAt(at);
  }

  /** The next character; {@code missing} is the error at the end. */
  int next(RegexError missing) {
    if (isAtEnd()) {
      throw missing.exception();
    }
    int c = text.codePointAt(at);
    at += Character.charCount(c);
    return c;
  }

  boolean sees(String expected) {
    return text.startsWith(expected, at);
  }

  boolean seesDigit() {
    return peek() >= '0' && peek() <= '9';
  }

  boolean take(String expected) {
    boolean isThere = sees(expected);
    if (isThere) {
      at += expected.length();
    }
    return isThere;
  }

  /** Takes the text up to a terminator, and the terminator; null, at the end, without one. */
  @Nullable String takeUntil(String terminator) {
    int end = text.indexOf(terminator, at);
    String taken = end < 0 ? null : text.substring(at, end);
    at = end < 0 ? text.length() : end + terminator.length();
    return taken;
  }

  /** Passes over the white space and comments of the expanded syntax. */
  void skipBlanks() {
    while (!isAtEnd()) {
      if (take("#")) {
        takeUntil("\n");
      } else if (CharClass.SPACE.contains(peek(), false)) {
        at++;
      } else {
        return;
      }
    }
  }

  /** After a backslash: takes {@code d}, {@code s} or {@code w} in either case into a set. */
  boolean classEscape(CharSet.Builder set) {
    int letter = peek();
    CharClass named =
        switch (letter) {
          case 'd', 'D' -> CharClass.DIGIT;
          case 's', 'S' -> CharClass.SPACE;
          case 'w', 'W' -> CharClass.WORD;
          default -> null;
        };
    if (named != null) {
      at++;
      set.add(named, letter < 'a');
    }
    return named != null;
  }

  /**
   * After a backslash: takes the number of a back reference. One digit always is such a number;
   * several are octal unless as many groups have begun.
   *
   * @return {@link #NONE} when the escape is something else
   */
  int backReference(int groupCount) {
    if (!seesDigit() || peek() == '0') {
      return NONE;
    }
    int start = at;
    long number = digits(10, 1, 255);
    if (at == start + 1 || number <= groupCount) {
      return (int) number;
    }
    at = start;
    return NONE;
  }

  /** After a backslash: takes an escape that stands for one character. */
  int characterEscape() {
    if (seesDigit()) {
      long code = digits(8, 1, 3);
      if (code > 0xff) {
        at--;
        code >>= 3;
      }
      return (int) code;
    }
    int c = next(RegexError.ESCAPE);
    return switch (c) {
      case 'a' -> 7;
      case 'b' -> '\b';
      case 'B' -> '\\';
      case 'c' -> next(RegexError.ESCAPE) & 0x1f;
      case 'e' -> 0x1b;
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'v' -> 0x0b;
      case 'u' -> hexadecimal(4, 4);
      case 'U' -> hexadecimal(8, 8);
      case 'x' -> hexadecimal(1, 255);
      default -> {
        if (CharClass.ALPHA.contains(c, true)) {
          throw RegexError.ESCAPE.exception();
        }
        yield c;
      }
    };
  }

  private int hexadecimal(int countMin, int countMax) {
    long code = digits(16, countMin, countMax);
    if (code >= Integer.MAX_VALUE) {
      throw RegexError.ESCAPE.exception();
    }
    return (int) code;
  }

  /** A number, or {@code Integer.MAX_VALUE} when it is larger. */
  private long digits(int base, int countMin, int countMax) {
    long number = 0;
    int count = 0;
    while (count < countMax && !isAtEnd() && peek() < 0x80 && Character.digit(peek(), base) >= 0) {
      number = Math.min(Integer.MAX_VALUE, number * base + Character.digit(peek(), base));
      at++;
      count++;
    }
    if (count < countMin) {
      throw RegexError.ESCAPE.exception();
    }
    return number;
  }
}

package org.orrery.data.regex;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** The options of an expression, as its flags and its first characters set them. */
final class RegexOptions {

  /** The flavours of expressions. */
  enum Syntax {
    ADVANCED,
    EXTENDED,
    BASIC,
    LITERAL
  }

  Syntax syntax = Syntax.ADVANCED;
  boolean ignoresCase;

  /** Whether blanks and comments between tokens are left out. */
  boolean isExpanded;

  /** Whether {@code .} and {@code [^…]} never match a newline. */
  boolean stopsAtNewline;

  /** Whether {@code ^} and {@code $} match at newlines. */
  boolean anchorsAtNewline;

  /** Whether only ASCII characters have a class and a case, as in the collation "C". */
  final boolean isAsciiOnly;

  /**
   * The options that the flags of a function set.
   *
   * @throws OrreryException {@code 22023} for an unknown flag
   */
  RegexOptions(String flags, boolean isAsciiOnly) {
    this.isAsciiOnly = isAsciiOnly;
    for (int flag : flags.codePoints().toArray()) {
      // As a flag, though not as an embedded option, e gives PostgreSQL's basic syntax.
      if (flag != 'g' && !set(flag == 'e' ? 'b' : flag)) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "invalid regular expression option: \"%s\"",
            Character.toString(flag));
      }
    }
    if (syntax == Syntax.LITERAL && (isExpanded || stopsAtNewline || anchorsAtNewline)) {
      throw RegexError.FLAGS.exception();
    }
  }

  /** Reads a director such as {@code ***=} and embedded options; returns the rest. */
  String readPrefixes(String expression) {
    String rest = expression;
    if (syntax != Syntax.LITERAL && rest.length() > 3 && rest.startsWith("***")) {
      syntax =
          switch (rest.charAt(3)) {
            case '=' -> Syntax.LITERAL;
            case ':' -> Syntax.ADVANCED;
            case '?' -> throw RegexError.VERSION.exception();
            default -> throw RegexError.QUANTIFIER.exception();
          };
      rest = rest.substring(4);
    }
    if (syntax != Syntax.ADVANCED || !rest.startsWith("(?") || !isLetterAt(rest, 2)) {
      return rest;
    }
    int at = 2;
    while (isLetterAt(rest, at) && set(rest.charAt(at))) {
      at++;
    }
    if (!rest.startsWith(")", at)) {
      throw RegexError.OPTION.exception();
    }
    return rest.substring(at + 1);
  }

  private static boolean isLetterAt(String text, int at) {
    return at < text.length() && Character.isLetter(text.charAt(at));
  }

  /** Sets one option; false when the letter is none. */
  private boolean set(int letter) {
    switch (letter) {
      case 'b' -> syntax = Syntax.BASIC;
      case 'e' -> syntax = Syntax.EXTENDED;
      case 'q' -> syntax = Syntax.LITERAL;
      case 'c', 'i' -> ignoresCase = letter == 'i';
      case 't', 'x' -> isExpanded = letter == 'x';
      case 'm', 'n', 'p', 's', 'w' -> {
        stopsAtNewline = letter != 's' && letter != 'w';
        anchorsAtNewline = letter != 's' && letter != 'p';
      }
      default -> {
        return false;
      }
    }
    return true;
  }
}

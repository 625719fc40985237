package org.orrery.data.regex;

import java.util.List;

/** Reads a bracket expression such as {@code [^a-z[:digit:]]}. */
final class BracketParser {

  /** POSIX's names of the ASCII characters in order; a slash parts two names of one character. */
  private static final List<String> NAMES =
      List.of(
          """
          NUL SOH STX ETX EOT ENQ ACK BEL/alert BS/backspace HT/tab LF/newline VT/vertical-tab
          FF/form-feed CR/carriage-return SO SI DLE DC1 DC2 DC3 DC4 NAK SYN ETB CAN EM SUB ESC
          IS4/FS IS3/GS IS2/RS IS1/US space exclamation-mark quotation-mark number-sign dollar-sign
          percent-sign ampersand apostrophe left-parenthesis right-parenthesis asterisk plus-sign
          comma hyphen/hyphen-minus period/full-stop slash/solidus zero one two three four five six
          seven eight nine colon semicolon less-than-sign equals-sign greater-than-sign
          question-mark commercial-at A B C D E F G H I J K L M N O P Q R S T U V W X Y Z
          left-square-bracket backslash/reverse-solidus right-square-bracket
          circumflex/circumflex-accent underscore/low-line grave-accent
          a b c d e f g h i j k l m n o p q r s t u v w x y z left-brace/left-curly-bracket
          vertical-line right-brace/right-curly-bracket tilde DEL\
          """
              .split("\\s"));

  private final PatternReader reader;
  private final boolean hasEscapes;
  private final int groupCount;
  private final CharSet.Builder set;

  BracketParser(PatternReader reader, RegexOptions options, int groupCount) {
    this.reader = reader;
    this.hasEscapes = options.syntax == RegexOptions.Syntax.ADVANCED;
    this.groupCount = groupCount;
    this.set = new CharSet.Builder(options);
  }

  /** Reads from behind the opening bracket to behind the closing one. */
  CharSet parse() {
    boolean isNegated = reader.take("^");
    do {
      int first = element();
      int last = first;
      if (seesRange()) {
        reader.take("-");
        last = first == PatternReader.NONE ? first : element();
        if (last == PatternReader.NONE || last < first || seesRange()) {
          throw RegexError.RANGE.exception();
        }
      }
      if (first != PatternReader.NONE) {
        set.add(first, last);
      }
    } while (!reader.take("]"));
    return set.build(isNegated);
  }

  private boolean seesRange() {
    return reader.sees("-") && !reader.sees("-]");
  }

  /** Returns a character that may bound a range, or adds a class and returns none. */
  private int element() {
    if (reader.take("[.")) {
      return collatingElement(name(".]"));
    }
    if (reader.take("[=")) {
      int c = collatingElement(name("=]"));
      set.add(c, c);
      return PatternReader.NONE;
    }
    if (reader.take("[:")) {
      set.add(CharClass.named(name(":]")), false);
      return PatternReader.NONE;
    }
    if (hasEscapes && reader.take("\\")) {
      if (reader.backReference(groupCount) != PatternReader.NONE) {
        throw RegexError.ESCAPE.exception();
      }
      return reader.classEscape(set) ? PatternReader.NONE : reader.characterEscape();
    }
    return reader.next(RegexError.BRACKETS);
  }

  private String name(String terminator) {
    String name = reader.takeUntil(terminator);
    if (name == null || reader.isAtEnd()) {
      throw RegexError.BRACKETS.exception();
    }
    return name;
  }

  private static int collatingElement(String name) {
    if (name.codePointCount(0, name.length()) == 1) {
      return name.codePointAt(0);
    }
    for (int c = 0; c < NAMES.size(); c++) {
      if (List.of(NAMES.get(c).split("/")).contains(name)) {
        return c;
      }
    }
    throw RegexError.COLLATING_ELEMENT.exception();
  }
}

package org.orrery.sql.function.search;

import org.orrery.data.form.Ascii;

/** Recognises the XML tags and entities of a document, and where scripts and styles hide text. */
final class Markup {

  private final String text;
  private boolean isHidden;

  Markup(String text) {
    this.text = text;
  }

  /** Whether the last tag of a script or style has opened one. */
  boolean isHidden() {
    return isHidden;
  }

  private char at(int position) {
    return position < text.length() ? text.charAt(position) : 0;
  }

  private int endOfName(int start) {
    char first = at(start);
    if (!Ascii.isLetter(first) && first != ':' && first != '_') {
      return start;
    }
    int position = start;
    while (DocumentParser.isAlphanumeric(at(position)) || ":_.-".indexOf(at(position)) >= 0) {
      position++;
    }
    return position;
  }

  /** Where the entity at an ampersand ends; {@code start} when there is none. */
  int endOfEntity(int start) {
    int from = start + 1;
    int position = endOfName(from);
    if (at(from) == '#') {
      int radix = at(from + 1) == 'x' || at(from + 1) == 'X' ? 16 : 10;
      from += radix == 16 ? 2 : 1;
      position = from;
      while (at(position) < 0x80 && Character.digit(at(position), radix) >= 0) {
        position++;
      }
    }
    return position > from && at(position) == ';' ? position + 1 : start;
  }

  /** Where the tag or comment at an angle bracket ends; {@code start} when there is none. */
  int endOfTag(int start) {
    if (text.startsWith("<!--", start)) {
      int close = text.indexOf("-->", start + 4);
      return close < 0 ? start : close + 3;
    }
    if (text.regionMatches(true, start, "<!d", 0, 3) || text.startsWith("<?x", start)) {
      return endOfAttributes(start, start + 3);
    }
    boolean isClosing = at(start + 1) == '/' && Ascii.isLetter(at(start + 2));
    int nameStart = start + (isClosing ? 2 : 1);
    int nameEnd = endOfName(nameStart);
    if (nameEnd > nameStart && text.startsWith("/>", nameEnd)) {
      return nameEnd + 2;
    }
    if (nameEnd == nameStart || (at(nameEnd) != '>' && !Character.isWhitespace(at(nameEnd)))) {
      return start;
    }
    String name = text.substring(nameStart, nameEnd);
    if (name.equalsIgnoreCase("script") || name.equalsIgnoreCase("style")) {
      isHidden = !isClosing;
    }
    return endOfAttributes(start, nameEnd);
  }

  private int endOfAttributes(int start, int from) {
    char quote = 0;
    for (int position = from; position < text.length(); position++) {
      char c = text.charAt(position);
      if (quote != 0) {
        position += c == '\\' ? 1 : 0;
        quote = c == quote ? 0 : quote;
      } else if (c == '>') {
        return position + 1;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (!isBetweenAttributes(c)) {
        break;
      }
    }
    return start;
  }

  private static boolean isBetweenAttributes(char c) {
    return Ascii.isLetter(c)
        || Ascii.isDigit(c)
        || Character.isWhitespace(c)
        || "=-_#/:.&?%~".indexOf(c) >= 0;
  }
}

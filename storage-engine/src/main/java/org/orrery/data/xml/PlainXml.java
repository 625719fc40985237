package org.orrery.data.xml;

import java.util.ArrayList;
import java.util.List;

/**
 * Recognizes XML of nothing but elements, attributes and text. Making the JDK's parser costs far
 * more than reading such a value. That parser judges everything else, and words all errors.
 */
final class PlainXml {

  /**
   * The depth, the length of a name and the number of attributes: all below the parser's limits.
   */
  private static final int SIZE_MAX = 64;

  private static final List<String> ENTITIES = List.of("&amp;", "&lt;", "&gt;", "&quot;", "&apos;");

  private final String text;
  private int at;

  private PlainXml(String text) {
    this.text = text;
  }

  /**
   * True only for a text that is well formed.
   *
   * @param isDocument whether there must be one root
   */
  static boolean isPlain(String text, boolean isDocument) {
    var xml = new PlainXml(text);
    xml.skipBlanks();
    boolean isRead = isDocument ? xml.element(0) : xml.content(0);
    xml.skipBlanks();
    return isRead && xml.at == text.length();
  }

  /** Reads up to an end tag or the end of the text. */
  private boolean content(int depth) {
    while (at < text.length() && !text.startsWith("</", at)) {
      boolean isRead =
          text.charAt(at) == '<' ? element(depth) : !text.startsWith("]]>", at) && character();
      if (!isRead) {
        return false;
      }
    }
    return true;
  }

  private boolean element(int depth) {
    String name = depth < SIZE_MAX && takes("<") ? name() : "";
    if (name.isEmpty() || !attributes()) {
      return false;
    } else if (takes("/>")) {
      return true;
    }
    boolean isClosed = takes(">") && content(depth + 1) && takes("</") && takes(name);
    skipBlanks();
    return isClosed && takes(">");
  }

  private boolean attributes() {
    var names = new ArrayList<String>();
    while (skipBlanks()) {
      String name = name();
      if (name.isEmpty()) {
        break;
      } else if (names.size() == SIZE_MAX || names.contains(name) || !takes("=") || !value()) {
        return false;
      }
      names.add(name);
    }
    return true;
  }

  private boolean value() {
    String quote = text.startsWith("'", at) ? "'" : "\"";
    boolean isRead = takes(quote);
    while (isRead && !takes(quote)) {
      isRead = at < text.length() && character();
    }
    return isRead;
  }

  private boolean character() {
    char c = text.charAt(at);
    if (c == '&') {
      return ENTITIES.stream().anyMatch(this::takes);
    }
    at++;
    return c != '<' && (c >= ' ' || isBlank(c)) && c < Character.MIN_SURROGATE;
  }

  /** Empty when no name begins here. */
  private String name() {
    int start = at;
    while (at < text.length() && at - start < SIZE_MAX && isOfName(text.charAt(at), at == start)) {
      at++;
    }
    return text.substring(start, at);
  }

  private static boolean isOfName(char c, boolean isFirst) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || (!isFirst && ((c >= '0' && c <= '9') || c == '-' || c == '.' || c == ':'));
  }

  private boolean takes(String expected) {
    boolean isThere = text.startsWith(expected, at);
    at += isThere ? expected.length() : 0;
    return isThere;
  }

  /** Whether there were any. */
  private boolean skipBlanks() {
    int start = at;
    while (at < text.length() && isBlank(text.charAt(at))) {
      at++;
    }
    return at > start;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\n' || c == '\t' || c == '\r';
  }
}

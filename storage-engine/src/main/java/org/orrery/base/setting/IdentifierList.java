package org.orrery.base.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/** Comma-separated identifiers, as in {@code search_path}. */
public final class IdentifierList {

  private static final Pattern PLAIN = Pattern.compile("[a-z_][a-z0-9_$]*");

  private IdentifierList() {}

  /**
   * Splits a list: plain names fold to lower case, quoted ones keep theirs.
   *
   * @return the names, or null when the syntax is wrong
   */
  public static @Nullable List<String> split(String text) {
    return split(text, ',', false);
  }

  /**
   * Splits a name such as {@code schema.table} by the rules of {@link #split(String)}.
   *
   * @return the parts, or null when the syntax is wrong
   */
  public static @Nullable List<String> splitQualified(String text) {
    return split(text, '.', false);
  }

  /** A name without quotes in lower case. As in SQL, only the letters of ASCII fold. */
  public static String folded(String name) {
    char[] letters = name.toCharArray();
    for (int i = 0; i < letters.length; i++) {
      if (letters[i] < 0x80) {
        letters[i] = Character.toLowerCase(letters[i]);
      }
    }
    return new String(letters);
  }

  /**
   * Splits a list of directories, which keep their letters and may have blanks without quotes.
   *
   * @return the directories, or null when the syntax is wrong
   */
  public static @Nullable List<String> splitPaths(String text) {
    return split(text, ',', true);
  }

  private static @Nullable List<String> split(String text, char separator, boolean arePaths) {
    HeapGuard.requireObjects(text.length());
    List<String> names = new ArrayList<>();
    int at = skipBlanks(text, 0);
    if (at == text.length()) {
      return names;
    }
    while (true) {
      at = readName(text, at, separator, arePaths, names);
      if (at < 0) {
        return null;
      }
      at = skipBlanks(text, at);
      if (at == text.length()) {
        return names;
      }
      if (text.charAt(at) != separator) {
        return null;
      }
      at = skipBlanks(text, at + 1);
    }
  }

  /** Appends the name at {@code from}; returns the place after it, or -1. */
  private static int readName(
      String text, int from, char separator, boolean isPath, List<String> names) {
    if (from < text.length() && text.charAt(from) == '"') {
      var name = new StringBuilder();
      for (int at = from + 1; at < text.length(); at++) {
        char c = text.charAt(at);
        if (c != '"') {
          name.append(c);
        } else if (at + 1 < text.length() && text.charAt(at + 1) == '"') {
          name.append('"');
          at++;
        } else {
          names.add(name.toString());
          return at + 1;
        }
      }
      return -1;
    }
    int at = from;
    while (at < text.length()
        && text.charAt(at) != separator
        && (isPath || !Character.isWhitespace(text.charAt(at)))) {
      at++;
    }
    if (at == from) {
      return -1;
    }
    String name = text.substring(from, at);
    names.add(isPath ? name.strip() : folded(name));
    return at;
  }

  private static int skipBlanks(String text, int from) {
    int at = from;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at;
  }

  /**
   * The name as an identifier of SQL, in quotes unless it is plain. Key words are not looked up.
   */
  static String quote(String name) {
    return PLAIN.matcher(name).matches() ? name : "\"" + name.replace("\"", "\"\"") + "\"";
  }
}

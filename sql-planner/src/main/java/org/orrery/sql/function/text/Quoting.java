package org.orrery.sql.function.text;

/** Literals as {@code quote_literal} writes them. */
public final class Quoting {

  private Quoting() {}

  /** A string literal, with an {@code E} when it holds a backslash. */
  public static String literal(String text) {
    String quoted = '\'' + text.replace("'", "''").replace("\\", "\\\\") + '\'';
    return text.indexOf('\\') >= 0 ? "E" + quoted : quoted;
  }
}

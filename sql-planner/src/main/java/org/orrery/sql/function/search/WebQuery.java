package org.orrery.sql.function.search;

import java.util.function.Function;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.search.QueryPart;
import org.orrery.data.search.TsQuery.Operator;

/**
 * Reads what people type into a search box: words, "phrases", {@code or} and {@code -not}. Other
 * operators are blanks, and nothing is an error.
 */
final class WebQuery {

  private static final String IGNORED = "!&|()<";

  private final String text;
  private final Function<String, QueryPart> meaning;
  private int at;

  WebQuery(String text, Function<String, QueryPart> meaning) {
    HeapGuard.requireObjects(text.length());
    this.text = text;
    this.meaning = meaning;
  }

  QueryPart parse() {
    QueryPart alternatives = QueryPart.of(null);
    QueryPart all = operand();
    while (skipBlanks()) {
      if (takeOr()) {
        alternatives = alternatives.join(Operator.OR, all, 0);
        all = operand();
      } else {
        all = all.join(Operator.AND, operand(), 0);
      }
    }
    return alternatives.join(Operator.OR, all, 0);
  }

  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || IGNORED.indexOf(c) >= 0;
  }

  /** Returns whether anything is left. */
  private boolean skipBlanks() {
    while (at < text.length() && isBlank(text.charAt(at))) {
      at++;
    }
    return at < text.length();
  }

  /** The word {@code or} is an operator when something follows it. */
  private boolean takeOr() {
    if (!text.regionMatches(true, at, "or", 0, 2) || at + 2 == text.length()) {
      return false;
    }
    char next = text.charAt(at + 2);
    int last = text.length() - 1;
    while (Character.isWhitespace(text.charAt(last))) {
      last--;
    }
    boolean isOr =
        next != '-' && next != '_' && !DocumentParser.isAlphanumeric(next) && last > at + 2;
    at += isOr ? 2 : 0;
    return isOr;
  }

  private QueryPart operand() {
    int negations = 0;
    for (; skipBlanks() && text.charAt(at) == '-'; at++) {
      negations++;
    }
    QueryPart part = at == text.length() ? QueryPart.of(null) : meaning.apply(wordOrPhrase());
    for (int i = 0; i < negations; i++) {
      part = part.negated();
    }
    return part;
  }

  private String wordOrPhrase() {
    int start = at++;
    if (text.charAt(start) == '"') {
      int close = text.indexOf('"', at);
      at = close < 0 ? text.length() : close + 1;
      return text.substring(start + 1, close < 0 ? at : close);
    }
    while (at < text.length() && !isBlank(text.charAt(at)) && ":\"".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    return text.substring(start, at);
  }
}

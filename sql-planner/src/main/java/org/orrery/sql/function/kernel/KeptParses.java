package org.orrery.sql.function.kernel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Parses the texts of a small language, such as templates or paths, and keeps the results for all
 * sessions. A join with a table of rules gives a function another such text in each row. Thread:
 * any.
 *
 * @param <T> a parsed text, which nothing changes afterwards
 */
public final class KeptParses<T> {

  /** All are forgotten when the kept texts have more characters. */
  private static final int CHARACTERS_MAX = 65_536;

  /** A longer text is parsed each time. */
  private static final int LENGTH_MAX = 1_000;

  private final Function<String, T> parser;
  private final Map<String, T> kept = new ConcurrentHashMap<>();
  private final AtomicInteger characters = new AtomicInteger();

  /** For a parser whose result depends on nothing but the text. */
  public KeptParses(Function<String, T> parser) {
    this.parser = parser;
  }

  /** What the parser makes of a text. */
  public T of(String text) {
    if (text.length() > LENGTH_MAX) {
      return parser.apply(text);
    }
    T parsed = kept.get(text);
    if (parsed == null) {
      parsed = parser.apply(text);
      if (characters.addAndGet(text.length()) > CHARACTERS_MAX) {
        characters.set(text.length());
        kept.clear();
      }
      kept.put(text, parsed);
    }
    return parsed;
  }
}

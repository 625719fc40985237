package org.orrery.sql.function.search;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A text search configuration at work.
 *
 * @param mappings the dictionaries that each kind of token goes through, in order; a kind without
 *     any is passed over
 */
public record Configuration(Map<Token.Kind, List<Step>> mappings) {

  /** A dictionary and its OID. */
  public record Step(int oid, SearchDictionary dictionary) {}

  /** A word; in a query, a prefix also finds the words that begin with it. */
  record Found(String word, boolean isPrefix) {}

  List<Step> stepsOf(Token.Kind kind) {
    return mappings.getOrDefault(kind, List.of());
  }

  /**
   * The word that a token stands for. A stop word is {@link SearchDictionary#STOP} and has a
   * position; null stands for a token that no dictionary knows, which has none.
   */
  @Nullable Found find(Token token) {
    String text = token.text();
    for (Step step : stepsOf(token.kind())) {
      String word = step.dictionary.lexize(text);
      if (word != null && !(step.dictionary instanceof SearchDictionary.Filter)) {
        return new Found(word, step.dictionary.givesPrefix(text));
      }
      text = word == null ? text : word;
    }
    return null;
  }
}

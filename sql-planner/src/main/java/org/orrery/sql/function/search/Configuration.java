package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * A text search configuration at work.
 *
 * @param mappings the dictionaries that each kind of token goes through, in order; a kind without
 *     any is passed over
 */
public record Configuration(Map<Token.Kind, List<Step>> mappings) {

  /** A dictionary and its OID. */
  public record Step(int oid, SearchDictionary dictionary) {}

  /**
   * What the tokens from {@code from} to before {@code to} stand for.
   *
   * @param terms none for a stop word
   */
  record Found(int from, int to, List<SearchDictionary.Term> terms) {
    /** How many positions it takes; a stop word takes one. */
    int positions() {
      return terms.isEmpty() ? 1 : terms.getLast().offset() + 1;
    }
  }

  List<Step> stepsOf(Token.Kind kind) {
    return mappings.getOrDefault(kind, List.of());
  }

  /** Whether what a token stands for may depend on the tokens after it. */
  boolean looksAhead() {
    return mappings.values().stream()
        .flatMap(List::stream)
        .anyMatch(step -> step.dictionary instanceof SearchDictionary.Thesaurus);
  }

  /** What tokens stand for, in order. A token that no dictionary knows is left out. */
  List<Found> read(List<Token> tokens, CancelCheck cancel) {
    var all = new ArrayList<Found>();
    for (int at = 0; at < tokens.size(); ) {
      cancel.after(DocumentParser.TOKEN_STEPS);
      Found found = find(tokens, at);
      if (found != null) {
        all.add(found);
      }
      at = found == null ? at + 1 : found.to;
    }
    return all;
  }

  private @Nullable Found find(List<Token> tokens, int at) {
    String text = tokens.get(at).text();
    for (Step step : stepsOf(tokens.get(at).kind())) {
      if (step.dictionary instanceof SearchDictionary.Filter filter) {
        text = filter.change().apply(text);
      } else if (step.dictionary instanceof SearchDictionary.Thesaurus thesaurus) {
        String first = text;
        Phrases.Rule rule =
            thesaurus
                .phrases()
                .longest(
                    thesaurus.normalizer(),
                    index -> index == 0 ? first : textFor(step, tokens, after(tokens, at, index)));
        if (rule != null) {
          return new Found(at, after(tokens, at, rule.sample().size() - 1) + 1, rule.substitute());
        }
      } else {
        List<SearchDictionary.Term> terms = step.dictionary.lexize(text);
        if (terms != null) {
          return new Found(at, at + 1, terms);
        }
      }
    }
    return null;
  }

  /** The place so many tokens further on; tokens without dictionaries do not count. */
  private int after(List<Token> tokens, int from, int count) {
    int at = from;
    for (int left = count; left > 0 && ++at < tokens.size(); ) {
      left -= stepsOf(tokens.get(at).kind()).isEmpty() ? 0 : 1;
    }
    return at;
  }

  /** The text of a token, if there is one at that place and it goes through a step's dictionary. */
  private @Nullable String textFor(Step step, List<Token> tokens, int at) {
    return at < tokens.size()
            && stepsOf(tokens.get(at).kind()).stream().anyMatch(each -> each.oid == step.oid)
        ? tokens.get(at).text()
        : null;
  }
}

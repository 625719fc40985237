package org.orrery.sql.function.search;

import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.text.FoldedText;

/** A text search dictionary: says which word a token stands for. */
public sealed interface SearchDictionary {

  /** What a stop word becomes. */
  String STOP = "";

  /** The word of a token; {@link #STOP} for a stop word, null for a token that it does not know. */
  @Nullable String lexize(String token);

  /** Whether, in a query, the word of a token also finds the words that begin with it. */
  default boolean givesPrefix(String token) {
    return false;
  }

  /** Replaces the words that it knows. A synonym that ends in a star is a prefix. */
  record Synonyms(Map<String, String> synonyms, boolean isCaseSensitive)
      implements SearchDictionary {
    @Override
    public @Nullable String lexize(String token) {
      String synonym = written(token);
      return synonym != null && synonym.endsWith("*")
          ? synonym.substring(0, synonym.length() - 1)
          : synonym;
    }

    @Override
    public boolean givesPrefix(String token) {
      String synonym = written(token);
      return synonym != null && synonym.endsWith("*");
    }

    private @Nullable String written(String token) {
      return synonyms.get(isCaseSensitive ? token : FoldedText.of(token));
    }
  }

  /** Makes letters small, and drops stop words; passes other words on unless it accepts them. */
  record Simple(Set<String> stopWords, boolean accepts) implements SearchDictionary {
    @Override
    public @Nullable String lexize(String token) {
      String small = FoldedText.of(token);
      return small.isEmpty() || stopWords.contains(small) ? STOP : accepts ? small : null;
    }
  }

  /** Drops stop words, and cuts other words to their stems. */
  record Stemming(Language language, Set<String> stopWords) implements SearchDictionary {
    @Override
    public String lexize(String token) {
      String small = FoldedText.of(token);
      return stopWords.contains(small) ? STOP : language.stem(small);
    }
  }

  /** Changes a token for the dictionaries after it. */
  record Filter(UnaryOperator<String> change) implements SearchDictionary {
    @Override
    public @Nullable String lexize(String token) {
      String changed = change.apply(token);
      return changed.equals(token) ? null : changed;
    }
  }
}

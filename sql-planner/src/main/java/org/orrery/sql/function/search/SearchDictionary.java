package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.text.FoldedText;

/** A text search dictionary: says which words a token stands for. */
public sealed interface SearchDictionary {

  /** The words of a token; none for a stop word, null for a token that it does not know. */
  @Nullable List<Term> lexize(String token);

  /**
   * A word that a token stands for.
   *
   * @param offset how many positions it lies behind the token's first word
   * @param variant words of one position and variant belong together; variants are alternatives
   * @param isPrefix whether, in a query, it also finds the words that begin with it
   */
  record Term(String word, int offset, int variant, boolean isPrefix) {
    static List<Term> only(String word) {
      return word.isEmpty() ? List.of() : List.of(new Term(word, 0, 0, false));
    }
  }

  /** Replaces the words that it knows. A synonym that ends in a star is a prefix. */
  record Synonyms(Map<String, String> synonyms, boolean isCaseSensitive)
      implements SearchDictionary {
    @Override
    public @Nullable List<Term> lexize(String token) {
      String synonym = synonyms.get(isCaseSensitive ? token : FoldedText.of(token));
      if (synonym == null) {
        return null;
      }
      return synonym.length() > 1 && synonym.endsWith("*")
          ? List.of(new Term(synonym.substring(0, synonym.length() - 1), 0, 0, true))
          : Term.only(synonym.equals("*") ? "" : synonym);
    }
  }

  /** Finds the base forms of a word, or of its parts, and drops stop words among them. */
  record Ispell(Spelling spelling, Set<String> stopWords) implements SearchDictionary {
    @Override
    public @Nullable List<Term> lexize(String token) {
      List<List<String>> readings = spelling.readings(FoldedText.of(token));
      var terms = new ArrayList<Term>();
      for (int variant = 0; variant < readings.size(); variant++) {
        for (String word : readings.get(variant)) {
          if (!stopWords.contains(word)) {
            terms.add(new Term(word, 0, variant, false));
          }
        }
      }
      return readings.isEmpty() ? null : terms;
    }
  }

  /** Replaces phrases, whose words another dictionary normalizes. */
  record Thesaurus(Phrases phrases, SearchDictionary normalizer) implements SearchDictionary {
    @Override
    public @Nullable List<Term> lexize(String token) {
      Phrases.Rule rule = phrases.longest(normalizer, index -> index == 0 ? token : null);
      return rule == null ? null : rule.substitute();
    }
  }

  /** Makes letters small, and drops stop words; passes other words on unless it accepts them. */
  record Simple(Set<String> stopWords, boolean accepts) implements SearchDictionary {
    @Override
    public @Nullable List<Term> lexize(String token) {
      String small = FoldedText.of(token);
      return small.isEmpty() || stopWords.contains(small)
          ? List.of()
          : accepts ? Term.only(small) : null;
    }
  }

  /** Drops stop words, and cuts other words to their stems. */
  record Stemming(Language language, Set<String> stopWords) implements SearchDictionary {
    @Override
    public List<Term> lexize(String token) {
      String small = FoldedText.of(token);
      return stopWords.contains(small) ? List.of() : Term.only(language.stem(small));
    }
  }

  /** Changes a token for the dictionaries after it. */
  record Filter(UnaryOperator<String> change) implements SearchDictionary {
    @Override
    public @Nullable List<Term> lexize(String token) {
      String changed = change.apply(token);
      return changed.equals(token) ? null : Term.only(changed);
    }
  }
}

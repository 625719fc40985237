package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * The rules of a thesaurus, with their words normalized. The catalog stores this record.
 *
 * @param normalizerOid the dictionary that normalizes words
 * @param rules by each {@linkplain Rule#sample reading} of their first word, in the file's order
 */
public record Phrases(int normalizerOid, Map<String, List<Rule>> rules) {

  /** The reading of a stop word. */
  private static final String STOP = "";

  public Phrases {
    rules = Map.copyOf(rules);
  }

  /**
   * A phrase and what replaces it.
   *
   * @param sample the readings of each word; a reading is the words of one variant, joined by
   *     blanks
   */
  public record Rule(List<List<String>> sample, List<SearchDictionary.Term> substitute) {}

  /**
   * Reads lines such as {@code sample ? words : substitute *words}.
   *
   * @throws OrreryException {@code F0000} for a wrong line, or a word that has no normal form
   */
  public static Phrases parse(List<String> lines, int normalizerOid, SearchDictionary normalizer) {
    var rules = new HashMap<String, List<Rule>>();
    int number = 0;
    for (String line : lines) {
      if (line.startsWith("#")) {
        continue;
      }
      String[] sides = line.split(":", 2);
      if (sides[0].isEmpty() || sides.length == 1 || sides[1].isBlank()) {
        throw wrong(sides[0].isEmpty() ? "unexpected delimiter" : "unexpected end of line");
      }
      number++;
      var sample = new ArrayList<List<String>>();
      for (String word : words(sides[0])) {
        sample.add(
            word.equals("?")
                ? List.of(STOP)
                : readings(normal(normalizer, word, "sample", number)));
      }
      var rule = new Rule(sample, substitute(words(sides[1]), normalizer, number));
      sample
          .getFirst()
          .forEach(first -> rules.computeIfAbsent(first, _ -> new ArrayList<>()).add(rule));
    }
    return new Phrases(normalizerOid, rules);
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+", -1));
  }

  private static List<SearchDictionary.Term> substitute(
      List<String> words, SearchDictionary normalizer, int number) {
    var terms = new ArrayList<SearchDictionary.Term>();
    for (int offset = 0; offset < words.size(); offset++) {
      String written = words.get(offset);
      boolean isAsWritten = written.startsWith("*");
      String word = isAsWritten || written.startsWith("\\") ? written.substring(1) : written;
      if (word.isEmpty()) {
        throw wrong("unexpected end of line or lexeme");
      }
      for (SearchDictionary.Term term :
          isAsWritten
              ? SearchDictionary.Term.only(word)
              : normal(normalizer, word, "substitute", number)) {
        terms.add(new SearchDictionary.Term(term.word(), offset, term.variant(), term.isPrefix()));
      }
    }
    return terms;
  }

  private static List<SearchDictionary.Term> normal(
      SearchDictionary normalizer, String word, String side, int number) {
    List<SearchDictionary.Term> terms = normalizer.lexize(word);
    if (terms != null && !terms.isEmpty()) {
      return terms;
    }
    String fault = terms == null ? "isn't recognized by subdictionary" : "is a stop word";
    OrreryException error =
        wrong("thesaurus %s word \"%s\" %s (rule %d)".formatted(side, word, fault, number));
    throw terms != null && side.equals("sample")
        ? error.withHint("Use \"?\" to represent a stop word within a sample phrase.")
        : error;
  }

  private static OrreryException wrong(String message) {
    return OrreryException.of(SqlState.CONFIG_FILE_ERROR, "%s", message);
  }

  private static List<String> readings(@Nullable List<SearchDictionary.Term> terms) {
    if (terms == null || terms.isEmpty()) {
      return terms == null ? List.of() : List.of(STOP);
    }
    var byVariant = new TreeMap<Integer, String>();
    terms.forEach(term -> byVariant.merge(term.variant(), term.word(), (a, b) -> a + " " + b));
    return byVariant.values().stream().distinct().toList();
  }

  /**
   * The rule with the longest sample that some words begin with; the later one of two.
   *
   * @param words gives the words by their index; null for one that cannot be a part of the phrase
   */
  @Nullable Rule longest(SearchDictionary normalizer, IntFunction<@Nullable String> words) {
    var read = new ArrayList<List<String>>();
    IntFunction<List<String>> readingsAt =
        index -> {
          if (index == read.size()) {
            String word = words.apply(index);
            read.add(readings(word == null ? null : normalizer.lexize(word)));
          }
          return read.get(index);
        };
    Rule best = null;
    for (String first : readingsAt.apply(0)) {
      for (Rule rule : rules.getOrDefault(first, List.of())) {
        int same = 1;
        while (same < rule.sample.size()
            && !Collections.disjoint(rule.sample.get(same), readingsAt.apply(same))) {
          same++;
        }
        if (same == rule.sample.size() && (best == null || same >= best.sample.size())) {
          best = rule;
        }
      }
    }
    return best;
  }
}

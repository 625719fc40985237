package org.orrery.sql.function.search;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.TypedCalls.operate;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** A query matches the documents that its formula describes, also after it was printed and read. */
class MatcherTest {
  private static final List<String> WORDS = List.of("a", "ab", "b", "c");

  private record Word(String letters, char weight) {}

  /** A phrase matches at the positions of its last word; {@code width} lie before that. */
  private record Phrase(String source, int width, BiPredicate<List<Word>, Integer> endsAt) {
    static Phrase draw(Draws draws, int depth) {
      if (depth == 0 || draws.oneIn(3)) {
        return word(draws);
      }
      Phrase a = draw(draws, depth - 1);
      Phrase b = draw(draws, depth - 1);
      int distance = draws.between(0, 2);
      return new Phrase(
          "(%s <%d> %s)".formatted(a.source, distance, b.source),
          a.width + distance + b.width,
          (words, at) -> b.endsAt.test(words, at) && a.endsAt.test(words, at - b.width - distance));
    }

    private static Phrase word(Draws draws) {
      String letters = draws.oneOf(WORDS);
      String marks = draws.oneOf("", "", "", ":*", ":A", ":*AD");
      Predicate<Word> fits =
          word ->
              (marks.contains("*")
                      ? word.letters.startsWith(letters)
                      : word.letters.equals(letters))
                  && (!marks.contains("A") || marks.indexOf(word.weight) >= 0);
      return new Phrase(letters + marks, 0, (words, at) -> at >= 0 && fits.test(words.get(at)));
    }
  }

  private record Formula(String source, Predicate<List<Word>> holds) {
    static Formula draw(Draws draws, int depth) {
      if (depth == 0 || draws.oneIn(4)) {
        Phrase phrase = Phrase.draw(draws, 2);
        return new Formula(
            phrase.source,
            words ->
                IntStream.range(0, words.size()).anyMatch(at -> phrase.endsAt.test(words, at)));
      }
      Formula a = draw(draws, depth - 1);
      Formula b = draw(draws, depth - 1);
      return draws.oneOf(
          new Formula("(" + a.source + " & " + b.source + ")", a.holds.and(b.holds)),
          new Formula("(" + a.source + " | " + b.source + ")", a.holds.or(b.holds)),
          new Formula("!" + a.source, a.holds.negate()));
    }
  }

  private static List<Word> words(Draws draws) {
    return draws.list(1, 12, () -> new Word(draws.oneOf(WORDS), draws.oneOf('A', 'B', 'D')));
  }

  private static Operand document(List<Word> words) {
    return Operand.of(
        "tsvector",
        IntStream.range(0, words.size())
            .mapToObj(i -> words.get(i).letters + ":" + (i + 1) + words.get(i).weight)
            .collect(joining(" ")));
  }

  @Test
  void formulasOfPhrasesPrefixesAndWeightsHold() {
    Draws.repeat(
        1000,
        draws -> {
          List<Word> words = words(draws);
          Formula formula = Formula.draw(draws, 2);

          Operand query = Operand.of("tsquery", Operand.of("tsquery", formula.source));

          assertThat(operate(document(words), "@@", query).isTrue())
              .as("%s @@ %s", document(words), formula.source)
              .isEqualTo(formula.holds.test(words));
        });
  }

  @Test
  void aSecondDocumentsPositionsFollowTheFirsts() {
    Draws.repeat(
        200,
        draws -> {
          List<Word> first = words(draws);
          List<Word> second = words(draws);

          assertThat(operate(document(first), "||", document(second)))
              .hasToString(
                  document(Stream.concat(first.stream(), second.stream()).toList()).toString());
        });
  }
}

package org.orrery.data.term;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.type.BuiltinTypes;

/** An index by trigrams may find too many texts, but never misses one. */
class TrigramsTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  private static final List<String> PIECES = List.of("abc", "ab", "c", "Bca", "é", " ", "-", "1");

  private static boolean finds(@Nullable TermQuery query, TermList terms) {
    return switch (query) {
      case null -> true;
      case TermQuery.Entry entry ->
          Arrays.stream(terms.firsts(), 0, terms.count())
              .anyMatch(term -> term >= entry.firstLow() && term <= entry.firstHigh());
      case TermQuery.Some some ->
          some.queries().stream().filter(each -> finds(each, terms)).count() >= some.least();
    };
  }

  private static boolean finds(String text, String operator, String operand) {
    var terms = new TermList(TermKind.TRIGRAMS);
    byte[] bytes = text.getBytes(UTF_8);
    terms.begin(0);
    TermKind.TRIGRAMS.read(bytes, 0, bytes.length, terms);
    terms.end();
    return finds(
        TermQueries.of(
            TermKind.TRIGRAMS, operator, BuiltinTypes.TEXT, operand.getBytes(UTF_8), 0.3),
        terms);
  }

  @Test
  void patternsThatAreMadeOfATextFindIt() {
    for (int round = 0; round < 500; round++) {
      var text = new StringBuilder();
      var like = new StringBuilder();
      var regex = new StringBuilder();
      for (int count = 1 + random.nextInt(6); count > 0; count--) {
        String piece = PIECES.get(random.nextInt(PIECES.size()));
        text.append(piece);
        like.append(
            List.of(piece, piece, "%", "_".repeat(piece.length()), "%" + piece)
                .get(random.nextInt(5)));
        regex.append(
            List.of(
                    piece,
                    piece,
                    ".*",
                    "(xyz|" + piece + ")",
                    piece + "x?",
                    piece + "(xyz)*",
                    piece + "+",
                    piece + "x{0,2}",
                    "(?:" + piece + "(xyz|uvw)?)+",
                    "(xyz|(" + piece + ")|[(|]uvw)",
                    piece + "(?!xyz)(xyz|)",
                    piece + "x(?#none)?",
                    piece + "\\d*(xyz){0}")
                .get(random.nextInt(13)));
      }

      assertThat(finds(text.toString(), "=", text.toString())).as("%s", text).isTrue();
      assertThat(finds(text.toString(), "~~", like.toString()))
          .as("%s LIKE %s", text, like)
          .isTrue();
      assertThat(finds(text.toString(), "~", regex.toString())).as("%s ~ %s", text, regex).isTrue();
    }
  }

  @Test
  void aBraceWithoutADigitHidesNoChoiceOrGroup() {
    for (String regex : List.of("xyz{|abc", "(xyz{a|abc|b}uvw)", "abc{(}xyz)?")) {
      assertThat(finds("abc{", "~", regex)).as(regex).isTrue();
    }
  }

  @Test
  void otherTextsAreLeftOut() {
    assertThat(finds("abc", "~~", "%xyz%")).isFalse();
    for (String regex : List.of("xyz", "xyz|uvw", "abc(xyz|uvw)+", "^(?:.*xyz.*)$", "\\yxyz\\y")) {
      assertThat(finds("abc", "~", regex)).as(regex).isFalse();
    }
  }
}

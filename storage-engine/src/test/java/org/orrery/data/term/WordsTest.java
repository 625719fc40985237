package org.orrery.data.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsVector;

/** An index by words finds all words with a prefix, and few others. */
class WordsTest {

  private static boolean finds(String word, String wanted, boolean isPrefix) {
    var stored = new BytesVector(1);
    new TsVector.Builder().add(word, List.of()).build().store(stored, 0);
    var terms = new TermList(TermKind.WORDS);
    Words.read(stored.data(), stored.offsets()[0], stored.lengths()[0], terms);
    TermQuery query = Words.query(new TsQuery(new TsQuery.Word(wanted, 0, isPrefix)));
    var entry = (TermQuery.Entry) Objects.requireNonNull(query);
    return terms.firsts()[0] >= entry.firstLow() && terms.firsts()[0] <= entry.firstHigh();
  }

  @Test
  void everyPrefixFindsItsWord() {
    for (String word :
        List.of("a", "thermometers-12345", "температура", "温度計0😀é_", "ooooo?????oo")) {
      assertThat(finds(word, word, false)).as(word).isTrue();
      for (int count = 1; count <= word.codePointCount(0, word.length()); count++) {
        String prefix = word.substring(0, word.offsetByCodePoints(0, count));
        assertThat(finds(word, prefix, true)).as(prefix).isTrue();
      }
    }
  }

  private static boolean isExact(String word) {
    return Words.isExact(new TsQuery.Word(word, 0, false));
  }

  @Test
  void shortWordsOfOneAlphabetAreSpelledOut() {
    assertThat(List.of("p", "error500", "10.0.0.1", "connection", "à", "ошибка", "σφάλμα", "خطأ"))
        .allMatch(WordsTest::isExact);
    assertThat(List.of("connections", "Error", "ошибка5", "错误", "`", "é5"))
        .noneMatch(WordsTest::isExact);
  }

  /** The characters share their low bits, which are all that the beginning of a term has. */
  @Test
  void aWordThatIsSpelledOutHasATermOfItsOwn() {
    List<String> alphabets =
        List.of("aq!1p0 `", "aqáñpðà`", "сбрРСа", "αρπΠΡ", "בסאנ", "اهفء", "aáс错😀A");
    var random = new SplittableRandom(3);
    var words = new HashMap<TermQuery, String>();
    int spelledCount = 0;
    for (int i = 0; i < 200_000; i++) {
      int[] letters = alphabets.get(random.nextInt(alphabets.size())).codePoints().toArray();
      var text = new StringBuilder();
      random
          .ints(random.nextInt(1, 13), 0, letters.length)
          .forEach(at -> text.appendCodePoint(letters[at]));
      String word = text.toString();
      TermQuery term = Words.query(new TsQuery(new TsQuery.Word(word, 0, false)));
      String other = words.putIfAbsent(Objects.requireNonNull(term), word);
      spelledCount += isExact(word) ? 1 : 0;
      if (other != null && (isExact(word) || isExact(other))) {
        assertThat(word).isEqualTo(other);
      }
    }
    assertThat(spelledCount).isBetween(50_000, 150_000);
  }

  @Test
  void wordsWithOneBeginningAreToldApart() {
    for (String start : List.of("sensor", "датчик")) {
      assertThat(IntStream.range(0, 2_000).filter(i -> finds(start + i, start + 123, true)).count())
          .isEqualTo(11);
    }
    String path = "example.org/devices/";
    assertThat(IntStream.range(0, 2_000).filter(i -> finds(path + i, path + 123, false)).count())
        .isEqualTo(1);
  }
}

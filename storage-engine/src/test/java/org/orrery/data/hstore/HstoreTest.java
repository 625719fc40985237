package org.orrery.data.hstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;

/** The text and the bytes of {@code hstore}. */
class HstoreTest {

  private static final List<String> PIECES =
      List.of("a", "é", "ab", "\uffffa", "😀", "\"", "\\", "=>", ",", " ", "NULL");

  private final SplittableRandom random = new SplittableRandom(41);

  private String text() {
    return String.join(
        "", random.ints(random.nextInt(4), 0, PIECES.size()).mapToObj(PIECES::get).toList());
  }

  private Hstore value() {
    var value = new Hstore();
    for (int i = random.nextInt(8); i > 0; i--) {
      value.pairs().put(text(), random.nextInt(3) == 0 ? null : text());
    }
    return value;
  }

  private static HstoreCursor cursor(Hstore value) {
    var vector = new BytesVector(1);
    Hstore.store(value, vector, 0);
    return HstoreCursor.of(vector, 0);
  }

  private static String shown(Hstore value) {
    var text = new ByteSink(16);
    cursor(value).writeText(text);
    return text.toString();
  }

  @Test
  void awkwardPairsSurviveBothForms() {
    for (int round = 0; round < 500; round++) {
      Hstore value = value();
      var bytes = new ByteSink(16);

      value.write(bytes);

      assertThat(Hstore.read(bytes.array(), 0, bytes.length())).isEqualTo(value);
      assertThat(Hstore.parse(shown(value))).isEqualTo(value);
    }
  }

  @Test
  void bytesAreMergedAsMapsAre() {
    for (int round = 0; round < 4_000; round++) {
      HstoreCursor.Merge how = List.of(HstoreCursor.Merge.values()).get(round % 4);
      Hstore first = value();
      Hstore second = value();
      var merged = new ByteSink(16);
      var expected = new ByteSink(16);

      cursor(first).merge(how, cursor(second), merged);

      switch (how) {
        case UNION -> first.pairs().putAll(second.pairs());
        case SAME_KEYS -> first.pairs().keySet().retainAll(second.pairs().keySet());
        case OTHER_KEYS -> first.pairs().keySet().removeAll(second.pairs().keySet());
        case OTHER_PAIRS -> first.pairs().entrySet().removeAll(second.pairs().entrySet());
      }
      first.write(expected);
      assertThat(merged.toByteArray()).isEqualTo(expected.toByteArray());
    }
  }

  @Test
  void theFirstOfEqualKeysCountsAndShortKeysComeFirst() {
    assertThat(shown(Hstore.parse("aa=>1, b=>null, aa=>2")))
        .isEqualTo("\"b\"=>NULL, \"aa\"=>\"1\"");
  }
}

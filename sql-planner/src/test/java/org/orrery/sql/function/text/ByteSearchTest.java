package org.orrery.sql.function.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Searches in repetitive bytes, against those of strings. */
class ByteSearchTest {

  private final SplittableRandom random = new SplittableRandom(7);

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Repetitions of a unit, with a few other letters among them. */
  private String repeated(String unit, int length) {
    var text = new StringBuilder();
    while (text.length() < length) {
      text.append(random.nextInt(12) == 0 ? letters(1) : unit);
    }
    return text.substring(0, length);
  }

  private String letters(int count) {
    var text = new StringBuilder();
    random.ints(count, 0, 3).forEach(letter -> text.append("abÿ".charAt(letter)));
    return text.toString();
  }

  @Test
  void bothSearchesFindTheFirstPlace() {
    for (int i = 0; i < 30_000; i++) {
      String unit = letters(1 + random.nextInt(4));
      String text = repeated(unit, 2 + random.nextInt(300));
      String part = repeated(unit, 1 + random.nextInt(30));
      int end = text.length() - 1;
      int expected = text.substring(0, end).indexOf(part, 1);
      byte[] among = bytes("b" + part + "a");

      assertThat(new TwoWaySearch(among, 1, part.length()).find(bytes(text), 1, end))
          .isEqualTo(expected);
      assertThat(ByteSearch.find(bytes(text), 1, end, among, 1, part.length())).isEqualTo(expected);
    }
  }

  @Test
  @Timeout(10)
  void aLongPartThatNearlyStandsEverywhereIsFoundInLinearTime() {
    String half = "a".repeat(1_000_000);
    byte[] part = bytes(half + "b" + half);
    byte[] text = bytes(half.repeat(4) + "b" + half.repeat(2));

    assertThat(ByteSearch.find(text, 0, text.length, part, 0, part.length)).isEqualTo(3_000_000);
  }
}

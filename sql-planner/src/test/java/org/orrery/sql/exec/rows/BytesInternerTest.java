package org.orrery.sql.exec.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;

/** Numbering strings, against a map. */
class BytesInternerTest {

  private final BytesInterner interner = new BytesInterner();

  private int id(String text, boolean isTrimmed, boolean isAdding) {
    var vector = new BytesVector(1);
    vector.setString(0, text);
    return interner.id(vector, 0, isTrimmed, isAdding);
  }

  @Test
  void stringsAreNumberedInOrderOfFirstSight() {
    var random = new SplittableRandom(9);
    var model = new HashMap<String, Integer>();
    for (int i = 0; i < 20_000; i++) {
      // Series that come in turn take a shortcut, which a random string interrupts.
      int number = random.nextInt(4) == 0 ? random.nextInt(3000) : i % 700;
      String text = "host_".repeat(number % 5) + number;
      boolean isAdding = random.nextInt(3) > 0;
      if (isAdding) {
        model.putIfAbsent(text, model.size());
      }

      assertThat(id(text, false, isAdding)).isEqualTo(model.getOrDefault(text, -1));
    }
  }

  @Test
  void aLargeDictionaryGetsNumbersOnceManyRowsHaveAsked() {
    var dictionary = new Dictionary(new byte[0], new int[8_001]);

    assertThat(interner.idsOf(dictionary, 1)).isNull();
    assertThat(interner.idsOf(dictionary, 200)).isNull();
    assertThat(interner.idsOf(dictionary, 200)).hasSize(8_000);
    assertThat(interner.idsOf(dictionary, 1)).hasSize(8_000);
  }

  @Test
  void trailingBlanksCountOnlyWhenAskedFor() {
    int plain = id("a", true, true);

    assertThat(id("a  ", true, true)).isEqualTo(plain);
    assertThat(id("a  ", false, true)).isNotEqualTo(plain);
    assertThat(id(" a", true, true)).isNotEqualTo(plain);
  }
}

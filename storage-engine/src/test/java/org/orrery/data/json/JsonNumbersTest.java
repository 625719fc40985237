package org.orrery.data.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.ByteSink;

class JsonNumbersTest {
  /** Stored keys hold this form, so it must never change. */
  @Test
  void theShortestFormLosesOnlyTheZerosOfFractions() {
    Draws.repeat(
        500,
        draws -> {
          var number =
              new BigDecimal(
                  draws.oneOf("", "-") + draws.word("001", 1, 6) + "e" + draws.between(-6, 2));
          String around =
              draws.oneOf("#", "[#, \"\", #]", "{\"1.0\\\\\": #, \"ä\\\"2.50\": [\"3.0\", #]}");
          byte[] text = around.replace("#", number.toPlainString()).getBytes(UTF_8);
          var sink = new ByteSink(16);

          JsonNumbers.writeShortest(text, 0, text.length, sink);

          assertThat(sink)
              .hasToString(around.replace("#", number.stripTrailingZeros().toPlainString()));
        });
  }
}

package org.orrery.sql.function.scalar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;

import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Bit strings, which are packed into bytes, behave as texts of zeros and ones. */
class BitStringsTest {
  private static Operand bits(String digits) {
    return Operand.of("bit", digits);
  }

  @Test
  void shiftsKeepTheLengthAndFillWithZeros() {
    Draws.repeat(
        300,
        draws -> {
          String digits = draws.word("01", 0, 30);
          int shift = draws.between(-35, 35);
          String padded = "0".repeat(35) + digits + "0".repeat(35);
          String expected = padded.substring(35 + shift, 35 + shift + digits.length());

          assertThat(operate(bits(digits), "<<", int4(shift))).hasToString(expected);
          assertThat(operate(bits(digits), ">>", int4(-shift))).hasToString(expected);
        });
  }

  @Test
  void partsAreFoundCutAndJoinedAtAnyBit() {
    Draws.repeat(
        300,
        draws -> {
          String digits = draws.word("01", 1, 30);
          String other = draws.word("01", 1, 11);
          int from = draws.between(0, digits.length());
          int to = draws.between(from, digits.length());

          assertThat(call("substring", bits(digits), int4(from + 1L), int4(to - from)))
              .hasToString(digits.substring(from, to));
          assertThat(call("overlay", bits(digits), bits(other), int4(from + 1L), int4(to - from)))
              .hasToString(digits.substring(0, from) + other + digits.substring(to));
          assertThat(call("position", bits(digits), bits(other)).asLong())
              .isEqualTo(digits.indexOf(other) + 1L);
          assertThat(call("bit_count", bits(digits)).asLong())
              .isEqualTo(digits.replace("0", "").length());
          assertThat(operate(bits(digits), "<", bits(other)).isTrue())
              .isEqualTo(digits.compareTo(other) < 0);
        });
  }
}

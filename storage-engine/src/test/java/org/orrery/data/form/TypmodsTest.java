package org.orrery.data.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Numeric;

class TypmodsTest {

  @Test
  void aNumericsModifierKeepsPrecisionAndScale() {
    Draws.repeat(
        1_000,
        draws -> {
          int precision = draws.between(1, Typmods.NUMERIC_PRECISION_MAX);
          int scale = draws.between(-1_000, 1_000);
          int typmod = Typmods.numeric(precision, scale);
          assertThat(typmod).isGreaterThan(Typmods.HEADER);
          assertThat(Typmods.numericPrecision(typmod)).isEqualTo(precision);
          assertThat(Typmods.numericScale(typmod)).isEqualTo(scale);
        });
  }

  @Test
  void aNumberOverflowsOnceItRoundsToAFurtherDigit() {
    for (int scale = -3; scale <= 5; scale++) {
      int typmod = Typmods.numeric(2, scale);
      Numeric fits = Numeric.of(BigDecimal.valueOf(-994, scale + 1));
      Numeric overflows = Numeric.of(BigDecimal.valueOf(-995, scale + 1));
      assertThat(Typmods.applyNumeric(fits, typmod).value())
          .isEqualByComparingTo(BigDecimal.valueOf(-99, scale));
      assertThatThrownBy(() -> Typmods.applyNumeric(overflows, typmod))
          .hasMessage("numeric field overflow");
    }
  }
}

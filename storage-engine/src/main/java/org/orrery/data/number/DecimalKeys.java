package org.orrery.data.number;

import java.math.BigDecimal;
import org.orrery.data.ByteSink;

/** Decimals as bytes in their order, equal for 1.0 and 1.00. Indexes keep these bytes in files. */
public final class DecimalKeys {

  private DecimalKeys() {}

  /** The sign, then the magnitude and the digits, which are inverted below zero. */
  public static void write(BigDecimal number, ByteSink key) {
    key.writeByte(number.signum() + 1);
    if (number.signum() == 0) {
      return;
    }
    int inverted = number.signum() < 0 ? -1 : 0;
    key.writeInt((number.precision() - number.scale()) ^ Integer.MIN_VALUE ^ inverted);
    String digits = number.unscaledValue().abs().toString();
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    for (int i = 0; i < end; i++) {
      key.writeByte(digits.charAt(i) ^ inverted);
    }
    key.writeByte(inverted);
  }
}

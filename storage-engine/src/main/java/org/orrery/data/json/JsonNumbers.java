package org.orrery.data.json;

import java.math.BigDecimal;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Numeric;
import org.orrery.data.number.NumericText;

/** Numbers of JSON as numerics. */
public final class JsonNumbers {

  private JsonNumbers() {}

  /**
   * The number that a token of JSON or of a path is.
   *
   * @throws OrreryException {@code 22003} when numeric cannot hold it
   */
  public static Numeric parse(String token) {
    try {
      var value = new BigDecimal(token);
      if ((long) value.precision() - value.scale() > NumericText.INTEGER_DIGITS_MAX
          || value.scale() > NumericText.SCALE_MAX) {
        throw NumericText.overflow();
      }
      return Numeric.of(value);
    } catch (NumberFormatException e) {
      // The lexer accepts only JSON's numbers, so what is left is an exponent out of range.
      throw NumericText.overflow().causedBy(e);
    }
  }
}

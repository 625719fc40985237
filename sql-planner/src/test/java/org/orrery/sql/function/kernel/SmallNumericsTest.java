package org.orrery.sql.function.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.data.ByteSink;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.ScalarKernel;

class SmallNumericsTest {

  private static final int ROWS = 5_000;
  private static final long[] EDGES = {
    0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE + 1
  };

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));
  private final NumericVector a = numbers();
  private final NumericVector b = numbers();

  private NumericVector numbers() {
    var numbers = new NumericVector(ROWS);
    for (int row = 0; row < ROWS; row++) {
      long mantissa =
          random.nextInt(4) == 0
              ? EDGES[random.nextInt(EDGES.length)]
              : random.nextLong() >> random.nextInt(Long.SIZE);
      var value = BigDecimal.valueOf(mantissa, random.nextInt(random.nextBoolean() ? 3 : 25));
      numbers.setNumeric(
          row, row % 97 == 0 ? Numeric.NAN : Numeric.of(row % 13 == 0 ? value.pow(2) : value));
      if (row % 7 == 1) {
        numbers.setWide(
            row,
            random.nextBoolean(),
            random.nextLong() >>> random.nextInt(1, Long.SIZE),
            mantissa,
            random.nextInt(45));
      } else if (row % 7 == 2) {
        setBesideHalf(numbers, row);
      }
    }
    return numbers;
  }

  /** A multiple of a half with the digits of a quotient, or its neighbour. */
  private void setBesideHalf(NumericVector numbers, int row) {
    BigInteger digits =
        BigInteger.TEN
            .pow(19)
            .multiply(BigInteger.valueOf(5L * random.nextInt(1, 5)))
            .add(BigInteger.valueOf(random.nextInt(-1, 2)));
    numbers.setWide(
        row,
        random.nextBoolean(),
        digits.shiftRight(Long.SIZE).longValue(),
        digits.longValue(),
        20);
  }

  @Test
  void textsAreThoseOfBigDecimals() {
    for (int row = 0; row < ROWS; row++) {
      var text = new ByteSink(1);
      BuiltinTypes.NUMERIC.codec().formatText(a, row, FormatSettings.DEFAULT, text);
      assertThat(text).hasToString(a.getNumeric(row).toString());
    }
  }

  @Test
  void arithmeticGivesTheDigitsAndScalesOfBigDecimals() {
    check(SmallNumerics.sum(false), Numerics::add);
    check(SmallNumerics.sum(true), Numerics::subtract);
    check(SmallNumerics.product(), Numerics::multiply);
    check(SmallNumerics.negation(false), (x, _) -> Numerics.negate(x));
    check(SmallNumerics.negation(true), (x, _) -> x.isFinite() ? Numeric.of(x.value().abs()) : x);
  }

  @Test
  @SuppressWarnings("NullAway") // arithmetic asks nothing of a statement
  void columnsOfOneScaleNoticeEveryOverflow() {
    for (int round = 0; round < 20_000; round++) {
      Vector[] operands = {alike(), alike()};
      var sum = new NumericVector(2);
      var product = new NumericVector(2);

      SmallNumerics.sum(true).evaluate(null, operands, null, 2, sum);
      SmallNumerics.product().evaluate(null, operands, null, 2, product);

      Numeric x = ((NumericVector) operands[0]).getNumeric(1);
      Numeric y = ((NumericVector) operands[1]).getNumeric(1);
      var isLess = new LongVector(2);
      Comparison.LT.numerics().evaluate(null, operands, null, 2, isLess);
      assertThat(isLess.getLong(1)).isEqualTo(x.compareTo(y) < 0 ? 1 : 0);
      assertThat(sum.getNumeric(1).value()).isEqualTo(x.value().subtract(y.value()));
      assertThat(product.getNumeric(1).value()).isEqualTo(x.value().multiply(y.value()));
    }
  }

  @Test
  void aQuotientHasTheDigitsAndScaleOfBigDecimals() {
    for (int row = 0; row < ROWS; row++) {
      if (row % 5 == 0 || b.getNumeric(row).compareTo(Numeric.ZERO) == 0) {
        // Such divisors leave halves to round.
        b.setSmall(row, 1L << random.nextInt(40), random.nextInt(4));
      } else if (row % 5 == 1) {
        long power = Math.powExact(10L, random.nextInt(19));
        a.setSmall(row, power + random.nextInt(-1, 2), random.nextInt(40));
      }
    }

    check(SmallQuotients.quotient(), Numerics::divide);
  }

  @Test
  void aFlooredQuotientIsTheFloorOfTheRoundedQuotient() {
    for (int row = 0; row < ROWS; row++) {
      if (row % 2 == 0) {
        // Just beside a whole number, where rounding may decide.
        long divisor = 1 + (random.nextLong(1L << 62) >> random.nextInt(Long.SIZE));
        long multiple = (random.nextLong() >> random.nextInt(12)) / divisor * divisor;
        a.setSmall(row, multiple + random.nextInt(-2, 3), 2);
        b.setSmall(row, divisor, 2);
      } else if (b.getNumeric(row).compareTo(Numeric.ZERO) == 0) {
        b.setSmall(row, 60, 0);
      }
    }

    check(
        SmallNumerics.flooredQuotient(),
        (x, y) -> Numerics.scaled(Numerics.divide(x, y), 0, RoundingMode.FLOOR));
  }

  private NumericVector alike() {
    var numbers = new NumericVector(2);
    int scale = random.nextInt(random.nextBoolean() ? 2 : 21);
    numbers.setSmall(0, 1, scale);
    numbers.setSmall(1, EDGES[random.nextInt(EDGES.length)] >> random.nextInt(Long.SIZE), scale);
    return numbers;
  }

  @Test
  void numbersOfDifferentScalesCompareByValue() {
    for (int row = 0; row < ROWS; row++) {
      assertThat(Integer.signum(SmallNumerics.compare(a, row, b, row)))
          .isEqualTo(Integer.signum(a.getNumeric(row).compareTo(b.getNumeric(row))));
    }
  }

  @Test
  @SuppressWarnings("NullAway") // arithmetic asks nothing of a statement
  void doublesKeepTheDigitsThatBigDecimalsRoundThemTo() {
    for (int round = 0; round < 20; round++) {
      int digits = round % 2 == 0 ? Numerics.FLOAT8_DIGITS : Numerics.FLOAT4_DIGITS;
      var doubles = new DoubleVector(ROWS);
      for (int row = 0; row < ROWS; row++) {
        doubles.setDouble(row, (random.nextBoolean() ? 1 : -1) * nearATurn(digits));
      }
      var numerics = new NumericVector(ROWS);

      SmallNumerics.ofFloating(digits).evaluate(null, new Vector[] {doubles}, null, ROWS, numerics);

      for (int row = 0; row < ROWS; row++) {
        assertThat(numerics.getNumeric(row))
            .hasToString(Numerics.fromFloating(doubles.getDouble(row), digits).toString());
      }
    }
  }

  /** Mostly a double at or beside a tie, a power of ten, or a short decimal. */
  private double nearATurn(int digits) {
    String exponent = "e" + random.nextInt(-25, 10);
    long least = (long) Math.pow(10, digits - 1);
    double value =
        switch (random.nextInt(6)) {
          case 0 -> Double.parseDouble(random.nextLong(least, 10 * least) + ".5" + exponent);
          case 1 -> Double.parseDouble(10 * least + exponent);
          case 2 -> Double.parseDouble(random.nextInt(1000) + exponent);
          case 3 -> Math.scalb((double) random.nextLong(4 * least), -random.nextInt(20));
          case 4 -> Double.longBitsToDouble(random.nextLong());
          default -> random.nextDouble(100);
        };
    return value + random.nextInt(-1, 2) * Math.ulp(value);
  }

  @ParameterizedTest
  @EnumSource(names = {"HALF_UP", "DOWN", "FLOOR", "CEILING"})
  @SuppressWarnings("NullAway") // arithmetic asks nothing of a statement
  void roundingAndConvertingGiveWhatBigDecimalsGive(RoundingMode mode) {
    var scales = new LongVector(random.longs(ROWS, -2, 22).toArray());
    var rounded = new NumericVector(ROWS);
    var doubles = new DoubleVector(ROWS);

    SmallRoundings.by(mode).evaluate(null, new Vector[] {a, scales}, null, ROWS, rounded);
    SmallNumerics.toDouble().evaluate(null, new Vector[] {a}, null, ROWS, doubles);

    for (int row = 0; row < ROWS; row++) {
      assertThat(rounded.getNumeric(row))
          .hasToString(
              Numerics.scaled(a.getNumeric(row), (int) scales.getLong(row), mode).toString());
      assertThat(doubles.get(row)).isEqualTo(Numerics.toDouble(a.getNumeric(row)));
    }
  }

  @SuppressWarnings("NullAway") // arithmetic asks nothing of a statement
  private void check(ScalarKernel kernel, BinaryOperator<Numeric> model) {
    var result = new NumericVector(ROWS);

    kernel.evaluate(null, new Vector[] {a, b}, null, ROWS, result);

    for (int row = 0; row < ROWS; row++) {
      assertThat(result.getNumeric(row))
          .hasToString(model.apply(a.getNumeric(row), b.getNumeric(row)).toString());
    }
  }
}

package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.StateReader;
import org.orrery.sql.exec.fragment.StateWriter;
import org.orrery.sql.function.FunctionRegistry;

/** Sums are exact, whatever the order, the split and the form of their values. */
class DoubleSumsTest {

  private static final int COUNT = 700;

  private static final int KINDS = 11;
  private static final FunctionRegistry BUILTINS = BuiltinFunctions.with(List.of());

  private final Random random = new Random(7);

  @Test
  void decimalsOfAllScalesAddUpExactlyWhateverTheirForm() {
    for (int round = 0; round < 200; round++) {
      var sums = new DoubleSums(false);
      sums.grow(2);
      BigDecimal expected = BigDecimal.ZERO;
      for (int run = 0; run < 4; run++) {
        int exponent = random.nextInt(6);
        var mantissas = new int[COUNT];
        var values = new double[COUNT];
        for (int i = 0; i < COUNT; i++) {
          mantissas[i] = random.nextInt(2_000_000) - 1_000_000;
          BigDecimal value = BigDecimal.valueOf(mantissas[i], exponent);
          values[i] = value.doubleValue();
          expected = expected.add(value);
        }
        add(sums, mantissas, exponent, values);
      }
      assertThat(sums.get(1)).isEqualTo(expected.doubleValue());
      assertThat(sums.get(0)).isZero();
    }
  }

  @Test
  void singlesAddUpExactlyHoweverFarApartTheyAre() {
    for (int round = 0; round < 200; round++) {
      var sums = new DoubleSums(true);
      sums.grow(2);
      var values = new double[COUNT];
      BigDecimal expected = BigDecimal.ZERO;
      for (int i = 0; i < COUNT; i++) {
        float size = Math.scalb(1 + random.nextFloat(), random.nextInt(1 + round % 50));
        values[i] = size * random.nextInt(round % 2 - 1, 2);
        expected = expected.add(new BigDecimal(values[i]));
        sums.add(0, values[i]);
      }
      sums.addAll(1, values, null, COUNT);

      assertThat(sums.get(0)).isEqualTo(expected.doubleValue()).isEqualTo(sums.get(1));
    }
  }

  private void add(DoubleSums sums, int[] mantissas, int exponent, double[] values) {
    int[] groups = new int[COUNT];
    Arrays.fill(groups, 1);
    switch (random.nextInt(3)) {
      case 0 -> sums.addAll(1, values, null, COUNT);
      case 1 -> sums.addAll(1, mantissas, exponent, null, COUNT);
      default -> sums.addAll(groups, mantissas, exponent, null, COUNT);
    }
  }

  @Test
  void decimalsOfAnySizeAndOneOtherValueAreRoundedOnce() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));
    for (int round = 0; round < 2_000; round++) {
      var sums = new DoubleSums(false);
      sums.grow(1);
      BigDecimal expected = BigDecimal.ZERO;
      int scale = random.nextInt(13);
      long least = random.nextBoolean() ? 0 : -(1L << 49);
      for (int left = round % 100 == 0 ? 50_000 : random.nextInt(9); left > 0; left--) {
        var value = BigDecimal.valueOf(random.nextLong(least, 1L << 49), scale);
        sums.add(0, value.doubleValue());
        expected = expected.add(value);
      }
      double other = round % 3 == 0 ? 0 : Math.scalb(Math.PI, random.nextInt(-90, -60));
      sums.add(0, other);

      assertThat(sums.get(0)).isEqualTo(expected.add(new BigDecimal(other)).doubleValue());
    }
  }

  @Test
  void anyOrderAndAnySplitGiveTheExactSumRoundedOnce() {
    long seed = Long.getLong("orrery.seed", 1);
    var random = new Random(seed);
    for (int round = 0; round < 3_000; round++) {
      List<Double> values = values(random);
      double expected = exactSum(values);
      for (int order = 0; order < 3; order++) {
        Collections.shuffle(values, random);

        DoubleSums sums = inParts(values, random);

        assertThat((Object) sums.get(1)).as("seed %d: %s", seed, values).isEqualTo(expected);
        assertThat(sums.negativeZeros(1)).isEqualTo(Collections.frequency(values, -0.0));
        assertThat(sums.get(0)).isZero();
      }
    }
  }

  @Test
  void removedValuesLeaveNoTrace() {
    long seed = Long.getLong("orrery.seed", 1);
    var random = new Random(seed);
    for (int round = 0; round < 1_000; round++) {
      List<Double> values = values(random);
      DoubleSums sums = inParts(values, random);
      int count = random.nextInt(values.size() + 1);
      boolean areFinite = values.stream().allMatch(Double::isFinite);

      for (double value : values.subList(0, count)) {
        assertThat(sums.remove(1, value)).isEqualTo(areFinite);
      }

      List<Double> left = values.subList(areFinite ? count : 0, values.size());
      assertThat((Object) sums.get(1)).as("seed %d: %s", seed, values).isEqualTo(exactSum(left));
      assertThat(sums.negativeZeros(1)).isEqualTo(Collections.frequency(left, -0.0));
    }
  }

  @Test
  void hugeSumsOverflowNeitherMantissasNorDigits() {
    for (double start : new double[] {2e15 + 1, -Math.PI * 1e15, Math.E * 1e200}) {
      List<Double> values = List.of(start, 1e-15, Math.PI * 1e-40, Math.PI * 1e-80);
      DoubleSums sums = inParts(values, random);

      for (int doubling = 0; doubling < 45; doubling++) {
        sums.merge(sent(sums), 1, 1);
      }

      assertThat(sums.get(1)).isEqualTo(Math.scalb(exactSum(values), 45));
    }
  }

  @Test
  void digitsCarry() {
    var sum = new FixedPointSum();
    sum.add(-Math.PI);
    BigInteger once = sum.units();

    for (int doubling = 0; doubling < 100; doubling++) {
      var copy = new FixedPointSum();
      copy.add(sum);
      sum.add(copy);
    }

    assertThat(sum.units()).isEqualTo(once.shiftLeft(100));
  }

  /** Values of up to three kinds; some cancel others, which lays the last digits bare. */
  private static List<Double> values(Random random) {
    int[] kinds = random.ints(3, 0, KINDS).limit(1 + random.nextInt(3)).toArray();
    var values = new ArrayList<Double>();
    boolean cancels = random.nextBoolean();
    for (int left = random.nextInt(random.nextInt(50) == 0 ? 2_500 : 40); left > 0; left--) {
      double value = value(kinds[random.nextInt(kinds.length)], random);
      values.add(value);
      if (cancels && random.nextInt(8) > 0) {
        values.add(-value);
      }
    }
    return values;
  }

  private static double value(int kind, Random random) {
    return switch (kind) {
      case 0 -> random.nextInt(100_000) / 100.0;
      case 1 -> random.nextDouble() * 100;
      case 2 -> Math.scalb(random.nextGaussian(), random.nextInt(-70, 70));
      case 3 -> Math.scalb(random.nextDouble(-1, 1), random.nextInt(-1080, 1024));
      case 4 ->
          BigDecimal.valueOf(random.nextLong() >> random.nextInt(10, 64), random.nextInt(18))
              .doubleValue();
      case 5 -> Double.MAX_VALUE * random.nextDouble(-1, 1);
      case 9 -> Math.scalb(1 + random.nextDouble(), random.nextInt(2) * 30);
      case 6 -> Math.scalb(1.0, random.nextInt(-3, 3) * 53);
      case 7 -> Double.MIN_VALUE * random.nextInt(-9, 9);
      case 8 -> random.nextBoolean() ? -0.0 : random.nextInt(2);
      default -> random.nextInt(20) > 0 ? Double.MAX_VALUE : random.nextInt(-1, 2) / 0.0;
    };
  }

  private static double exactSum(List<Double> values) {
    double special =
        values.stream().filter(each -> !Double.isFinite(each)).reduce(0.0, Double::sum);
    return special != 0
        ? special
        : values.stream()
            .map(DoubleSumsTest::meaning)
            .reduce(BigDecimal.ZERO, BigDecimal::add)
            .doubleValue();
  }

  /** The decimal that a value prints as if that is short, else its binary value. */
  private static BigDecimal meaning(double value) {
    BigDecimal printed = BigDecimal.valueOf(value).stripTrailingZeros();
    double powerAbove = Math.scalb(2.0, Math.getExponent(value));
    boolean isShort = printed.scale() <= 15 && powerAbove * Math.pow(10, printed.scale()) <= 0x1p51;
    return isShort && Math.abs(value) < 0x1p51 ? printed : new BigDecimal(value);
  }

  /** Sums values into group 1: one by one, as a run, or as two parts of which one may travel. */
  private static DoubleSums inParts(List<Double> values, Random random) {
    var sums = new DoubleSums(false);
    sums.grow(2);
    switch (random.nextInt(4)) {
      case 0 -> values.forEach(value -> sums.add(1, value));
      case 1 -> sums.addAll(1, array(values), null, values.size());
      default -> {
        int cut = random.nextInt(values.size() + 1);
        values.subList(0, cut / 2).forEach(value -> sums.add(1, value));
        DoubleSums part = inParts(values.subList(cut / 2, cut), random);
        sums.merge(random.nextBoolean() ? part : sent(part), 1, 1);
        int[] rest = IntStream.range(cut, values.size()).toArray();
        sums.addAll(1, array(values), rest, rest.length);
      }
    }
    return sums;
  }

  private static DoubleSums sent(DoubleSums sums) {
    var sink = new ByteSink(64);
    sums.transfer(new StateWriter(new PortableWriter(sink, BUILTINS, UnaryOperator.identity()), 2));
    var received = new DoubleSums(false);
    received.grow(2);
    received.transfer(
        new StateReader(new PortableReader(ByteBuffer.wrap(sink.toByteArray()), BUILTINS), 2));
    return received;
  }

  private static double[] array(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).toArray();
  }
}

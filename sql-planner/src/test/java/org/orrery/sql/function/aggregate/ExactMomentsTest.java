package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.TypedCalls.assertRefused;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.DoubleVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.StateReader;
import org.orrery.sql.exec.fragment.StateWriter;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.aggregate.RegressionAccumulator.Result;

/** Variances and regressions are the same, whatever the order and the split of their rows. */
class ExactMomentsTest {

  private static final FunctionRegistry BUILTINS = BuiltinFunctions.with(List.of());

  private record Pair(double y, double x) {}

  @Test
  void anyOrderAndAnySplitGiveTheSameDigits() {
    Draws.repeat(
        400,
        draws -> {
          DoubleSupplier y = values(draws);
          DoubleSupplier x = values(draws);
          List<Pair> pairs = draws.list(1, 30, () -> new Pair(y.getAsDouble(), x.getAsDouble()));
          var count = new BigDecimal(pairs.size());
          BigDecimal sumY = BigDecimal.ZERO;
          BigDecimal sumX = BigDecimal.ZERO;
          BigDecimal products = BigDecimal.ZERO;
          for (Pair pair : pairs) {
            sumY = sumY.add(new BigDecimal(pair.y()));
            sumX = sumX.add(new BigDecimal(pair.x()));
            products = products.add(new BigDecimal(pair.y()).multiply(new BigDecimal(pair.x())));
          }
          double dividend = products.multiply(count).subtract(sumY.multiply(sumX)).doubleValue();

          assertThat(inParts(Result.SXY, pairs, draws)).isEqualTo(dividend / pairs.size());
          Result any = draws.oneOf(Result.values());
          assertThat(inParts(any, pairs, draws)).isEqualTo(inParts(any, pairs, draws));
        });
  }

  /** Small whole numbers, whose means are whole too, leave PostgreSQL's steps nothing to round. */
  @Test
  void resultsAreThoseOfTheSteps() {
    List<List<Pair>> samples =
        List.of(
            List.of(),
            List.of(new Pair(1, 2)),
            List.of(new Pair(1, 2), new Pair(7, 4)),
            List.of(new Pair(1, 2), new Pair(1, 4)),
            List.of(new Pair(1, 2), new Pair(7, 2)),
            List.of(new Pair(1, Double.NaN)),
            List.of(new Pair(Double.POSITIVE_INFINITY, 2), new Pair(7, 4)),
            List.of(new Pair(1, 2), new Pair(7, Double.NEGATIVE_INFINITY)));
    for (Result result : Result.values()) {
      for (List<Pair> pairs : samples) {
        assertThat(result(result, filled(new ExactMomentsAccumulator(result), pairs)))
            .as("%s of %s", result, pairs)
            .isEqualTo(result(result, filled(new RegressionAccumulator(result), pairs)));
      }
    }
  }

  @Test
  void onlyAResultThatIsTooLargeOverflows() {
    var huge = new Pair(0, Double.MAX_VALUE);
    Accumulator equal = filled(new ExactMomentsAccumulator(Result.SXX), List.of(huge, huge));
    Accumulator apart =
        filled(new ExactMomentsAccumulator(Result.SXX), List.of(huge, new Pair(0, 0)));

    assertThat(result(Result.SXX, equal)).isEqualTo(0.0);
    assertRefused("22003", () -> String.valueOf(result(Result.SXX, apart)));
  }

  @Test
  void binsAreEmptiedBeforeTheyOverflow() {
    for (double value : new double[] {Math.PI, -Math.E * 1e295, Math.PI * 1e-310}) {
      var sums = new BinnedSums();
      sums.grow(2);
      var values = new double[Batch.ROWS_MAX];
      Arrays.fill(values, value);
      for (int batch = 0; batch < 256; batch++) {
        assertThat(sums.addAll(null, 1, values, values.length)).isTrue();
        assertThat(sums.addAll(new int[values.length], 0, values, values.length)).isTrue();
      }

      BigDecimal all = new BigDecimal(value).multiply(new BigDecimal(256 * values.length));
      assertThat(sums.settled().exact(0)).isEqualByComparingTo(all);
      assertThat(sums.settled().exact(1)).isEqualByComparingTo(all);
    }
  }

  private static DoubleSupplier values(Draws draws) {
    double base = Math.scalb(draws.fraction(), draws.between(-40, 40));
    return switch (draws.between(0, 5)) {
      case 0 -> () -> draws.between(-9999, 9999) / 100.0;
      case 1 -> () -> draws.between(0, 1 << 28);
      case 2 -> () -> base;
      case 3 -> () -> base + draws.between(0, 9) * Math.ulp(base);
      case 4 -> () -> base * draws.fraction();
      default -> () -> Math.scalb(draws.fraction() - 0.5, draws.between(-200, 200));
    };
  }

  private static @Nullable Object inParts(Result result, List<Pair> pairs, Draws draws) {
    Accumulator all = filled(new ExactMomentsAccumulator(result), List.of());
    for (List<Pair> share : draws.runs(draws.shuffled(pairs))) {
      ExactMomentsAccumulator part = filled(new ExactMomentsAccumulator(result), share);
      all.merge(draws.oneIn(2) ? part : sent(result, part), new int[] {0}, new int[] {0});
    }
    return result(result, all);
  }

  private static Accumulator sent(Result result, ExactMomentsAccumulator part) {
    var sink = new ByteSink(64);
    part.transfer(new StateWriter(new PortableWriter(sink, BUILTINS, UnaryOperator.identity()), 1));
    ExactMomentsAccumulator received = filled(new ExactMomentsAccumulator(result), List.of());
    received.transfer(
        new StateReader(new PortableReader(ByteBuffer.wrap(sink.toByteArray()), BUILTINS), 1));
    return received;
  }

  /** Adds pairs in batches of up to eight, each in another way, and one pair whose x is NULL. */
  private static <T extends Accumulator> T filled(T target, List<Pair> pairs) {
    target.ensureGroups(1);
    for (int first = 0; first < pairs.size(); first += 8) {
      int count = Math.min(8, pairs.size() - first);
      var y = new DoubleVector(count + 1);
      var x = new DoubleVector(count + 1);
      for (int row = 0; row < count; row++) {
        y.setDouble(row, pairs.get(first + row).y());
        x.setDouble(row, pairs.get(first + row).x());
      }
      int way = (first / 8 + pairs.size()) % 4;
      if (way < 2) {
        x.setNull(count++);
      }
      if (way % 2 == 0) {
        target.addToGroup(new Vector[] {y, x}, null, count, 0);
      } else {
        target.add(new Vector[] {y, x}, null, count, new int[count]);
      }
    }
    return target;
  }

  private static @Nullable Object result(Result result, Accumulator states) {
    Vector target =
        Vector.allocate(result == Result.COUNT ? PhysicalKind.LONG : PhysicalKind.DOUBLE, 1);
    states.results(0, 1, target);
    return target.get(0);
  }
}

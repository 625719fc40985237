package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.orrery.sql.function.TypedCalls.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Readings at different whole seconds, in the order of time, and their summaries. */
record Series(List<Reading> readings) {
  /** 2020-01-01, in seconds since 1970. */
  static final long START = 1_577_836_800;

  record Reading(long second, double value) {}

  /** From {@code least} to {@code most} readings, whose values are whole numbers up to 20. */
  static Series draw(Draws draws, int least, int most) {
    var readings = new ArrayList<Reading>();
    long second = START;
    for (int pause : draws.list(least, most, () -> draws.between(1, 9))) {
      second += pause;
      readings.add(new Reading(second, draws.between(0, 20)));
    }
    return new Series(readings);
  }

  Reading first() {
    return readings.getFirst();
  }

  Reading last() {
    return readings.getLast();
  }

  double[] values() {
    return readings.stream().mapToDouble(Reading::value).toArray();
  }

  /** The readings from one second on and before another. */
  Series between(long from, long to) {
    return new Series(
        readings.stream().filter(each -> each.second >= from && each.second < to).toList());
  }

  /** An aggregate of the readings: at once, or as the rollup of runs of them. */
  Operand summary(Draws draws, String name, Function<Reading, List<Operand>> arguments) {
    return summary(draws, name, readings.stream().map(arguments).toList());
  }

  /** An aggregate of rows: at once, or as the rollup of runs of them. */
  static Operand summary(Draws draws, String name, List<List<Operand>> rows) {
    if (draws.oneIn(2)) {
      return aggregate(draws, name, rows);
    }
    return aggregate(
        draws,
        "rollup",
        draws.runs(rows).stream().map(run -> List.of(aggregate(draws, name, run))).toList());
  }

  static Operand seconds(long count) {
    return Operand.of("interval", count + " s");
  }

  static void assertNear(Operand actual, double expected) {
    assertThat(actual.asDouble()).isCloseTo(expected, within(1e-7 * (1 + Math.abs(expected))));
  }
}

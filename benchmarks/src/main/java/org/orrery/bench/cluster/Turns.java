package org.orrery.bench.cluster;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * What setups have shown in some rounds, in each of which every setup had one turn. A machine's
 * speed drifts by half within minutes, so only turns of one round are compared with each other.
 *
 * @param <T> the result of a turn
 */
record Turns<T>(List<Map<Setup, T>> rounds) {

  /** Measures one setup while the others idle. */
  @FunctionalInterface
  interface Turn<T> {
    T take(Setup setup) throws SQLException, IOException, InterruptedException;
  }

  /** Runs the rounds. The setup that ends a round begins the next, so none is always first. */
  static <T> Turns<T> take(List<Setup> setups, int count, Turn<T> turn)
      throws SQLException, IOException, InterruptedException {
    var rounds = new ArrayList<Map<Setup, T>>();
    while (rounds.size() < count) {
      var round = new EnumMap<Setup, T>(Setup.class);
      for (Setup setup : rounds.size() % 2 == 0 ? setups : setups.reversed()) {
        round.put(setup, turn.take(setup));
      }
      rounds.add(round);
    }
    return new Turns<>(rounds);
  }

  /** Without the first round, which has warmed the setups up. */
  Turns<T> warm() {
    return new Turns<>(rounds.subList(1, rounds.size()));
  }

  /**
   * Puts each setup's median into a table. Three nodes' figure comes with the median and the range
   * of the rounds' ratios to one node's.
   */
  void put(FigureTable table, String figure, ToDoubleFunction<T> value, String format) {
    for (Setup setup : rounds.getFirst().keySet()) {
      String text = String.format(Locale.ROOT, format, median(values(setup, value)));
      if (setup == Setup.ONE || !rounds.getFirst().containsKey(Setup.ONE)) {
        table.put(setup, figure, "%s", text);
        continue;
      }
      double[] ratios = values(setup, value);
      double[] ofOne = values(Setup.ONE, value);
      for (int round = 0; round < ratios.length; round++) {
        ratios[round] /= ofOne[round];
      }
      var range = DoubleStream.of(ratios).summaryStatistics();
      table.put(
          setup,
          figure,
          "%s (%.2f times; %.2f to %.2f)",
          text,
          median(ratios),
          range.getMin(),
          range.getMax());
    }
  }

  private double[] values(Setup setup, ToDoubleFunction<T> value) {
    return rounds.stream().map(round -> round.get(setup)).mapToDouble(value).toArray();
  }

  private static double median(double[] values) {
    double[] sorted = DoubleStream.of(values).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}

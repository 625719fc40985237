package org.orrery.bench;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.orrery.bench.orders.OrderEntry;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orders}: transactions of many short statements, right after a start and later. */
@Command(
    name = "orders",
    description = "Enters, pays and delivers orders by PL/pgSQL functions, as TPC-C does.")
final class OrdersCommand extends BenchCommand {
  private static final int CLIENTS_AT_START = 32;
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final Duration TURN = Duration.ofSeconds(2);

  @Option(
      names = "--targets",
      split = ",",
      paramLabel = "name",
      defaultValue = "orrery,postgres",
      description = "orrery, orrery@COMMIT or postgres (default: ${DEFAULT-VALUE}).")
  private List<String> targets = List.of();

  @Option(
      names = "--warehouses",
      defaultValue = "4",
      description = "Each has 500,000 rows (default: ${DEFAULT-VALUE}).")
  private int warehouses;

  @Option(
      names = "--periods",
      defaultValue = "12",
      description = "Periods of 5 s after a start (default: ${DEFAULT-VALUE}).")
  private int periods;

  @Option(
      names = "--rounds",
      defaultValue = "5",
      description = "Turns of 2 s of which a figure is the median (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Mixin private HeapOption heap = new HeapOption("4g");

  @Override
  void run(PrintWriter out) throws Exception {
    var entry = new OrderEntry(warehouses, 3_000, 100_000);
    try (Targets opened = Targets.open(targets, heap.size, out)) {
      List<Target> all = opened.all();
      for (Target target : all) {
        entry.load(target);
      }
      for (Target target : all) {
        if (target.restart(Duration.ZERO)) {
          double[] rates = entry.run(target, CLIENTS_AT_START, PERIOD, periods);
          say(out, target.name() + ", each 5 s after a start", rates);
        }
      }
      for (int clients : List.of(1, 8)) {
        say(out, String.join(", ", targets) + "; clients " + clients, medians(entry, all, clients));
      }
      for (Target target : all) {
        entry.check(target);
      }
    }
  }

  private double[] medians(OrderEntry entry, List<Target> all, int clients)
      throws InterruptedException, ExecutionException {
    var rates = new double[all.size()][Math.max(1, rounds)];
    for (int round = 0; round < rates[0].length; round++) {
      for (int i = 0; i < all.size(); i++) {
        // New sessions plan their statements in the first period.
        rates[i][round] = entry.run(all.get(i), clients, TURN, 2)[1];
      }
    }
    return Arrays.stream(rates)
        .mapToDouble(each -> Arrays.stream(each).sorted().toArray()[(each.length - 1) / 2])
        .toArray();
  }

  private static void say(PrintWriter out, String title, double[] rates) {
    out.println(
        Arrays.stream(rates)
            .mapToObj(rate -> String.format(Locale.ROOT, "%.0f", rate))
            .collect(Collectors.joining(" ", title + ", transactions a second: ", "")));
    out.flush();
  }
}

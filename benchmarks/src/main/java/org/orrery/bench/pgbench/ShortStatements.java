package org.orrery.bench.pgbench;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.orrery.bench.target.PostgresTarget;
import org.orrery.bench.target.Target;

/**
 * Rates and median latencies of scripts. A round runs every script, protocol and number of clients
 * briefly, on the targets by turns, so a disturbance spoils one round of a figure and not the
 * figure. Prints Markdown: the medians of the rounds, and the first target's divided by the last's.
 */
public final class ShortStatements {
  private static final List<Integer> CLIENTS = List.of(1, 8);

  /** Rounds that do not count, for a target that compiles its code while it runs. */
  private static final int WARMING_ROUNDS = 3;

  /** Transactions of a client while the rate is unknown, and the fewest of any run. */
  private static final int COUNT_MIN = 50;

  private final int scale;
  private final int rounds;
  private final double seconds;
  private final PrintWriter out;

  /** A line of the table. */
  private record Work(Script script, String mode, int clients) {}

  /** The runs of one line's work on one target. */
  private final class Series {
    private final Pgbench client;
    private final Work work;
    private final List<Pgbench.Result> results = new ArrayList<>();
    private double rate;

    Series(Pgbench client, Work work) {
      this.client = client;
      this.work = work;
    }

    /** Runs as many transactions as the last run's rate makes in the time of a run. */
    Pgbench.Result run() throws IOException {
      long count = Math.max(COUNT_MIN, Math.round(rate * seconds / work.clients));
      Pgbench.Result result = client.run(work.script, work.mode, work.clients, count);
      rate = result.rate();
      return result;
    }

    double median(ToDoubleFunction<Pgbench.Result> figure) {
      return results.stream().mapToDouble(figure).sorted().toArray()[(results.size() - 1) / 2];
    }
  }

  /**
   * A workload.
   *
   * @param scale as {@code pgbench} takes it
   * @param seconds of each run, roughly
   */
  public ShortStatements(int scale, int rounds, double seconds, PrintWriter out) {
    this.scale = scale;
    this.rounds = rounds;
    this.seconds = seconds;
    this.out = out;
  }

  /** Loads, warms up, measures, prints. */
  public void run(List<Target> targets, List<Script> scripts, List<String> modes)
      throws SQLException, IOException {
    List<Work> works = new ArrayList<>();
    for (Script script : scripts) {
      for (String mode : modes) {
        CLIENTS.forEach(clients -> works.add(new Work(script, mode, clients)));
      }
    }
    List<List<Series>> columns = new ArrayList<>();
    for (Target target : targets) {
      columns.add(prepare(target, works));
    }
    for (int round = 0; round < rounds; round++) {
      say("round " + (round + 1) + " of " + rounds);
      for (int line = 0; line < works.size(); line++) {
        // Each target is first as often as the others: a run leaves work behind for the next.
        for (List<Series> column : round % 2 == 0 ? columns : columns.reversed()) {
          Series series = column.get(line);
          series.results.add(series.run());
        }
      }
    }
    print(targets, columns);
  }

  private List<Series> prepare(Target target, List<Work> works) throws SQLException, IOException {
    say(target.name() + ": loading and warming up");
    var client = new Pgbench(target, scale);
    client.load();
    List<Series> column = works.stream().map(work -> new Series(client, work)).toList();
    // The first round finds the rates. PostgreSQL has nothing to compile.
    for (int left = target instanceof PostgresTarget ? 0 : WARMING_ROUNDS; left >= 0; left--) {
      for (Series series : column) {
        var _ = series.run();
      }
    }
    return column;
  }

  private void print(List<Target> targets, List<List<Series>> columns) {
    var head = new StringBuilder("\n| work | protocol | clients |");
    targets.forEach(target -> head.append(" " + target.name() + ", a second | median ms |"));
    say(head + " rate, ratio | latency, ratio |");
    say("|---".repeat(5 + 2 * targets.size()) + "|");
    for (int line = 0; line < columns.getFirst().size(); line++) {
      int index = line;
      say(line(columns.stream().map(column -> column.get(index)).toList()));
    }
  }

  private static String line(List<Series> targets) {
    Series first = targets.getFirst();
    Series last = targets.getLast();
    Work work = first.work;
    var line = new StringBuilder();
    line.append("| %s | %s | %d |".formatted(work.script.title(), work.mode, work.clients));
    ToDoubleFunction<Pgbench.Result> rate = Pgbench.Result::rate;
    ToDoubleFunction<Pgbench.Result> millis = Pgbench.Result::medianMillis;
    for (Series each : targets) {
      line.append(
          String.format(Locale.ROOT, " %,.0f | %.3f |", each.median(rate), each.median(millis)));
    }
    return line
        + String.format(
            Locale.ROOT,
            " %.2f | %.2f |",
            first.median(rate) / last.median(rate),
            first.median(millis) / last.median(millis));
  }

  private void say(String line) {
    out.println(line);
    out.flush();
  }
}

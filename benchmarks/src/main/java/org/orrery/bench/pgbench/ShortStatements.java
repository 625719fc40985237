package org.orrery.bench.pgbench;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.orrery.bench.target.PostgresTarget;
import org.orrery.bench.target.Target;

/**
 * Rates and median latencies of scripts, on the targets by turns. Prints Markdown, a line for each
 * script, protocol and number of clients, with the first target's figures divided by the last's.
 */
public final class ShortStatements {
  private static final List<Integer> CLIENTS = List.of(1, 8);

  private final int scale;
  private final int seconds;
  private final PrintWriter out;

  /**
   * A workload.
   *
   * @param scale as {@code pgbench} takes it
   * @param seconds of each run
   */
  public ShortStatements(int scale, int seconds, PrintWriter out) {
    this.scale = scale;
    this.seconds = seconds;
    this.out = out;
  }

  /** Loads, warms up, measures, prints. */
  public void run(List<Target> targets, List<Script> scripts, List<String> modes)
      throws SQLException, IOException {
    List<Pgbench> clients = new ArrayList<>();
    var head = new StringBuilder("| work | protocol | clients |");
    for (Target target : targets) {
      say(target.name() + ": loading");
      var client = new Pgbench(target, scale);
      client.load();
      // PostgreSQL has nothing to compile.
      if (!(target instanceof PostgresTarget)) {
        say(target.name() + ": warming up");
        warmUp(client, scripts, modes);
      }
      clients.add(client);
      head.append(" ").append(target.name()).append(", a second | median ms |");
    }
    say("");
    say(head + " rate, ratio | latency, ratio |");
    say("|---".repeat(5 + 2 * targets.size()) + "|");
    for (Script script : scripts) {
      for (String mode : modes) {
        for (int count : CLIENTS) {
          say(measure(clients, script, mode, count));
        }
      }
    }
  }

  private void warmUp(Pgbench client, List<Script> scripts, List<String> modes) throws IOException {
    for (int i = 0; i < modes.size(); i++) {
      // Once with all clients: waiting for each other takes paths of its own.
      int count = i == modes.size() / 2 ? CLIENTS.getLast() : CLIENTS.getFirst();
      for (Script script : scripts) {
        var _ = client.run(script, modes.get(i), count, seconds);
      }
    }
  }

  private String measure(List<Pgbench> clients, Script script, String mode, int count)
      throws IOException {
    var line = new StringBuilder("| %s | %s | %d |".formatted(script.title(), mode, count));
    List<Pgbench.Result> results = new ArrayList<>();
    for (Pgbench client : clients) {
      Pgbench.Result result = client.run(script, mode, count, seconds);
      results.add(result);
      line.append(
          String.format(Locale.ROOT, " %,.0f | %.3f |", result.rate(), result.medianMillis()));
    }
    double rate = results.getFirst().rate() / results.getLast().rate();
    double latency = results.getFirst().medianMillis() / results.getLast().medianMillis();
    return line + String.format(Locale.ROOT, " %.2f | %.2f |", rate, latency);
  }

  private void say(String line) {
    out.println(line);
    out.flush();
  }
}

package org.orrery.bench.pgbench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.PostgresServer;
import org.orrery.bench.report.Timings;
import org.orrery.bench.target.Target;

/** The program {@code pgbench} as the client of one target, which asks for no password. */
final class Pgbench {
  private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+)");
  private static final Pattern FAILED = Pattern.compile("number of failed transactions: [1-9]");

  /** The share of transactions whose latency is logged; logging all would slow the client. */
  private static final String SAMPLED = "0.2";

  /** Where a line of the log has its transaction's microseconds. */
  private static final int LATENCY_FIELD = 2;

  /** What one run came to; {@code medianMillis} is NaN when no transaction was logged. */
  record Result(double rate, double medianMillis) {}

  private final Target target;
  private final int scale;
  private final List<String> connection;

  Pgbench(Target target, int scale) throws SQLException {
    this.target = target;
    this.scale = scale;
    try (Connection open = target.connect()) {
      URI address = URI.create(open.getMetaData().getURL().substring("jdbc:".length()));
      String port = Integer.toString(address.getPort() < 0 ? 5432 : address.getPort());
      String user = open.getMetaData().getUserName();
      this.connection = List.of("-h", address.getHost(), "-p", port, "-U", user, open.getCatalog());
    }
  }

  /** Makes and fills the tables. */
  void load() throws SQLException {
    var _ = call(List.of("-i", "-q"));
    try (Connection open = target.connect();
        Statement statement = open.createStatement()) {
      statement.execute(Script.TABLES);
      statement.execute("CHECKPOINT");
    }
  }

  /**
   * Runs a script.
   *
   * @param mode {@code simple}, {@code extended} or {@code prepared}
   * @param count transactions of each client; {@code pgbench} takes no time below a second
   * @throws CommandFailed when a transaction fails
   */
  Result run(Script script, String mode, int clients, long count) throws IOException {
    Path directory = Files.createTempDirectory("orrery-pgbench");
    try {
      Path logs = Files.createDirectory(directory.resolve("logs"));
      var options = new ArrayList<>(List.of("-n", "-M" + mode, "-c" + clients, "-t" + count));
      options.add("-j" + Math.min(clients, Runtime.getRuntime().availableProcessors()));
      options.addAll(
          List.of("-l", "--sampling-rate=" + SAMPLED, "--log-prefix=" + logs.resolve("log")));
      String text = script.text();
      if (text != null) {
        options.add("-f" + Files.writeString(directory.resolve("script.sql"), text));
      }
      String said = call(options);
      Matcher rate = RATE.matcher(said);
      if (!rate.find() || FAILED.matcher(said).find()) {
        throw new CommandFailed("pgbench on " + target.name() + ": " + said);
      }
      return new Result(Double.parseDouble(rate.group(1)), medianMillis(logs));
    } finally {
      Commands.deleteTree(directory);
    }
  }

  private String call(List<String> options) {
    var command = new ArrayList<String>();
    command.add(PostgresServer.clientProgram("pgbench").toString());
    command.add("-s" + scale);
    command.addAll(options);
    command.addAll(connection);
    return Commands.run(command);
  }

  private static double medianMillis(Path logs) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(logs)) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    long[] nanos =
        lines.stream()
            .mapToLong(line -> 1000 * Long.parseLong(line.split(" ", -1)[LATENCY_FIELD]))
            .toArray();
    return nanos.length == 0 ? Double.NaN : new Timings(nanos).medianMillis();
  }
}

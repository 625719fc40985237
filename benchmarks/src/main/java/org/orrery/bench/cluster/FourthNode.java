package org.orrery.bench.cluster;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.NodeProcesses;

/** Adds a node to three that hold {@link HostMetrics}, while one client writes and one reads. */
final class FourthNode {
  private static final String NAME = "d";
  private static final int NEW_CHUNKS = 24;

  /** How long the node gets to take its share of the old chunks. */
  private static final Duration BALANCE_MAX = Duration.ofSeconds(30);

  private static final Duration LOOK = Duration.ofMillis(100);

  private final NodeProcesses nodes;
  private final String leader;
  private final FigureTable table;

  FourthNode(NodeProcesses nodes, String leader, FigureTable table) {
    this.nodes = nodes;
    this.leader = leader;
    this.table = table;
  }

  void add() throws SQLException, InterruptedException {
    var ledger = new RowLedger();
    Clients.execute(leader, RowLedger.CREATE);
    nodes.startNewcomer(NAME);
    try (var writer = SteadyWriter.start(List.of(leader), ledger)) {
      String sum = "SELECT sum(usage_user + usage_idle) FROM cpu";
      String expected = Clients.text(leader, sum);
      long begin = System.nanoTime();
      Clients.execute(leader, "SELECT orrery.add_nodes('" + nodes.peer(NAME) + "')");
      table.put(Setup.THREE, "fourth node: time until it votes", "%.1f s", secondsSince(begin));
      makeChunks();
      // Three of four nodes keep a chunk.
      int share = count("cpu", "true") * 3 / 4 - 1;
      String keeps = "'" + NAME + "' = ANY (nodes)";
      while (count("cpu", keeps) < share && secondsSince(begin) < BALANCE_MAX.toSeconds()) {
        if (!Clients.text(leader, sum).equals(expected)) {
          throw new CommandFailed("a sum has changed while chunks moved");
        }
        Thread.sleep(LOOK);
      }
      table.put(
          Setup.THREE,
          "fourth node: old chunks that it keeps / reads",
          "%s after %.1f s",
          shares("cpu"),
          secondsSince(begin));
      SteadyWriter.Pause pause = writer.pause();
      table.put(
          Setup.THREE,
          "fourth node: a writer's errors / longest pause",
          "%d / %.0f ms",
          pause.errors(),
          pause.millis());
    }
    RowLedger.Audit audit = ledger.audit(leader);
    if (audit.lost() > 0 || audit.doubled() > 0) {
      throw new CommandFailed("acknowledged rows were lost or doubled");
    }
  }

  private void makeChunks() throws SQLException, InterruptedException {
    Clients.execute(
        leader,
        "CREATE TABLE later (time int NOT NULL)",
        "SELECT create_hypertable('later', 'time', chunk_time_interval => 1)",
        "INSERT INTO later SELECT generate_series(1, " + NEW_CHUNKS + ")");
    // The leader looks at its nodes four times a second.
    Clients.await(
        "the node keeps a new chunk", () -> count("later", "reader = '" + NAME + "'") > 0);
    table.put(Setup.THREE, "fourth node: new chunks that it keeps / reads", "%s", shares("later"));
  }

  private String shares(String hypertable) throws SQLException {
    return "%d / %d of %d"
        .formatted(
            count(hypertable, "'" + NAME + "' = ANY (nodes)"),
            count(hypertable, "reader = '" + NAME + "'"),
            count(hypertable, "true"));
  }

  private int count(String hypertable, String condition) throws SQLException {
    return Integer.parseInt(
        Clients.text(
            leader,
            "SELECT count(*) FROM orrery.chunks WHERE hypertable = '%s'::regclass AND %s"
                .formatted(hypertable, condition)));
  }

  private static double secondsSince(long beginNanos) {
    return (System.nanoTime() - beginNanos) / 1e9;
  }
}

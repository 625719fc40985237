package org.orrery.server.rehearsal;

import java.util.List;
import org.orrery.server.command.NodeLauncher;
import org.orrery.server.command.ServerCommand;
import org.orrery.server.engine.LocalSession;

/**
 * {@code orrery rehearse}: a server that makes a table of its own, loads it, asks it what clients
 * ask and drops it again, before it says that it is ready. The launcher runs it once after a build,
 * so that the JVM notes which classes and methods matter (JEP 514, 515) and later starts begin with
 * that instead of finding it out.
 */
public final class Rehearsal implements ServerCommand.FirstTask {

  /** Short queries need the compiler's last tier most; it takes some hundred rounds. */
  private static final int SHORT_ROUNDS = 300;

  private static final int LONG_ROUNDS = 20;

  /** A log that makes many chunks, to be replayed. */
  private static final List<String> MANY =
      List.of(
          "CREATE TABLE rehearsal.many (time timestamptz NOT NULL, host text, busy float8)",
          "SELECT create_hypertable('rehearsal.many', 'time',"
              + " chunk_time_interval => interval '1 day')",
          "INSERT INTO rehearsal.many SELECT timestamptz '2020-01-01' + i * interval '1 day',"
              + " 'host_' || i % 10, i FROM generate_series(0, 9999) i");

  @Override
  public String run(NodeLauncher.RunningNode node, ServerCommand.Starter starter) {
    try (LocalSession session = node.openSession()) {
      SeriesRehearsal.load(session, () -> true);
      session.execute("SELECT compress_chunk(c) FROM show_chunks('rehearsal.cpu') c");
      try (var client = new RehearsalClient(node.address())) {
        ask(client.isAdmitted() ? client::execute : (sql, _) -> session.execute(sql));
        DriverRehearsal.run(client, SHORT_ROUNDS / 2, client::isAdmitted);
      }
      MANY.forEach(session::execute);
    }
    node.abandon();
    try (LocalSession session = starter.next().openSession()) {
      session.execute("SELECT * FROM rehearsal.many WHERE time = '2020-01-01'");
      session.execute("DROP SCHEMA rehearsal CASCADE");
    }
    ClusterRehearsal.run(starter);
    return "";
  }

  /** Runs a statement, prepared as drivers do or at once as {@code psql} does. */
  interface Statements {
    void execute(String sql, boolean isPrepared);
  }

  private static void ask(Statements statements) {
    ApplicationRehearsal.run(statements, SHORT_ROUNDS, 2 * LONG_ROUNDS);
    RoutineRehearsal.run(statements, LONG_ROUNDS);
    ToolRehearsal.run(statements, LONG_ROUNDS);
    SeriesRehearsal.run(statements, SHORT_ROUNDS, LONG_ROUNDS);
    for (int round = 0; round < LONG_ROUNDS; round++) {
      SeriesRehearsal.refresh(statements);
    }
  }
}

package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Outcome;
import org.orrery.it.random.RandomMigrations;

/**
 * Transactions that alter a table and write to it leave what they leave in PostgreSQL, through
 * savepoints, rollbacks, sealing and {@code kill -9}. {@code -Dorrery.seed} begins other histories,
 * {@code -Dorrery.it.queries} scales their number.
 */
@Timeout(3600)
class RandomMigrationsIT {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int HISTORIES = Integer.getInteger("orrery.it.queries", 400) / 200;
  private static final int TRANSACTIONS = 16;

  @Test
  void tablesHoldWhatThoseOfPostgresHold() throws SQLException {
    Oracle oracle = Oracle.require();
    String database = oracle.createDatabase();
    try (var server = OrreryServer.start("512m");
        Connection theirs = oracle.connect(database)) {
      for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
        try (var history = new History(server, theirs, seed)) {
          history.run();
        }
      }
    } finally {
      oracle.dropDatabase(database);
    }
  }

  private static final class History implements AutoCloseable {
    private final OrreryServer server;
    private final Connection theirs;
    private final long seed;
    private final SplittableRandom random;
    private final RandomMigrations statements;
    private final List<String> before = new ArrayList<>();
    private Connection ours;

    History(OrreryServer server, Connection theirs, long seed) throws SQLException {
      this.server = server;
      this.theirs = theirs;
      this.seed = seed;
      this.random = new SplittableRandom(seed);
      this.statements = new RandomMigrations(seed);
      this.ours = DriverManager.getConnection(server.url());
    }

    void run() throws SQLException {
      both(RandomMigrations.TABLE);
      if (seed % 2 == 0) {
        aside("SELECT create_hypertable('t', by_range('id', 2000), migrate_data => true)");
      }
      int killed = random.nextInt(TRANSACTIONS);
      for (int i = 0; i < TRANSACTIONS; i++) {
        begin();
        if (i == killed) {
          kill();
        } else {
          both(random.nextBoolean() ? "COMMIT" : "ROLLBACK");
        }
        both(RandomMigrations.DIGEST);
        both(statements.next());
        if (random.nextInt(4) == 0) {
          aside(random.nextBoolean() ? "CHECKPOINT" : "VACUUM t");
        }
      }
      both("DROP TABLE t");
    }

    private void begin() throws SQLException {
      both(random.nextInt(4) == 0 ? "BEGIN ISOLATION LEVEL REPEATABLE READ" : "BEGIN");
      both("SAVEPOINT s");
      for (int left = random.nextInt(30); left > 0; left--) {
        switch (random.nextInt(20)) {
          case 0 -> both("SAVEPOINT s");
          case 1 -> both("ROLLBACK TO s");
          case 2 -> aside("CHECKPOINT");
          case 3 -> reshape();
          default -> {
            both("SAVEPOINT step");
            both(both(statements.next()) ? "RELEASE step" : "ROLLBACK TO step; RELEASE step");
          }
        }
      }
    }

    /** Changes a hypertable's chunks within the transaction, where that is possible. */
    private void reshape() throws SQLException {
      String step = statements.ofChunks();
      before.add("-- " + step);
      both("SAVEPOINT step");
      String answer = text(Outcome.of(ours, step));
      assertThat(answer).as(this::description).doesNotContain("error XX", "error 40");
      both(answer.startsWith("error") ? "ROLLBACK TO step; RELEASE step" : "RELEASE step");
    }

    private void kill() throws SQLException {
      before.add("-- kill");
      server.kill();
      ours.close();
      server.start();
      ours = DriverManager.getConnection(server.url());
      both("ROLLBACK");
    }

    /** Runs a statement in another session of ours. */
    private void aside(String sql) throws SQLException {
      before.add("-- " + sql);
      try (Connection other = DriverManager.getConnection(server.url())) {
        assertThat(Outcome.of(other, sql).error()).as(this::description).isNull();
      }
    }

    /** Compares the answers to a statement, and tells whether it has succeeded. */
    private boolean both(String sql) throws SQLException {
      before.add(sql);
      Outcome expected = Outcome.of(theirs, sql);
      assertThat(text(Outcome.of(ours, sql))).as(this::description).isEqualTo(text(expected));
      return expected.error() == null;
    }

    /**
     * A statement may name several things that are missing, and either server may name the first.
     */
    private static String text(Outcome outcome) {
      return outcome.error() == null
          ? outcome.rows() + " " + outcome.updateCount()
          : "error " + String.valueOf(outcome.error().get("state")).replaceAll("^42...", "42");
    }

    private String description() {
      return "-Dorrery.seed=%d%n%s".formatted(seed, String.join(";\n", before));
    }

    @Override
    public void close() throws SQLException {
      ours.close();
    }
  }
}

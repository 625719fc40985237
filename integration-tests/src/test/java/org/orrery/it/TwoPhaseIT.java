package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.GoldenFile;
import org.orrery.it.harness.Outcome;
import org.postgresql.xa.PGXADataSource;

/** Two-phase commit: its answers, XA, and what a {@code kill -9} leaves of it. */
@Timeout(600)
class TwoPhaseIT {

  private static final String TIMEOUT = "canceling statement due to lock timeout";

  private final OrreryServer server =
      OrreryServer.start("512m", "-c", "max_prepared_transactions=8");

  @AfterEach
  void close() {
    server.close();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url());
  }

  private void run(String... statements) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String each : statements) {
        statement.execute(each);
      }
    }
  }

  /** The first column of a query's rows. */
  private List<String> ask(String query) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> answer = new ArrayList<>();
      while (rows.next()) {
        answer.add(rows.getString(1));
      }
      return answer;
    }
  }

  @Test
  void statementsAnswerAsPostgresDoes() throws Exception {
    try (Connection connection = connect()) {
      assertThat(
              GoldenFile.of("twophase/answers.sql")
                  .differences(sql -> Outcome.ofAll(connection, sql)))
          .isEmpty();
    }
  }

  @Test
  void preparedWritesToNewColumnsSurviveKills() throws SQLException {
    for (String table : List.of("kept", "undone")) {
      run(
          "CREATE TABLE %s AS SELECT g AS id, 1 AS a FROM generate_series(1, 5000) g"
              .formatted(table),
          "BEGIN",
          "ALTER TABLE %s DROP a, ADD b int DEFAULT 2".formatted(table),
          "UPDATE %s SET b = 3 WHERE id <= 100".formatted(table),
          "CHECKPOINT",
          "INSERT INTO %s VALUES (0, 7)".formatted(table),
          "PREPARE TRANSACTION '%s'".formatted(table));
    }

    server.kill();
    server.start();
    run(
        "COMMIT PREPARED 'kept'",
        "ROLLBACK PREPARED 'undone'",
        "ALTER TABLE undone ADD b int DEFAULT 4");

    assertThat(ask("SELECT sum(b) FROM kept")).containsExactly("10107");
    assertThat(ask("SELECT sum(a + b) FROM undone")).containsExactly("25000");
  }

  @Test
  void aPreparedBookingIsInTheWayAfterAKill() throws SQLException {
    run(
        "CREATE EXTENSION btree_gist",
        "CREATE TABLE b (room int, during int4range, EXCLUDE USING gist (room WITH =, during WITH"
            + " &&))",
        "BEGIN",
        "INSERT INTO b VALUES (1, '[1,3)')",
        "PREPARE TRANSACTION 'booking'");
    server.kill();
    server.start();
    run("INSERT INTO b VALUES (2, '[1,3)')");
    String overlapping = "INSERT INTO b VALUES (1, '[2,4)')";
    assertThatThrownBy(() -> run("SET lock_timeout = '20ms'", overlapping))
        .hasMessageContaining(TIMEOUT);
    run("COMMIT PREPARED 'booking'");
    assertThatThrownBy(() -> run(overlapping)).hasMessageContaining("exclusion constraint");
  }

  @Test
  void whatIsPreparedSurvivesKills() throws SQLException {
    run(
        "CREATE TABLE parent (id int PRIMARY KEY, v text)",
        "INSERT INTO parent SELECT g, 'p' FROM generate_series(1, 9) AS g",
        "CREATE TABLE child (id int PRIMARY KEY, p int REFERENCES parent)",
        "CREATE TABLE other (a int)",
        "INSERT INTO other VALUES (1)",
        "CREATE TABLE big (id int PRIMARY KEY, t text)",
        "CREATE TABLE h (time timestamptz NOT NULL, v int, UNIQUE (time))",
        "SELECT create_hypertable('h', 'time', chunk_time_interval => interval '1 day')");
    run(
        "BEGIN",
        "INSERT INTO child VALUES (1, 1)",
        "SELECT FROM parent WHERE id = 2 FOR UPDATE",
        "SELECT FROM parent WHERE id = 3 FOR SHARE",
        "UPDATE parent SET v = 'new' WHERE id = 4",
        "SELECT pg_advisory_xact_lock(7)",
        "PREPARE TRANSACTION 'locks'");
    run(
        "BEGIN",
        "INSERT INTO h SELECT timestamptz '2026-01-01' + g * interval '1 hour', g"
            + " FROM generate_series(1, 100) AS g",
        "PREPARE TRANSACTION 'chunks'");
    run(
        "BEGIN",
        "CREATE TABLE made (a int)",
        "INSERT INTO made VALUES (1)",
        "ALTER TABLE other ADD b int DEFAULT 7",
        "PREPARE TRANSACTION 'catalog'");
    run(
        "BEGIN",
        "INSERT INTO big SELECT g, repeat('x', 20) FROM generate_series(1, 100000) AS g",
        "DELETE FROM big WHERE id % 2 = 0",
        "PREPARE TRANSACTION 'big'");
    run("BEGIN", "INSERT INTO big VALUES (-1, 'undone')", "PREPARE TRANSACTION 'undone'");

    checkHeld();
    // Rows and those of others around them go to files; then they have other names.
    run("CHECKPOINT", "INSERT INTO parent SELECT g, 'q' FROM generate_series(10, 99) AS g");
    run("CHECKPOINT");
    for (int kill = 0; kill < 2; kill++) {
      server.kill();
      server.start();
      checkHeld();
    }
    run("ROLLBACK PREPARED 'undone'", "COMMIT PREPARED 'locks'", "COMMIT PREPARED 'chunks'");
    run("COMMIT PREPARED 'catalog'", "COMMIT PREPARED 'big'");
    server.kill();
    server.start();

    assertThat(ask("SELECT gid FROM pg_prepared_xacts")).isEmpty();
    assertThat(ask("SELECT pid FROM pg_locks WHERE pid IS NULL")).isEmpty();
    assertThat(ask("SELECT v FROM parent WHERE id BETWEEN 3 AND 4 ORDER BY id"))
        .containsExactly("p", "new");
    assertThat(ask("SELECT p FROM child")).containsExactly("1");
    assertThat(ask("SELECT count(*) || ' ' || sum(v) FROM h")).containsExactly("100 5050");
    assertThat(ask("SELECT b + made.a FROM other, made")).containsExactly("8");
    assertThat(ask("SELECT count(*) || ' ' || sum(id) FROM big"))
        .containsExactly("50000 2500000000");
    run("UPDATE parent SET id = id + 1000 WHERE id = 2");
  }

  /** Five transactions are prepared, and others wait for what they hold. */
  private void checkHeld() throws SQLException {
    assertThat(ask("SELECT gid FROM pg_prepared_xacts ORDER BY gid"))
        .containsExactly("big", "catalog", "chunks", "locks", "undone");
    assertThat(ask("SELECT (SELECT count(*) FROM h) + (SELECT count(*) FROM big)"))
        .containsExactly("0");
    assertThat(ask("SELECT pg_try_advisory_xact_lock(7)")).containsExactly("f");
    assertThat(ask("SELECT id FROM parent WHERE id IN (1, 5) FOR NO KEY UPDATE")).hasSize(2);
    assertThat(ask("SELECT id FROM parent WHERE id = 3 FOR SHARE")).hasSize(1);
    for (String held :
        List.of(
            "DELETE FROM parent WHERE id = 1",
            "SELECT FROM parent WHERE id = 2 FOR KEY SHARE",
            "UPDATE parent SET v = 'x' WHERE id = 3",
            "UPDATE parent SET v = 'x' WHERE id = 4",
            "INSERT INTO child VALUES (1, 5)",
            "INSERT INTO h VALUES ('2026-01-03 05:00', 1)",
            "INSERT INTO big VALUES (77, 'twin')",
            "INSERT INTO big VALUES (-1, 'twin')",
            "SELECT * FROM other")) {
      assertThatThrownBy(() -> run("SET lock_timeout = '20ms'", held))
          .as(held)
          .hasMessageContaining(TIMEOUT);
    }
  }

  private record Name(int number) implements Xid {
    @Override
    public int getFormatId() {
      return 1;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return new byte[] {1, (byte) number};
    }

    @Override
    public byte[] getBranchQualifier() {
      return new byte[] {2};
    }
  }

  @Test
  void transactionManagersRecoverBranches() throws SQLException, XAException {
    run("CREATE TABLE t (a int PRIMARY KEY)");
    for (int number = 1; number <= 3; number++) {
      XAConnection branch = source().getXAConnection();
      XAResource resource = branch.getXAResource();
      var name = new Name(number);
      resource.start(name, XAResource.TMNOFLAGS);
      try (Statement statement = branch.getConnection().createStatement()) {
        statement.execute("INSERT INTO t VALUES (" + number + ")");
      }
      resource.end(name, XAResource.TMSUCCESS);
      if (number == 3) {
        resource.commit(name, true);
      } else {
        assertThat(resource.prepare(name)).isEqualTo(XAResource.XA_OK);
      }
      branch.close();
    }
    server.kill();
    server.start();

    XAConnection recovery = source().getXAConnection();
    XAResource resource = recovery.getXAResource();
    Xid[] found = resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    assertThat(found).hasSize(2);
    for (Xid each : found) {
      if (each.getGlobalTransactionId()[1] == 1) {
        resource.commit(each, false);
      } else {
        resource.rollback(each);
      }
    }
    recovery.close();

    assertThat(ask("SELECT a FROM t ORDER BY a")).containsExactly("1", "3");
  }

  private PGXADataSource source() {
    var source = new PGXADataSource();
    source.setUrl(server.url());
    return source;
  }
}

package org.orrery.it;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.SmallVolume;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.util.PSQLException;

/**
 * A disk without space left: 53100, reads go on, nothing acknowledged is lost. Needs to mount a
 * small file system.
 */
class FullDiskIT {

  private static final Duration WAIT_MAX = Duration.ofMinutes(2);
  private static final int DISK_MEGABYTES = 1024;
  private static final int FREE_MEGABYTES = 24;
  private static final int ROWS_A_LOAD = 50_000;
  private static final int LOADS_MAX = 200;
  private static final int LOADS_TO_DROP = 6;

  private @Nullable SmallVolume disk;
  private @Nullable OrreryServer server;

  @AfterEach
  void close() throws IOException {
    if (server != null) {
      server.close();
    }
    if (disk != null) {
      disk.close();
    }
  }

  @Test
  void aFullDiskRefusesWritesAndNothingElse() throws IOException, SQLException {
    SmallVolume volume = SmallVolume.mount(DISK_MEGABYTES);
    disk = volume;
    Path mounted = volume.path();
    OrreryServer started = OrreryServer.startIn(mounted.resolve("data"), "512m");
    server = started;
    try (Connection connection = DriverManager.getConnection(started.url());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE loads (time timestamptz NOT NULL, load int, value float8, label text)");
      statement.execute("SELECT create_hypertable('loads', 'time')");
      statement.execute("INSERT INTO loads VALUES ('2020-01-01 00:00:00+00', -1, 0, 'old')");
      statement.execute("CREATE TABLE other AS SELECT g FROM generate_series(1, 1000) g");
      load(connection, 0);
      statement.execute("ALTER TABLE loads SET (timescaledb.compress)");
      statement.execute("CHECKPOINT");
      volume.fill(FREE_MEGABYTES);

      int loads = 1;
      PSQLException refused = null;
      while (refused == null && loads < LOADS_MAX) {
        try {
          load(connection, loads);
          loads++;
        } catch (PSQLException e) {
          refused = e;
        }
      }

      requireNonNull(refused, "never refused");
      assertThat(refused.getSQLState()).as(refused.getMessage()).isEqualTo("53100");
      assertThat(count(statement)).isEqualTo((long) loads * ROWS_A_LOAD + 1);
      int before = loads;
      assertThatThrownBy(() -> load(connection, before))
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53100"));
      assertMaintenanceIsRefused(statement);
      statement.execute("SELECT drop_chunks('loads', older_than => timestamptz '2021-01-01')");
      statement.execute("DROP TABLE other");
      statement.execute("CHECKPOINT");
      assertThat(count(statement)).isEqualTo((long) loads * ROWS_A_LOAD);

      volume.free();
      loadUntilAccepted(connection, before);
      assertThat(count(statement)).isEqualTo((loads + 1L) * ROWS_A_LOAD);
      started.kill();
      started.start();
    }
    try (Connection connection = DriverManager.getConnection(started.url());
        Statement statement = connection.createStatement()) {
      long rows = count(statement);
      assertThat(rows).isPositive();
      assertThat(rows % ROWS_A_LOAD).isZero();
      load(connection, LOADS_MAX);
      assertThat(count(statement)).isEqualTo(rows + ROWS_A_LOAD);
    }
  }

  /** What needs room for new files must leave the last of it to the log and the manifests. */
  private static void assertMaintenanceIsRefused(Statement statement) {
    for (String sql :
        List.of(
            "CREATE INDEX ON loads (value)",
            "SELECT compress_chunk(show_chunks('loads'))",
            "DO $$ DECLARE c regclass := max(s::oid) FROM show_chunks('loads') AS s;"
                + " BEGIN CALL split_chunk(c); END $$")) {
      assertThatThrownBy(() -> statement.execute(sql), sql)
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).as(sql).isEqualTo("53100"));
    }
  }

  @Test
  @Lengthy
  void tablesCanBeDroppedFromADiskThatOthersHaveFilledToTheLastByte()
      throws IOException, SQLException {
    SmallVolume volume = SmallVolume.mount(DISK_MEGABYTES);
    disk = volume;
    Path mounted = volume.path();
    OrreryServer started = OrreryServer.startIn(mounted.resolve("data"), "512m");
    server = started;
    try (Connection connection = DriverManager.getConnection(started.url());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE loads (time timestamptz NOT NULL, load int, value float8, label text)");
      statement.execute("SELECT create_hypertable('loads', 'time')");
      for (int load = 0; load < LOADS_TO_DROP; load++) {
        load(connection, load);
      }
      statement.execute("CHECKPOINT");
      Path reserve = mounted.resolve("data").resolve("reserve");
      awaitThat(() -> Files.exists(reserve), "a reserve");
      long bytes = Commands.bytesBelow(mounted.resolve("data").resolve("segments"));

      volume.fill(0);
      awaitThat(() -> !Files.exists(reserve), "the reserve is given up");
      assertThatThrownBy(() -> load(connection, LOADS_TO_DROP))
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53100"));
      assertThat(count(statement)).isEqualTo((long) LOADS_TO_DROP * ROWS_A_LOAD);
      statement.execute("DELETE FROM loads WHERE load = 0");
      // A block that writes also reserves numbers of transactions.
      statement.execute("BEGIN; DELETE FROM loads WHERE load = 1; COMMIT");
      statement.execute("TRUNCATE loads");
      awaitThat(
          () -> Commands.bytesBelow(mounted.resolve("data").resolve("segments")) < bytes / 2,
          "the files are removed");

      volume.free();
      loadUntilAccepted(connection, LOADS_TO_DROP);
      awaitThat(() -> Files.exists(reserve), "a reserve again");
      assertThat(count(statement)).isEqualTo(ROWS_A_LOAD);
    }
  }

  @Test
  void aRollbackGivesItsRoomBackToADiskThatIsFullToTheLastByte() throws IOException, SQLException {
    SmallVolume volume = SmallVolume.mount(DISK_MEGABYTES);
    disk = volume;
    Path data = volume.path().resolve("data");
    OrreryServer started = OrreryServer.startIn(data, "512m");
    server = started;
    try (Connection connection = DriverManager.getConnection(started.url());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE loads (time timestamptz, load int, value float8, label text)");
      connection.setAutoCommit(false);
      load(connection, 0);
      statement.execute("CHECKPOINT");
      awaitThat(() -> Files.exists(data.resolve("reserve")), "a reserve");
      long bytes = Commands.bytesBelow(data.resolve("segments"));
      volume.fill(0);
      awaitThat(() -> !Files.exists(data.resolve("reserve")), "the reserve is given up");

      connection.rollback();

      awaitThat(
          () -> Commands.bytesBelow(data.resolve("segments")) < bytes / 2, "the files are removed");
    }
  }

  private static void awaitThat(Callable<Boolean> condition, String what) {
    await(what).atMost(WAIT_MAX).until(condition);
  }

  /** Writing resumes by itself, soon after there is space again. */
  private static void loadUntilAccepted(Connection connection, int load) throws SQLException {
    await("accepted")
        .atMost(WAIT_MAX)
        .until(
            () -> {
              try {
                load(connection, load);
                return true;
              } catch (PSQLException e) {
                assertThat(e.getSQLState()).isEqualTo("53100");
                return false;
              }
            });
  }

  private static long count(Statement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery("SELECT count(*) FROM loads")) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }

  /** Rows that do not compress well. */
  private static void load(Connection connection, int load) throws SQLException {
    CopyIn copy =
        connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY loads FROM STDIN");
    var lines = new StringBuilder();
    for (int i = 0; i < ROWS_A_LOAD; i++) {
      double noise = Math.sin(load * 7919.0 + i) * 1e6;
      lines.append("2026-01-01 00:00:").append(10 + i % 50).append('\t').append(load).append('\t');
      lines.append(noise).append('\t').append(Double.toHexString(noise * 3)).append('\n');
    }
    byte[] bytes = lines.toString().getBytes(US_ASCII);
    copy.writeToCopy(bytes, 0, bytes.length);
    copy.endCopy();
  }
}

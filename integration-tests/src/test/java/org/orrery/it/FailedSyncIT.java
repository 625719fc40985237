package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.NativeLibrary;

/**
 * A disk that fails to sync once: nobody knows what it has, so the server recovers from its files,
 * by itself, on the same port, and nothing acknowledged is lost. Needs a C compiler and Linux.
 */
class FailedSyncIT {

  private static final int FAILURES = 3;
  private static final int COMMITS_BETWEEN = 20;
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(60);

  @TempDir private Path directory = Path.of("");

  /** Commits one row after the other, each noted once acknowledged, until the server goes. */
  private static void commit(OrreryServer server, AtomicInteger last) {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      while (true) {
        int next = last.get() + 1;
        statement.executeUpdate("INSERT INTO commits VALUES (" + next + ")");
        last.set(next);
      }
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as(e.getMessage()).matches("08...|57P..|58030");
    }
  }

  private static int greatest(OrreryServer server) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT max(n), count(*), count(DISTINCT n) FROM commits")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getInt(2)).isEqualTo(rows.getInt(1)).isEqualTo(rows.getInt(3));
      return rows.getInt(1);
    }
  }

  private static int greatestOnceRecovered(OrreryServer server) throws SQLException {
    long deadline = System.nanoTime() + RECOVERY_MAX.toNanos();
    while (true) {
      try {
        return greatest(server);
      } catch (SQLException e) {
        if (System.nanoTime() - deadline >= 0) {
          throw e;
        }
      }
    }
  }

  @Test
  void aServerWhoseDiskFailsToSyncRecoversByItself() throws Exception {
    Path failure = directory.resolve("fail");
    Map<String, String> environment =
        Map.of(
            "LD_PRELOAD",
            NativeLibrary.compile("failing_sync", directory).toString(),
            "FAILING_SYNC",
            failure.toString());
    try (OrreryServer server = OrreryServer.startIn(environment, "512m")) {
      try (Connection connection = DriverManager.getConnection(server.url());
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE commits (n int)");
      }
      var last = new AtomicInteger();
      for (int i = 1; i <= FAILURES; i++) {
        int enough = last.get() + COMMITS_BETWEEN;
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> commit(server, last));
        await().atMost(RECOVERY_MAX).until(() -> last.get() >= enough || writer.isDone());
        Files.createFile(failure);
        writer.join();

        assertThat(failure).doesNotExist();
        int there = greatestOnceRecovered(server);
        assertThat(there).isBetween(last.get(), last.get() + 1);
        last.set(there);
      }
      assertThat(server.isAlive()).as(server.lastLog()).isTrue();
    }
  }
}

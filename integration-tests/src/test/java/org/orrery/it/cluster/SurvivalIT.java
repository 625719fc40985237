package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.OrreryCluster;

/** Three nodes lose nothing, whichever of them is killed, frozen, emptied or damaged. */
@Timeout(7200)
class SurvivalIT {

  /** Each fault once; more often if the other tests kill more often. */
  private static final int ROUNDS = Math.max(1, Integer.getInteger("orrery.it.kills", 2) / 5);

  @Test
  void acknowledgedRowsSurviveEveryFaultOfOneNode() throws SQLException {
    try (OrreryCluster cluster = OrreryCluster.start("512m");
        var clients = new Workloads(cluster, NAMES)) {
      for (int round = 0; round < ROUNDS; round++) {
        clients.awaitProgress();
        OrreryCluster.eventually("histories that other nodes read", clients::hasSharedRead);
        killLeader(cluster, clients);
        freezeLeader(cluster, clients);
        emptyLeader(cluster, clients);
        killAll(cluster, clients);
      }

      for (String node : NAMES) {
        clients.verify(node);
        assertThat(cluster.log(node).lines())
            .noneMatch(line -> line.contains("cluster.node_failed") || line.contains("XX00"));
      }
      for (String node : NAMES) {
        assertThat(cluster.node(node).stop()).isZero();
        String data = cluster.node(node).data().toString();
        assertThat(OrreryServer.runCommand("check", "-D", data)).contains("sound");
      }
    }
  }

  private static void killLeader(OrreryCluster cluster, Workloads clients) {
    OrreryServer leader = cluster.node(cluster.leader());
    leader.kill();
    clients.awaitProgress();
    leader.start();
    cluster.awaitWhole();
  }

  private static void freezeLeader(OrreryCluster cluster, Workloads clients) throws SQLException {
    String frozen = cluster.leader();
    var job = new CaughtJob(cluster, cluster.others(frozen).getFirst());
    cluster.node(frozen).freeze();
    int loggedBefore = cluster.log(frozen).length();
    clients.awaitProgress();
    cluster.node(frozen).thaw();
    cluster.awaitWhole();
    assertThat(cluster.log(frozen).substring(loggedBefore))
        .contains("cluster.resigned", "cluster.stood_still")
        .doesNotContain("job.unrecorded");
    job.assertGoesOn("10 seconds");
  }

  private static void emptyLeader(OrreryCluster cluster, Workloads clients) {
    OrreryServer leader = cluster.node(cluster.leader());
    leader.wipe();
    clients.awaitProgress();
    leader.start();
    cluster.awaitWhole();
  }

  private static void killAll(OrreryCluster cluster, Workloads clients) {
    NAMES.forEach(name -> cluster.node(name).kill());
    cluster.startAll(name -> cluster.node(name).start());
    clients.awaitProgress();
  }

  @Test
  @Lengthy
  void migrationsAreWholeOrGoneUnderTheNextLeader() throws SQLException {
    try (OrreryCluster cluster = OrreryCluster.start("512m");
        Connection session = cluster.connect(cluster.leader());
        Statement statement = session.createStatement()) {
      String leader = cluster.leader();
      String other = cluster.others(leader).getFirst();
      migrate(statement, "kept");
      statement.execute("COMMIT");
      migrate(statement, "undone");

      cluster.node(leader).kill();

      assertThat(cluster.answer(other, "SELECT sum(b) FROM kept")).containsExactly("10107");
      var _ = cluster.ask(other, "ALTER TABLE undone ADD b text DEFAULT 'four'");
      assertThat(cluster.ask(other, "SELECT sum(a + length(b)) FROM undone"))
          .containsExactly("25000");
    }
  }

  /** Leaves a transaction open that has altered a new hypertable and written to it in place. */
  private static void migrate(Statement statement, String table) throws SQLException {
    for (String sql :
        List.of(
            "CREATE TABLE %s AS SELECT g AS id, 1 AS a FROM generate_series(1, 5000) g",
            "SELECT create_hypertable('%s', by_range('id', 2000), migrate_data => true)",
            "BEGIN",
            "ALTER TABLE %s DROP a, ADD b int DEFAULT 2",
            "UPDATE %s SET b = 3 WHERE id <= 100",
            "CHECKPOINT",
            "INSERT INTO %s VALUES (-1, 7)")) {
      statement.execute(sql.formatted(table));
    }
  }

  @Test
  @Lengthy
  void damageIsRepairedAndOneNodeAloneServesNobody() throws SQLException, IOException {
    try (OrreryCluster cluster = OrreryCluster.start("512m")) {
      String sum = "SELECT sum(n) || ' ' || sum(length(text)) FROM kept";
      var _ =
          cluster.ask(
              "b",
              "CREATE TABLE kept AS SELECT n, md5(n::text) AS text FROM generate_series(1, 50000)"
                  + " n");
      var _ = cluster.ask("b", "CHECKPOINT");
      String applied = "SELECT count(DISTINCT applied_index) FROM orrery.cluster";
      OrreryCluster.eventually("equal files", () -> cluster.ask("b", applied).contains("1"));
      String leader = cluster.leader();
      String damaged = cluster.others(leader).getFirst();

      damage(largest(cluster.node(leader).data().resolve("segments")));

      assertThat(cluster.ask("b", sum)).containsExactly("1250025000 1600000");
      assertThat(cluster.log(leader)).contains("cluster.file_restored");
      assertThat(cluster.ask("b", "SELECT 1 FROM pg_stat_quarantined_segments")).isEmpty();

      cluster.node(damaged).kill();
      for (Path file : files(cluster.node(damaged).data().resolve("cluster/journal"))) {
        overwrite(file, 9);
      }
      cluster.node(damaged).start();
      OrreryCluster.eventually("a copy", () -> cluster.log(damaged).contains("journal_given_up"));
      cluster.awaitWhole();

      cluster.others(damaged).forEach(name -> cluster.node(name).kill());
      assertThatThrownBy(() -> cluster.ask(damaged, "SELECT 1"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57P03"))
          .hasMessageContaining("the cluster has no leader");

      Path data = cluster.node(damaged).data();
      cluster.node(damaged).kill();
      assertThat(OrreryServer.runCommand("recover", "--alone", "-D", data.toString()))
          .contains("has left its cluster");
      cluster.start(damaged, data, Map.of(), List.of());
      assertThat(cluster.ask(damaged, sum)).containsExactly("1250025000 1600000");
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static Path largest(Path directory) throws IOException {
    Path largest = null;
    for (Path file : files(directory)) {
      if (file.toString().endsWith(".oseg")
          && (largest == null || Files.size(file) > Files.size(largest))) {
        largest = file;
      }
    }
    return Objects.requireNonNull(largest);
  }

  private static void damage(Path segment) throws IOException {
    overwrite(segment, Files.size(segment) / 2);
  }

  private static void overwrite(Path path, long offset) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(offset);
      file.writeBytes("damaged");
    }
  }
}

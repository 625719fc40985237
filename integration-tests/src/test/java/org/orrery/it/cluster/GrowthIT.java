package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.cluster.LocalNode;
import org.orrery.it.harness.OrreryCluster;

/** The life of a cluster as an operator sees it: one server becomes three, and nodes change. */
@Timeout(1800)
@Lengthy
class GrowthIT {

  private static void assertRefused(OrreryCluster cluster, String sql, String state, String text) {
    assertThatThrownBy(() -> cluster.ask(cluster.names().getFirst(), sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state))
        .hasMessageContaining(text);
  }

  @Test
  void oneServerBecomesThreeAndIsReplacedWhileClientsWork() throws Exception {
    try (var cluster = new OrreryCluster("512m")) {
      cluster.start("a", cluster.home().resolve("a"), Map.of(), List.of());
      try (var clients = new Workloads(cluster, List.of("a"))) {
        grow(cluster);
        clients.awaitProgress();
        showItself(cluster);
        handOver(cluster);
        clients.awaitProgress();
        clients.verify("c");
        replaceFirst(cluster);
        clients.verify("d");
      }
      refuseMisfits(cluster);
      startRemoved(cluster);
    }
  }

  private static void grow(OrreryCluster cluster) throws SQLException {
    assertRefused(cluster, "SELECT orrery.add_nodes('b')", "22023", "name=host:port");
    assertRefused(cluster, cluster.addition("b"), "55000", "at least 3");
    joinMarkingFirst(cluster, "b");
    // On a busy machine the error may name b as well.
    assertRefused(cluster, cluster.addition("b", "c"), "08001", cluster.peer("c"));
    joinMarkingFirst(cluster, "c");

    try (Connection connection = cluster.connect("a");
        Statement open = connection.createStatement()) {
      open.execute("BEGIN; CREATE TABLE across AS SELECT 1 AS n");
      cluster.add("a", "b", "c");
      open.execute("COMMIT");
    }

    assertThat(cluster.ask("c", "SELECT node || ' ' || role FROM orrery.cluster ORDER BY 1"))
        .containsExactly("a leader", "b follower", "c follower");
    assertThat(cluster.ask("b", "TABLE across")).containsExactly("1");
  }

  /** No statement can clear such a mark, and it must not keep node a from being removed. */
  private static void joinMarkingFirst(OrreryCluster cluster, String name) {
    Map<String, String> mark = Map.of("ORRERY_ORRERY_UNAVAILABLE_NODES", "a");
    cluster.start(name, cluster.home().resolve(name), mark, cluster.options(name, NAMES));
  }

  private static void showItself(OrreryCluster cluster) throws Exception {
    assertThat(cluster.ask("b", "SELECT application_name FROM pg_stat_replication ORDER BY 1"))
        .containsExactly("b", "c");
    assertThat(cluster.ask("b", "SELECT inet_server_port()"))
        .containsExactly(String.valueOf(cluster.node("b").port()));
    // On a busy machine a lease can lapse for a moment.
    OrreryCluster.eventually(
        "a healthy leader", () -> cluster.get("a", "/health/leader").statusCode() == 200);
    assertThat(cluster.get("b", "/health/leader").statusCode()).isEqualTo(503);
    OrreryCluster.eventually(
        "a ready follower", () -> cluster.get("b", "/health/ready").statusCode() == 200);
    assertThat(cluster.get("a", "/metrics").body()).contains("orrery_cluster_");
  }

  /**
   * What was set on one leader counts on the next. A job that has run does not run again, and one
   * that was running does.
   */
  private static void handOver(OrreryCluster cluster) throws SQLException {
    var _ = cluster.ask("b", "ALTER SYSTEM SET work_mem = '7MB'");
    var _ =
        cluster.ask(
            "b",
            """
            CREATE TABLE runs (job int);
            CREATE PROCEDURE note(job int, config jsonb) LANGUAGE sql
            AS 'INSERT INTO runs VALUES (job)';
            SELECT add_job('note', '1 day')
            """);
    String succeeded = "SELECT 1 FROM timescaledb_information.job_stats WHERE total_successes = 1";
    OrreryCluster.eventually("the job", () -> !cluster.ask("c", succeeded).isEmpty());
    var job = new CaughtJob(cluster, "b");
    assertRefused(cluster, "SELECT orrery.remove_node('a')", "55000", "leads");
    assertRefused(cluster, "SELECT orrery.remove_node('b')", "55000", "at least 3");
    assertRefused(cluster, "SELECT orrery.drain('z')", "42704", "does not exist");

    assertThat(cluster.ask("b", "SELECT orrery.drain('a')")).containsExactly("t");

    OrreryCluster.eventually("another leader", () -> !cluster.leader().equals("a"));
    assertThat(cluster.answer("a", "SHOW work_mem")).containsExactly("7MB");
    assertThat(cluster.ask("a", "TABLE runs")).hasSize(1);
    job.assertGoesOn("0 seconds");
    OrreryCluster.eventually(
        "a heap without the former engine", () -> !cluster.node("a").hasLive(LocalNode.class));
    assertThat(cluster.node(cluster.leader()).hasLive(LocalNode.class)).isTrue();
  }

  private static void replaceFirst(OrreryCluster cluster) throws SQLException {
    cluster.join("d", List.of("b", "c", "d"));

    cluster.add("b", "d");
    cluster.add("b", "d");
    assertThat(String.join("", cluster.names().stream().map(cluster::log).toList()))
        .containsOnlyOnce("cluster.nodes_added");
    // On a machine that stalls, an election may have given the lead back.
    var _ = cluster.ask("d", "SELECT orrery.drain('a')");
    var _ = cluster.ask("d", "SELECT orrery.remove_node('a')");

    OrreryCluster.eventually("the end of a", () -> !cluster.node("a").isAlive());
    assertThat(cluster.node("a").stop()).isZero();
    cluster.forget("a");
    // A leader that is stopped hands over, and starts again with the list that it had.
    String leader = cluster.leader();
    assertThat(cluster.node(leader).stop()).isZero();
    assertThat(cluster.log(leader)).contains("cluster.hands_over").doesNotContain(" ERROR ");
    cluster.node(leader).start();
    cluster.awaitWhole();
  }

  private static void refuseMisfits(OrreryCluster cluster) {
    Path first = cluster.home().resolve("a");
    Path empty = cluster.home().resolve("empty");
    assertNoStart(cluster, first, List.of("--node", "e"), "belongs to node a=");
    assertNoStart(cluster, empty, cluster.options("e", List.of("b", "e")), "at least 3 nodes");
    String swapped =
        "%s,b=127.0.0.1:%d,c=127.0.0.1:%d"
            .formatted(cluster.peer("e"), cluster.port("c"), cluster.port("b"));
    assertNoStart(cluster, empty, List.of("--node", "e", "--peers", swapped), "but that node is");
    assertThat(empty.resolve("cluster")).doesNotExist();
  }

  /** Whether a start is refused depends on answers in time; the node ends in any case. */
  private static void startRemoved(OrreryCluster cluster) {
    List<String> members = cluster.names();
    members.forEach(name -> cluster.node(name).freeze());
    try {
      cluster.start("a", cluster.home().resolve("a"), Map.of(), List.of());
    } finally {
      members.forEach(name -> cluster.node(name).thaw());
    }

    OrreryCluster.eventually("the end of a", () -> !cluster.node("a").isAlive());
    assertThat(cluster.log("a")).contains("cluster.removed").doesNotContain("cluster.follows");
  }

  private static void assertNoStart(
      OrreryCluster cluster, Path data, List<String> options, String message) {
    assertThatThrownBy(() -> cluster.start("e", data, Map.of(), options))
        .hasMessageContaining(message);
  }
}

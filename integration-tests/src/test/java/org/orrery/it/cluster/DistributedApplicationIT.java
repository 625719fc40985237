package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.DumpPrograms;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.RowSet;

/**
 * An application that was written for TimescaleDB's multi-node version sets its cluster up, adds a
 * node, moves a chunk and loses its leader, all under load. Its answers are those of a model, and a
 * dump keeps where its chunks may be.
 */
@Timeout(1800)
@Lengthy
class DistributedApplicationIT {
  private static final String SCHEMA =
      """
      SELECT add_data_node(name, host => 'localhost') FROM unnest('{a,b,c}'::name[]) AS name;
      CREATE ROLE analyst;
      CALL distributed_exec($$ CREATE ROLE analyst $$);
      CREATE TABLE devices AS SELECT id, 'site ' || id % 3 AS site FROM generate_series(0, 19) AS id;
      CREATE TABLE conditions (time timestamptz NOT NULL, device int NOT NULL, batch int, value int);
      SELECT create_distributed_hypertable('conditions', 'time', 'device',
        chunk_time_interval => interval '1 day', replication_factor => 2, data_nodes => '{a,b,c}');
      CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS
        SELECT time_bucket('1 day', time) AS day, device, sum(value) AS total FROM conditions GROUP BY 1, 2 WITH NO DATA;
      GRANT SELECT ON conditions, devices, daily TO analyst
      """;
  private static final String REFRESH = "CALL refresh_continuous_aggregate('daily', NULL, NULL)";
  private static final String RULE =
      "SELECT format('%s %s', replication_factor, data_nodes) FROM"
          + " timescaledb_information.hypertables";
  private static final String BLOCKED =
      "SELECT node_name FROM _timescaledb_catalog.hypertable_data_node WHERE block_chunks";

  @Test
  void anApplicationOfTheMultiNodeVersionRunsThroughGrowthAndFailover() throws SQLException {
    try (OrreryCluster cluster = OrreryCluster.start("512m")) {
      var _ = cluster.ask("b", SCHEMA);
      assertThat(cluster.ask("b", RULE)).containsExactly("3 {a,b,c}");
      List<String> sums;
      try (var sensors = new Sensors(cluster)) {
        sensors.awaitProgress();
        var _ = cluster.ask("c", REFRESH);
        addNode(cluster);
        sensors.awaitProgress();
        String moved = moveChunk(cluster);
        var _ =
            cluster.ask("b", "SELECT timescaledb_experimental.block_new_chunks('c', 'conditions')");

        OrreryServer leader = cluster.node(cluster.leader());
        leader.kill();
        sensors.awaitProgress();
        leader.start();
        cluster.awaitWhole();

        assertThat(cluster.ask("d", RULE)).containsExactly("3 {a,b,c,d}");
        assertThat(cluster.ask("d", keepers(moved))).containsExactly("{b,c,d}");
        sums = sensors.finish();
      }
      assertAnswers(cluster, sums);
      assertDumpKeepsTheRule(cluster);
    }
  }

  private static void addNode(OrreryCluster cluster) throws SQLException {
    cluster.join("d", List.of("b", "c", "d"));
    var _ =
        cluster.ask(
            "b",
            "SELECT add_data_node('d', host => '127.0.0.1', port => " + cluster.port("d") + ")");
    assertThat(
            cluster.ask("d", "SELECT node_name FROM timescaledb_information.data_nodes ORDER BY 1"))
        .containsExactly("a", "b", "c", "d");
    assertThat(cluster.ask("d", RULE)).containsExactly("3 {a,b,c}");
    var _ = cluster.ask("d", "SELECT attach_data_node('d', 'conditions', repartition => false)");
  }

  /**
   * Puts a chunk on the first three nodes, out of the balancer's reach, and moves it from a to d.
   */
  private static String moveChunk(OrreryCluster cluster) throws SQLException {
    var _ = cluster.ask("b", "CHECKPOINT");
    String chunk = cluster.ask("b", "SELECT show_chunks('conditions')").getFirst();
    var _ = cluster.ask("b", "SELECT orrery.move_chunk('" + chunk + "', '{a,b,c}')");
    var _ = cluster.ask("b", "CALL timescaledb_experimental.move_chunk('" + chunk + "', 'a', 'd')");
    assertThat(cluster.ask("c", keepers(chunk))).containsExactly("{b,c,d}");
    return chunk;
  }

  private static String keepers(String chunk) {
    return "SELECT array_agg(node ORDER BY node) FROM timescaledb_information.chunks,"
        + " unnest(data_nodes) AS node WHERE chunk_schema || '.' || chunk_name = '"
        + chunk
        + "'";
  }

  private static void assertAnswers(OrreryCluster cluster, List<String> sums) throws SQLException {
    String raw =
        """
        SELECT sum(value) FROM conditions JOIN devices ON id = device WHERE site LIKE 'site%'
        GROUP BY time_bucket('1 day', time), id ORDER BY time_bucket('1 day', time), id
        """;
    for (String node : cluster.names()) {
      assertThat(cluster.ask(node, raw)).isEqualTo(sums);
    }
    var _ = cluster.ask("d", REFRESH);
    assertThat(cluster.ask("a", "SELECT total FROM daily ORDER BY day, device")).isEqualTo(sums);
    assertThat(
            cluster.ask(
                "a",
                "SELECT DISTINCT num_replicas >= 3 FROM"
                    + " timescaledb_experimental.chunk_replication_status"))
        .containsExactly("t");
  }

  private static void assertDumpKeepsTheRule(OrreryCluster cluster) throws SQLException {
    DumpPrograms.require();
    OrreryServer node = cluster.node("b");
    Path dump =
        DumpPrograms.dump(
            node.port(),
            "postgres",
            cluster.home().resolve("dump.sql"),
            "--exclude-table-data=_timescaledb_internal.*");
    var _ = cluster.ask("b", "CREATE DATABASE restored");
    var _ = DumpPrograms.load(node.port(), "restored", dump);
    try (Connection connection = DriverManager.getConnection(node.url("restored"))) {
      assertThat(RowSet.of(connection, RULE).rows()).containsExactly(List.of("3 {a,b,c,d}"));
      assertThat(RowSet.of(connection, BLOCKED).rows()).containsExactly(List.of("c"));
    }
  }
}

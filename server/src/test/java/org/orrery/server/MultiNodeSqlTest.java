package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;

/** What TimescaleDB's multi-node functions ask of a cluster of five nodes, and show of it. */
class MultiNodeSqlTest {
  private static final String SHOWN =
      "SELECT replication_factor, data_nodes FROM timescaledb_information.hypertables";
  private static final String CHUNK = "'_timescaledb_internal._dist_hyper_1_1_chunk'";

  private final List<String> members = new ArrayList<>(List.of("a", "b", "c", "d", "e"));
  private final Map<Long, List<String>> placed = new HashMap<>();
  private final List<String> added = new ArrayList<>();
  private Path directory;
  private TestEngine engine;

  @BeforeEach
  void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    engine = new TestEngine(directory, new FiveNodes());
    succeed("CREATE TABLE m (time timestamptz NOT NULL, device int)");
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private void succeed(String sql) {
    assertThat(engine.run(sql)).noneMatch(line -> line.matches("[0-9A-Z]{5} .*"));
  }

  private void assertFails(String sql, String state) {
    assertThat(engine.run(sql).getLast()).as(sql).startsWith(state + " ");
  }

  private void create(String arguments) {
    succeed("SELECT create_distributed_hypertable('m', 'time', 'device', " + arguments + ")");
    succeed("INSERT INTO m VALUES ('2024-01-01', 1)");
  }

  private @Nullable Rule rule() {
    SharedCatalog catalog = engine.sql().catalog();
    return catalog.current().relation(SystemSchemas.PUBLIC, "m") instanceof TableEntry table
        ? catalog.placementRule(table.storageId())
        : null;
  }

  private List<String> partitions() {
    return engine.run("SELECT max(num_partitions) FROM timescaledb_information.dimensions");
  }

  @Test
  void onlyHypertablesHaveARuleAndEveryHypertableIsSpread() {
    assertThat(rule()).isNull();

    succeed("SELECT create_hypertable('m', 'time')");

    assertThat(rule()).isEqualTo(Rule.DEFAULT);
    assertThat(engine.run(SHOWN + " WHERE is_distributed")).containsExactly("3|{a,b,c,d,e}");
  }

  @Test
  void tooFewCopiesAndNodesAreRaisedToThreeWithTheLeaderFirst() {
    create("replication_factor => 1, data_nodes => '{e,d}'");

    assertThat(engine.run(SHOWN)).containsExactly("3|{c,d,e}");
    assertThat(rule()).isEqualTo(new Rule(3, Set.of("c", "d", "e"), Set.of()));
  }

  @Test
  void aRuleCountsFromItsCommitOnAndOutlastsRestartAndTruncate() throws IOException {
    create("data_nodes => '{a,b,c}'");
    String change =
        """
        SELECT attach_data_node('d', 'm'), attach_data_node('e', 'm');
        SELECT set_replication_factor('m', 4), timescaledb_experimental.block_new_chunks('a');
        """;

    succeed("BEGIN; " + change + "ROLLBACK");
    assertThat(rule()).isEqualTo(new Rule(3, Set.of("a", "b", "c"), Set.of()));

    succeed(change + "TRUNCATE m");
    engine.close();
    engine = new TestEngine(directory, new FiveNodes());
    assertThat(rule()).isEqualTo(new Rule(4, Set.copyOf(members), Set.of("a")));
    assertThat(partitions()).containsExactly("5");

    succeed("DROP TABLE m");
    assertThat(engine.sql().catalog().current().all(DistributionEntry.class)).isEmpty();
  }

  @Test
  void nodesAreNotTakenAwayBelowTheFactor() {
    create("replication_factor => 4");

    succeed("SELECT detach_data_node('e')");
    assertFails("SELECT detach_data_node('e', 'm')", "42704");
    succeed("SELECT detach_data_node('e', 'm', if_attached => true)");
    assertFails("SELECT attach_data_node('d', 'm')", "42710");
    assertFails("SELECT set_replication_factor('m', 5)", "TS170");
    assertFails("SELECT detach_data_node('d', 'm')", "TS170");
    assertFails("SELECT delete_data_node('d')", "TS170");
    assertFails("SELECT timescaledb_experimental.block_new_chunks('d', 'm', true)", "TS170");
    succeed("SELECT detach_data_node('d', 'm', force => true, repartition => false)");
    assertFails("SELECT detach_data_node('c', 'm', force => true)", "TS170");

    assertThat(engine.run(SHOWN)).containsExactly("3|{a,b,c}");
    assertThat(partitions()).containsExactly("4");
    assertThat(members).hasSize(5);
  }

  @Test
  void otherNodesStandInForADeletedOne() {
    create("data_nodes => '{a,b,c}'");

    succeed("SELECT delete_data_node('b')");

    assertThat(members).containsExactly("a", "c", "d", "e");
    assertThat(rule()).isEqualTo(new Rule(3, Set.of("a", "c"), Set.of()));
    assertThat(engine.run(SHOWN)).containsExactly("3|{a,c,d,e}");
  }

  @Test
  void chunksAreMovedAndCopiedBetweenAttachedNodes() {
    create("data_nodes => '{a,b,c,d}'");
    String move = "CALL timescaledb_experimental.move_chunk(" + CHUNK + ", ";
    String where = "SELECT nodes, reader FROM orrery.chunks";

    assertFails(move + "'d', 'a')", "22023");
    assertFails(move + "'a', 'b')", "22023");
    assertFails(move + "'a', 'e')", "42704");
    assertFails("SELECT orrery.move_chunk(" + CHUNK + ", '{a,b,b}')", "TS170");
    assertFails("SELECT orrery.move_chunk('m', '{a,b,c}')", "TS003");
    assertThat(placed).isEmpty();

    succeed(move + "'a', 'd')");
    assertThat(engine.run(where)).containsExactly("{d,b,c}|d");
    succeed(move.replace("move", "copy") + "'b', 'a')");
    assertThat(engine.run(where)).containsExactly("{d,b,c,a}|d");
    succeed("SELECT orrery.move_chunk(" + CHUNK + ", '{c,a,d}')");
    assertThat(engine.run(where)).containsExactly("{c,a,d}|c");
  }

  @Test
  void onlyASpareCopyIsDropped() {
    create("data_nodes => '{a,b,c,d}'");
    String drop = "SELECT _timescaledb_functions.chunk_drop_replica(" + CHUNK + ", ";

    assertFails(drop + "'a')", "TS170");
    assertFails(drop + "'d')", "22023");
    assertFails(drop + "'x')", "42704");
    assertFails(drop + "NULL)", "22023");
    assertFails("BEGIN READ ONLY; " + drop + "'a')", "25006");
    succeed("ROLLBACK");
    assertThat(placed).isEmpty();

    succeed("CALL timescaledb_experimental.copy_chunk(" + CHUNK + ", 'a', 'd')");
    succeed(drop + "'a')");
    assertThat(engine.run("SELECT nodes, reader FROM orrery.chunks")).containsExactly("{b,c,d}|b");
  }

  @Test
  void aSilentNodeIsNotHealthy() {
    assertThat(
            engine.run(
                "SELECT h::text FROM _timescaledb_functions.health() h WHERE node_name > 'c'"))
        .containsExactly("(d,t,f,)", "(e,f,,\"the node does not answer\")");
  }

  @Test
  void viewsAndSizesCountAChunkForEachOfItsKeepers() {
    create("data_nodes => '{a,b,c,d}'");
    succeed("ALTER TABLE m SET (timescaledb.compress); SELECT compress_chunk(" + CHUNK + ")");

    assertThat(engine.run("SELECT node, chunks, bytes > 0 FROM orrery.cluster WHERE node > 'b'"))
        .containsExactly("c|1|t", "d|0|f", "e|0|f");
    assertThat(engine.run("SELECT node_name, total_bytes > 0 FROM hypertable_detailed_size('m')"))
        .containsExactly("a|t", "b|t", "c|t", "d|f");
    assertThat(
            engine.run(
                "SELECT hypertable_size('m') / max(total_bytes) FROM chunks_detailed_size('m')"))
        .containsExactly("3");
    assertThat(engine.run("SELECT node_name FROM hypertable_compression_stats('m')"))
        .containsExactly("a", "b", "c");
    assertThat(
            engine.run(
                "SELECT num_replicas, replica_nodes, non_replica_nodes FROM"
                    + " timescaledb_experimental.chunk_replication_status"))
        .containsExactly("3|{a,b,c}|{d}");
  }

  @Test
  void membersAreAddedOnceAndKeepTheirAddresses() {
    succeed("SELECT add_data_node('f', 'host-f'), add_data_node('g', '::1', port => 9)");
    succeed("SELECT add_data_node('a', 'host-a', port => 5432)");
    succeed("SELECT add_data_node('a', 'other', if_not_exists => true)");
    assertFails("SELECT add_data_node('a', 'other')", "TS120");
    assertFails("SELECT add_data_node('h=x:1,i', 'other')", "22023");
    assertFails("SELECT alter_data_node('a', port => 1)", "0A000");
    assertFails("SELECT alter_data_node('e', available => true)", "55000");
    succeed("SELECT alter_data_node('e', host => 'host-e', port => 7432)");

    assertThat(added).containsExactly("f=host-f:7432", "g=[::1]:9");
    assertThat(
            engine.run(
                "SELECT options FROM timescaledb_information.data_nodes WHERE node_name = 'e'"))
        .containsExactly("{host=host-e,port=7432,dbname=postgres,available=false}");
  }

  @Test
  void aSilentNodeDoesNotAnswerAPing() {
    assertThat(
            engine.run(
                "SELECT node_name, _timescaledb_functions.ping_data_node(node_name, '1 s')"
                    + " FROM timescaledb_information.data_nodes WHERE node_name > 'c'"))
        .containsExactly("d|t", "e|f");
  }

  @Test
  void aStatementForSomeNodesMayOnlyAdd() {
    succeed("CALL distributed_exec('CREATE ROLE r', '{a}')");
    assertFails("CALL distributed_exec('DROP ROLE r', '{a}')", "0A000");
    succeed("CALL distributed_exec('DROP ROLE r', '{a,b,d,e}')");
    assertFails("SET ROLE r", "22023");
  }

  /** Node c leads, node e does not answer, and chunks begin on a, b and c. */
  private final class FiveNodes implements ClusterAccess, ChunkPlacement {
    @Override
    public List<NodeStatus> nodes() {
      return members.stream()
          .map(
              name ->
                  new NodeStatus(
                      name,
                      "host-" + name + ":7432",
                      name.equals("c") ? NodeStatus.Role.LEADER : NodeStatus.Role.FOLLOWER,
                      name.equals("e") ? NodeStatus.State.UNREACHABLE : NodeStatus.State.STREAMING,
                      NodeStatus.Progress.UNKNOWN,
                      -1,
                      -1,
                      ""))
          .toList();
    }

    @Override
    public ChunkPlacement placement() {
      return this;
    }

    @Override
    public List<String> keepers(long chunkId) {
      return placed.getOrDefault(chunkId, List.of("a", "b", "c"));
    }

    @Override
    public void keepOn(long chunkId, List<String> keepers, Runnable checkCancel) {
      placed.put(chunkId, keepers);
    }

    @Override
    public void addNodes(List<String> peers, Runnable checkCancel) {
      added.addAll(peers);
    }

    @Override
    public void removeNode(String name, Runnable checkCancel) {
      members.remove(name);
    }

    @Override
    public boolean drain(String name) {
      return false;
    }
  }
}

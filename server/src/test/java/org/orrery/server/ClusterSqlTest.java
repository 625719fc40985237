package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.sql.node.job.JobScheduler;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.Progress;
import org.orrery.storage.api.cluster.NodeStatus.Role;
import org.orrery.storage.api.cluster.NodeStatus.State;

/** What SQL shows of a cluster and asks of it. */
class ClusterSqlTest {

  private static final List<NodeStatus> NODES =
      List.of(
          new NodeStatus(
              "a",
              "10.0.0.1:7432",
              Role.LEADER,
              State.STREAMING,
              new Progress(2, 9, 9, 9, 0, 0),
              5,
              8,
              "1.0"),
          new NodeStatus(
              "b",
              "[::1]:7433",
              Role.FOLLOWER,
              State.CATCHUP,
              new Progress(2, (1L << 32) + 26, 8, 7, 640, 1500),
              4,
              8,
              "1.1"),
          new NodeStatus(
              "c", "host-c:7432", Role.LEARNER, State.COPYING, Progress.UNKNOWN, -1, -1, ""));

  private final List<String> changes = new ArrayList<>();
  private final CountDownLatch drainAsked = new CountDownLatch(1);
  private TestEngine engine;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    engine = new TestEngine(directory, new RecordingCluster());
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void theViewHasARowForEachNodeAndNullForWhatIsNotKnown() {
    assertThat(engine.run("SELECT * FROM orrery.cluster ORDER BY cluster.node"))
        .containsExactly(
            "a|10.0.0.1:7432|leader|t|streaming|2|9|9|0|00:00:00|5|8|1.0|0|0",
            "b|[::1]:7433|follower|f|catchup|2|8|7|640|00:00:00.0015|4|8|1.1|0|0",
            "c|host-c:7432|learner|f|copying|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|0|0");
  }

  @Test
  void replicationShowsAllNodesButTheLeader() {
    assertThat(
            engine.run(
                """
                SELECT application_name, client_addr, client_hostname, client_port, state,
                  sent_lsn, flush_lsn, replay_lsn, sync_state, reply_time <= clock_timestamp()
                FROM pg_stat_replication ORDER BY 1\
                """))
        .containsExactly(
            "b|::1|NULL|7433|catchup|1/1A|0/8|0/7|quorum|t",
            "c|NULL|host-c|7432|backup|NULL|NULL|NULL|async|NULL");
  }

  @Test
  void addressesAndFiguresAreForMonitoringRoles() {
    engine.run("CREATE ROLE plain; CREATE ROLE watcher IN ROLE pg_monitor");
    String query =
        """
        SELECT node, role, address, lag_bytes, r.state, client_addr
        FROM orrery.cluster JOIN pg_stat_replication AS r ON application_name = node
        WHERE node = 'b'\
        """;

    assertThat(engine.run("SET ROLE plain; " + query))
        .containsExactly("b|follower|NULL|NULL|NULL|NULL");
    assertThat(engine.run("SET ROLE watcher; " + query))
        .containsExactly("b|follower|[::1]:7433|640|catchup|::1");
  }

  @Test
  void functionsPassTheirArgumentsOn() {
    List<String> answers =
        engine.run(
            """
            SELECT orrery.add_nodes('d=h:1', 'e=h:2');
            SELECT orrery.add_nodes(VARIADIC ARRAY['f=h:3']);
            SELECT orrery.remove_node('c');
            SELECT drain FROM orrery.drain('a');
            SELECT orrery.drain(node) FROM orrery.cluster WHERE node = 'b'\
            """);

    assertThat(answers).containsExactly("", "", "", "t", "f");
    assertThat(changes)
        .containsExactly("add [d=h:1, e=h:2]", "add [f=h:3]", "remove c", "drain a", "drain b");
  }

  @Test
  void refusedCallsChangeNothing() {
    engine.run("CREATE ROLE plain");

    assertThat(engine.run("SET ROLE plain; SELECT orrery.drain('a')"))
        .containsExactly("42501 must be superuser to call orrery.drain()");
    assertThat(engine.run("BEGIN READ ONLY; SELECT orrery.remove_node('c')"))
        .containsExactly("25006 cannot execute orrery.remove_node() in a read-only transaction");
    assertThat(engine.run("SELECT orrery.add_nodes('d=h:1', NULL)"))
        .containsExactly("22004 a peer must not be null");
    assertThat(engine.run("SELECT orrery.add_nodes(VARIADIC '{}')"))
        .containsExactly("22023 no peer is named");
    assertThat(engine.run("SELECT orrery.drain(1)"))
        .containsExactly("42883 function orrery.drain(integer) does not exist");
    assertThat(engine.run("SELECT orrery.drain(NULL)")).containsExactly("NULL");
    engine.run("EXPLAIN SELECT orrery.drain('a')");
    assertThat(changes).isEmpty();
  }

  @Test
  void aChangeThatWaitsCanBeCancelled() {
    assertThat(engine.run("SET statement_timeout = 200; SELECT orrery.remove_node('slow')"))
        .containsExactly("57014 canceling statement due to statement timeout");
  }

  @Test
  void usersMayHaveASchemaOfTheSameName() {
    assertThat(engine.run("SELECT nspname FROM pg_namespace WHERE nspname ~ 'orrery'")).isEmpty();

    assertThat(
            engine.run(
                """
                CREATE SCHEMA orrery; CREATE TABLE orrery.planet AS SELECT 'Mars' AS name;
                SELECT name, (SELECT count(*) FROM orrery.cluster), orrery.drain('a')
                FROM orrery.planet\
                """))
        .containsExactly("Mars|3|t");
    assertThat(engine.run("DROP SCHEMA orrery CASCADE; SELECT count(*) FROM orrery.cluster"))
        .containsExactly("3");
  }

  @Test
  void shortNamesAreObjectIdentifiersUnlessUsersHaveTheSchema() {
    String lookUps =
        """
        SELECT to_regclass('orrery.chunks'), to_regproc('orrery.drain'),
          to_regprocedure('orrery.drain(text)'), to_regclass('orrery.drain'),
          to_regclass('orrery.planet')\
        """;
    String found = "SELECT concat_ws(' ', a, b, c, d, e) FROM (" + lookUps + ") t (a, b, c, d, e)";

    assertThat(engine.run(found))
        .containsExactly("pg_orrery_chunks pg_orrery_drain pg_orrery_drain(text)");
    assertThat(engine.run("SELECT has_table_privilege('orrery.cluster', 'SELECT')"))
        .containsExactly("t");
    assertThat(engine.run("CREATE SCHEMA orrery; " + found)).containsExactly("");
  }

  @Test
  void usersObjectsComeFirstAndLeaveViewsAsTheyWere() {
    engine.run(
        "CREATE VIEW v AS SELECT node, orrery.drain(node) FROM orrery.cluster WHERE is_leader");
    engine.run(
        """
        CREATE SCHEMA orrery; CREATE TABLE orrery.cluster AS SELECT 'Pleiades' AS name;
        CREATE FUNCTION orrery.drain(text) RETURNS text RETURN 'own'\
        """);

    assertThat(engine.run("SELECT *, orrery.drain('a') FROM orrery.cluster"))
        .containsExactly("Pleiades|own");
    assertThat(engine.run("SELECT node, drain FROM v")).containsExactly("a|t");
    String definition = engine.run("SELECT pg_get_viewdef('v')").getFirst();
    assertThat(engine.run(definition)).as(definition).containsExactly("a|t");
  }

  /** A run that is repeated at once would drain one leader after the other. */
  @ParameterizedTest
  @CsvSource({"a, false", "b, true"})
  void aJobThatItsOwnDrainCutsOffHasFailed(String drained, boolean isDueAtOnce)
      throws InterruptedException {
    assertThat(
            engine.run(
                """
                CREATE PROCEDURE away(job int, config jsonb) LANGUAGE sql
                AS $$ SELECT orrery.drain('%s'); SELECT pg_sleep(1000) $$;
                SELECT add_job('away', '1 day')
                """
                    .formatted(drained)))
        .containsExactly("1000");

    try (var jobs = (JobScheduler) engine.sql().jobs()) {
      jobs.start(engine.sql());
      drainAsked.await();
    }

    assertThat(
            engine.run(
                """
                SELECT last_run_status, next_start <= now()
                FROM timescaledb_information.job_stats WHERE job_id = 1000
                """))
        .containsExactly(isDueAtOnce ? "Failed|t" : "Failed|f");
  }

  private final class RecordingCluster implements ClusterAccess {
    @Override
    public List<NodeStatus> nodes() {
      return NODES;
    }

    @Override
    public void addNodes(List<String> peers, Runnable checkCancel) {
      changes.add("add " + peers);
    }

    @Override
    public void removeNode(String name, Runnable checkCancel) {
      while (name.equals("slow")) {
        checkCancel.run();
        Thread.onSpinWait();
      }
      changes.add("remove " + name);
    }

    @Override
    public boolean drain(String name) {
      changes.add("drain " + name);
      drainAsked.countDown();
      return name.equals("a");
    }
  }
}

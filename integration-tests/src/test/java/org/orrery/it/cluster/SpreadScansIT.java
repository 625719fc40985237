package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.tier.Lengthy;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.PortionQueries;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.SqlFile;
import org.orrery.storage.mvcc.SerialGraph;

/**
 * Scans that several nodes read answer as those that the leader reads alone, whatever the nodes do.
 */
@Timeout(900)
class SpreadScansIT {
  private static final int ALONE = -1;
  private static final int AT_ONCE = 0;

  /** Some way into the first segment. */
  private static final int MIDWAY = 40;

  private static final String SUMS =
      "SELECT device, count(*), sum(value) FROM readings GROUP BY 1 ORDER BY 1";

  private static final String STEPS =
      "SELECT k, t, v - lag(v) OVER (PARTITION BY k ORDER BY t) AS v FROM numbered";

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int QUERIES = Integer.getInteger("orrery.it.queries", 400) / 10;

  private static final OrreryCluster CLUSTER = new OrreryCluster("512m");

  @BeforeAll
  static void load() throws SQLException {
    // With more processors the leader begins all chunks or portions of these small tables at once.
    Map<String, String> processors = Map.of("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=2");
    CLUSTER.startAll(
        name ->
            CLUSTER.start(
                name,
                CLUSTER.home().resolve(name),
                processors,
                CLUSTER.options(name, OrreryCluster.NAMES)));
    for (SqlFile.Question statement : SqlFile.read("cluster/spread_tables.sql")) {
      var _ = CLUSTER.ask("a", statement.sql());
    }
    for (String statement : PortionQueries.statements()) {
      var _ = CLUSTER.ask("a", statement);
    }
  }

  @AfterAll
  static void end() {
    CLUSTER.close();
  }

  private static Connection connect() throws SQLException {
    Connection session = CLUSTER.connect(CLUSTER.leader());
    execute(session, "SET TimeZone = 'America/St_Johns'");
    return session;
  }

  private static Connection connectForPortions() throws SQLException {
    CLUSTER.awaitWhole();
    Connection session = connect();
    execute(session, PortionQueries.SMALL_PORTIONS);
    return session;
  }

  private static void execute(Connection session, String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  private static Outcome answer(Connection session, int blocksMin, String query)
      throws SQLException {
    execute(session, "SET orrery.min_remote_scan_blocks = " + blocksMin);
    return Outcome.of(session, query);
  }

  private static void assertSameAnswers(Connection session, String query) throws SQLException {
    Outcome alone = answer(session, ALONE, query);
    assertThat(answer(session, AT_ONCE, query)).as(query).isEqualTo(alone);
    assertThat(answer(session, MIDWAY, query)).as(query).isEqualTo(alone);
  }

  /** The lines of EXPLAIN ANALYZE that tell of nodes. */
  private static List<String> nodeLines(Connection session, String query) throws SQLException {
    return nodeLines(session, AT_ONCE, query);
  }

  private static List<String> nodeLines(Connection session, int blocksMin, String query)
      throws SQLException {
    return explain(session, blocksMin, query).stream()
        .filter(line -> line.startsWith("Node: ") || line.startsWith("Read by Leader: "))
        .toList();
  }

  private static List<String> explain(Connection session, int blocksMin, String query)
      throws SQLException {
    execute(session, "SET orrery.min_remote_scan_blocks = " + blocksMin);
    return RowSet.of(session, "EXPLAIN (ANALYZE, BUFFERS) " + query).rows().stream()
        .map(row -> String.valueOf(row.getFirst()).strip())
        .toList();
  }

  /** A node whose code is cold may be late; then the leader reads in its place. */
  private static void awaitHelp(Connection session, String query) {
    awaitHelp(session, query, 2);
  }

  /** A node that has been slow may get none of a few portions. */
  private static void awaitHelpWithPortions(Connection session, String query) {
    awaitHelp(session, query, 1);
  }

  private static void awaitHelp(Connection session, String query, int followersMin) {
    eventually(
        followersMin + " of the followers answer " + query,
        () -> {
          List<String> lines = nodeLines(session, query);
          assertThat(lines)
              .as(query)
              .noneMatch(
                  line -> line.contains("Read by Leader") && !line.endsWith("no answer in time"));
          return lines.stream()
                  .filter(line -> line.contains("Bytes Sent"))
                  .map(line -> line.split(" ", -1)[1])
                  .distinct()
                  .count()
              >= followersMin;
        });
  }

  @Test
  void othersReadTheirShare() throws SQLException {
    assertShared(place -> place % 3 == 0);
  }

  @Test
  @Lengthy
  void othersReadTheirShareOfTheRemainingQueries() throws SQLException {
    assertShared(place -> place % 3 != 0);
  }

  private static void assertShared(IntPredicate isChosen) throws SQLException {
    CLUSTER.awaitWhole();
    List<SqlFile.Question> queries = SqlFile.read("cluster/spread_queries.sql");
    try (Connection session = connect()) {
      for (int place : IntStream.range(0, queries.size()).filter(isChosen).toArray()) {
        awaitHelp(session, queries.get(place).sql());
        assertSameAnswers(session, queries.get(place).sql());
      }
    }
  }

  /** The scan has about 600 blocks, so counting them would leave nothing to share. */
  @Test
  void scanIsSharedOnceItsSizeCanBePredicted() throws SQLException {
    CLUSTER.awaitWhole();
    try (Connection session = connect()) {
      eventually(
          "both followers answer",
          () ->
              nodeLines(session, 550, SUMS).stream()
                      .filter(line -> line.contains("Bytes Sent"))
                      .count()
                  == 2);
      assertThat(nodeLines(session, 5_000, SUMS)).isEmpty();
    }
  }

  @Test
  void othersTakeTheirShareOfAScanThatIsReadAhead() throws SQLException {
    CLUSTER.awaitWhole();
    String query =
        "SELECT id, md5(name) FROM readings WHERE md5(md5(name || id)) LIKE '00%' ORDER BY id + 0";
    try (Connection session = connect()) {
      Outcome alone = answer(session, ALONE, query);
      for (int blocksMin : new int[] {AT_ONCE, MIDWAY, 200}) {
        assertThat(answer(session, blocksMin, query)).isEqualTo(alone);
      }
      eventually(
          "nodes help", () -> nodeLines(session, 200, query).toString().contains("Bytes Sent"));
    }
  }

  @Test
  void explainAccountsForAllRows() throws SQLException {
    CLUSTER.awaitWhole();
    try (Connection session = connect()) {
      long all = Long.parseLong(CLUSTER.ask("a", "SELECT count(*) FROM readings").getFirst());
      eventually(
          "three nodes have read all rows",
          () -> {
            long[] rows =
                nodeLines(session, SUMS).stream()
                    .filter(line -> line.contains("Rows: "))
                    .mapToLong(line -> Long.parseLong(line.replaceAll(".*Rows: (\\d+).*", "$1")))
                    .toArray();
            return rows.length == 3 && LongStream.of(rows).sum() == all;
          });
    }
  }

  @Test
  void explainCountsTheLoopsOfAllNodes() throws SQLException {
    CLUSTER.awaitWhole();
    try (Connection session = connect()) {
      String all = CLUSTER.ask("a", "SELECT count(*) FROM readings").getFirst();
      eventually(
          "the function has run once for each row",
          () -> {
            List<String> plan =
                explain(session, AT_ONCE, "SELECT sum(tag) FROM readings, unnest(tags) tag");
            return plan.stream().filter(line -> line.contains("Bytes Sent")).count() == 2
                && plan.stream()
                    .anyMatch(
                        line ->
                            line.contains("Function Scan")
                                && line.endsWith("rows=2 loops=" + all + ")"));
          });
    }
  }

  @Test
  void distinctValuesOfAllNodesAreSorted() throws SQLException {
    CLUSTER.awaitWhole();
    String query =
        """
        SELECT array_agg(DISTINCT nullif(id / 100000, 1) ORDER BY nullif(id / 100000, 1) DESC)::text,
          string_agg(DISTINCT state::text, '+') FROM readings WHERE id < 300000
        """;
    try (Connection session = connect()) {
      awaitHelp(session, query);
      assertThat(RowSet.of(session, query).rows())
          .containsExactly(List.of("{NULL,2,0}", "busy+calm"));
    }
  }

  @Test
  void rowsOfPercentilesTravelOnlyIfTheyAreFew() throws SQLException {
    CLUSTER.awaitWhole();
    String median = "SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY value) FROM readings";
    try (Connection session = connect()) {
      String few = median + " WHERE id % 100 = 1";
      eventually("nodes help", () -> nodeLines(session, 200, few).toString().contains("Node: "));
      assertThat(nodeLines(session, 200, median)).isEmpty();
    }
  }

  @Test
  void groupsTravelOnlyIfTheyAreFew() throws SQLException {
    CLUSTER.awaitWhole();
    String groups = "SELECT max(n) FROM (SELECT count(*) n FROM readings GROUP BY id / %d) g";
    try (Connection session = connect()) {
      // Nodes that were late for an earlier test are not asked for a while.
      eventually("nodes help", () -> !nodeLines(session, 200, groups.formatted(10_000)).isEmpty());
      // Code that is not compiled yet makes rows so costly that any groups pay.
      eventually("no node helps", () -> nodeLines(session, 200, groups.formatted(2)).isEmpty());
    }
  }

  @Test
  void theKeysOfChosenSeriesTravel() throws SQLException {
    CLUSTER.awaitWhole();
    String query =
        "SELECT device, sum(value) FROM readings JOIN devices d ON d.id = device"
            + " WHERE site <> 'site 3' GROUP BY 1 ORDER BY 1";
    try (Connection session = connect()) {
      assertThat(explain(session, AT_ONCE, query)).contains("InitPlan 1");
      awaitHelp(session, query);
      assertSameAnswers(session, query);
    }
  }

  @Test
  void tablesTravelOnlyIfThatIsSoonDone() throws SQLException {
    CLUSTER.awaitWhole();
    String join = "SELECT sum(n) FROM readings LEFT JOIN generate_series(1, %d) n ON n = id";
    try (Connection session = connect()) {
      eventually(
          "nodes help",
          () -> nodeLines(session, 100, join.formatted(100)).toString().contains("Bytes Sent"));
      eventually(
          "no node helps",
          () -> !nodeLines(session, 100, join.formatted(200_000)).toString().contains("Node: "));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        STEPS,
        "SELECT t / 900, sum(v) FROM (" + STEPS + ") s GROUP BY 1 ORDER BY 1",
        "SELECT * FROM (" + STEPS + ") s ORDER BY v, k, t LIMIT 5",
        "SELECT sum(v) FROM (" + STEPS + ") s WHERE t BETWEEN 4000 AND 17000",
        "SELECT site, sum(v) FROM ("
            + STEPS
            + ") s JOIN numbered_keys USING (k) GROUP BY 1 ORDER BY 1",
        "SELECT k, percentile_cont(0.9) WITHIN GROUP (ORDER BY v) FROM named GROUP BY 1 ORDER BY 1",
        "SELECT t / 700, percentile_cont(0.9) WITHIN GROUP (ORDER BY v) FROM named GROUP BY 1 ORDER"
            + " BY 1",
        "SELECT sum(n * k) FROM (SELECT k, count(*) OVER (PARTITION BY t / 700) n FROM numbered) s",
        "SELECT k, delta(counter_agg(to_timestamp(t), v)) FROM plain GROUP BY 1 ORDER BY 1"
      })
  void othersComputeTheirPortions(String query) throws SQLException {
    try (Connection session = connectForPortions()) {
      awaitHelpWithPortions(session, query);
      assertSameAnswers(session, query);
    }
  }

  @Test
  void manyGroupsStartAgainInPortionsOfAllNodes() throws SQLException {
    String query =
        """
        SELECT count(*), sum(v) FROM (
          SELECT k, time_bucket_gapfill(800, t, 0, 9000), locf(max(v)) v FROM plain GROUP BY 1, 2) s
        """;
    try (Connection session = connectForPortions()) {
      eventually(
          "both followers answer",
          () -> nodeLines(session, MIDWAY, query).toString().split("Bytes Sent", -1).length == 3);
      assertSameAnswers(session, query);
    }
  }

  @Test
  void drawnPortionsAnswerAsOnTheLeader() throws SQLException {
    var drawn = new PortionQueries(SEED);
    int sharedCount = 0;
    try (Connection session = connectForPortions()) {
      for (int i = 0; i < QUERIES; i++) {
        String query = PortionQueries.digest(drawn.next());
        assertSameAnswers(session, query);
        sharedCount += nodeLines(session, query).toString().contains("Bytes Sent") ? 1 : 0;
      }
    }
    assertThat(sharedCount).isGreaterThan(QUERIES / 4);
  }

  @Test
  void rowsOfPortionsTravelOnlyIfTheyAreFew() throws SQLException {
    try (Connection session = connectForPortions()) {
      assertThat(nodeLines(session, 1, "SELECT * FROM (" + STEPS + ") s WHERE v > 20"))
          .isNotEmpty();
      assertThat(nodeLines(session, 1, STEPS)).isEmpty();
      String texts = "SELECT k, string_agg(repeat('x', %d), '' ORDER BY t) FROM plain GROUP BY 1";
      assertThat(nodeLines(session, 1, texts.formatted(1))).isNotEmpty();
      assertThat(nodeLines(session, 1, texts.formatted(50))).isEmpty();
    }
  }

  @Test
  void explainCountsTheRowsOfAllPortions() throws SQLException {
    try (Connection session = connectForPortions()) {
      String all = CLUSTER.ask("a", "SELECT count(*) FROM numbered").getFirst();
      eventually(
          "the nodes have read each row once",
          () -> {
            String plan = explain(session, AT_ONCE, STEPS).toString();
            return plan.contains("Bytes Sent") && plan.contains("rows=" + all + " ");
          });
    }
  }

  @Test
  void errorInAnotherNodesPortionWaitsForItsRow() throws SQLException {
    String query = "SELECT 1 / (k - 250) + v FROM (" + STEPS + ") steps";
    try (Connection session = connectForPortions()) {
      String before = CLUSTER.ask("a", "SELECT count(*) FROM numbered WHERE k < 250").getFirst();
      assertSameAnswers(session, query + " LIMIT " + before);
      assertSameAnswers(session, query);
      assertThatThrownBy(() -> execute(session, query)).hasMessageContaining("division by zero");
    }
  }

  @Test
  void snapshotAndOwnChangesCountInPortions() throws SQLException {
    try (Connection old = connectForPortions();
        Connection writer = connectForPortions()) {
      execute(old, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      Outcome before = answer(old, ALONE, STEPS);
      execute(writer, "UPDATE numbered SET v = v + 1 WHERE t % 40 = 1 AND t < 9000");
      awaitHelpWithPortions(old, STEPS);
      assertThat(answer(old, AT_ONCE, STEPS)).isEqualTo(before);
      assertThat(answer(writer, AT_ONCE, STEPS)).isNotEqualTo(before);

      execute(old, "DELETE FROM numbered WHERE t % 4 = 2 AND t BETWEEN 9000 AND 10000");
      awaitHelpWithPortions(old, STEPS);
      assertSameAnswers(old, STEPS);
      execute(old, "DELETE FROM numbered WHERE t % 4 = 2");
      assertThat(nodeLines(old, STEPS))
          .containsExactly("Read by Leader: too many rows are not sealed");
      assertSameAnswers(old, STEPS);
      execute(old, "ROLLBACK");
    }
  }

  @Test
  void explainCountsTheUnionBelowFirstRows() throws SQLException {
    try (Connection session = connect()) {
      assertThat(explain(session, AT_ONCE, "SELECT id FROM all_readings ORDER BY value LIMIT 3"))
          .noneMatch(line -> line.contains("Append  (") && line.contains("never executed"));
    }
  }

  @Test
  void leaderReadsWhatOthersCannot() throws SQLException {
    try (Connection session = connect()) {
      for (SqlFile.Question query : SqlFile.read("cluster/unspread_queries.sql")) {
        assertSameAnswers(session, query.sql());
      }
      assertThat(nodeLines(session, "SELECT count(nullif(name, name)::span) FROM readings"))
          .containsExactly("Read by Leader: type span is not built in");
      assertThat(
              nodeLines(
                  session,
                  "SELECT count(*) FROM readings WHERE time::text < '%s'"
                      .formatted("x".repeat(9 << 20))))
          .containsExactly("Read by Leader: the query's values are too large");
    }
  }

  @Test
  void parametersTravel() throws SQLException {
    try (Connection session = connect();
        PreparedStatement count =
            session.prepareStatement("SELECT count(*) FROM readings WHERE id % ? = 1 AND id < ?")) {
      execute(session, "SET orrery.min_remote_scan_blocks = 0");
      for (int divisor = 2; divisor < 10; divisor++) {
        int by = divisor;
        count.setInt(1, by);
        count.setLong(2, 250_000);
        try (ResultSet rows = count.executeQuery()) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getLong(1))
              .isEqualTo(
                  IntStream.range(0, 250_000).filter(id -> id % by == 1 && id % 101 != 0).count());
        }
      }
    }
  }

  /** The times of blocks that lie inside a range are not looked at, however the range is given. */
  @Test
  void rangeCostsOtherNodesNoMoreBlocks() throws SQLException {
    CLUSTER.awaitWhole();
    try (Connection session = connect()) {
      // No row passes, so only the columns that the filter needs are counted.
      String sums = "SELECT sum(value) FROM readings WHERE time >= %s AND id %% 7 = 7";
      execute(session, "PREPARE since (timestamptz) AS " + sums.formatted("$1"));
      for (String query :
          List.of("EXECUTE since ('2000-01-01')", sums.formatted("now() - interval '99 years'"))) {
        long alone = blocks(explain(session, ALONE, query));
        eventually(
            "both followers answer " + query,
            () -> {
              List<String> shared = explain(session, AT_ONCE, query);
              boolean isWhole = shared.stream().filter(at -> at.contains("Sent")).count() == 2;
              // A leader that has raced a late node has read that node's blocks again.
              return isWhole && blocks(shared) < 1.1 * alone;
            });
      }
    }
  }

  private static long blocks(List<String> plan) {
    String first = plan.stream().filter(line -> line.startsWith("Buffers")).toList().getFirst();
    return Long.parseLong(first.replaceAll("\\D", ""));
  }

  @Test
  void snapshotAndOwnChangesCountOnEveryNode() throws SQLException {
    CLUSTER.awaitWhole();
    try (Connection old = connect();
        Connection writer = connect()) {
      execute(old, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      Outcome before = answer(old, ALONE, SUMS);
      execute(writer, "UPDATE readings SET value = value + 1 WHERE id % 4 = 1 AND id < 200000");
      execute(writer, "CHECKPOINT");
      awaitHelp(old, SUMS);
      assertThat(answer(old, AT_ONCE, SUMS)).isEqualTo(before);
      assertThat(answer(writer, AT_ONCE, SUMS)).isNotEqualTo(before);
      assertSameAnswers(writer, SUMS);

      execute(old, "DELETE FROM readings WHERE id % 4 = 2 AND id < 150000");
      assertThat(answer(old, MIDWAY, SUMS)).isNotEqualTo(before);
      assertSameAnswers(old, SUMS);
      execute(old, "ROLLBACK");
    }
  }

  @Test
  void writeSkewOverSharedScansIsRefusedAndElseIsFound() throws SQLException {
    CLUSTER.awaitWhole();

    assertThat(cycleAt("SERIALIZABLE")).isEmpty();
    assertThat(cycleAt("REPEATABLE READ")).isNotEmpty();
  }

  private static List<SerialGraph.Node> cycleAt(String isolation) throws SQLException {
    var histories = new Histories(1, isolation);
    try (Connection first = connect();
        Connection second = connect();
        Statement one = first.createStatement();
        Statement other = second.createStatement()) {
      one.execute("DROP TABLE IF EXISTS cells, transactions; " + Histories.TABLES);
      for (int pair = 0; pair < 12 || !histories.hasSharedRead(); pair++) {
        try {
          histories.transactTogether(one, other);
        } catch (SQLException e) {
          assertThat(e.getSQLState()).isEqualTo("40001");
          one.execute("ROLLBACK");
          other.execute("ROLLBACK");
        }
        assertThat(pair).as("pairs without a shared scan").isLessThan(200);
      }
      return histories.cycle(one);
    }
  }

  @Test
  void lostNodeCostsOnlyTime() throws SQLException {
    try (Connection session = connectForPortions()) {
      List<String> followers = CLUSTER.others(CLUSTER.leader());
      Outcome right = answer(session, ALONE, SUMS);
      awaitHelp(session, SUMS);
      CLUSTER.node(followers.getFirst()).freeze();
      try {
        assertThat(answer(session, AT_ONCE, SUMS)).isEqualTo(right);
        assertSameAnswers(session, STEPS);
        assertSameAnswers(session, "SELECT sum(v * t) FROM (" + STEPS + ") s");
      } finally {
        CLUSTER.node(followers.getFirst()).thaw();
      }
      CLUSTER.awaitWhole();
      CLUSTER.node(followers.getLast()).kill();
      assertThat(answer(session, AT_ONCE, SUMS)).isEqualTo(right);
      CLUSTER.join(followers.getLast(), OrreryCluster.NAMES);
      CLUSTER.awaitWhole();
      awaitHelp(session, SUMS);
      assertSameAnswers(session, SUMS);
    }
  }

  @Test
  void unavailableNodeReadsNothingUntilItIsTakenBack() throws SQLException {
    CLUSTER.awaitWhole();
    String node = CLUSTER.others(CLUSTER.leader()).getFirst();
    String alter = "SELECT alter_data_node('" + node + "', available => %s)";
    String marked =
        "SELECT node_name FROM timescaledb_information.data_nodes"
            + " WHERE 'available=false' = ANY (options)";
    try (Connection session = connect()) {
      execute(session, alter.formatted(false));
      try {
        assertThat(RowSet.of(session, marked).rows()).containsExactly(List.of(node));
        assertThat(nodeLines(session, SUMS)).noneMatch(line -> line.startsWith("Node: " + node));
        assertSameAnswers(session, SUMS);
      } finally {
        execute(session, alter.formatted(true));
      }
      awaitHelp(session, SUMS);
    }
  }

  @Test
  void timeoutEndsTheQuery() throws SQLException {
    try (Connection session = connect()) {
      execute(session, "SET orrery.min_remote_scan_blocks = 0; SET statement_timeout = 300");
      assertThatThrownBy(
              () -> execute(session, "SELECT max(md5(repeat(name || id, 5000))) FROM readings"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
      execute(session, "RESET statement_timeout");
      assertSameAnswers(session, SUMS);
    }
  }
}

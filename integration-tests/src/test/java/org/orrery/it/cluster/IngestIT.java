package org.orrery.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.tier.Lengthy;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.RowSet;
import org.orrery.pgwire.tls.PemPair;
import org.orrery.pgwire.tls.SelfSigned;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.util.PSQLException;

/** Followers parse COPY, seal and merge, and clients see no difference. */
@Timeout(1800)
@Lengthy
class IngestIT {
  private static final String COPY = "COPY readings FROM STDIN";
  private static final String COUNT = "SELECT count(*) FROM readings";
  static final String PACKED = "orrery_cluster_parsed_rows_total";
  private static final String WRITTEN = "orrery_cluster_written_segments_total";

  private static final Pattern LATE = Pattern.compile("work.failed .*(too slow|no answer)");

  /** With it, one busy session makes the leader short of processors. */
  private static final Map<String, String> ONE_PROCESSOR =
      Map.of("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=1");

  @Test
  void copyThroughFollowersEndsAsAtTheLeaderAndSurvivesEitherNode()
      throws SQLException, IOException {
    try (OrreryCluster cluster = new OrreryCluster("512m")) {
      List<String> tls = oneCertificate(cluster.home());
      cluster.startAll(
          name ->
              cluster.start(
                  name,
                  cluster.home().resolve(name),
                  ONE_PROCESSOR,
                  Stream.concat(cluster.options(name, OrreryCluster.NAMES).stream(), tls.stream())
                      .toList()));
      String leader = cluster.leader();
      String follower = cluster.others(leader).getFirst();
      var _ =
          cluster.ask(
              leader,
              "CREATE TABLE readings (time timestamptz NOT NULL, n int CHECK (n >= 0), note text);"
                  + " SELECT create_hypertable('readings', 'time')");

      errorsAreTheLeaders(cluster, leader, follower);
      interruptedCopiesLeaveNothing(cluster, follower);
      triggersAndSettingsCount(cluster, follower);
      spacePartitionsChangeNoOutcome(cluster, leader, follower);
      longInsertsArePacked(cluster, follower);
      aCancelledLongInsertLeavesNothing(cluster, follower);
      encryptedCopiesArePackedWhereTlsIsTheLeaders(cluster, leader, follower);
      followersSealAndMerge(cluster, leader, follower);
      aKilledNodeEndsOnlyTheOpenCopy(cluster, leader, follower);
    }
  }

  /** The follower may cut batches by partitions only where the order of rows does not show. */
  private static void spacePartitionsChangeNoOutcome(
      OrreryCluster cluster, String leader, String follower) throws SQLException {
    var _ =
        cluster.ask(
            leader,
            "CREATE TABLE known AS SELECT generate_series(0, 99) AS n; ALTER TABLE known ADD"
                + " PRIMARY KEY (n)");
    for (String more :
        List.of(
            "UNIQUE (n, time)",
            "id int DEFAULT nextval('ids')",
            "FOREIGN KEY (n) REFERENCES known",
            "g text GENERATED ALWAYS AS ((CASE WHEN n > 99 THEN 'x' || n::text END)::int)"
                + " STORED")) {
      assertThat(copyIntoPartitions(cluster, follower, more, rows(2_500)))
          .as(more)
          .isEqualTo(copyIntoPartitions(cluster, leader, more, rows(2_500)));
    }
    String withNull = rows(1_500) + "\\N\t1\ty\n" + rows(1_000);
    assertThat(copyIntoPartitions(cluster, follower, "other int", withNull))
        .contains("not-null", "line 1501");
  }

  private static String copyIntoPartitions(
      OrreryCluster cluster, String node, String more, String rows) throws SQLException {
    try (Connection session = cluster.connect(node);
        Statement statement = session.createStatement()) {
      session.setAutoCommit(false);
      statement.execute(
          "CREATE SEQUENCE ids; CREATE TABLE parts (time timestamptz, n int, note text, "
              + more
              + "); SELECT create_hypertable('parts', 'time', 'n', 8)");
      CopyIn copy =
          session
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY parts (time, n, note) FROM STDIN");
      byte[] text = rows.getBytes(UTF_8);
      copy.writeToCopy(text, 0, text.length);
      try {
        var _ = copy.endCopy();
      } catch (PSQLException e) {
        return shown(e);
      }
      return RowSet.of(session, "SELECT * FROM parts ORDER BY n").rows().toString();
    }
  }

  /** The first statement brings the offer. BEGIN and the next one leave the driver together. */
  private static void longInsertsArePacked(OrreryCluster cluster, String follower)
      throws SQLException {
    String insert =
        IntStream.range(0, 1_500)
            .mapToObj("('2024-01-02', %d)"::formatted)
            .collect(Collectors.joining(",", "INSERT INTO readings (time, n) VALUES ", ""));
    double before = cluster.metric(follower, PACKED);
    try (Connection session = cluster.connect(follower);
        Statement statement = session.createStatement()) {
      assertThat(statement.executeUpdate(insert)).isEqualTo(1_500);
      session.setAutoCommit(false);
      assertThat(statement.executeUpdate(insert)).isEqualTo(1_500);
      session.commit();
      assertThat(statement.executeUpdate(insert)).isEqualTo(1_500);
      session.rollback();
    }
    assertThat(cluster.metric(follower, PACKED)).isEqualTo(before + 3_000);
    assertThat(cluster.ask(follower, "SELECT sum(n) FROM readings")).containsExactly("2248500");
    var _ = cluster.ask(follower, "TRUNCATE readings");
  }

  /** The INSERT has written all other rows when it waits for the key of its last one. */
  private static void aCancelledLongInsertLeavesNothing(OrreryCluster cluster, String follower)
      throws SQLException {
    try (var inserts = new LongInserts(cluster, follower);
        Connection holder = cluster.connect(follower);
        Statement statement = holder.createStatement()) {
      statement.execute("BEGIN; INSERT INTO keyed VALUES (" + inserts.lastKey() + ")");
      var state = CompletableFuture.supplyAsync(inserts::outcome, Thread.ofPlatform()::start);
      String waiting = "SELECT 1 FROM pg_locks WHERE NOT granted";
      OrreryCluster.eventually("a wait", () -> !cluster.ask(follower, waiting).isEmpty());
      inserts.cancel();

      assertThat(state.join()).isEqualTo("57014 packed");
      statement.execute("ROLLBACK");
      assertThat(inserts.outcome()).isEqualTo("00000 packed");
      inserts.verify();
    }
  }

  /** The options with which all nodes show clients the same certificate. */
  static List<String> oneCertificate(Path home) throws IOException {
    PemPair pair =
        SelfSigned.create("localhost", System.currentTimeMillis() * 1_000, new SystemRng());
    Path certificate = Files.writeString(home.resolve("server.crt"), pair.certificate());
    Path key = Files.writeString(home.resolve("server.key"), pair.key());
    return List.of(
        "-c", "ssl=on", "-c", "ssl_cert_file=" + certificate, "-c", "ssl_key_file=" + key);
  }

  private static void encryptedCopiesArePackedWhereTlsIsTheLeaders(
      OrreryCluster cluster, String leader, String follower) throws SQLException {
    var _ = cluster.ask(leader, "CREATE ROLE loader SUPERUSER LOGIN PASSWORD 'secret'");
    double before = cluster.metric(follower, PACKED);

    String older = "ALTER SYSTEM SET ssl_max_protocol_version = 'TLSv1.2'";
    assertThat(copyEncrypted(cluster, follower, older, "SELECT pg_reload_conf()"))
        .isEqualTo("TLSv1.3");
    assertThat(cluster.metric(follower, PACKED)).isEqualTo(before + 5_000);

    // The follower's options differ from the leader's now, and the leader's count.
    assertThat(copyEncrypted(cluster, follower, "ALTER ROLE loader PASSWORD NULL"))
        .isEqualTo("TLSv1.2");
    assertThat(cluster.metric(follower, PACKED)).isEqualTo(before + 5_000);
  }

  /** Copies rows, runs statements and reads more than a socket holds; the version of TLS. */
  private static String copyEncrypted(OrreryCluster cluster, String node, String... statements)
      throws SQLException {
    String url =
        "jdbc:postgresql://localhost:%d/postgres?sslmode=verify-full&channelBinding=require&sslrootcert=%s"
            .formatted(cluster.node(node).port(), cluster.home().resolve("server.crt"));
    try (Connection session = DriverManager.getConnection(url, "loader", "secret");
        Statement statement = session.createStatement()) {
      assertThat(begin(session, rows(5_000)).endCopy()).isEqualTo(5_000);
      statement.execute("TRUNCATE readings");
      for (String sql : statements) {
        statement.execute(sql);
      }
      try (ResultSet row =
          statement.executeQuery(
              "SELECT version, repeat('xy', 4000000) FROM pg_stat_ssl WHERE pid ="
                  + " pg_backend_pid()")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(2).equals("xy".repeat(4_000_000))).isTrue();
        return row.getString(1);
      }
    }
  }

  private static String rows(int count) {
    var text = new StringBuilder();
    for (int n = 0; n < count; n++) {
      text.append("2024-01-02 03:04:05\t").append(n).append("\tnote ").append(n % 97).append('\n');
    }
    return text.toString();
  }

  private static CopyIn begin(Connection session, String text) throws SQLException {
    CopyIn copy = session.unwrap(PGConnection.class).getCopyAPI().copyIn(COPY);
    byte[] bytes = text.getBytes(UTF_8);
    for (int at = 0; at < bytes.length; at += 50_001) {
      copy.writeToCopy(bytes, at, Math.min(50_001, bytes.length - at));
    }
    copy.flushCopy();
    return copy;
  }

  private static void errorsAreTheLeaders(OrreryCluster cluster, String leader, String follower)
      throws SQLException {
    try (Connection direct = cluster.connect(leader);
        Connection relayed = cluster.connect(follower)) {
      for (String bad : List.of("now\tx\ty", "now\t-1\ty", "\\N\t1\ty", "now\t1", "now\t1\ta\r")) {
        String text = rows(2_500) + bad + "\n" + rows(3_000);

        PSQLException wanted =
            catchThrowableOfType(PSQLException.class, () -> begin(direct, text).endCopy());
        PSQLException met =
            catchThrowableOfType(PSQLException.class, () -> begin(relayed, text).endCopy());

        assertThat(met.getSQLState()).isEqualTo(wanted.getSQLState());
        assertThat(shown(met)).isEqualTo(shown(wanted)).contains("line 2501");
      }
    }
    assertThat(cluster.metric(follower, PACKED)).isGreaterThanOrEqualTo(5 * 2_048);
    assertThat(cluster.ask(follower, COUNT)).containsExactly("0");
  }

  /** Without the present time, and without the number of a chunk that was rolled back. */
  private static String shown(PSQLException error) {
    return String.valueOf(error.getMessage()).replaceAll("(_\\d+)+_chunk|contains \\([^,]*", "");
  }

  private static void interruptedCopiesLeaveNothing(OrreryCluster cluster, String follower)
      throws SQLException {
    try (Connection session = cluster.connect(follower)) {
      begin(session, rows(2_500)).cancelCopy();

      CopyIn copy = begin(session, rows(2_500));
      String cancel =
          "SELECT pg_cancel_backend(%d)"
              .formatted(session.unwrap(PGConnection.class).getBackendPID());
      assertThat(cluster.ask(follower, cancel)).containsExactly("t");
      assertThatThrownBy(copy::endCopy)
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));

      assertThat(begin(session, rows(3)).endCopy()).isEqualTo(3);
    }
    assertThat(cluster.ask(follower, COUNT)).containsExactly("3");
  }

  private static void triggersAndSettingsCount(OrreryCluster cluster, String follower)
      throws SQLException {
    try (Connection session = cluster.connect(follower);
        Statement statement = session.createStatement()) {
      statement.execute(
          "TRUNCATE readings; SET TIME ZONE 'Asia/Tokyo'; CREATE FUNCTION twice() RETURNS trigger"
              + " LANGUAGE plpgsql AS 'BEGIN NEW.n := 2 * NEW.n; RETURN NEW; END'; CREATE TRIGGER"
              + " twice BEFORE INSERT ON readings FOR EACH ROW EXECUTE FUNCTION twice()");

      assertThat(begin(session, rows(2_000)).endCopy()).isEqualTo(2_000);

      String sum = "SELECT sum(n) || ' ' || max(time AT TIME ZONE 'UTC') FROM readings";
      assertThat(cluster.ask(follower, sum)).containsExactly("3998000 2024-01-01 18:04:05");
      statement.execute("DROP TRIGGER twice ON readings; TRUNCATE readings");
    }
  }

  /**
   * Repeats work until a follower has done it: the leader passes over followers that are behind. On
   * a machine that is busy enough, it also gives an order up and does the work itself.
   */
  private static void untilOrdered(OrreryCluster cluster, String leader, Callable<?> work) {
    DoubleSupplier written =
        () ->
            cluster.others(leader).stream()
                .mapToDouble(node -> cluster.metric(node, WRITTEN))
                .sum();
    double before = written.getAsDouble();
    OrreryCluster.eventually(
        "a segment of a follower",
        () -> {
          var _ = cluster.ask(leader, "TRUNCATE readings");
          var _ = work.call();
          return written.getAsDouble() > before || LATE.matcher(cluster.log(leader)).find();
        });
  }

  private static List<String> segments(OrreryCluster cluster, String node) {
    return Stream.of(cluster.node(node).data().resolve("segments").toFile().listFiles())
        .flatMap(shard -> Stream.of(shard.list()))
        .filter(name -> name.endsWith(".oseg"))
        .toList();
  }

  /** Loads more rows than stay in memory, and commits when some are in a segment. */
  private static long loadPending(OrreryCluster cluster, String leader, String follower)
      throws SQLException {
    List<String> before = segments(cluster, leader);
    try (Connection session = cluster.connect(follower)) {
      session.setAutoCommit(false);
      long count = begin(session, rows(1_000_000)).endCopy();
      OrreryCluster.eventually("a segment", () -> !before.containsAll(segments(cluster, leader)));
      session.commit();
      return count;
    }
  }

  private static void followersSealAndMerge(OrreryCluster cluster, String leader, String follower)
      throws SQLException {
    String sum = "SELECT sum(n) || ' ' || count(DISTINCT note) FROM readings";
    // Equally busy followers take turns, so the marked one would get one of the load's orders.
    String availability = "SELECT alter_data_node('" + follower + "', available => %s)";
    var _ = cluster.ask(leader, availability.formatted(false));
    double before = cluster.metric(follower, WRITTEN);
    untilOrdered(cluster, leader, () -> loadPending(cluster, leader, follower));
    assertThat(cluster.metric(follower, WRITTEN)).isEqualTo(before);
    assertThat(cluster.ask(follower, sum)).containsExactly("499999500000 97");

    var _ = cluster.ask(leader, "ALTER TABLE readings SET (timescaledb.compress)");
    var _ = cluster.ask(leader, availability.formatted(true));
    untilOrdered(
        cluster,
        leader,
        () -> {
          try (Connection session = cluster.connect(follower)) {
            var _ = begin(session, rows(200_000)).endCopy();
            var _ = cluster.ask(leader, "CHECKPOINT");
            var _ = begin(session, rows(1_000)).endCopy();
          }
          return cluster.ask(leader, "SELECT compress_chunk(c) FROM show_chunks('readings') c");
        });
    assertThat(cluster.ask(follower, sum)).containsExactly("20000399500 97");
  }

  private static void aKilledNodeEndsOnlyTheOpenCopy(
      OrreryCluster cluster, String leader, String follower) throws SQLException {
    for (String killed : List.of(follower, leader)) {
      Connection session = cluster.connect(follower);
      CopyIn copy = begin(session, rows(50_000));

      cluster.node(killed).kill();

      assertThatThrownBy(copy::endCopy).isInstanceOf(SQLException.class);
      session.abort(Runnable::run);
      cluster.node(killed).start();
      cluster.awaitWhole();
      assertThat(cluster.answer(follower, COUNT)).containsExactly("201000");
    }
  }
}

package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.NAMES;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.OrreryServer;
import org.orrery.cluster.LocalNode;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.RowSet;

/** A fourth node takes its share of the chunks, and the cluster lives with files that are away. */
@Timeout(1800)
@Lengthy
class KeepersIT {

  private static final List<String> FOUR = List.of("a", "b", "c", "d");
  private static final int CHUNKS = 12;
  private static final String SUM = "SELECT count(*) || ' ' || sum(length(note) + n) FROM notes";

  /** A keeper's line in EXPLAIN when it has not read its chunks whole. */
  private static final Pattern FEW_ROWS_SENT = Pattern.compile("Rows: \\d{1,3} [^\\]]*Bytes Sent");

  private final OrreryCluster cluster = new OrreryCluster("384m");
  private List<String> sum = List.of();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void start(String name, List<String> peers) {
    List<String> options = new ArrayList<>(cluster.options(name, peers));
    options.addAll(List.of("-c", "orrery.spare_copy_time=0"));
    cluster.start(name, data(name), Map.of(), options);
  }

  private Path data(String node) {
    return cluster.home().resolve(node);
  }

  /** The segments on a node's disk, as paths within its directory. */
  private List<Path> segments(String node) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path directory : LocalNode.directories()) {
      try (Stream<Path> files = Files.list(data(node).resolve(directory))) {
        files
            .filter(file -> file.toString().endsWith(".oseg"))
            .map(data(node)::relativize)
            .forEach(found::add);
      }
    }
    return found;
  }

  private void awaitShares(List<String> nodes, int segmentsOfEach) {
    for (String node : nodes) {
      eventually(node + " has its share", () -> segments(node).size() == segmentsOfEach);
    }
  }

  @Test
  void aFourthNodeMakesRoom() throws Exception {
    cluster.startAll(name -> start(name, NAMES));
    load();
    awaitShares(NAMES, CHUNKS);

    start("d", FOUR);
    cluster.add("b", "d");

    awaitShares(FOUR, CHUNKS * 3 / 4);
    assertThat(cluster.ask("d", "SELECT DISTINCT chunks FROM orrery.cluster")).containsExactly("9");
    String first = cluster.leader();
    hangTheDiskOf("d", first);
    assertThat(cluster.ask("d", SUM)).isEqualTo(sum);
    lookUpBesideTheChunks(first);
    loseLeaderWithItsDisk(first);
    List<String> rest = removeFollower();
    awaitShares(rest, CHUNKS);
    assertThat(cluster.ask(rest.getFirst(), SUM)).isEqualTo(sum);
  }

  private void load() throws SQLException {
    var _ =
        cluster.ask(
            "a",
            """
            CREATE TABLE notes (n int PRIMARY KEY, note text, kind int);
            CREATE INDEX ON notes (note);
            CREATE INDEX ON notes (kind, n DESC);
            SELECT create_hypertable('notes', by_range('n', 3000));
            ALTER TABLE notes SET (timescaledb.compress);
            INSERT INTO notes SELECT n, md5(n::text), n / 500 %% 9 FROM generate_series(0, 3000 * %d - 1) n
            """
                .formatted(CHUNKS));
    var _ = cluster.ask("a", "SELECT compress_chunk(c) FROM show_chunks('notes') c");
    sum = cluster.ask("a", SUM);
  }

  /** Opening a named pipe waits for ever, while the node's heartbeats go on. */
  private void hangTheDiskOf(String keeper, String leader) throws Exception {
    cluster.awaitWhole();
    Map<Path, byte[]> contents = new HashMap<>();
    for (Path segment : segments(keeper)) {
      Path file = data(keeper).resolve(segment);
      contents.put(file, Files.readAllBytes(file));
      Files.delete(file);
      assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor()).isZero();
    }

    try (Connection session = cluster.connect(leader);
        Statement statement = session.createStatement()) {
      statement.execute("SET orrery.min_remote_scan_blocks = 0; SET statement_timeout = '60s'");
      assertThat(RowSet.of(session, SUM).rows()).containsExactly(sum);
    }

    cluster.node(keeper).kill();
    for (Map.Entry<Path, byte[]> each : contents.entrySet()) {
      Files.delete(each.getKey());
      var _ = Files.write(each.getKey(), each.getValue());
    }
    start(keeper, FOUR);
    cluster.awaitWhole();
  }

  /** Keepers find the first rows of the chunks that the leader does not keep. */
  private void lookUpBesideTheChunks(String leader) throws SQLException {
    cluster.awaitWhole();
    for (String query :
        List.of(
            "SELECT DISTINCT ON (kind) note FROM notes ORDER BY kind, n DESC",
            "SELECT DISTINCT kind FROM notes WHERE n > 4321 ORDER BY kind",
            "SELECT first(note, n) FROM notes WHERE n > 4321 GROUP BY kind ORDER BY kind")) {
      List<String> alone = ask(leader, -1, query);
      assertThat(ask(leader, 0, query)).hasSize(9).isEqualTo(alone);
      eventually(
          "a keeper answers " + query,
          () ->
              FEW_ROWS_SENT.matcher(ask(leader, 0, "EXPLAIN ANALYZE " + query).toString()).find());
    }
  }

  private List<String> ask(String node, int blocksMin, String query) throws SQLException {
    try (Connection session = cluster.connect(node);
        Statement statement = session.createStatement()) {
      statement.execute("SET orrery.min_remote_scan_blocks = " + blocksMin);
      return RowSet.of(session, query).rows().stream().map(String::valueOf).toList();
    }
  }

  /** The next leader lacks files, and the emptied node fetches its share and no more. */
  private void loseLeaderWithItsDisk(String first) throws Exception {
    cluster.node(first).kill();
    String other = cluster.leader();
    damageFor(other, first);

    assertThat(cluster.ask(other, SUM)).isEqualTo(sum);
    assertThat(cluster.log(other)).contains("cluster.file_restored").doesNotContain("quarantined");
    assertThat(
            cluster.ask(
                other,
                ("INSERT INTO notes SELECT n * 3000 FROM generate_series(0, %d) n ON CONFLICT DO"
                        + " NOTHING RETURNING n")
                    .formatted(CHUNKS - 1)))
        .isEmpty();
    assertThat(cluster.ask(other, "SELECT count(*) FROM notes WHERE note = md5('20000')"))
        .containsExactly("1");
    goOnAlone(first);

    cluster.forget(first);
    Commands.deleteTree(data(first));
    start(first, FOUR);
    cluster.awaitWhole();
    assertThat(segments(first)).hasSize(CHUNKS * 3 / 4);
  }

  private void goOnAlone(String stopped) throws Exception {
    String directory = data(stopped).toString();
    assertThat(OrreryServer.runCommand("check", "-D", directory))
        .contains("on other nodes only", "sound");
    assertThatThrownBy(() -> OrreryServer.runCommand("recover", "--alone", "-D", directory))
        .hasMessageContaining("3 segments are on other nodes only");

    var recover = new ArrayList<>(List.of("recover", "--alone", "-D", directory));
    cluster.others(stopped).forEach(other -> recover.add("--from=" + data(other)));
    var _ = OrreryServer.runCommand(recover.toArray(String[]::new));

    assertThat(segments(stopped)).hasSize(CHUNKS);
    assertThat(OrreryServer.runCommand("check", "-D", directory))
        .contains("sound")
        .doesNotContain("other nodes");
  }

  /** Damages the copies of a keeper from which the leader would read files that it lacks. */
  private void damageFor(String leader, String down) throws Exception {
    String keeper =
        cluster
            .ask(
                leader,
                "SELECT (array_remove(nodes, '%s'))[1] FROM orrery.chunks WHERE '%s' <> ALL (nodes)"
                    .formatted(down, leader))
            .getFirst();
    List<Path> away = segments(keeper);
    away.removeAll(segments(leader));
    for (Path file : away) {
      byte[] bytes = Files.readAllBytes(data(keeper).resolve(file));
      bytes[bytes.length / 2] ^= 1;
      var _ = Files.write(data(keeper).resolve(file), bytes);
    }
  }

  private List<String> removeFollower() throws SQLException {
    String leader = cluster.leader();
    String removed = cluster.others(leader).getLast();
    var _ = cluster.ask(leader, "SELECT alter_data_node('" + removed + "', available => false)");

    var _ = cluster.ask(leader, "SELECT orrery.remove_node('" + removed + "')");

    assertThat(cluster.ask(leader, "SHOW orrery.unavailable_nodes")).containsExactly("");
    cluster.forget(removed);
    return cluster.names();
  }
}

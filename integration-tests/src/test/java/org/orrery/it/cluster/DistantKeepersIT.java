package org.orrery.it.cluster;

import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.cluster.LocalNode;
import org.orrery.it.harness.OrreryCluster;

/**
 * Four nodes that are far apart: the leader reads the chunks that it does not keep in few round
 * trips. A round trip is so long here that it outweighs the work. Prints what each statement takes.
 */
@Timeout(1800)
@Lengthy
class DistantKeepersIT {
  private static final List<String> NODES = List.of("a", "b", "c", "d");
  private static final String LEADER = "a";
  private static final String READS = "orrery_cluster_away_reads_total";
  private static final long TRIP_NANOS = 100_000_000;

  /**
   * A statement on a table of its own, of which the leader lacks a quarter and has read nothing.
   *
   * @param sql gives one value, and names the table as {@code %1$s}
   * @param tripsMax twice what it takes, or more; a reader that waits for each read takes longer
   */
  private record Work(String table, int chunks, int chunkRows, String sql, int tripsMax) {
    /** A plain table with the same rows, which all nodes keep. */
    String twin() {
      return "plain_" + chunks;
    }
  }

  private static final List<Work> WORKS =
      List.of(
          new Work(
              "series",
              120,
              5_000,
              "SELECT md5(string_agg(r::text, '')) FROM (SELECT * FROM %1$s WHERE device = 7 ORDER"
                  + " BY n) r",
              20),
          new Work("traces", 120, 5_000, "SELECT sum(n) FROM %1$s WHERE trace = 77", 18),
          new Work(
              "pages",
              120,
              5_000,
              "SELECT max(noise) + sum(n) FROM (SELECT * FROM %1$s WHERE device = 7 ORDER BY n DESC"
                  + " LIMIT 5000) r",
              20),
          new Work(
              "wholes",
              4,
              400_000,
              "SELECT max(noise * 2) + sum(trace) + sum(length(note)) FROM %1$s",
              20),
          new Work(
              "upserts",
              4,
              400_000,
              "WITH changed AS (INSERT INTO %1$s SELECT n, n %% 100 FROM generate_series(0,"
                  + " 1599999, 9973) n ON CONFLICT (device, n) DO UPDATE SET trace = %1$s.trace"
                  + " RETURNING noise) SELECT max(noise) + count(*) FROM changed",
              15));

  private final OrreryCluster cluster = new OrreryCluster("512m");
  private final Switchboard wires = new Switchboard();

  @AfterEach
  void stop() throws IOException {
    try (wires) {
      cluster.close();
    }
  }

  private void start(String name) {
    String peers =
        NODES.stream()
            .map(
                each ->
                    "%s=%s:%d"
                        .formatted(each, Switchboard.address(LEADER, each), cluster.port(each)))
            .collect(Collectors.joining(","));
    List<String> options =
        List.of(
            "--node",
            name,
            "--peers",
            peers,
            "-c",
            "orrery.node_listen_address=127.0.0.1",
            "-c",
            "orrery.spare_copy_time=0",
            "-c",
            "orrery.min_remote_scan_blocks=-1");
    cluster.start(name, cluster.home().resolve(name), Map.of(), options);
  }

  @Test
  void statementsWaitForFewRoundTrips() throws IOException, SQLException {
    try {
      wires.connect(cluster, LEADER, NODES);
    } catch (BindException e) {
      Assumptions.abort("skipped: this machine has one loopback address only");
    }
    start("d");
    cluster.startAll(this::start);
    for (Work work : WORKS) {
      load(work);
    }
    var _ = cluster.ask(LEADER, "CHECKPOINT");
    long chunks = WORKS.stream().mapToLong(Work::chunks).sum();
    eventually(
        "the leader has given a quarter up",
        () -> awaySegments() >= Math.max(chunks / NODES.size() - 1, chunksOfOthers()));

    wires.delay(TRIP_NANOS / 2);
    var softly = new SoftAssertions();
    for (Work work : WORKS) {
      List<String> expected = cluster.ask(LEADER, work.sql().formatted(work.twin()));
      double readsBefore = cluster.metric(LEADER, READS);
      long begin = System.nanoTime();
      List<String> answer = cluster.ask(LEADER, work.sql().formatted(work.table()));
      long trips = (System.nanoTime() - begin) / TRIP_NANOS;
      System.out.println(work.table() + ": " + trips + " round trips");
      softly.assertThat(answer).as(work.table()).isEqualTo(expected).doesNotContain("null");
      softly.assertThat(trips).as(work.table()).isLessThanOrEqualTo(work.tripsMax());
      softly.assertThat(cluster.metric(LEADER, READS)).as(work.table()).isGreaterThan(readsBefore);
    }
    softly.assertAll();
  }

  private void load(Work work) throws SQLException {
    var _ =
        cluster.ask(
            LEADER,
            """
            CREATE TABLE IF NOT EXISTS %2$s AS
              SELECT n, n %% 100 AS device, hashint4(n) & 65535 AS trace, hashint8(n) / 7::float8 AS noise,
                left(md5(n::text), 8) AS note
              FROM generate_series(0, %3$d * %4$d - 1) n;
            CREATE UNIQUE INDEX IF NOT EXISTS %2$s_key ON %2$s (device, n);
            CREATE TABLE %1$s (LIKE %2$s, PRIMARY KEY (device, n));
            SELECT create_hypertable('%1$s', by_range('n', %4$d), create_default_indexes => false);
            CREATE INDEX ON %1$s (trace);
            ALTER TABLE %1$s SET (timescaledb.compress, timescaledb.compress_segmentby = 'device');
            INSERT INTO %1$s SELECT * FROM %2$s
            """
                .formatted(work.table(), work.twin(), work.chunks(), work.chunkRows()));
    var _ =
        cluster.ask(LEADER, "SELECT compress_chunk(c) FROM show_chunks('" + work.table() + "') c");
  }

  private long chunksOfOthers() throws SQLException {
    String query = "SELECT count(*) FROM orrery.chunks WHERE '%s' <> ALL (nodes)".formatted(LEADER);
    return Long.parseLong(cluster.ask(LEADER, query).getFirst());
  }

  private long awaySegments() throws IOException {
    long count = 0;
    for (Path directory : LocalNode.directories()) {
      try (Stream<Path> files = Files.list(cluster.home().resolve(LEADER).resolve(directory))) {
        count += files.filter(file -> file.toString().matches(".*\\.oseg\\..*\\.away")).count();
      }
    }
    return count;
  }
}

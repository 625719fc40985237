package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.orrery.it.harness.OrreryCluster.NAMES;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.it.harness.NativeLibrary;
import org.orrery.it.harness.OrreryCluster;

/**
 * Nodes on machines with a wrong clock or a failing disk lose nothing. Needs a C compiler and
 * Linux.
 */
@Timeout(1800)
@Lengthy
class FaultyMachinesIT {
  private static final int HOUR_SECONDS = 3600;

  @Test
  void clocksAnHourApartAndFailingSyncsLoseNothing() throws IOException, SQLException {
    try (var cluster = new OrreryCluster("512m")) {
      String libraries =
          NativeLibrary.compile("shifted_clock", cluster.home())
              + " "
              + NativeLibrary.compile("failing_sync", cluster.home());
      for (String name : NAMES) {
        allowOffset(cluster, name, 2 * HOUR_SECONDS);
      }
      cluster.startAll(name -> start(cluster, name, libraries));
      try (var clients = new Workloads(cluster, NAMES)) {
        clients.awaitProgress();
        assertThat(secondsAhead(cluster)).isCloseTo(HOUR_SECONDS, within(HOUR_SECONDS / 4));

        // The next leader's clock is an hour behind the clock that the commits so far were made by.
        cluster.node("a").kill();
        clients.awaitProgress();
        assertThat(secondsAhead(cluster)).isCloseTo(0, within(HOUR_SECONDS / 4));
        allowOffset(cluster, "a", 60);
        assertThatThrownBy(cluster.node("a")::start)
            .hasMessageContaining("s ahead of that of node");
        allowOffset(cluster, "a", 2 * HOUR_SECONDS);
        cluster.node("a").start();
        cluster.awaitWhole();

        String leader = cluster.leader();
        failSync(cluster, cluster.others(leader).getLast(), clients);
        failSync(cluster, leader, clients);

        clients.verify("a");
        assertThat(NAMES).allMatch(name -> cluster.node(name).isAlive());
      }
    }
  }

  /** Node a, which founds the cluster and leads at first, is an hour ahead. */
  private static void start(OrreryCluster cluster, String name, String libraries) {
    Map<String, String> environment =
        Map.of(
            "LD_PRELOAD", libraries,
            "SHIFTED_CLOCK", String.valueOf(name.equals("a") ? HOUR_SECONDS : 0),
            "FAILING_SYNC", failure(cluster, name).toString());
    cluster.start(name, cluster.home().resolve(name), environment, cluster.options(name, NAMES));
  }

  private static void allowOffset(OrreryCluster cluster, String name, int seconds)
      throws IOException {
    Path data = Files.createDirectories(cluster.home().resolve(name));
    Files.writeString(data.resolve("orrery.conf"), "orrery.max_clock_offset = " + seconds + "\n");
  }

  private static Path failure(OrreryCluster cluster, String name) {
    return cluster.home().resolve(name + ".fails");
  }

  private static int secondsAhead(OrreryCluster cluster) {
    String seconds = cluster.answer("b", "SELECT extract(epoch FROM now())::bigint").getFirst();
    return (int) (Long.parseLong(seconds) - Instant.now().getEpochSecond());
  }

  private static void failSync(OrreryCluster cluster, String name, Workloads clients)
      throws IOException {
    Path failure = Files.createFile(failure(cluster, name));
    eventually("a sync of " + name + " fails", () -> !Files.exists(failure));
    clients.awaitProgress();
    cluster.awaitWhole();
  }
}

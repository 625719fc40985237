package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.OrreryCluster;

/** Nodes with host names and certificates, whose connections are delayed and cut. */
@Timeout(1800)
@Lengthy
class PartitionIT {

  private static void start(OrreryCluster cluster, String name) {
    Path hosts = cluster.home().resolve(name + ".hosts");
    try {
      Files.write(
          hosts, NAMES.stream().map(to -> Switchboard.address(name, to) + " host-" + to).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String peers =
        NAMES.stream()
            .map(each -> "%s=host-%s:%d".formatted(each, each, cluster.port(each)))
            .collect(Collectors.joining(","));
    cluster.start(
        name,
        cluster.home().resolve(name),
        Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts),
        List.of(
            "--node",
            name,
            "--peers",
            peers,
            "-h",
            "127.0.0.1",
            "-c",
            "orrery.node_listen_address=127.0.0.1"));
  }

  @Test
  void theMajorityGoesOnAndTheRestServesNothingOld() throws SQLException, IOException {
    try (var cluster = new OrreryCluster("512m");
        var wires = new Switchboard()) {
      try {
        wires.connect(cluster);
      } catch (BindException e) {
        Assumptions.abort("skipped: this machine has one loopback address only");
      }
      assertThatThrownBy(() -> start(cluster, "a")).hasMessageContaining("no certificates");
      String home = cluster.home().toString();
      var _ = OrreryServer.runCommand("cluster", "certificates", "-D", home, "a", "b", "c");
      cluster.startAll(name -> start(cluster, name));

      try (var clients = new Workloads(cluster, NAMES)) {
        wires.delay(10_000_000);
        clients.awaitProgress();
        wires.mend();
        cutLeader(cluster, wires, clients, true, true);
        cutLeader(cluster, wires, clients, true, false);
        cutLeader(cluster, wires, clients, false, true);

        clients.verify("c");
      }
    }
  }

  private static void cutLeader(
      OrreryCluster cluster, Switchboard wires, Workloads clients, boolean out, boolean in) {
    String leader = cluster.leader();
    for (String other : cluster.others(leader)) {
      if (out) {
        wires.cut(leader, other);
      }
      if (in) {
        wires.cut(other, leader);
      }
    }
    clients.awaitProgress();
    assertThat(
            cluster.answer(
                cluster.others(leader).getFirst(),
                "SELECT node FROM orrery.cluster WHERE is_leader"))
        .doesNotContain(leader);
    wires.mend();
    cluster.awaitWhole();
  }
}

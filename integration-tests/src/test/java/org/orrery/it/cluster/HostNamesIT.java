package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.orrery.it.harness.OrreryCluster.NAMES;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.OrreryCluster;

/** Nodes that know each other by host names, as in Kubernetes, where addresses change. */
@Timeout(600)
@Lengthy
class HostNamesIT {
  private static final String HOME = "127.0.0.1";
  private static final String MOVED = "127.0.0.23";

  private final OrreryCluster cluster = new OrreryCluster("512m");
  private final Path hosts = cluster.home().resolve("hosts");

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void start(String name, String address) {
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
            HOME,
            "-c",
            "orrery.node_listen_address=" + address));
  }

  @Test
  void aNodeMayMoveAndTheNameServerMayFail() throws IOException {
    try (var _ = new ServerSocket(0, 1, InetAddress.ofLiteral(MOVED))) {
      Files.writeString(hosts, HOME + " host-a host-b host-c\n");
    } catch (BindException e) {
      Assumptions.abort("skipped: this machine has one loopback address only");
    }
    String home = cluster.home().toString();
    var _ = OrreryServer.runCommand("cluster", "certificates", "-D", home, "a", "b", "c");
    cluster.startAll(name -> start(name, HOME));

    cluster.node("c").kill();
    Files.writeString(hosts, HOME + " host-a host-b\n" + MOVED + " host-c\n");
    start("c", MOVED);
    long begin = System.nanoTime();
    cluster.awaitWhole();
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(15));

    // Each session through a follower connects to the leader's name anew.
    String follower = cluster.others(cluster.leader()).getFirst();
    assertThat(cluster.answer(follower, "SELECT 1")).containsExactly("1");
    Files.writeString(hosts, "");
    await()
        .during(Duration.ofSeconds(5))
        .failFast(() -> assertThat(cluster.ask(follower, "SELECT 1")).containsExactly("1"))
        .until(() -> true);
  }
}

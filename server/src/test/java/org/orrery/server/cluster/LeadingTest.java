package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.cluster.keepers.PlacedTables;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.cluster.replica.SharedFiles;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;

/** Three nodes with engines that do nothing, of which that of node a is slow to end. */
@Timeout(60)
class LeadingTest {
  private final SystemScheduler scheduler = new SystemScheduler();
  private final SystemClock clock = new SystemClock();
  private final Map<String, NodeService> nodes = new LinkedHashMap<>();
  private final CompletableFuture<Boolean> slowWork = new CompletableFuture<>();

  @AfterEach
  void close() {
    slowWork.complete(true);
    nodes.values().parallelStream().forEach(NodeService::close);
    scheduler.close();
  }

  @Test
  void nobodyWaitsForAnEngineThatIsSlowToEnd() throws IOException {
    String peers = peers();
    start("a", peers, slowWork);
    start("b", peers, CompletableFuture.completedFuture(true));
    start("c", peers, CompletableFuture.completedFuture(true));
    await(() -> awaitServing().equals("a"));

    // Leadership goes round, and node a passes it on.
    String leader = "a";
    for (int turn = 0; turn < nodes.size(); turn++) {
      leader = drain(leader);
      assertThat(leader).isNotEqualTo("a");
    }

    slowWork.complete(true);
    while (!leader.equals("a")) {
      leader = drain(leader);
    }
  }

  /** The node that serves next. */
  private String drain(String name) {
    NodeService leader = Objects.requireNonNull(nodes.get(name));
    Engine engine = leader.engine();
    await(
        () ->
            leader.statuses().stream()
                .allMatch(node -> node.state() == NodeStatus.State.STREAMING));
    assertThat(leader.drain(name)).isTrue();
    await(() -> !Objects.equals(leader.engine(), engine));
    return awaitServing();
  }

  private String awaitServing() {
    while (true) {
      for (NodeService node : nodes.values()) {
        if (node.engine() != null) {
          return node.name();
        }
      }
      pause();
    }
  }

  private void await(BooleanSupplier holds) {
    while (!holds.getAsBoolean()) {
      pause();
    }
  }

  private void pause() {
    clock.pause(5_000_000, "the test is out of time");
  }

  private static String peers() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var a = new ServerSocket(0, 1, loopback);
        var b = new ServerSocket(0, 1, loopback);
        var c = new ServerSocket(0, 1, loopback)) {
      return "a=127.0.0.1:%d,b=127.0.0.1:%d,c=127.0.0.1:%d"
          .formatted(a.getLocalPort(), b.getLocalPort(), c.getLocalPort());
    }
  }

  private void start(String name, String peers, CompletableFuture<Boolean> work) {
    var setup =
        new NodeSetup(
            new SimFileStore(),
            new SharedFiles(List.of(), List.of()),
            ServerSettings.at(
                SettingsRegistry.standard(new ServerFacts("1", "UTC", "")),
                Map.of(SettingSource.COMMAND_LINE, Map.of(Peers.NODE, name, Peers.PEERS, peers))),
            () -> null,
            () -> null,
            Version.current("1"),
            "a build",
            () -> BuiltinFunctions.with(List.of()),
            clock,
            scheduler,
            new SystemRng());
    NodeService node = NodeService.start(setup, new IdleEngines(work));
    nodes.put(name, node);
    node.open();
  }

  private record IdleEngines(CompletableFuture<Boolean> work) implements Engine.Maker {
    @Override
    public Engine start(FileStore tables, ClusterAccess cluster) {
      return new IdleEngine(work, new CompletableFuture<>());
    }

    @Override
    public void rehearse(ClusterAccess cluster, BooleanSupplier awaitTurn) {}

    @Override
    public void tidy() {}
  }

  /** Ends only after some work. */
  private record IdleEngine(CompletableFuture<Boolean> work, CompletableFuture<Boolean> end)
      implements Engine, PlacedTables {
    @Override
    public void abandon() {
      end.complete(!work.join());
    }

    @Override
    public void close() {
      abandon();
    }

    @Override
    public PlacedTables placedTables() {
      return this;
    }

    @Override
    public long tableOf(long chunkId) {
      return -1;
    }

    @Override
    public long lastChunkId() {
      return 0;
    }

    @Override
    public @Nullable Rule ruleOf(long table) {
      return null;
    }

    @Override
    public boolean hasPasswords() {
      return false;
    }

    @Override
    public long activeSessions() {
      return 0;
    }

    @Override
    public void accept(SocketChannel socket, Arrival arrival) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void release(long nanosMax, @Nullable Consumer<Handover> heir) {}

    @Override
    public void expectArrivals() {}

    @Override
    public void scrubSoon() {}
  }
}

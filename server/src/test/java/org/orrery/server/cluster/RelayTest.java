package org.orrery.server.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.cluster.replica.SharedFiles;
import org.orrery.cluster.rpc.NodeNetwork;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.relay.SessionNote;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Origin;
import org.orrery.sql.builtin.BuiltinFunctions;

/** What clients get from a relay that has no place left. */
@Timeout(60)
class RelayTest {
  private static final Arrival ARRIVAL = new Arrival(null, null, new Origin(true, null, false));
  private static final String ASKS_FOR_TLS = "\0\0\0\10\4\322\26/";
  private static final String STARTUP = "\0\0\0\11\0\3\0\0\0";

  @Test
  void aNewClientIsToldThatThereAreTooMany() throws IOException {
    String answer =
        answerTo(ASKS_FOR_TLS + STARTUP, (relay, socket) -> relay.accept(socket, ARRIVAL));

    assertThat(answer).startsWith("NE").contains("FATAL", "C53300", "too many clients");
  }

  @Test
  void aClientOfADrainedLeaderIsToldThatThereAreTooMany() throws IOException {
    var note = new SessionNote(SessionNote.Kind.LEFT, 0, "", Map.of());

    String answer =
        answerTo(
            "",
            (relay, socket) ->
                relay.adopt(
                    new Handover(socket, ARRIVAL, null, new byte[0], new byte[0], note), 1));

    assertThat(answer).startsWith("E").contains("FATAL", "C53300", "too many clients");
  }

  /** All that a client gets for its bytes, until its connection ends. A character is a byte. */
  private static String answerTo(String request, BiConsumer<Relay, SocketChannel> arrival)
      throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var scheduler = new SystemScheduler();
        var port = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0));
        var client = new Socket(loopback, port.socket().getLocalPort())) {
      NodeSetup setup = setup(scheduler);
      try (var network = new NodeNetwork(null, setup.version(), 100, scheduler, setup.clock())) {
        var relay = new Relay(network, () -> RaftView.NONE, () -> null, new Signal(), setup, 0);
        client.getOutputStream().write(request.getBytes(ISO_8859_1));
        arrival.accept(relay, port.accept());
        return new String(client.getInputStream().readAllBytes(), ISO_8859_1);
      }
    }
  }

  private static NodeSetup setup(SystemScheduler scheduler) {
    return new NodeSetup(
        new SimFileStore(),
        new SharedFiles(List.of(), List.of()),
        ServerSettings.at(SettingsRegistry.standard(new ServerFacts("1", "UTC", "")), Map.of()),
        () -> null,
        () -> null,
        Version.current("1"),
        "a build",
        () -> BuiltinFunctions.with(List.of()),
        new SimClock(),
        scheduler,
        new SimRng(1));
  }
}

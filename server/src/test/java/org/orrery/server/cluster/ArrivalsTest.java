package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Origin;

/** The leader sees a relayed client as the client's own node has seen it. */
class ArrivalsTest {
  private static InetSocketAddress address(String literal, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(literal), port);
  }

  static List<Arrival> clients() {
    var stranger = new Origin(false, null, false);
    return List.of(
        new Arrival(address("192.0.2.7", 40_000), address("192.0.2.1", 5432), stranger),
        new Arrival(address("2001:db8::7", 65_535), address("2001:db8::1", 5433), stranger),
        new Arrival(null, null, new Origin(true, "alice", false)),
        new Arrival(null, null, new Origin(true, "orrery", true)));
  }

  @ParameterizedTest
  @MethodSource("clients")
  void aClientKeepsItsAddressAndItsOrigin(Arrival client) {
    Version version = Version.current("1");

    Arrival seen =
        Arrivals.decode(Arrivals.encode(client, version, null, Arrival.Carrying.NONE), version);

    assertThat(seen.peer()).isEqualTo(client.peer());
    assertThat(seen.own()).isEqualTo(client.own());
    assertThat(seen.origin()).isEqualTo(client.origin());
  }
}

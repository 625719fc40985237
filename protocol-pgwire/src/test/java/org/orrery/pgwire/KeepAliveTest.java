package org.orrery.pgwire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.port.KeepAlive;

class KeepAliveTest {
  @Test
  void aClientsSocketGetsWhatTheSystemCanTake() throws IOException {
    var accepted = new CompletableFuture<SocketChannel>();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var scheduler = new SystemScheduler();
        var port =
            new ClientPort(
                (socket, _) -> accepted.complete(socket),
                () -> new KeepAlive(40, 0, Integer.MAX_VALUE),
                scheduler,
                new SystemClock());
        var client = new Socket(loopback, port.bind(loopback, 0));
        SocketChannel socket = accepted.join()) {
      assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
      assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(40);
      assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL))
          .isEqualTo(client.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL));
      assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT)).isEqualTo(127);
    }
  }
}

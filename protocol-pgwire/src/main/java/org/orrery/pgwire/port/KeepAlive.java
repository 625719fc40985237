package org.orrery.pgwire.port;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * How TCP finds that a silent client is gone, whose session may hold locks. Each 0 leaves the
 * choice to the operating system.
 *
 * @param idleSeconds the silence before the first probe
 * @param intervalSeconds the time between probes
 * @param count how many may go unanswered
 */
public record KeepAlive(long idleSeconds, long intervalSeconds, long count) {
  /** Linux refuses more. */
  private static final int SECONDS_MAX = 32_767;

  private static final int COUNT_MAX = 127;

  void applyTo(SocketChannel socket) throws IOException {
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    set(socket, ExtendedSocketOptions.TCP_KEEPIDLE, Math.min(idleSeconds, SECONDS_MAX));
    set(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL, Math.min(intervalSeconds, SECONDS_MAX));
    set(socket, ExtendedSocketOptions.TCP_KEEPCOUNT, Math.min(count, COUNT_MAX));
  }

  private static void set(SocketChannel socket, SocketOption<Integer> option, long value)
      throws IOException {
    if (value > 0 && socket.supportedOptions().contains(option)) {
      socket.setOption(option, (int) value);
    }
  }
}

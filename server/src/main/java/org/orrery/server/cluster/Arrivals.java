package org.orrery.server.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.replica.NodeDescription.Version;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.spi.Origin;
import org.orrery.pgwire.tls.ServerTls;

/**
 * Tells the leader how a client has connected to another node.
 *
 * <pre>
 * peer, own: address bytes (none on a Unix-domain socket), port i32
 * is this machine u8 | account, empty for none | is the server's account u8
 * the node's version; missing from nodes that pack no COPY
 * the identity of its TLS for clients, empty for none; missing from nodes that end no TLS
 * how it carries the session to the next leader; missing from nodes that do not
 * </pre>
 */
final class Arrivals {

  private Arrivals() {}

  static byte[] encode(
      Arrival arrival, Version own, @Nullable ServerTls tls, Arrival.Carrying carrying) {
    return Wire.encode(
        sink -> {
          write(arrival.peer(), sink);
          write(arrival.own(), sink);
          Wire.writeFlag(arrival.origin().isThisMachine(), sink);
          Wire.writeText(Objects.requireNonNullElse(arrival.origin().account(), ""), sink);
          Wire.writeFlag(arrival.origin().isServers(), sink);
          Wire.writeText(own.name(), sink);
          Wire.writeText(tls == null ? "" : tls.identity(), sink);
          Wire.writeConstant(carrying, sink);
        });
  }

  private static void write(@Nullable InetSocketAddress address, ByteSink sink) {
    Wire.writeBytes(address == null ? new byte[0] : address.getAddress().getAddress(), sink);
    sink.writeInt(address == null ? 0 : address.getPort());
  }

  /** Only a node of the same version parses values exactly as this one does. */
  static Arrival decode(byte[] bytes, Version own) {
    return Wire.decode(
        bytes,
        "description of a client",
        source ->
            new Arrival(
                address(source),
                address(source),
                origin(source),
                source.hasRemaining() && Wire.readText(source).equals(own.name()),
                source.hasRemaining() ? Wire.readText(source) : "",
                source.hasRemaining()
                    ? Wire.readConstant(source, Arrival.Carrying.class)
                    : Arrival.Carrying.NONE));
  }

  private static @Nullable InetSocketAddress address(ByteBuffer source) {
    byte[] host = Wire.readBytes(source);
    int port = source.getInt();
    try {
      return host.length == 0 ? null : new InetSocketAddress(InetAddress.getByAddress(host), port);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Origin origin(ByteBuffer source) {
    boolean isThisMachine = Wire.readFlag(source);
    String account = Wire.readText(source);
    return new Origin(isThisMachine, account.isEmpty() ? null : account, Wire.readFlag(source));
  }
}

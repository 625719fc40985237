package org.orrery.pgwire.spi;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * How a client has connected, as the node that accepted it saw it. It stays true when another node
 * serves the client.
 *
 * @param peer the client's address; null on a Unix-domain socket
 * @param own the address that it has reached; null on a Unix-domain socket
 * @param canPack whether another node relays the client, and can be a {@link CopyPacker} for it
 * @param relayTls the identity of the TLS that such a node can speak with the client; empty for
 *     none
 * @param carrying whether such a node can bring the session to the next leader
 */
public record Arrival(
    @Nullable InetSocketAddress peer,
    @Nullable InetSocketAddress own,
    Origin origin,
    boolean canPack,
    String relayTls,
    Carrying carrying) {

  /** What a relaying node does for a session whose leader is lost. */
  public enum Carrying {
    NONE,
    /** It keeps the session's notes. */
    OFFERED,
    /** It has kept them, and begins with the session's state in place of a log-in. */
    RESUMED
  }

  /** A client of this node's own port. */
  public Arrival(@Nullable InetSocketAddress peer, @Nullable InetSocketAddress own, Origin origin) {
    this(peer, own, origin, false, "", Carrying.NONE);
  }
}

package org.orrery.pgwire.relay;

import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.spi.Arrival;

/**
 * A client of a leader that gives way. Its node relays it to the next leader from now on. The
 * client has all answers so far, and is outside a transaction.
 *
 * @param socket open, and the receiver's to close
 * @param tls the connection's TLS after its handshake; null for none
 * @param encrypted the beginning of a TLS record that was read from the socket
 * @param unread the client's next bytes, which were read and decrypted but not served
 * @param note the session's whole state
 */
public record Handover(
    SocketChannel socket,
    Arrival arrival,
    @Nullable SSLEngine tls,
    byte[] encrypted,
    byte[] unread,
    SessionNote note) {}

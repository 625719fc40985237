package org.orrery.pgwire.session;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.spi.ValuesPacking;

/** A session's way to its client outside of results. */
final class SessionClient implements ClientChannel {

  private final ClientConnection connection;
  private final int processId;

  SessionClient(ClientConnection connection, int processId) {
    this.connection = connection;
    this.processId = processId;
  }

  @Override
  public void notice(Notice notice) {
    connection.encoder().notice(ErrorReports.of(notice));
    connection.outbound().flush();
  }

  @Override
  public void parameterStatus(String name, String value) {
    connection.parameterStatus(name, value);
  }

  @Override
  public void notification(int senderId, String channel, String payload) {
    connection.encoder().notificationResponse(senderId, channel, payload);
    connection.outbound().flushIfLarge();
  }

  @Override
  public void wake() {
    connection.inbound().wake();
  }

  @Override
  public boolean isAwaitedToSend() {
    return connection.inbound().isAwaited();
  }

  @Override
  public boolean isAwaitedToRead() {
    return connection.outbound().isAwaited();
  }

  @Override
  public int processId() {
    return processId;
  }

  @Override
  public @Nullable InetSocketAddress peer() {
    return connection.peer();
  }

  @Override
  public @Nullable InetSocketAddress own() {
    return connection.own();
  }

  @Override
  public @Nullable Encryption encryption() {
    return connection.encryption();
  }

  @Override
  public @Nullable ValuesPacking valuesPacking() {
    return connection.valuesPacking();
  }

  @Override
  public void terminate(OrreryException reason) {
    connection.dismiss(reason);
  }
}

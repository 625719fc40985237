package org.orrery.pgwire.spi;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;

/**
 * What a session may tell its client outside of results. Called on the session's thread while a
 * request is served; blocks while the client is slow.
 */
public interface ClientChannel {

  /** Sends a notice. */
  void notice(Notice notice);

  /** Tells the new value of a reported setting; before ReadyForQuery at the latest. */
  void parameterStatus(String name, String value);

  /** Sends what another session, or this one, has notified the client of. */
  void notification(int processId, String channel, String payload);

  /**
   * Has {@link BackendSession#deliverNotifications} called as soon as the client is between
   * requests. Any thread.
   */
  void wake();

  /** The process id in BackendKeyData, which names the session in {@code pg_stat_activity}. */
  int processId();

  /** Whether the session is the server's own, with nobody to tell anything. */
  default boolean isBackground() {
    return false;
  }

  /** Whether the session waits for the client to send more. Any thread. */
  default boolean isAwaitedToSend() {
    return false;
  }

  /** Whether the session waits for the client to read what it has been sent. Any thread. */
  default boolean isAwaitedToRead() {
    return false;
  }

  /** Null unless another node relays the client, and can read its present message. */
  default @Nullable ValuesPacking valuesPacking() {
    return null;
  }

  /** The client's address; null when it has hung up. */
  @Nullable InetSocketAddress peer();

  /** At which address the client has reached the server; null when it has hung up. */
  @Nullable InetSocketAddress own();

  /** How the connection is encrypted; null when it is not. */
  @Nullable Encryption encryption();

  /**
   * Ends the session soon with {@code reason} as its FATAL error, such as {@code 57P01} of {@code
   * pg_terminate_backend} or a timeout of an idle session: at once when it is idle, else its
   * request is cancelled first. Any thread.
   */
  void terminate(OrreryException reason);
}

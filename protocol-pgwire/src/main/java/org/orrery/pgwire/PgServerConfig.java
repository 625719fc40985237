package org.orrery.pgwire;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.tls.ServerTls;

/**
 * How a {@link PgServer} behaves.
 *
 * @param connectionsMax sessions at a time ({@code max_connections}); one more is {@code 53300}
 * @param unauthenticatedMax connections that have not proved who they are; one more is hung up on
 * @param authenticationTimeout from connecting to being let in ({@code authentication_timeout})
 * @param shutdownTimeout how long {@link PgServer#close} waits for sessions to end
 * @param tls encrypts connections whose clients ask for it; gives null for none
 * @param pollNanos how long a lone session looks for the next request before it sleeps
 */
public record PgServerConfig(
    int connectionsMax,
    int unauthenticatedMax,
    Supplier<Duration> authenticationTimeout,
    Duration shutdownTimeout,
    Supplier<@Nullable ServerTls> tls,
    LongSupplier pollNanos) {

  /** The values that settings have when nobody sets them. */
  public static final PgServerConfig DEFAULT =
      new PgServerConfig(100, 200, Duration.ofSeconds(60), Duration.ofSeconds(4));

  /** Without encryption and polling. */
  public PgServerConfig(
      int connectionsMax,
      int unauthenticatedMax,
      Duration authenticationTimeout,
      Duration shutdownTimeout) {
    this(
        connectionsMax,
        unauthenticatedMax,
        () -> authenticationTimeout,
        shutdownTimeout,
        () -> null,
        () -> 0);
  }
}

package org.orrery.pgwire.spi;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.password.ScramVerifier;

/** The database behind the port. Thread-safe. */
public interface SessionBackend {

  /**
   * How {@code user} proves who it is. Does the same work for unknown users as for known ones.
   *
   * @param user the name from the start-up packet
   * @param origin where the client is
   */
  Credential credential(String user, Origin origin);

  /** Whether only encrypted connections are let in. */
  default boolean requiresEncryption() {
    return false;
  }

  /**
   * Starts a session for an authenticated user.
   *
   * @param parameters the start-up packet's parameters: {@code user}, {@code database}, {@code
   *     options} and run-time settings
   * @param client what the session may tell its client at any time
   * @throws org.orrery.base.error.OrreryException when refused ({@code 3D000}, {@code 22023}, …)
   */
  BackendSession open(Map<String, String> parameters, ClientChannel client);

  /** How a user logs in. */
  sealed interface Credential {
    /** No proof asked. */
    record Trust() implements Credential {}

    /**
     * SCRAM-SHA-256 with this verifier; null for an unknown user or one without password, who goes
     * through the same exchange with a mock verifier and fails.
     *
     * @param doubt why a failure was to be expected, for the server's log; null without verifier
     */
    record Scram(@Nullable ScramVerifier verifier, @Nullable String doubt) implements Credential {}

    /**
     * An MD5 hash as older versions of PostgreSQL keep it; null for a log-in that must fail. Such a
     * client is still asked for a password, so that it cannot tell whether the user exists.
     *
     * @param doubt why a failure was to be expected, for the server's log
     */
    record Md5(@Nullable String hash, @Nullable String doubt) implements Credential {}

    /** Refused without asking, with PostgreSQL's {@code 28000} message. */
    record Reject(String message) implements Credential {}
  }
}

package org.orrery.pgwire.session;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Wire;
import org.orrery.pgwire.relay.Resumption;
import org.orrery.pgwire.relay.SessionNote;
import org.orrery.pgwire.spi.BackendSession;

/**
 * Tells the node that relays a client what the next leader needs to resume the session. Thread: the
 * session's.
 */
final class SessionNotes {

  /** The protocol's own parts of the state. */
  private static final String LOGIN = "login";

  private static final String REPORTED = "reported";

  private final ClientConnection connection;
  private final Map<String, byte[]> changes = new LinkedHashMap<>();

  /** The settings as the client knows them. */
  private final Map<String, String> reported = new HashMap<>();

  private boolean hasReported;
  private long doubtfulBytes;

  /** Where in the session's bytes the last ReadyForQuery ends. */
  private long readyBytes;

  SessionNotes(ClientConnection connection) {
    this.connection = connection;
  }

  /** The session is new. */
  void begin(Login login) {
    changes.put(LOGIN, login.encode());
  }

  /** The session goes on from another leader's. Takes the protocol's parts out of the state. */
  Login resume(Resumption resumption) {
    connection.frames().countFrom(resumption.answeredBytes());
    doubtfulBytes = resumption.answeredBytes() + resumption.doubtful().length;
    reported.putAll(Wire.decode(take(resumption, REPORTED), "report", Login::readTexts));
    return Login.decode(take(resumption, LOGIN));
  }

  /** Gives a new session the rest of the state. */
  void restore(BackendSession session, Resumption resumption) {
    session.carried().restore(resumption.parts());
    if (session.status() != BackendSession.TransactionStatus.IDLE
        && !DoubtfulRequests.mayEndTransaction(
            resumption.doubtful(), connection.text(), session.carried())) {
      doubtfulBytes = 0;
    }
  }

  private static byte[] take(Resumption resumption, String name) {
    return Objects.requireNonNullElse(resumption.parts().remove(name), new byte[0]);
  }

  /** Whether a former leader may have served the message that was read last. */
  boolean isRepeating() {
    return connection.frames().byteCount() <= doubtfulBytes;
  }

  /** Notes a reported setting; false when the client knows this value. */
  boolean report(String name, String value) {
    boolean isNew = !value.equals(reported.put(name, value));
    hasReported |= isNew;
    return isNew;
  }

  /** The one note of a session that has sent none. The next leader reports all settings again. */
  SessionNote whole(Login login, BackendSession session) {
    begin(login);
    hasReported = true;
    return new SessionNote(SessionNote.Kind.READY, 0, describe(session), changes);
  }

  /** Appends ReadyForQuery behind its note. */
  void ready(BackendSession session) {
    write(SessionNote.Kind.READY, describe(session));
    connection.encoder().readyForQuery(session.status().code());
    readyBytes = connection.outbound().sentBytes() + connection.outbound().sink().length();
  }

  /** Gathers the changes; returns why the session cannot move, or nothing. */
  private String describe(BackendSession session) {
    String obstacle = session.carried().describe(changes::put);
    if (hasReported) {
      changes.put(REPORTED, Wire.encode(sink -> Login.writeTexts(reported, sink)));
      hasReported = false;
    }
    return Objects.requireNonNullElse(obstacle, "");
  }

  /** The server stops. An answer of which nothing has left yet is for the next leader to give. */
  void leave() {
    connection.encoder().takeBackUnfinished();
    long unsentBytes = readyBytes - connection.outbound().sentBytes();
    if (unsentBytes >= 0) {
      connection.outbound().sink().truncate((int) unsentBytes);
    }
    write(SessionNote.Kind.LEFT, "");
  }

  /** The session ends for good; without a reason when the client has asked for that. */
  void end(@Nullable OrreryException reason) {
    write(SessionNote.Kind.ENDED, reason == null ? "" : reason.message());
  }

  private void write(SessionNote.Kind kind, String reason) {
    new SessionNote(kind, connection.frames().byteCount(), reason, changes)
        .write(connection.outbound().sink());
    changes.clear();
  }
}

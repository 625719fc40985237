package org.orrery.pgwire.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.password.Md5Password;
import org.orrery.base.password.ScramVerifier;
import org.orrery.base.seam.Scheduler;
import org.orrery.pgwire.auth.ScramExchange;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrameReader;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.FrontendMessage;
import org.orrery.pgwire.codec.FrontendMessage.Startup;
import org.orrery.pgwire.codec.MessageKind;
import org.orrery.pgwire.codec.SaslResponses;
import org.orrery.pgwire.codec.WireLimits;
import org.orrery.pgwire.port.Refusal;
import org.orrery.pgwire.relay.Resumption;
import org.orrery.pgwire.spi.BackendSession;
import org.orrery.pgwire.spi.SessionBackend.Credential;
import org.orrery.pgwire.tls.ServerTls;

/**
 * A connection's first part, up to the first ReadyForQuery. Every error in it is fatal.
 *
 * <pre>
 *   client                                 server
 *     [SSLRequest, GSSENCRequest] --->
 *                                 <--- 'S' and a TLS handshake, or 'N'
 *     StartupMessage              --->
 *                                 <--- [NegotiateProtocolVersion]
 *                                 <--- AuthenticationSASL      (unless trusted)
 *     SASLInitialResponse         --->
 *                                 <--- AuthenticationSASLContinue
 *     SASLResponse                --->
 *                                 <--- AuthenticationSASLFinal
 *                                 <--- AuthenticationOk, ParameterStatus…, BackendKeyData,
 *                                      ReadyForQuery
 * </pre>
 *
 * <p>A node that brings a session from a former leader sends a {@link Resumption} in place of all
 * the client's messages.
 */
final class StartupHandshake {

  /** A client that was let in. */
  record Admission(BackendSession session, CancelKeys.Key key) {}

  private final ServerContext server;
  private final ClientConnection connection;
  private final BackendEncoder encoder;
  private SessionState state = SessionState.STARTUP;
  private Map<String, String> parameters = Map.of();
  private @Nullable String doubt;
  private byte[] proof = new byte[0];

  /** What encrypts the connection; null for nothing. */
  private @Nullable ServerTls tls;

  StartupHandshake(ServerContext server, ClientConnection connection) {
    this.server = server;
    this.connection = connection;
    this.encoder = connection.encoder();
  }

  /** Lets the client in; null when it has gone, or only wanted to cancel. */
  @Nullable Admission run() {
    Scheduler.Task timeout =
        server
            .scheduler()
            .after(
                server.authenticationTimeout().get().toNanos(),
                "pgwire authentication timeout",
                () -> connection.terminate(timedOut()));
    try {
      if (connection.isResumed()) {
        byte[] body = connection.frames().nextStartup(Resumption.BYTES_MAX);
        return body == null ? null : resume(Resumption.decode(body));
      }
      Startup startup = awaitStartup();
      if (startup == null) {
        return null;
      }
      parameters = StartupOptions.complete(negotiate(startup));
      if (!authenticate(user())) {
        return null;
      }
    } finally {
      timeout.cancel();
    }
    admit();
    CancelKeys.Key key = server.cancelKeys().register(connection::cancel);
    return open(
        key, _ -> connection.loggedIn(new Login(parameters, key, connection.encryption(), proof)));
  }

  private void admit() {
    if (!server.counts().admit(connection)) {
      throw Refusal.tooManyClients();
    }
    connection.inbound().limit(WireLimits.INBOUND_BYTES_MAX);
    encoder.authenticationOk();
  }

  /** Lets a session go on if its client could log in now as it did then. */
  private Admission resume(Resumption resumption) {
    SessionNotes notes = connection.resumeNotes();
    Login login = notes.resume(resumption);
    connection.encryptedAtRelay(login.encryption());
    parameters = login.parameters();
    requireEncryption(login.encryption() != null);
    if (!login.satisfies(server.backend().credential(user(), connection.origin()))) {
      throw OrreryException.of(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
          "the log-in of user \"%s\" is no longer valid",
          user());
    }

    admit();
    if (!server.cancelKeys().register(login.key(), connection::cancel, connection::isArriving)) {
      throw OrreryException.of(
          SqlState.OBJECT_IN_USE, "process id %d is in use", login.key().processId());
    }
    return open(login.key(), session -> notes.restore(session, resumption));
  }

  /** The user that the client names; empty before its start-up packet. */
  private String user() {
    return parameters.getOrDefault("user", "");
  }

  /** Has the log say why the client was not let in. */
  void refused(OrreryException reason) {
    server
        .refusals()
        .add(
            connection.client(),
            user(),
            parameters.getOrDefault("database", user()),
            reason,
            reason.state() == SqlState.INVALID_PASSWORD ? doubt : reason.detail());
  }

  /** A log-in takes too long. */
  static OrreryException timedOut() {
    return OrreryException.of(SqlState.QUERY_CANCELED, "canceling authentication due to timeout");
  }

  private @Nullable Startup awaitStartup() {
    boolean isTlsAsked = false;
    boolean isGssAsked = false;
    while (true) {
      byte[] body = connection.frames().nextStartup();
      if (body == null) {
        return null;
      }
      FrontendMessage message = FrontendDecoder.decodeStartup(body);
      MessageKind kind = message.kind();
      boolean isRepeated =
          (kind == MessageKind.SSL_REQUEST && isTlsAsked)
              || (kind == MessageKind.GSSENC_REQUEST && isGssAsked);
      if (isRepeated) {
        throw unsupportedProtocol(1234, kind == MessageKind.SSL_REQUEST ? 5679 : 5680);
      }
      isTlsAsked |= kind == MessageKind.SSL_REQUEST;
      isGssAsked |= kind == MessageKind.GSSENC_REQUEST;
      TransitionTable.Transition transition = TransitionTable.of(state, kind);
      state = transition.next();
      switch (message) {
        case Startup startup -> {
          return startup;
        }
        case FrontendMessage.CancelRequest cancel -> {
          if (!server.cancelKeys().cancel(cancel.processId(), cancel.secretKey())) {
            refused(wrongKey(cancel.processId()));
          }
          return null;
        }
        default -> {
          if (!answerEncryption(kind == MessageKind.SSL_REQUEST)) {
            return null;
          }
        }
      }
    }
  }

  /** The log is told, not the client. */
  private static OrreryException wrongKey(int processId) {
    return OrreryException.of(
        SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
        "wrong key in cancel request for process %d",
        processId);
  }

  /** False when the client has gone. */
  private boolean answerEncryption(boolean isTls) {
    ServerTls current = isTls && !connection.isLocal() ? server.tls().get() : null;
    if (current != null) {
      tls = current;
      return connection.encrypt(current);
    }
    connection.outbound().sink().writeByte('N');
    connection.outbound().flush();
    return true;
  }

  /** Checks the version and takes protocol options out of the parameters. */
  private Map<String, String> negotiate(Startup startup) {
    if (startup.major() != 3) {
      throw unsupportedProtocol(startup.major(), startup.minor());
    }
    List<String> unknownOptions = new ArrayList<>();
    Map<String, String> parameters = new LinkedHashMap<>();
    startup
        .parameters()
        .forEach(
            (name, value) -> {
              if (name.startsWith("_pq_.")) {
                unknownOptions.add(name);
              } else {
                parameters.put(name, value);
              }
            });
    if (startup.minor() > 0 || !unknownOptions.isEmpty()) {
      encoder.negotiateProtocolVersion(unknownOptions);
      connection.outbound().flush();
    }
    return parameters;
  }

  private static OrreryException unsupportedProtocol(int major, int minor) {
    return OrreryException.notSupported(
        "unsupported frontend protocol %d.%d: server supports 3.0 to 3.0", major, minor);
  }

  private void requireEncryption(boolean isEncrypted) {
    if (!isEncrypted && !connection.isLocal() && server.backend().requiresEncryption()) {
      throw OrreryException.of(
              SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
              "connections without encryption are not allowed")
          .withHint("Connect with sslmode=require or stronger.");
    }
  }

  private boolean authenticate(String user) {
    requireEncryption(tls != null);
    Credential credential = server.backend().credential(user, connection.origin());
    proof = Login.proofOf(credential);
    return switch (credential) {
      case Credential.Trust _ -> true;
      case Credential.Reject(String message) ->
          throw OrreryException.of(SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "%s", message);
      case Credential.Scram scram -> {
        doubt = scram.doubt();
        yield prove(user, exchange(user, scram.verifier()));
      }
      case Credential.Md5 md5 -> {
        doubt = md5.doubt();
        yield prove(user, md5.hash());
      }
    };
  }

  /** Asks for an MD5 hash; false when the client goes away. */
  private boolean prove(String user, @Nullable String hash) {
    var salt = new byte[Md5Password.SALT_BYTES];
    server.rng().secretBytes(salt);
    encoder.authenticationMd5(salt);
    byte[] answer = awaitResponse();
    if (answer == null) {
      return false;
    }
    int length = answer.length > 0 && answer[answer.length - 1] == 0 ? answer.length - 1 : 0;
    String text = new String(answer, 0, length, StandardCharsets.UTF_8);
    if (hash == null || !Md5Password.proves(hash, salt, text)) {
      throw wrongPassword(user);
    }
    return true;
  }

  private static OrreryException wrongPassword(String user) {
    return OrreryException.of(
        SqlState.INVALID_PASSWORD, "password authentication failed for user \"%s\"", user);
  }

  private ScramExchange exchange(String user, @Nullable ScramVerifier verifier) {
    return new ScramExchange(
        user, verifier, server.mockSecret(), server.rng(), tls == null ? null : tls.endPoint());
  }

  /** Runs the exchange; false when the client goes away in the middle. */
  private boolean prove(String user, ScramExchange exchange) {
    encoder.authenticationSasl(exchange.mechanisms());
    byte[] initial = awaitResponse();
    if (initial == null) {
      return false;
    }
    SaslResponses.Initial first = SaslResponses.initial(initial);
    exchange.choose(first.mechanism());
    byte[] data = first.data();
    if (data == null) {
      // The client may leave its first message out; an empty challenge asks for it.
      encoder.authenticationSaslContinue(new byte[0]);
      data = awaitResponse();
      if (data == null) {
        return false;
      }
    }
    encoder.authenticationSaslContinue(exchange.first(data));
    byte[] response = awaitResponse();
    if (response == null) {
      return false;
    }
    byte[] signature = exchange.last(response);
    if (signature == null) {
      throw wrongPassword(user);
    }
    encoder.authenticationSaslFinal(signature);
    return true;
  }

  private byte @Nullable [] awaitResponse() {
    connection.outbound().flush();
    FrameReader.Frame frame = connection.nextFrame(WireLimits.STARTUP_BYTES_MAX);
    if (frame == null) {
      return null;
    }
    return switch (TransitionTable.of(state, frame.kind()).action()) {
      case AUTHENTICATE -> frame.body();
      case TERMINATE -> null;
      default ->
          throw OrreryException.of(
              SqlState.PROTOCOL_VIOLATION,
              "expected SASL response, got message type %d",
              frame.kind().tag());
    };
  }

  private Admission open(CancelKeys.Key key, Consumer<BackendSession> preparation) {
    boolean isOpen = false;
    try {
      var client = new SessionClient(connection, key.processId());
      BackendSession session = server.backend().open(parameters, client);
      connection.attach(session);
      preparation.accept(session);
      session.reportedSettings().forEach(connection::parameterStatus);
      encoder.backendKeyData(key.processId(), key.secret());
      connection.ready(session);
      isOpen = true;
      return new Admission(session, key);
    } finally {
      if (!isOpen) {
        server.cancelKeys().remove(key.processId());
      }
    }
  }
}

package org.orrery.pgwire.session;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.orrery.data.ClientText;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrameReader.Frame;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.FrontendMessage;
import org.orrery.pgwire.codec.MessageKind;
import org.orrery.pgwire.codec.WireLimits;
import org.orrery.pgwire.relay.Resumption;
import org.orrery.pgwire.session.TransitionTable.Transition;
import org.orrery.pgwire.spi.BackendSession;
import org.orrery.pgwire.spi.BackendSession.StatementDescription;
import org.orrery.pgwire.spi.CarriedSession;
import org.orrery.pgwire.spi.IdleLimit;

/**
 * Serves an authenticated client's messages one after the other, as {@link TransitionTable} says.
 * Only the connection's thread uses it.
 */
final class RequestLoop {

  private final ClientConnection connection;
  private final BackendSession session;
  private final RequestGate.Seat seat;
  private final int processId;
  private final BackendEncoder encoder;
  private final StatementTexts texts = new StatementTexts();
  private final HeldExecutions held;
  private SessionState state = SessionState.READY;

  /** Whether a former leader may have served the present message. */
  private boolean isRepeating;

  /** Whether such a message has failed, so that those after it may take another course. */
  private boolean hasDiverged;

  RequestLoop(
      ClientConnection connection, BackendSession session, RequestGate.Seat seat, int processId) {
    this.seat = seat;
    this.connection = connection;
    this.session = session;
    this.processId = processId;
    this.encoder = connection.encoder();
    this.held = new HeldExecutions(connection, session);
  }

  /** Serves until the client leaves (null) or the session has to end (the reason). */
  @Nullable OrreryException run() {
    while (state != SessionState.TERMINATED) {
      Frame frame = nextFrame();
      if (frame == null) {
        session.deserted();
        return null;
      }
      if (isRepeating != connection.isRepeating()) {
        isRepeating = !isRepeating;
        session.carried().setRepeating(isRepeating);
      }
      boolean isHeld = state == SessionState.EXTENDED && !isRepeating && held.take(frame);
      OrreryException end = held.isEmpty() || (isHeld && !held.areDue()) ? null : serveHeld();
      if (end != null) {
        return end;
      }
      if (isHeld) {
        continue;
      }
      Transition transition = TransitionTable.of(state, frame.kind());
      switch (transition.action()) {
        case IGNORE -> state = transition.next();
        case TERMINATE -> {
          return null;
        }
        case VIOLATION -> {
          return violation(frame);
        }
        default -> {
          end = serve(frame, transition);
          if (end != null) {
            return end;
          }
        }
      }
    }
    return null;
  }

  /** The next message; between requests the session's idle limit counts. */
  private @Nullable Frame nextFrame() {
    if (state != SessionState.READY) {
      return connection.nextFrame(WireLimits.MESSAGE_BYTES_MAX);
    }
    IdleLimit limit = session.idleLimit();
    Scheduler.Task timer = limit == null ? null : connection.after(limit.nanos(), limit.reason());
    try {
      while (!awaitInput()) {
        session.deliverNotifications();
        connection.outbound().flush();
      }
      return connection.nextFrame(WireLimits.MESSAGE_BYTES_MAX);
    } finally {
      if (timer != null) {
        timer.cancel();
      }
    }
  }

  /** False when the session was woken. */
  private boolean awaitInput() {
    if (connection.mustLeave(session)) {
      throw connection.leave(session);
    }
    return connection.inbound().awaitInput();
  }

  static OrreryException violation(Frame frame) {
    return OrreryException.of(
        SqlState.PROTOCOL_VIOLATION, "invalid frontend message type %d", frame.kind().tag());
  }

  private @Nullable OrreryException serve(Frame frame, Transition transition) {
    try {
      if (isRepeating && hasDiverged && !onlyDelimits(transition.action())) {
        throw CarriedSession.notRepeatable();
      }
      if (frame.refusal() != null) {
        throw frame.refusal();
      }
      FrontendMessage message =
          FrontendDecoder.decode(frame.kind(), frame.body(), connection.text());
      if (state == SessionState.READY && !onlyDelimits(transition.action())) {
        seat.enter();
      }
      state = SessionState.RUNNING;
      held.pass(message);
      perform(message);
      state = transition.next();
      if (endsRequest(transition.action())) {
        ready();
      } else {
        connection.outbound().flushIfLarge();
      }
      return null;
    } catch (Throwable failure) {
      return fail(failure, transition);
    }
  }

  private @Nullable OrreryException serveHeld() {
    Transition transition = TransitionTable.of(state, MessageKind.EXECUTE);
    try {
      state = SessionState.RUNNING;
      held.serve(this::perform, new ClientResultSink(this, connection, false));
      state = transition.next();
      return null;
    } catch (Throwable failure) {
      return fail(failure, transition);
    }
  }

  private static boolean onlyDelimits(Action action) {
    return action == Action.SYNC || action == Action.FLUSH;
  }

  private static boolean endsRequest(Action action) {
    return action == Action.QUERY || action == Action.CALL || action == Action.SYNC;
  }

  private void perform(FrontendMessage message) {
    switch (message) {
      case FrontendMessage.Query(String sql) -> {
        texts.running(sql);
        session.simpleQuery(sql, new ClientResultSink(this, connection, true));
      }
      case FrontendMessage.Parse(String statement, String sql, int[] types) -> {
        texts.parsed(statement, sql);
        session.parse(statement, sql, types);
        encoder.parseComplete();
      }
      case FrontendMessage.Bind bind -> {
        texts.bound(bind.portal(), bind.statement());
        session.bind(
            bind.portal(),
            bind.statement(),
            bind.parameterFormats(),
            inUtf8(connection.text(), bind.parameterFormats(), bind.values()),
            bind.resultFormats());
        encoder.bindComplete();
      }
      case FrontendMessage.Describe describe -> describe(describe);
      case FrontendMessage.Execute(String portal, int rowsMax) -> {
        texts.executed(portal);
        session.execute(portal, rowsMax, new ClientResultSink(this, connection, false));
      }
      case FrontendMessage.Close close -> {
        texts.none();
        switch (close.target()) {
          case STATEMENT -> session.closeStatement(close.name());
          case PORTAL -> session.closePortal(close.name());
        }
        encoder.closeComplete();
      }
      case FrontendMessage.Flush _ -> connection.outbound().flush();
      case FrontendMessage.Sync _ -> {
        texts.none();
        session.sync();
      }
      case FrontendMessage.FunctionCall call -> {
        texts.none();
        encoder.functionCallResponse(
            session.callFunction(
                call.function(),
                call.formats(),
                inUtf8(connection.text(), call.formats(), call.arguments()),
                call.resultFormat()));
        session.sync();
      }
      default -> throw new IllegalStateException("no action for " + message.kind());
    }
  }

  /** The parameters, with text converted to UTF-8. */
  static List<byte @Nullable []> inUtf8(
      @Nullable ClientText text, short[] formats, List<byte @Nullable []> given) {
    if (text == null) {
      return given;
    }
    List<byte @Nullable []> values = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      byte[] value = given.get(i);
      int format = formats.length == 0 ? 0 : formats[formats.length == 1 ? 0 : i];
      values.add(value == null || format != 0 ? value : text.fromClient(value));
    }
    return values;
  }

  private void describe(FrontendMessage.Describe describe) {
    switch (describe.target()) {
      case STATEMENT -> {
        texts.described(describe.name());
        StatementDescription description = session.describeStatement(describe.name());
        encoder.parameterDescription(description.parameterTypes());
        if (description.columns() == null) {
          encoder.noData();
        } else {
          encoder.rowDescription(description.columns());
        }
      }
      case PORTAL -> {
        texts.executed(describe.name());
        var columns = session.describePortal(describe.name());
        if (columns == null) {
          encoder.noData();
        } else {
          encoder.rowDescription(columns);
        }
      }
    }
  }

  private void ready() {
    seat.leave();
    session.deliverNotifications();
    connection.answered(session);
  }

  /** Reports a failure; the error that ends the session, or null when it goes on. */
  private @Nullable OrreryException fail(Throwable failure, Transition transition) {
    OrreryException termination = connection.inbound().termination();
    if (termination != null) {
      // That a commit may have happened matters more than why the session ends.
      return failure instanceof OrreryException known
              && known.state() == SqlState.TRANSACTION_RESOLUTION_UNKNOWN
          ? known
          : termination;
    }
    OrreryException error = ErrorReports.known(failure, processId);
    if (error.state().endsSession()) {
      return error;
    }
    if (isRepeating) {
      // The former leader may have got past this message, to statements that write.
      error = Resumption.outcomeUnknown().causedBy(error);
      hasDiverged = true;
    }
    try {
      encoder.error(ErrorReports.of(error, "ERROR", texts.current()));
      connection.outbound().flush();
      session.failed(error);
      state = transition.onError();
      if (state == SessionState.READY) {
        ready();
      }
      return null;
    } catch (Throwable unreported) {
      OrreryException reason = connection.inbound().termination();
      return reason == null ? ErrorReports.known(unreported, processId) : reason;
    }
  }

  SessionState state() {
    return state;
  }

  void state(SessionState newState) {
    state = newState;
  }
}

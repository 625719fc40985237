package org.orrery.pgwire.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.pgwire.codec.FrameReader.Frame;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.FrontendMessage;
import org.orrery.pgwire.codec.FrontendMessage.Bind;
import org.orrery.pgwire.codec.FrontendMessage.Describe;
import org.orrery.pgwire.codec.FrontendMessage.Execute;
import org.orrery.pgwire.codec.FrontendMessage.Parse;
import org.orrery.pgwire.codec.WireLimits;
import org.orrery.pgwire.spi.BackendSession;
import org.orrery.pgwire.spi.Bundle;
import org.orrery.pgwire.spi.ResultSink;

/**
 * Holds back the messages that repeat the last execution with other parameters, as a driver's batch
 * does, and serves them as a {@link Bundle}. An execution is Bind and Execute of the unnamed
 * portal. The same Parse may come before each, and Describe between them. Thread: the session's.
 */
final class HeldExecutions {

  private static final Describe OF_PORTAL = new Describe(FrontendMessage.Target.PORTAL, "");

  private final ClientConnection connection;
  private final BackendSession session;
  private final List<FrontendMessage> messages = new ArrayList<>();
  private final List<Bundle.Binding> bindings = new ArrayList<>();
  private int bytes;

  /** The messages of the execution that was served last; null for those that it lacks so far. */
  private @Nullable Parse parse;

  private @Nullable Bind bind;
  private @Nullable Execute execute;

  private @Nullable Function<List<Bundle.Binding>, Bundle> bundling;

  /** Of the last held Bind, until its Execute comes. */
  private Bundle.@Nullable Binding bound;

  HeldExecutions(ClientConnection connection, BackendSession session) {
    this.connection = connection;
    this.session = session;
  }

  /** Notes a message that is served in the usual way. */
  void pass(FrontendMessage message) {
    bundling = null;
    if (execute != null) {
      forget();
    }
    switch (message) {
      case Parse each when bind == null && each.statement().isEmpty() -> parse = each;
      case Bind each when each.portal().isEmpty() -> bind = each;
      case Execute each when bind != null && each.portal().isEmpty() -> execute = each;
      case Describe _ -> {}
      default -> forget();
    }
  }

  private void forget() {
    parse = null;
    bind = null;
    execute = null;
  }

  /** Holds a message; false if it must be served in the usual way, after the held ones. */
  boolean take(Frame frame) {
    boolean mayRepeat =
        switch (frame.kind()) {
          case PARSE, BIND -> bound == null;
          case DESCRIBE, EXECUTE -> bound != null;
          default -> false;
        };
    Execute model = execute;
    if (model == null
        || !mayRepeat
        || frame.refusal() != null
        || frame.body().length > WireLimits.HELD_MESSAGE_BYTES_MAX) {
      return false;
    }
    try {
      FrontendMessage message =
          FrontendDecoder.decode(frame.kind(), frame.body(), connection.text());
      if (!repeats(message)) {
        return false;
      }
      bundling = bundling == null ? session.bundling(model.rowsMax()) : bundling;
      if (bundling != null) {
        hold(message, frame.body().length);
      }
      return bundling != null;
    } catch (OrreryException _) {
      // The usual way meets the same error, when the message has its turn.
      return false;
    }
  }

  private boolean repeats(FrontendMessage message) {
    FrontendMessage last = messages.isEmpty() ? null : messages.getLast();
    return switch (message) {
      case Parse(String name, String sql, int[] types) ->
          parse != null
              && !(last instanceof Parse)
              && name.isEmpty()
              && sql.equals(parse.sql())
              && Arrays.equals(types, parse.parameterTypes());
      case Bind each ->
          bind != null
              && each.portal().isEmpty()
              && each.statement().equals(bind.statement())
              && Arrays.equals(each.resultFormats(), bind.resultFormats());
      case Describe _ -> last instanceof Bind && message.equals(OF_PORTAL);
      default -> message.equals(execute);
    };
  }

  private void hold(FrontendMessage message, int length) {
    if (message instanceof Bind each) {
      bound =
          new Bundle.Binding(
              each.parameterFormats(),
              RequestLoop.inUtf8(connection.text(), each.parameterFormats(), each.values()));
    } else if (message instanceof Execute) {
      bindings.add(Objects.requireNonNull(bound));
      bound = null;
    }
    messages.add(message);
    bytes += length;
  }

  /** Whether a whole execution is held last, and no further one has begun to arrive or has room. */
  boolean areDue() {
    return messages.getLast() instanceof Execute
        && (bindings.size() == Batch.ROWS_MAX
            || bytes >= WireLimits.HELD_BYTES_MAX
            || !connection.inbound().hasBytes());
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /**
   * Answers the held messages, up to the first error.
   *
   * @param usual serves one message
   */
  void serve(Consumer<FrontendMessage> usual, ResultSink sink) {
    try {
      Bundle bundle = Objects.requireNonNull(bundling).apply(bindings);
      int execution = -1;
      boolean hasRun = false;
      for (FrontendMessage message : messages) {
        if (message instanceof Bind) {
          execution++;
          hasRun = execution < bindings.size() && bundle.run(execution);
        }
        if (message instanceof Parse) {
          connection.encoder().parseComplete();
        } else if (!hasRun || message instanceof Describe) {
          usual.accept(message);
        } else if (message instanceof Bind) {
          connection.encoder().bindComplete();
        } else {
          bundle.answer(execution, sink);
        }
      }
    } finally {
      messages.clear();
      bindings.clear();
      // An execution that ran alone may have made a new plan.
      bundling = null;
      bound = null;
      bytes = 0;
    }
  }
}

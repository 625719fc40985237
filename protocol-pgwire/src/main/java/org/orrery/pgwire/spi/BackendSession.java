package org.orrery.pgwire.spi;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;

/**
 * One client's session. All methods but {@link #cancel} are called on one thread, one at a time,
 * may block, and throw {@link org.orrery.base.error.OrreryException}; after an error the protocol
 * calls {@link #failed} once.
 *
 * <p>Statements and portals are named as in the protocol; the empty name is the unnamed one.
 */
public interface BackendSession extends AutoCloseable {

  /** Settings to report after log-in, in the order to send them. */
  Map<String, String> reportedSettings();

  /** State for ReadyForQuery. */
  TransactionStatus status();

  /**
   * Runs a simple query: each statement of {@code sql} in turn, in one implicit transaction unless
   * they control transactions themselves. An empty string calls {@link ResultSink#emptyQuery}.
   */
  void simpleQuery(String sql, ResultSink sink);

  /** Parse. {@code parameterTypes} are OIDs, 0 for "infer". */
  void parse(String statement, String sql, int[] parameterTypes);

  /**
   * Bind. Format codes are 0 (text) or 1 (binary): none for all text, one for all values, else one
   * each, exactly as received.
   *
   * @param values each parameter's bytes, null for NULL
   */
  void bind(
      String portal,
      String statement,
      short[] parameterFormats,
      List<byte @Nullable []> values,
      short[] resultFormats);

  /** Describe of a statement. */
  StatementDescription describeStatement(String statement);

  /** Describe of a portal: its columns with their formats, or null when it returns no rows. */
  @Nullable List<ResultColumn> describePortal(String portal);

  /**
   * Execute: runs the portal, or goes on with a suspended one.
   *
   * @param rowsMax rows after which to suspend; 0 for all
   */
  void execute(String portal, int rowsMax, ResultSink sink);

  /**
   * What makes bundles of further executions of the unnamed portal's statement, with the same
   * formats of results; null if they must run alone. Asked right after that portal's Execute, and
   * good while only such executions follow. Throws nothing.
   */
  default @Nullable Function<List<Bundle.Binding>, Bundle> bundling(int rowsMax) {
    return null;
  }

  /**
   * FunctionCall; the result in the format asked for, null for NULL.
   *
   * @param function its OID
   * @param formats of the arguments, as in {@link #bind}
   */
  byte @Nullable [] callFunction(
      int function, short[] formats, List<byte @Nullable []> arguments, short resultFormat);

  /** Close of a statement; fine when there is none of that name. */
  void closeStatement(String statement);

  /** Close of a portal; fine when there is none of that name. */
  void closePortal(String portal);

  /** Sync: ends the implicit transaction, committing it. */
  void sync();

  /** An error was sent to the client: an open transaction fails, an implicit one rolls back. */
  void failed(OrreryException error);

  /** The client is about to be told that its session ends for this reason. */
  default void ending(OrreryException reason) {}

  /** The client is gone without a word. */
  default void deserted() {}

  /** Asks the running request to stop with {@code 57014}. Any thread; harmless when idle. */
  void cancel();

  /** Cancels because the session ends, so the request may not handle the error and go on. */
  default void abandon() {
    cancel();
  }

  /**
   * Sends notifications that wait, if the client may get them now. Called before each ReadyForQuery
   * and, while the client is silent, after {@link ClientChannel#wake}.
   */
  default void deliverNotifications() {}

  /** How long the client may be silent before its next request; null for no limit. */
  default @Nullable IdleLimit idleLimit() {
    return null;
  }

  /** How the session moves to the next leader. Only asked of sessions that a node relays. */
  CarriedSession carried();

  /** Rolls back, frees everything. Idempotent. */
  @Override
  void close();

  /** The letters of ReadyForQuery. */
  enum TransactionStatus {
    IDLE('I'),
    IN_TRANSACTION('T'),
    FAILED('E');

    private final char code;

    TransactionStatus(char code) {
      this.code = code;
    }

    /** The letter on the wire. */
    public char code() {
      return code;
    }
  }

  /**
   * A described statement.
   *
   * @param parameterTypes OIDs
   * @param columns null when the statement returns no rows
   */
  record StatementDescription(int[] parameterTypes, @Nullable List<ResultColumn> columns) {}
}

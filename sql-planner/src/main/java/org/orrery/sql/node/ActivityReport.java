package org.orrery.sql.node;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.setting.SessionSettings;
import org.orrery.pgwire.spi.BackendSession.TransactionStatus;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionActivity.State;
import org.orrery.sql.pgcatalog.SessionActivity.Wait;
import org.orrery.sql.pgcatalog.SessionActivity.Work;
import org.orrery.sql.statistics.CommandProgress;
import org.orrery.sql.statistics.SessionCounters;
import org.orrery.sql.statistics.SessionCounters.Count;

/**
 * What a session tells others of itself. The session's thread reports, any thread reads; each
 * report is one immutable value.
 */
final class ActivityReport {

  /**
   * What changes.
   *
   * @param isTracked false when {@code track_activities} is off
   */
  private record Moment(
      String applicationName,
      boolean isTracked,
      long transactionMicros,
      long queryMicros,
      long changeMicros,
      State state,
      String query) {}

  private final ClientChannel client;
  private final DatabaseEntry database;
  private final RoleEntry role;
  private final SessionSettings settings;
  private final Clock clock;
  private final SessionCounters counters;
  private volatile long startMicros;
  private volatile Moment latest;
  private volatile long queryId;
  private volatile boolean isSleeping;

  ActivityReport(
      ClientChannel client,
      DatabaseEntry database,
      RoleEntry role,
      SessionSettings settings,
      Clock clock,
      SessionCounters counters) {
    this.counters = counters;
    this.client = client;
    this.database = database;
    this.role = role;
    this.settings = settings;
    this.clock = clock;
    this.startMicros = clock.wallMicros();
    this.latest = moment(0, 0, startMicros, State.IDLE, "");
  }

  private Moment moment(
      long transactionMicros, long queryMicros, long changeMicros, State state, String query) {
    boolean isTracked = settings.isOn("track_activities");
    return new Moment(
        settings.text("application_name"),
        isTracked,
        transactionMicros,
        queryMicros,
        changeMicros,
        state,
        isTracked ? query : "");
  }

  /** The session has begun at this time, on a former leader. */
  void resumed(long firstMicros) {
    startMicros = firstMicros;
  }

  /** The newest report. */
  SessionActivity latest(SessionTransaction transaction, @Nullable CommandProgress progress) {
    Moment moment = latest;
    boolean isTracked = moment.isTracked;
    return new SessionActivity(
        client.processId(),
        database.oid(),
        role.oid(),
        moment.applicationName,
        client.peer(),
        client.own(),
        client.encryption(),
        startMicros,
        isTracked ? moment.transactionMicros : 0,
        isTracked ? moment.queryMicros : 0,
        isTracked ? moment.changeMicros : 0,
        isTracked ? moment.state : State.DISABLED,
        moment.query,
        new Work(
            isTracked ? queryId : 0,
            transaction.numbers(),
            awaited(transaction),
            isTracked ? progress : null));
  }

  private @Nullable Wait awaited(SessionTransaction transaction) {
    if (isSleeping) {
      return Wait.SLEEP;
    }
    if (transaction.isCommitting()) {
      return Wait.COMMIT;
    }
    return client.isAwaitedToRead()
        ? Wait.CLIENT_WRITE
        : client.isAwaitedToSend() ? Wait.CLIENT_READ : null;
  }

  /** The statement that begins is known by this number in {@code pg_stat_statements}, or by 0. */
  void identify(long statementId) {
    if (queryId != statementId) {
      queryId = statementId;
    }
  }

  /** Any thread. */
  void setSleeping(boolean newValue) {
    isSleeping = newValue;
  }

  /** Counts the time since the last change of the state, which is about to change again. */
  void countTime(long nowMicros) {
    Moment last = latest;
    Count count =
        switch (last.state) {
          case ACTIVE -> Count.ACTIVE_TIME;
          case IDLE_IN_TRANSACTION, IDLE_IN_FAILED_TRANSACTION -> Count.IDLE_IN_TRANSACTION_TIME;
          case IDLE, DISABLED -> Count.OTHER_TIME;
        };
    counters.add(count, Math.max(0, nowMicros - last.changeMicros));
  }

  /** Counts a session that ends for a reason; for none if its client is gone without a word. */
  void ending(@Nullable OrreryException reason) {
    SqlState state = reason == null ? SqlState.CONNECTION_FAILURE : reason.state();
    counters.add(
        switch (state) {
          case CONNECTION_FAILURE -> Count.ABANDONED;
          case ADMIN_SHUTDOWN -> Count.KILLED;
          default -> Count.FATAL;
        },
        1);
  }

  /** A request with this text has arrived. */
  void running(String query, long micros) {
    countTime(micros);
    identify(0);
    latest = moment(latest.transactionMicros, micros, micros, State.ACTIVE, cut(query));
  }

  /** The statement runs in a transaction that began then. */
  void inTransaction(long transactionMicros) {
    Moment last = latest;
    if (last.transactionMicros != transactionMicros) {
      latest =
          moment(transactionMicros, last.queryMicros, last.changeMicros, last.state, last.query);
    }
  }

  /** Settings have changed within a statement; long procedures show their progress by the name. */
  void settingsChanged() {
    Moment last = latest;
    if (!last.applicationName.equals(settings.text("application_name"))) {
      latest =
          moment(
              last.transactionMicros, last.queryMicros, last.changeMicros, last.state, last.query);
    }
  }

  /** The request is served; the transaction began then when one is open. */
  void resting(TransactionStatus status, long transactionMicros) {
    State state =
        switch (status) {
          case IDLE -> State.IDLE;
          case IN_TRANSACTION -> State.IDLE_IN_TRANSACTION;
          case FAILED -> State.IDLE_IN_FAILED_TRANSACTION;
        };
    long now = clock.wallMicros();
    countTime(now);
    Moment last = latest;
    latest =
        moment(
            status == TransactionStatus.IDLE ? 0 : transactionMicros,
            last.queryMicros,
            now,
            state,
            last.query);
  }

  /** The first {@code track_activity_query_size - 1} bytes, at the border of a character. */
  private String cut(String query) {
    int bytesMax = (int) settings.number("track_activity_query_size") - 1;
    if (query.length() <= bytesMax / 3
        || (query.length() <= bytesMax
            && query.getBytes(StandardCharsets.UTF_8).length <= bytesMax)) {
      return query;
    }
    CharBuffer characters = CharBuffer.wrap(query);
    var _ =
        StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(bytesMax), true);
    return query.substring(0, characters.position());
  }
}

package org.orrery.sql.node;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import org.orrery.base.seam.Clock;
import org.orrery.base.setting.SessionSettings;
import org.orrery.pgwire.spi.BackendSession.TransactionStatus;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionActivity.State;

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
  private volatile long startMicros;
  private volatile Moment latest;

  ActivityReport(
      ClientChannel client,
      DatabaseEntry database,
      RoleEntry role,
      SessionSettings settings,
      Clock clock) {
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
  SessionActivity latest() {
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
        moment.query);
  }

  /** A request with this text has arrived. */
  void running(String query, long micros) {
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
    Moment last = latest;
    latest =
        moment(
            status == TransactionStatus.IDLE ? 0 : transactionMicros,
            last.queryMicros,
            clock.wallMicros(),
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

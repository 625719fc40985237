package org.orrery.sql.pgcatalog;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.sql.statistics.CommandProgress;
import org.orrery.storage.api.Transaction;

/**
 * What a session does, as {@code pg_stat_activity} shows it. Times are wall µs, 0 for none.
 *
 * @param processId as in BackendKeyData
 * @param databaseOid the database that it uses
 * @param userOid the role that logged in
 * @param peer the client; null on a Unix-domain socket and for a session inside of the process
 * @param own where the client has reached the server; null when {@code peer} is
 * @param encryption null for a connection in the clear
 * @param startMicros when it began
 * @param transactionMicros when its transaction began
 * @param queryMicros when the query arrived
 * @param changeMicros when the state changed last
 * @param query the running text, or the last one
 */
public record SessionActivity(
    int processId,
    int databaseOid,
    int userOid,
    String applicationName,
    @Nullable InetSocketAddress peer,
    @Nullable InetSocketAddress own,
    @Nullable Encryption encryption,
    long startMicros,
    long transactionMicros,
    long queryMicros,
    long changeMicros,
    State state,
    String query,
    Work work) {

  /** Clients' sessions have lesser process ids than jobs. */
  public static final int JOB_ID_FIRST = (1 << 22) - 1_024;

  /** The activity of a session hidden from {@code pg_stat_activity}. */
  public static final SessionActivity NONE =
      new SessionActivity(0, 0, 0, "", null, null, null, 0, 0, 0, 0, State.ACTIVE, "", Work.NONE);

  /**
   * What the session's statement and transaction are at.
   *
   * @param queryId of the last statement in {@code pg_stat_statements}; 0 for none
   * @param awaited null while the statement works, or waits for a lock
   * @param progress null unless a long command runs
   */
  public record Work(
      long queryId,
      Transaction.Numbers numbers,
      @Nullable Wait awaited,
      @Nullable CommandProgress progress) {

    static final Work NONE = new Work(0, Transaction.Numbers.NONE, null, null);
  }

  /** What a session may wait for besides locks, with PostgreSQL's names. */
  public enum Wait {
    CLIENT_READ("Client", "ClientRead"),
    CLIENT_WRITE("Client", "ClientWrite"),
    SLEEP("Timeout", "PgSleep"),
    COMMIT("IO", "WALSync");

    private final String type;
    private final String event;

    Wait(String type, String event) {
      this.type = type;
      this.event = event;
    }

    public String type() {
      return type;
    }

    public String event() {
      return event;
    }
  }

  /** PostgreSQL's states of a client's session. */
  public enum State {
    ACTIVE("active"),
    IDLE("idle"),
    IDLE_IN_TRANSACTION("idle in transaction"),
    IDLE_IN_FAILED_TRANSACTION("idle in transaction (aborted)"),
    /** {@code track_activities} is off. */
    DISABLED("disabled");

    private final String shown;

    State(String shown) {
      this.shown = shown;
    }

    /** Its name in the view. */
    public String shown() {
      return shown;
    }
  }

  /** The client's address in numbers; null without one. */
  public @Nullable String clientAddress() {
    return peer == null ? null : peer.getAddress().getHostAddress();
  }

  /** The client's port; -1 without an address. */
  public int clientPort() {
    return peer == null ? -1 : peer.getPort();
  }

  /** The address in numbers at which the client has reached the server; null without one. */
  public @Nullable String serverAddress() {
    return own == null ? null : own.getAddress().getHostAddress();
  }

  /** The port at which the client has reached the server; -1 without an address. */
  public int serverPort() {
    return own == null ? -1 : own.getPort();
  }
}

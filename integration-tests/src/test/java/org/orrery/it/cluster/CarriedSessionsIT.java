package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.it.harness.OrreryCluster;
import org.postgresql.PGConnection;

/** Clients go on with the next leader, or get an error that says what has happened. */
@Timeout(600)
@Lengthy
class CarriedSessionsIT {
  private static final String TLS = "sslmode=require&channelBinding=require";
  private static final String PLAIN = "sslmode=disable";

  private static final String STATE =
      "SELECT concat_ws(' ', session_user, current_user, pg_backend_pid(), currval('numbers'),"
          + " current_setting('app.tenant'), current_setting('TimeZone'),"
          + " current_setting('work_mem'), (SELECT count(*) FROM pg_prepared_statements))";

  /** Waits for the lock that a session at the leader holds. */
  private static final String WAITING = "SELECT count(*) FROM gate";

  private final OrreryCluster cluster = new OrreryCluster("512m");
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Connection> sessions = new ArrayList<>();

  @AfterEach
  void end() throws SQLException {
    try (cluster) {
      for (Connection each : sessions) {
        each.abort(Runnable::run);
      }
      threads.shutdownNow();
    }
  }

  @Test
  void sessionsOutliveADrainAFreezeAndAKill() throws Exception {
    start();

    aDrainFailsNoWrite();
    onlyHarmlessRequestsAreRepeated();
    sessionsMoveWholeOrEnd();
  }

  private void start() throws IOException, SQLException {
    List<String> tls = IngestIT.oneCertificate(cluster.home());
    cluster.startAll(
        name ->
            cluster.start(
                name,
                cluster.home().resolve(name),
                Map.of(),
                Stream.concat(cluster.options(name, OrreryCluster.NAMES).stream(), tls.stream())
                    .toList()));
    var _ =
        cluster.ask(
            cluster.leader(),
            """
            CREATE TABLE gate (); CREATE TABLE written (what text); CREATE SEQUENCE numbers;
            CREATE TABLE altered (a int); GRANT ALL ON gate, written, numbers, altered TO PUBLIC;
            CREATE TYPE mood AS ENUM ('a'); CREATE TABLE dated (at date); GRANT ALL ON dated TO PUBLIC;
            CREATE ROLE staff; CREATE ROLE ann LOGIN PASSWORD 'secret' IN ROLE staff;
            CREATE FUNCTION write() RETURNS int LANGUAGE sql
              AS $$INSERT INTO written VALUES ('function') RETURNING 1$$;
            CREATE FUNCTION disguised() RETURNS int STABLE LANGUAGE plpgsql
              AS $$BEGIN RETURN write(); END$$
            """);
  }

  private void aDrainFailsNoWrite() throws Exception {
    String leader = cluster.leader();
    var isOver = new AtomicBoolean();
    List<Future<Integer>> writers = new ArrayList<>();
    for (String node : List.of(leader, cluster.others(leader).getLast())) {
      for (String options : List.of(TLS, PLAIN)) {
        Connection session = connect(node, "ann", options);
        session.setAutoCommit(options.equals(TLS) == node.equals(leader));
        writers.add(threads.submit(() -> write(session, isOver)));
      }
    }
    Connection idle = connect(leader, "ann", TLS);
    var _ = ask(idle, "SET app.tenant = 'x'; SELECT nextval('numbers'); PREPARE p AS SELECT 7");
    String state = ask(idle, STATE);
    Connection listening = connect(leader, "ann", PLAIN);
    var _ = ask(listening, "LISTEN a");
    Connection admin = connect(leader, "postgres", PLAIN);
    eventually("writes", () -> !ask(admin, "SELECT count(*) FROM written").equals("0"));

    assertThat(ask(admin, "SELECT orrery.drain('" + leader + "')")).isEqualTo("t");
    String leading = "SELECT node FROM orrery.cluster WHERE is_leader";
    eventually("a new leader", () -> !ask(admin, leading).equals(leader));

    isOver.set(true);
    assertThat(ask(idle, STATE)).isEqualTo(state);
    assertThat(ask(idle, "EXECUTE p")).isEqualTo("7");
    assertThat(outcome(listening, "SELECT 1")).isEqualTo("57P01");
    int count = 0;
    for (Future<Integer> writer : writers) {
      count += writer.get();
    }
    assertThat(ask(admin, "SELECT count(*) FROM written")).isEqualTo(String.valueOf(count));
    var _ = ask(admin, "TRUNCATE written");
  }

  private static int write(Connection session, AtomicBoolean isOver) throws SQLException {
    int count = 0;
    try (PreparedStatement insert = session.prepareStatement("INSERT INTO written VALUES (?)")) {
      for (boolean isLast = false; !isLast; count++) {
        isLast = isOver.get();
        insert.setString(1, "row " + count);
        insert.execute();
        if (!session.getAutoCommit()) {
          session.commit();
        }
      }
    }
    return count;
  }

  private void onlyHarmlessRequestsAreRepeated() throws Exception {
    cluster.awaitWhole();
    String leader = cluster.leader();
    String follower = cluster.others(leader).getFirst();
    String unwritten = "SELECT 1 / (1 - count(*)) FROM written WHERE what = 'second';";
    Map<String, String> outcomes = new LinkedHashMap<>();
    outcomes.put(WAITING, "0");
    outcomes.put("BEGIN; SET work_mem = '5MB'; SELECT pg_sleep(0) FROM gate; COMMIT", "");
    outcomes.put("INSERT INTO written VALUES ('first'); COMMIT;" + WAITING, "08007");
    outcomes.put(unwritten + "INSERT INTO written VALUES ('second'); COMMIT;" + WAITING, "08007");
    outcomes.put("SELECT disguised(); COMMIT;" + WAITING, "08007");
    outcomes.put("SELECT nextval('numbers') FROM gate", "08007");
    outcomes.put("DELETE FROM gate", "08007");
    // What precedes the bar is a request of its own.
    outcomes.put("BEGIN|INSERT INTO written VALUES ('lost');" + WAITING, "40001");
    outcomes.put("BEGIN|INSERT INTO written VALUES ('third'); COMMIT;" + WAITING, "08007");
    outcomes.put("LISTEN a|" + WAITING, "08007 and the end");
    Connection holder = connect(leader, "postgres", PLAIN);
    var _ = ask(holder, "SET client_min_messages = error; BEGIN; LOCK gate");

    Map<String, Future<String>> answers = new LinkedHashMap<>();
    for (String sql : outcomes.keySet()) {
      Connection session = connect(follower, "ann", answers.size() % 2 == 0 ? TLS : PLAIN);
      int bar = sql.indexOf('|');
      var _ = ask(session, "SET client_min_messages = error;" + sql.substring(0, Math.max(0, bar)));
      Callable<String> request =
          () ->
              outcome(session, sql.substring(bar + 1))
                  + (outcome(session, "ROLLBACK").isEmpty() ? "" : " and the end");
      answers.put(sql, threads.submit(request));
    }
    String waiters = "SELECT count(*) FROM pg_locks WHERE NOT granted";
    eventually("all wait", () -> ask(holder, waiters).equals(String.valueOf(answers.size())));
    cluster.node(leader).freeze();

    for (var each : answers.entrySet()) {
      assertThat(each.getValue().get()).as(each.getKey()).isEqualTo(outcomes.get(each.getKey()));
    }
    assertThat(cluster.answer(follower, "SELECT what FROM written ORDER BY 1"))
        .containsExactly("first", "function", "second", "third");
    cluster.node(leader).thaw();
  }

  private void sessionsMoveWholeOrEnd() throws Exception {
    cluster.awaitWhole();
    String leader = cluster.leader();
    List<String> followers = cluster.others(leader);
    Map<Connection, String> states = new LinkedHashMap<>();
    for (String follower : followers) {
      Connection session = connect(follower, "ann", TLS);
      var _ =
          ask(
              session,
              "SET ROLE staff; SET app.tenant = 'x'; SET TimeZone = 'Asia/Tokyo';"
                  + " SELECT nextval('numbers'); PREPARE p(int) AS SELECT row($1 + 1, 'a');"
                  + " PREPARE stale AS TABLE altered; PREPARE gone AS SELECT; DEALLOCATE gone;"
                  + " PREPARE takes AS SELECT $1::mood::text; PREPARE gives AS SELECT 'a'::mood;"
                  + " PREPARE day AS INSERT INTO dated VALUES ($1) RETURNING at::text;"
                  + " SELECT pg_advisory_lock(1), pg_advisory_unlock(1); LISTEN a; UNLISTEN a");
      states.put(session, ask(session, STATE));
    }
    Connection open = connect(followers.getFirst(), "ann", PLAIN);
    var _ = ask(open, "SET app.tenant = 'kept'");
    var _ = ask(open, "BEGIN; SET app.tenant = 'undone'; CREATE TEMP TABLE t (); SAVEPOINT s");
    Map<String, Connection> doomed = doomedSessions(leader, followers.getFirst());
    var _ =
        cluster.ask(leader, "ALTER ROLE ann SET work_mem = '7MB'; ALTER TABLE altered ADD b int");
    var _ =
        cluster.ask(
            leader,
            "DROP TYPE mood; CREATE TYPE mood AS ENUM ('a'); ALTER TABLE dated ALTER at TYPE"
                + " timestamp");

    cluster.node(leader).kill();

    var _ = cluster.answer(followers.getFirst(), "SELECT 1");
    doomed.forEach(
        (reason, session) ->
            assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> ask(session, "SELECT 1"))
                .withMessageContaining(reason)
                .extracting(SQLException::getSQLState)
                .isEqualTo("57P01"));
    assertThat(
            Stream.of("SELECT 1", "ROLLBACK TO s", "COMMIT", "SHOW app.tenant")
                .map(sql -> outcome(open, sql)))
        .containsExactly("40001", "40001", "40001", "kept");
    for (Connection session : states.keySet()) {
      assertThat(ask(session, STATE)).isEqualTo(states.get(session));
      assertThat(ask(session, "EXECUTE p(1)")).isEqualTo("(2,a)");
      assertThat(outcome(session, "EXECUTE stale")).isEqualTo("0A000");
      assertThat(outcome(session, "EXECUTE takes('a')")).isEqualTo("42704");
      assertThat(outcome(session, "EXECUTE gives")).isEqualTo("0A000");
      assertThat(ask(session, "EXECUTE day('2026-01-02')")).isEqualTo("2026-01-02 00:00:00");
      assertThat(ask(session, "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
          .isEqualTo("t");
      assertThat(cancelled(session)).isEqualTo("57014");
    }
  }

  /** Sessions that cannot move, by words of the error that they will get. */
  private Map<String, Connection> doomedSessions(String leader, String follower)
      throws SQLException {
    Map<String, Connection> doomed = new LinkedHashMap<>();
    Map<String, String> own =
        Map.of(
            "temporary", "CREATE TEMP TABLE t ()",
            "cursor", "DECLARE c CURSOR WITH HOLD FOR SELECT 1",
            "advisory", "SELECT pg_advisory_lock(2)",
            "notifications", "LISTEN a",
            "setseed", "SELECT setseed(0)",
            "synchronous_commit", "SET synchronous_commit = off; INSERT INTO altered VALUES (1)");
    for (var each : own.entrySet()) {
      doomed.put(each.getKey(), connect(follower, "ann", TLS));
      var _ = ask(doomed.get(each.getKey()), each.getValue());
    }

    Map<String, String> changes =
        Map.of(
            "not permitted to log in", "ALTER ROLE %s NOLOGIN",
            "is no longer valid", "ALTER ROLE %s PASSWORD 'other'",
            "the log-in of user", "ALTER ROLE %s VALID UNTIL '2001-01-01'",
            "another role", "DROP ROLE %s; CREATE ROLE %<s LOGIN IN ROLE staff",
            "permission denied to set role", "REVOKE staff FROM %s");
    for (var each : changes.entrySet()) {
      String user = "role_" + doomed.size();
      var _ = cluster.ask(leader, "CREATE ROLE " + user + " LOGIN PASSWORD 'secret' IN ROLE staff");
      doomed.put(each.getKey(), connect(follower, user, PLAIN));
      var _ = ask(doomed.get(each.getKey()), "SET ROLE staff");
      var _ = cluster.ask(leader, each.getValue().formatted(user));
    }

    Connection ended = connect(follower, "ann", PLAIN);
    int pid = ended.unwrap(PGConnection.class).getBackendPID();
    var _ = cluster.ask(leader, "SELECT pg_terminate_backend(" + pid + ", 10000)");
    doomed.put("administrator command", ended);
    return doomed;
  }

  private String cancelled(Connection session)
      throws SQLException, InterruptedException, ExecutionException {
    Future<String> sleep = threads.submit(() -> outcome(session, "SELECT pg_sleep(300)"));
    PGConnection driver = session.unwrap(PGConnection.class);
    eventually(
        "cancelled",
        () -> {
          driver.cancelQuery();
          return sleep.isDone();
        });
    return sleep.get();
  }

  private Connection connect(String node, String user, String options) throws SQLException {
    String url =
        "jdbc:postgresql://localhost:" + cluster.node(node).port() + "/postgres?" + options;
    Connection session = DriverManager.getConnection(url, user, "secret");
    sessions.add(session);
    return session;
  }

  /** The first value, or the SQLSTATE. */
  private static String outcome(Connection session, String sql) {
    try {
      return ask(session, sql);
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  /** The first value of the first statement; empty when that gives no row. */
  private static String ask(Connection session, String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      if (!statement.execute(sql)) {
        return "";
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? String.valueOf(rows.getString(1)) : "";
      }
    }
  }
}

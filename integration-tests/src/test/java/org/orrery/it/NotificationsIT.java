package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.orrery.it.harness.Subject;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** What sessions hear that LISTEN, as drivers see it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NotificationsIT {

  private static final int WAIT_MILLIS = 20_000;

  private @Nullable Subject subject;

  @BeforeAll
  void start() throws SQLException {
    subject = Subject.share();
  }

  @AfterAll
  void close() throws SQLException {
    if (subject != null) {
      subject.close();
    }
  }

  private Connection connect() throws SQLException {
    return requireNonNull(subject).connect();
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Waits, without asking the server anything, until so many have arrived. */
  private static List<String> heard(Connection connection, int count) throws SQLException {
    List<String> heard = new ArrayList<>();
    while (heard.size() < count) {
      PGNotification[] some = connection.unwrap(PGConnection.class).getNotifications(WAIT_MILLIS);
      assertThat(some).as("after %s", heard).isNotEmpty();
      for (PGNotification each : some) {
        heard.add(each.getName() + " " + each.getParameter());
      }
    }
    return heard;
  }

  private static int processId(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getBackendPID();
  }

  @Test
  void listenersShareTheRoomOfANotification() throws SQLException {
    try (Connection first = connect();
        Connection second = connect();
        Connection sender = connect()) {
      execute(first, "LISTEN bulk");
      execute(second, "LISTEN bulk");
      for (int round = 0; round < 2; round++) {
        execute(
            sender,
            "SELECT pg_notify('bulk', repeat('x', 7000) || g) FROM generate_series(1, 1500) g");
        assertThat(heard(first, 1500)).hasSize(1500);
        assertThat(heard(second, 1500)).hasSize(1500);
      }
    }
  }

  @Test
  void anIdleSessionHearsOthersOnceTheyCommitAndInTheirOrder() throws SQLException {
    try (Connection listener = connect();
        Connection first = connect();
        Connection second = connect()) {
      execute(listener, "LISTEN orders", "LISTEN \"Stock\"");
      execute(first, "BEGIN", "NOTIFY orders, 'late'", "NOTIFY \"Stock\", 'late'");
      execute(second, "NOTIFY orders, 'early'", "NOTIFY unheard, 'x'");
      assertThat(heard(listener, 1)).containsExactly("orders early");

      execute(first, "COMMIT");
      assertThat(heard(listener, 2)).containsExactly("orders late", "Stock late");

      execute(second, "NOTIFY orders");
      PGNotification[] last = listener.unwrap(PGConnection.class).getNotifications(WAIT_MILLIS);
      assertThat(last).hasSize(1);
      assertThat(last[0].getPID()).isEqualTo(processId(second));
    }
  }

  @Test
  void whatIsRolledBackIsNeverHeardAndTheSameTwiceIsOne() throws SQLException {
    try (Connection listener = connect();
        Connection sender = connect()) {
      execute(listener, "LISTEN jobs");
      execute(sender, "BEGIN", "NOTIFY jobs, 'undone'", "ROLLBACK");
      execute(
          sender,
          "BEGIN",
          "NOTIFY jobs, '1'",
          "SAVEPOINT s",
          "NOTIFY jobs, 'undone'",
          "NOTIFY jobs, '1'",
          "ROLLBACK TO s",
          "NOTIFY jobs, '2'",
          "NOTIFY jobs, '1'",
          "COMMIT");
      execute(sender, "NOTIFY jobs, 'end'");

      assertThat(heard(listener, 3)).containsExactly("jobs 1", "jobs 2", "jobs end");
    }
  }

  @Test
  void aSessionHearsItselfAndNothingInTheMiddleOfATransaction() throws SQLException {
    try (Connection session = connect();
        Connection other = connect()) {
      execute(session, "LISTEN echo", "NOTIFY echo, 'own'");
      assertThat(heard(session, 1)).containsExactly("echo own");

      execute(session, "BEGIN");
      execute(other, "NOTIFY echo, 'other'");
      execute(session, "SELECT 1");
      assertThat(session.unwrap(PGConnection.class).getNotifications()).isEmpty();
      execute(session, "COMMIT");
      assertThat(heard(session, 1)).containsExactly("echo other");

      execute(session, "UNLISTEN *");
      execute(other, "NOTIFY echo, 'unheard'");
      execute(session, "LISTEN echo");
      execute(other, "NOTIFY echo, 'heard'");
      assertThat(heard(session, 1)).containsExactly("echo heard");
    }
  }
}

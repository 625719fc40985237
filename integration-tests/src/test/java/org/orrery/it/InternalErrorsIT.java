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
import org.junit.jupiter.api.Timeout;
import org.orrery.it.harness.Subject;
import org.orrery.it.random.Registry;
import org.orrery.it.random.RegistryStatements;
import org.orrery.it.random.Samples;
import org.orrery.it.random.TableStatements;

/**
 * Whatever a statement asks, the answer is a result or an error that says what is wrong with the
 * statement: {@code XX000} is a fault of the server. Everything in the catalogs of functions,
 * operators and casts is called with NULL, empty, extreme and ill-typed arguments, each time
 * somewhere else in a statement; random statements change and read relations of every sort. {@code
 * -Dorrery.seed} begins another series, {@code -Dorrery.it.rounds} makes it longer.
 */
@Timeout(36_000)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InternalErrorsIT {

  private static final long SEED = Long.getLong("orrery.seed", 20261224);
  private static final int ROUNDS = Integer.getInteger("orrery.it.rounds", 1);
  private static final int STATEMENTS = 300;
  private static final int SHOWN_MAX = 5;
  private static final String INTERNAL_ERROR = "XX000";

  /** Messages that PostgreSQL itself gives as internal errors. */
  private static final List<String> KNOWN =
      List.of(
          "cache lookup failed for ",
          "unrecognized weight: ",
          "unrecognized object class: ",
          "could not open relation with OID ",
          "-element float8 array",
          "-element int8 array",
          "-element interval array",
          "unrecognized object type abbreviation: ");

  private @Nullable Subject subject;
  private @Nullable Connection connection;

  @BeforeAll
  void start() throws SQLException {
    subject = Subject.share();
    connection = subject.connectSimply();
    try (Statement statement = connection().createStatement()) {
      statement.setEscapeProcessing(false);
      for (List<String> schema : List.of(Samples.schema(), TableStatements.SCHEMA)) {
        for (String sql : schema) {
          statement.execute(sql);
        }
      }
      statement.execute("SET client_min_messages = error");
    }
    connection().setAutoCommit(false);
  }

  @AfterAll
  void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
    if (subject != null) {
      subject.close();
    }
  }

  private Connection connection() {
    return requireNonNull(connection);
  }

  @Test
  void noCallEndsInAnInternalError() throws SQLException {
    List<Registry.Callable> callables = Registry.read(connection());
    limitTime();
    var failures = new ArrayList<String>();
    for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
      for (Registry.Callable callable : callables) {
        run(RegistryStatements.of(callable, seed), seed, failures);
      }
    }
    assertThat(failures).isEmpty();
  }

  @Test
  void noStatementOverTablesEndsInAnInternalError() throws SQLException {
    limitTime();
    var failures = new ArrayList<String>();
    for (long seed = SEED; seed < SEED + (long) STATEMENTS * ROUNDS; seed++) {
      run(TableStatements.of(seed), seed, failures);
    }
    assertThat(failures).isEmpty();
  }

  private void limitTime() throws SQLException {
    try (Statement statement = connection().createStatement()) {
      statement.execute("SET statement_timeout = '2s'");
    }
    connection().commit();
  }

  private void run(String sql, long seed, List<String> failures) throws SQLException {
    String error = internalError(sql);
    if (error != null && failures.size() < SHOWN_MAX) {
      failures.add("-Dorrery.seed=%d%n%s%n%s%n".formatted(seed, sql, error));
    }
  }

  /** Runs a text of statements and undoes it; the message when a fault of the server ended it. */
  private @Nullable String internalError(String sql) throws SQLException {
    try (Statement statement = connection().createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
      return null;
    } catch (SQLException e) {
      assertThat(connection().isClosed()).as("the session has ended with %s", sql).isFalse();
      String message = String.valueOf(e.getMessage());
      boolean isKnown = KNOWN.stream().anyMatch(message::contains);
      return INTERNAL_ERROR.equals(e.getSQLState()) && !isKnown ? message : null;
    } finally {
      if (!connection().isClosed()) {
        connection().rollback();
      }
    }
  }
}

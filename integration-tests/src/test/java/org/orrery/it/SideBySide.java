package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.Subject;

/** A session of an empty server beside one of PostgreSQL 15, for tests that compare the two. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SideBySide {

  private @Nullable Subject subject;
  private @Nullable Connection ours;
  private @Nullable Connection theirs;

  @BeforeAll
  final void connect() throws SQLException {
    Oracle oracle = Oracle.require();
    subject = Subject.share();
    ours = subject.connect();
    theirs = oracle.connect(oracle.createDatabase());
  }

  @AfterAll
  final void close() throws SQLException {
    if (ours != null) {
      ours.close();
    }
    if (theirs != null) {
      theirs.close();
    }
    if (subject != null) {
      subject.close();
    }
  }

  final Subject subject() {
    return requireNonNull(subject);
  }

  final Connection ours() {
    return requireNonNull(ours);
  }

  final Connection theirs() {
    return requireNonNull(theirs);
  }

  final void runOnBoth(List<String> statements) throws SQLException {
    for (String sql : statements) {
      run(theirs(), sql);
      run(ours(), sql);
    }
  }

  static void run(Connection connection, String sql) throws SQLException {
    assertThat(Outcome.of(connection, sql).error()).as(sql).isNull();
  }
}

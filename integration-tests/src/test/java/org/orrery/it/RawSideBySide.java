package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Pipeline;
import org.orrery.it.harness.RawConnection;
import org.orrery.it.harness.Subject;

/**
 * A raw session of an empty server beside one of PostgreSQL 15, for tests that compare their
 * messages.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RawSideBySide {

  private @Nullable Subject subject;
  private @Nullable RawConnection ours;
  private @Nullable RawConnection theirs;

  @BeforeAll
  final void connect() throws IOException, SQLException {
    Oracle oracle = Oracle.require();
    subject = Subject.share();
    ours = connectAgain();
    theirs = RawConnection.start(oracle.port(), oracle.createDatabase());
    runOnBoth("SET timezone = 'UTC'; SET synchronous_commit = off");
  }

  @AfterAll
  final void close() throws IOException, SQLException {
    try (Subject _ = subject;
        RawConnection _ = ours;
        RawConnection _ = theirs) {
      subject = null;
    }
  }

  final RawConnection ours() {
    return requireNonNull(ours);
  }

  final RawConnection connectAgain() throws IOException {
    return RawConnection.start(requireNonNull(subject).port(), requireNonNull(subject).database());
  }

  /** Makes the only objects of both databases. */
  final void define(String sql) throws IOException {
    runOnBoth(
        "DROP SCHEMA IF EXISTS own CASCADE; CREATE SCHEMA own; SET search_path = own, public;"
            + sql);
  }

  private void runOnBoth(String sql) throws IOException {
    run(ours(), sql);
    run(requireNonNull(theirs), sql);
  }

  /** Returns the answers, which must be the same from both. */
  @CanIgnoreReturnValue
  final List<String> compare(Pipeline messages) throws IOException {
    List<String> expected = messages.ask(requireNonNull(theirs));
    assertThat(messages.ask(ours())).isEqualTo(expected);
    return expected;
  }

  final void compare(String sql) throws IOException {
    assertThat(compare(new Pipeline().query(sql))).noneMatch(RawSideBySide::isError);
  }

  static void run(RawConnection session, String sql) throws IOException {
    assertThat(new Pipeline().query(sql).ask(session)).as(sql).noneMatch(RawSideBySide::isError);
  }

  /** Whether a query's condition holds. */
  static boolean holds(RawConnection session, String sql) throws IOException {
    return new Pipeline().query(sql).ask(session).get(1).endsWith("t");
  }

  static boolean isError(String answer) {
    return answer.startsWith("E");
  }
}

package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.Subject;

/** The rows of a rule's SELECT, which depend on the protocol as they do in PostgreSQL. */
class RuleRowsIT {

  @Test
  void onlyASimpleQueryGetsTheRows() throws SQLException {
    try (Subject subject = Subject.share();
        Connection simple = subject.connectSimply();
        Connection extended = subject.connect();
        Statement ofSimple = simple.createStatement();
        Statement ofExtended = extended.createStatement()) {
      subject.execute(
          "CREATE TABLE t (a serial)",
          "CREATE RULE r AS ON INSERT TO t DO ALSO SELECT currval('t_a_seq') AS id",
          "CREATE RULE s AS ON INSERT TO t DO ALSO NOTIFY t");

      assertThat(ofExtended.executeUpdate("INSERT INTO t DEFAULT VALUES")).isEqualTo(1);
      try (ResultSet rows = ofSimple.executeQuery("INSERT INTO t DEFAULT VALUES")) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getLong("id")).isEqualTo(2);
      }
    }
  }
}

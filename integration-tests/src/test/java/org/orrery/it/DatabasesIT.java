package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.Meanwhile;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Outcome;

/** Databases beside each other, as PostgreSQL 15 keeps them. */
class DatabasesIT extends SideBySide {

  /** Runs statements in both servers; what differs. */
  private static List<String> differences(Connection ours, Connection theirs, String... statements)
      throws SQLException {
    var differences = new ArrayList<String>();
    for (String sql : statements) {
      CompletableFuture<Outcome> expected = Meanwhile.ask(() -> Outcome.of(theirs, sql));
      for (String difference : Outcome.of(ours, sql).differencesFrom(expected.join())) {
        differences.add(sql + "\n    " + difference);
      }
    }
    return differences;
  }

  private void same(String... statements) throws SQLException {
    assertThat(differences(ours(), theirs(), statements)).isEmpty();
  }

  /** The same in a database of that name, in a session of its own. */
  private void sameIn(String database, String... statements) throws SQLException {
    try (Connection ours = connect(database);
        Connection theirs = Oracle.require().connect(database)) {
      assertThat(differences(ours, theirs, statements)).as(database).isEmpty();
    }
  }

  private Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(subject().url(database));
  }

  @Test
  void aDatabaseIsACopyOfItsTemplateAndThenItsOwn() throws SQLException {
    same("CREATE DATABASE it_first", "CREATE DATABASE it_first", "CREATE DATABASE x TEMPLATE nope");
    sameIn(
        "it_first",
        "CREATE TABLE t (id int PRIMARY KEY, b text)",
        "INSERT INTO t SELECT n, 'x' || n FROM generate_series(1, 3000) n",
        "CREATE SEQUENCE s",
        "SELECT nextval('s'), nextval('s')",
        "CREATE VIEW v AS SELECT * FROM t WHERE id < 3",
        "SELECT current_database()");
    same("SELECT * FROM t", "CREATE DATABASE it_second TEMPLATE it_first");
    sameIn(
        "it_second",
        "SELECT count(*), max(b) FROM t",
        "SELECT * FROM v ORDER BY id",
        "SELECT nextval('s')",
        "INSERT INTO t VALUES (1, 'there')",
        "INSERT INTO t VALUES (0, 'new')",
        "DROP TABLE t CASCADE",
        "DROP DATABASE it_second");
    sameIn("it_first", "SELECT count(*) FROM t", "SELECT nextval('s')");
    same("DROP DATABASE it_first", "DROP DATABASE it_second", "DROP DATABASE it_second");
  }

  /** PostgreSQL's copy keeps them until its autovacuum finds them. */
  @Test
  void aCopyHasNothingThatNeedsTemporaryObjects() throws SQLException {
    same("CREATE DATABASE it_own");
    sameIn(
        "it_own",
        "CREATE TYPE pg_temp.mood AS ENUM ('a')",
        "CREATE TABLE t (a int, m pg_temp.mood, b text)",
        "INSERT INTO t VALUES (1, 'a', 'x')",
        "CREATE TEMP TABLE child () INHERITS (t)",
        "CREATE DATABASE it_copy TEMPLATE it_own");
    try (Connection copy = connect("it_copy");
        Statement statement = copy.createStatement();
        var rows = statement.executeQuery("SELECT t::text FROM t")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getString(1)).isEqualTo("(1,x)");
    }
    same("DROP DATABASE it_copy WITH (FORCE)", "DROP DATABASE it_own WITH (FORCE)");
  }

  @Test
  void whatIsInUseStaysUnlessForced() throws SQLException {
    same("CREATE DATABASE it_used");
    try (Connection ours = connect("it_used");
        Connection theirs = Oracle.require().connect("it_used")) {
      assertThat(differences(ours, theirs, "SELECT 1")).isEmpty();
      same(
          "DROP DATABASE it_used",
          "ALTER DATABASE it_used RENAME TO it_other",
          "DROP DATABASE it_used WITH (FORCE)",
          "SELECT count(*) FROM pg_database WHERE datname = 'it_used'");
    }
  }

  @Test
  void anOwnerDoesNotForceASuperuserOut() throws SQLException {
    same("create role forcing", "create database forced owner forcing");
    try (Connection ours = connect("forced")) {
      try (Connection owner = connect("postgres");
          Statement statement = owner.createStatement()) {
        statement.execute("set role forcing");
        assertThatThrownBy(() -> statement.execute("drop database forced with (force)"))
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("42501"));
      }
      assertThat(ours.isValid(0)).isTrue();
    }
    same("drop database forced with (force)", "drop role forcing");
  }

  @Test
  void aLocaleThatOrdersByCodePointsIsShownAndInherited() throws SQLException {
    same(
        "CREATE DATABASE it_locale_c TEMPLATE template0 LOCALE 'POSIX'",
        "CREATE DATABASE it_locale_copy TEMPLATE it_locale_c",
        "CREATE DATABASE it_locale_mixed TEMPLATE template0 LC_CTYPE 'C.utf8' LOCALE 'C'",
        "ALTER DATABASE it_locale_copy CONNECTION LIMIT 5",
        "SELECT datname, datcollate, datctype FROM pg_database WHERE datname ~ '^it_locale' ORDER"
            + " BY 1");
    sameIn("it_locale_mixed", "DISCARD ALL", "SHOW lc_collate", "SHOW lc_ctype");
    same(
        "DROP DATABASE it_locale_c",
        "DROP DATABASE it_locale_copy",
        "DROP DATABASE it_locale_mixed");
  }

  @Test
  void sessionsBeginWithTheSettingsOfTheirDatabase() throws SQLException {
    same(
        "CREATE DATABASE it_set",
        "ALTER DATABASE it_set SET work_mem = '7MB'",
        "ALTER DATABASE it_set SET nonsense = 1",
        "ALTER DATABASE it_set CONNECTION LIMIT 5",
        "SELECT datconnlimit, datistemplate FROM pg_database WHERE datname = 'it_set'");
    sameIn("it_set", "SHOW work_mem", "SET work_mem = '8MB'", "RESET work_mem", "SHOW work_mem");
    same("DROP DATABASE it_set", "SELECT count(*) FROM pg_db_role_setting");
  }
}

package org.orrery.it.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.Subject;

/** Questions about one table or schema read only its rows of the catalogs. */
class CatalogJoinsIT {

  private static final List<String> QUESTIONS =
      List.of(
          """
          SELECT typname FROM pg_type t JOIN pg_attribute a ON t.oid = atttypid
            JOIN pg_class c ON attrelid = c.oid JOIN pg_namespace n ON relnamespace = n.oid
          WHERE nspname = 'public' AND relname = 't7' AND attname = 'at'\
          """,
          """
          SELECT attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
          WHERE relname LIKE 't7' AND attisdropped = false AND attnum > 0\
          """,
          """
          SELECT s.relname FROM pg_class s JOIN pg_depend ON objid = s.oid
            JOIN pg_class t ON refobjid = t.oid
          WHERE s.relkind = 'S' AND deptype = 'a' AND t.relname = 't7'\
          """,
          """
          SELECT column_name FROM information_schema.table_constraints c
            JOIN information_schema.key_column_usage k USING (constraint_name, table_schema)
          WHERE constraint_type = 'PRIMARY KEY' AND table_schema = 'public'
            AND c.table_name = 't7'\
          """);

  /** Catalogs with conditions that may leave out chunks. */
  private static final List<String> NARROWED =
      List.of(
          "pg_class WHERE relnamespace = 'far'::regnamespace",
          "pg_class WHERE relnamespace = 'public'::regnamespace",
          "pg_class WHERE relnamespace = 'pg_toast'::regnamespace",
          "pg_class WHERE relkind = 'i'",
          "pg_class WHERE relkind = 't'",
          "pg_type WHERE typnamespace = 'far'::regnamespace",
          "pg_class WHERE relname LIKE '%chunk'",
          "pg_class WHERE relname LIKE '%pkey'",
          "pg_class WHERE pg_table_is_visible(oid)",
          "pg_class WHERE pg_type_is_visible(reltype)",
          "pg_type WHERE pg_type_is_visible(oid)",
          "pg_constraint WHERE conname LIKE 'constraint%'",
          "pg_constraint WHERE conname LIKE '%pkey'",
          "pg_type WHERE typtype = 'c'",
          "pg_constraint WHERE connamespace = 'far'::regnamespace",
          "pg_constraint WHERE conname = 'readings_kind_fkey'",
          "pg_constraint WHERE conname = 'readings_note_check'",
          "pg_constraint WHERE conname = 'watch'",
          "pg_constraint WHERE confrelid = 'kinds'::regclass",
          "pg_constraint WHERE confrelid = 0",
          "pg_constraint WHERE contype = 'f'",
          "pg_constraint WHERE contype = 'p'",
          "pg_constraint WHERE contype = 't'",
          "pg_tables WHERE schemaname = 'far'",
          "pg_indexes WHERE schemaname = 'far'",
          "pg_stat_user_tables WHERE schemaname = 'far'",
          "pg_statio_user_indexes WHERE schemaname = 'far'");

  @Test
  void aConditionLeavesOutOnlyOtherChunks() throws SQLException {
    try (Subject subject = Subject.share();
        Connection session = subject.connectSimply()) {
      subject.execute(
          """
          CREATE SCHEMA far;
          CREATE TABLE kinds (id int PRIMARY KEY);
          CREATE TABLE readings (at date PRIMARY KEY, note text CHECK (note > ''), kind int REFERENCES kinds)
            WITH (toast.autovacuum_enabled = false);
          SELECT create_hypertable('readings', 'at');
          CREATE CONSTRAINT TRIGGER watch AFTER DELETE ON readings
            FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
          INSERT INTO readings VALUES ('2020-01-01'), ('2021-01-01');
          DO $$ BEGIN
            EXECUTE format('ALTER TABLE %s SET SCHEMA far', (SELECT show_chunks('readings') LIMIT 1));
          END $$\
          """);
      Outcome.ofAll(session, List.of("SET search_path = public, far"));
      for (String each : NARROWED) {
        // A condition under CASE narrows nothing.
        String question =
            """
            SELECT (SELECT count(*) FROM %1$s WHERE %2$s) = nullif(count(*), 0)
            FROM %1$s WHERE CASE WHEN random() < 2 THEN %2$s END\
            """
                .formatted((Object[]) each.split(" WHERE ", -1));
        try (Statement statement = session.createStatement();
            ResultSet rows = statement.executeQuery(question)) {
          assertThat(rows.next() && rows.getBoolean(1)).as(each).isTrue();
        }
      }
    }
  }

  @Test
  void chunksThatAConditionRulesOutAreNotDescribed() throws SQLException {
    try (Subject subject = Subject.share();
        Connection session = subject.connectSimply()) {
      subject.execute(
          """
          CREATE SEQUENCE given;
          CREATE TABLE readings (at date PRIMARY KEY);
          SELECT create_hypertable('readings', 'at');
          INSERT INTO readings VALUES ('2020-01-01')\
          """);
      List<String> sieved =
          List.of(
              "pg_class WHERE %s AND pg_table_is_visible(oid)",
              "pg_class WHERE %s AND relname LIKE '%%ings'",
              "pg_type WHERE %s AND pg_type_is_visible(oid)",
              "pg_constraint WHERE %s AND conname = 'readings_pkey'",
              "pg_constraint WHERE %s AND confrelid = 'readings'::regclass",
              "pg_constraint WHERE %s AND contype = 'f'");
      List<String> unsieved = List.of("pg_class WHERE %s AND relnatts + 1 = 0");
      List<Long> few = rowsGiven(session, sieved);
      List<Long> all = rowsGiven(session, unsieved);
      subject.execute("INSERT INTO readings VALUES ('2021-01-01')");
      assertThat(rowsGiven(session, sieved)).isEqualTo(few);
      assertThat(rowsGiven(session, unsieved)).isNotEqualTo(all);
    }
  }

  /** How many rows each catalog hands to its condition, whose first part counts them. */
  private static List<Long> rowsGiven(Connection session, List<String> catalogs)
      throws SQLException {
    var counts = new ArrayList<Long>();
    try (Statement statement = session.createStatement()) {
      for (String each : catalogs) {
        statement.execute("SELECT setval('given', 1)");
        statement.execute("SELECT count(*) FROM " + each.formatted("nextval('given') > 0"));
        try (ResultSet rows = statement.executeQuery("SELECT currval('given') - 1")) {
          rows.next();
          counts.add(rows.getLong(1));
        }
      }
    }
    return counts;
  }

  @Test
  void theNameOfATableLeadsTheJoins() throws SQLException {
    try (Subject subject = Subject.share();
        Connection session = subject.connectSimply()) {
      subject.execute(
          """
          DO $$ BEGIN FOR i IN 1..20 LOOP
            EXECUTE format('CREATE TABLE t%s (id serial PRIMARY KEY, at date)', i);
          END LOOP; END $$\
          """);
      for (String question : QUESTIONS) {
        assertThat(Outcome.ofAll(session, List.of("EXPLAIN ANALYZE " + question)).toString())
            .as(question)
            .containsPattern("rows=[12] loops")
            .doesNotContainPattern("rows=\\d{2,} loops");
      }
    }
  }
}

package org.orrery.it.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.Subject;

/** Questions about one table read its rows of the catalogs, in whatever order they name these. */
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

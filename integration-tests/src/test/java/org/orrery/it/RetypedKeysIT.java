package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys over other types than they were made for, where PostgreSQL refuses or reads all rows. */
class RetypedKeysIT extends HypertableSession {

  @Test
  void aKeyLosesItsCollationWithATypeThatHasNone() throws SQLException {
    execute(
        "CREATE TABLE coded (code text, EXCLUDE (code COLLATE \"C\" WITH =))",
        "ALTER TABLE coded ALTER code TYPE int USING code::int",
        "INSERT INTO coded VALUES (1)");

    assertFails(
        "23P01",
        "conflicting key value violates exclusion constraint \"coded_code_excl\"",
        "INSERT INTO coded VALUES (1)");
    assertThat(rows("SELECT pg_get_indexdef('coded_code_excl'::regclass)").getFirst().getFirst())
        .endsWith("(code)");
  }

  @ParameterizedTest
  @CsvSource({"varchar, char(8)", "varchar, citext", "text, citext", "text, varchar"})
  void referencingRowsAreFoundByTheirIndex(String key, String referencing) throws SQLException {
    execute(
        "BEGIN",
        "CREATE EXTENSION IF NOT EXISTS citext",
        "CREATE TABLE parent (id " + key + " PRIMARY KEY)",
        "CREATE TABLE child (id " + referencing + ")",
        "CREATE INDEX ON child (id)",
        "INSERT INTO parent SELECT 'k' || g FROM generate_series(1, 3000) g",
        "INSERT INTO child TABLE parent",
        "INSERT INTO parent VALUES ('K4'), ('k4 '), ('K5'), ('k5 '), ('K6'), ('k6 ')",
        "ALTER TABLE child ADD FOREIGN KEY (id) REFERENCES parent"
            + " ON DELETE CASCADE ON UPDATE CASCADE");
    try {
      String scans = "SELECT seq_scan FROM pg_stat_xact_user_tables WHERE relname = 'child'";
      var before = rows(scans);

      execute(
          "DELETE FROM parent WHERE id = 'k1'",
          "DELETE FROM parent WHERE id = 'K4'",
          "DELETE FROM parent WHERE id = 'k4 '",
          "DELETE FROM parent WHERE id IN ('k2', 'K5', 'k5 ')",
          "UPDATE parent SET id = 'x' || id WHERE id IN ('k3', 'K6', 'k6 ')");

      assertThat(rows(scans)).isEqualTo(before);
      assertThat(rows("SELECT id::text FROM child WHERE id::text ~* 'k[1-6]$' ORDER BY 1"))
          .containsExactly(List.of("k4"), List.of("k5"), List.of("k6"), List.of("xk3"));
    } finally {
      execute("ROLLBACK");
    }
  }
}

package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Groupings that PostgreSQL refuses, but that views of earlier versions may hold. */
class KeptGroupingsIT extends HypertableSession {

  @Test
  void aUsingColumnIsGroupedByTheNarrowerLeftColumn() throws SQLException {
    execute(
        "CREATE TABLE narrow AS SELECT 1 AS k",
        "CREATE TABLE wide AS SELECT 1::bigint AS k",
        "CREATE VIEW met AS SELECT k FROM narrow JOIN wide USING (k) GROUP BY narrow.k");
    assertThat(rows("SELECT k FROM met")).hasSize(1);
  }

  @Test
  void aDumpedFieldThatIsWrittenLikeACallIsGroupedByItsRow() throws SQLException {
    execute(
        "CREATE TABLE place AS SELECT 'Oslo' AS city",
        "SET check_function_bodies = off",
        "CREATE VIEW cities AS SELECT city(p.*) AS city FROM place p GROUP BY p.*",
        "RESET check_function_bodies");
    assertThat(rows("SELECT city FROM cities")).hasSize(1);
  }
}

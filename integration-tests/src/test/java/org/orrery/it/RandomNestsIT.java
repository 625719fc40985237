package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.it.harness.RowSet;
import org.orrery.it.random.RandomNests;

/**
 * Subqueries that run for many outer rows at once give PostgreSQL's rows, however they nest. {@code
 * -Dorrery.seed} begins other queries, {@code -Dorrery.it.queries} scales their number.
 */
@Timeout(3600)
class RandomNestsIT extends SideBySide {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int QUERIES = Integer.getInteger("orrery.it.queries", 400) / 4;

  /** Some of the queries cost PostgreSQL the product of their tables. They are left out. */
  private static final int REFERENCE_MILLIS_MAX = 200;

  @Test
  void rowsAreThoseOfPostgres() throws SQLException {
    runOnBoth(RandomNests.tables());
    run(theirs(), "SET jit = off; SET statement_timeout = " + REFERENCE_MILLIS_MAX);
    run(ours(), "SELECT create_hypertable('series', by_range('id', 200), migrate_data => true)");
    var nests = new RandomNests(SEED);
    int comparedCount = 0;
    for (int i = 0; i < QUERIES; i++) {
      if (i == QUERIES / 2) {
        run(ours(), "CHECKPOINT");
      }
      // Serializable statements change their ways when they have read much.
      String level = i % 3 == 0 ? "serializable" : "read committed";
      run(ours(), "SET default_transaction_isolation = '" + level + "'");
      String query = nests.query();
      Optional<RowSet> expected = ofPostgres(query);
      if (expected.isPresent()) {
        assertThat(RowSet.of(ours(), query).rows())
            .as("-Dorrery.seed=%d: %s", SEED, query)
            .isEqualTo(expected.get().rows());
        comparedCount++;
      }
    }
    assertThat(comparedCount).isGreaterThan(QUERIES / 4);
  }

  private Optional<RowSet> ofPostgres(String query) throws SQLException {
    try {
      return Optional.of(RowSet.of(theirs(), query));
    } catch (SQLException e) {
      if ("57014".equals(e.getSQLState())) {
        return Optional.empty();
      }
      throw e;
    }
  }
}

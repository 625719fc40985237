package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.orrery.it.harness.RowSet;

/**
 * Draws statements and compares their answers with PostgreSQL's. {@code -Dorrery.seed} begins other
 * statements, {@code -Dorrery.it.queries} scales their number.
 */
abstract class DrawnStatements extends SideBySide {
  static final long SEED = Long.getLong("orrery.seed", 1);
  static final int USUAL_COUNT = Integer.getInteger("orrery.it.queries", 400);

  final SplittableRandom random = new SplittableRandom(SEED);

  final String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Both servers give the same rows in the same order. */
  final void assertSameRows(String query) throws SQLException {
    String drawn = "-Dorrery.seed=%d: %s".formatted(SEED, query);
    try {
      assertThat(RowSet.of(ours(), query).rows())
          .as("%s", drawn)
          .isEqualTo(RowSet.of(theirs(), query).rows());
    } catch (SQLException e) {
      throw new SQLException(drawn, e.getSQLState(), e);
    }
  }

  /** Compares queries in a transaction that is rolled back; the later half sees its changes. */
  final void assertSameAround(List<String> changes, int count, Supplier<String> queries)
      throws SQLException {
    runOnBoth(List.of("BEGIN"));
    try {
      for (int i = 0; i < count; i++) {
        if (i == count / 2) {
          runOnBoth(changes);
        }
        assertSameRows(queries.get());
      }
    } finally {
      runOnBoth(List.of("ROLLBACK"));
    }
  }
}

package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.it.harness.RowSet;
import org.orrery.it.random.RandomConditions;

/**
 * Indexes, statistics and chunks change no answer, whatever types are compared. {@code
 * -Dorrery.seed} begins other tables, {@code -Dorrery.it.tables} says how many; eight have all
 * types.
 */
@Timeout(3600)
class RandomConditionsIT extends SideBySide {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int TABLES = Integer.getInteger("orrery.it.tables", 8);
  private static final int QUERIES_A_STATE = 30;
  private static final String UNDEFINED_FUNCTION = "42883";

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + TABLES);
  }

  @BeforeAll
  void defineTypes() throws SQLException {
    runOnBoth(RandomConditions.DEFINITIONS);
    runOnBoth(List.of("SET jit = off"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void answersAreThoseOfPostgres(long seed) throws SQLException {
    var conditions = new RandomConditions(seed);
    runOnBoth(conditions.tables());
    for (String sql : conditions.layout()) {
      run(ours(), sql);
    }

    runOnBoth(conditions.load());
    compare(conditions, seed);
    run(ours(), "CHECKPOINT");
    runOnBoth(conditions.load());
    compare(conditions, seed);
  }

  private void compare(RandomConditions conditions, long seed) throws SQLException {
    for (int compared = 0; compared < QUERIES_A_STATE; ) {
      String query = conditions.query();
      RowSet expected;
      try {
        expected = RowSet.of(theirs(), query);
      } catch (SQLException e) {
        // Not each type has min and max.
        assertThat(e.getSQLState())
            .as("%s: %s", e.getMessage(), query)
            .isEqualTo(UNDEFINED_FUNCTION);
        continue;
      }
      assertThat(RowSet.of(ours(), query).rows())
          .as("-Dorrery.seed=%d: %s", seed, query)
          .isEqualTo(expected.rows());
      compared++;
    }
  }
}

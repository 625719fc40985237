package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.it.harness.RowSet;
import org.orrery.it.random.RandomSeries;

/**
 * The first and last rows of series are PostgreSQL's, whether they are hot, sealed or not committed
 * yet. {@code -Dorrery.seed} begins other tables, {@code -Dorrery.it.tables} says how many.
 */
@Timeout(3600)
class RandomSeriesIT extends SideBySide {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int TABLES = Integer.getInteger("orrery.it.tables", 2);
  private static final int LOADS = 4;
  private static final int QUERIES_A_STATE = 12;

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + TABLES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void dashboardsAnswerAsInPostgres(long seed) throws SQLException {
    var series = new RandomSeries(seed);
    runOnBoth(List.of("ROLLBACK", "SET jit = off"));
    runOnBoth(series.tables());
    run(ours(), series.hypertable());
    for (int load = 0; load < LOADS; load++) {
      runOnBoth(List.of(series.load()));
      if (series.seals()) {
        run(ours(), "CHECKPOINT");
      }
      compare(series, seed);
      runOnBoth(List.of("BEGIN"));
      runOnBoth(series.changes());
      compare(series, seed);
      runOnBoth(List.of(load % 3 == 1 ? "ROLLBACK" : "COMMIT"));
    }
  }

  private void compare(RandomSeries series, long seed) throws SQLException {
    for (int i = 0; i < QUERIES_A_STATE; i++) {
      String query = series.query();
      var expected = RowSet.of(theirs(), query).rows();
      // The second run finds what the first has kept.
      for (int run = 0; run < 2; run++) {
        assertThat(RowSet.of(ours(), query).rows())
            .as("-Dorrery.seed=%d: %s", seed, query)
            .isEqualTo(expected);
      }
    }
  }
}

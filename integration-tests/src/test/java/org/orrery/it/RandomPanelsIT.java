package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.it.harness.RowSet;
import org.orrery.it.random.RandomPanels;

/**
 * Groupings by times, tags and classes of values give PostgreSQL's rows, however long the runs of
 * equal values are. {@code -Dorrery.seed} begins other tables, {@code -Dorrery.it.tables} says how
 * many.
 */
@Timeout(3600)
class RandomPanelsIT extends SideBySide {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int TABLES = Integer.getInteger("orrery.it.tables", 3);
  private static final int QUERIES_A_STATE = 15;

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + TABLES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void groupsAreThoseOfPostgres(long seed) throws SQLException {
    var panels = new RandomPanels(seed);
    runOnBoth(panels.tables());

    run(
        ours(),
        "SELECT create_hypertable('readings', 'at', chunk_time_interval => interval '200 days')");
    runOnBoth(List.of("SET jit = off", panels.load()));
    for (String change :
        List.of(
            "ANALYZE readings, devices", "CHECKPOINT", "DELETE FROM readings WHERE id % 211 = 5")) {
      runOnBoth(List.of(change));
      for (int i = 0; i < QUERIES_A_STATE; i++) {
        String zone = "SET TimeZone = " + panels.zone();
        String query = panels.query();
        runOnBoth(List.of(zone));
        var expected = RowSet.of(theirs(), query).rows();
        // The second run finds the sums that the first has kept.
        for (int run = 0; run < 2; run++) {
          assertThat(RowSet.of(ours(), query).rows())
              .as("-Dorrery.seed=%d: %s; %s", seed, zone, query)
              .isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void repeatedRowsAreSkippedOnlyWhereTheyDoNotCount() throws SQLException {
    runOnBoth(
        List.of(
            """
            CREATE TABLE tagged AS SELECT g / 3000 AS k, jsonb_build_object('a' || g / 700, round(1, g % 3), 'b', g % 5) AS tags
            FROM generate_series(1, 20000) g
            """,
            "CHECKPOINT"));
    for (String query :
        List.of(
            "SELECT DISTINCT jsonb_object_keys(tags) FROM tagged ORDER BY 1",
            "SELECT k, count(DISTINCT value) FROM tagged, jsonb_each_text(tags) GROUP BY 1 ORDER BY"
                + " 1",
            "SELECT count(DISTINCT value), count(*) FROM tagged, jsonb_each_text(tags)",
            "SELECT count(DISTINCT gen_random_uuid()) FROM tagged, jsonb_each_text(tags)",
            "SELECT count(DISTINCT tags) FROM tagged")) {
      assertThat(RowSet.of(ours(), query).rows())
          .as(query)
          .isEqualTo(RowSet.of(theirs(), query).rows());
    }
  }
}

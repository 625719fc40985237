package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.target.UrlTarget;
import org.orrery.bench.tpch.TpchData;
import org.orrery.bench.tpch.TpchWorkload;

/** The queries derived from TPC-H read few rows. Unlike a time, that holds on any machine. */
@Lengthy
class JoinWorkIT extends HypertableSession {
  private static final TpchData DATA = new TpchData(0.1);

  /** Query 21 names the line items three times. */
  private static final double PASSES_MAX = 5;

  private static final String ROWS_READ =
      "SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables";

  @Test
  void noQueryReadsTheTablesMoreThanAFewTimes() throws SQLException, IOException {
    var workload =
        new TpchWorkload(
            DATA, new Repetition(1, Duration.ZERO), new PrintWriter(Writer.nullWriter()));
    var _ = workload.load(List.of(new UrlTarget("orrery", subject().url())));
    execute("CHECKPOINT", "BEGIN");
    double lineItems = number("SELECT count(*) FROM lineitem");
    var passes = new TreeMap<Integer, Double>();

    for (int query = 1; query <= TpchData.QUERY_COUNT; query++) {
      double before = number(ROWS_READ);
      execute(DATA.statements(query).toArray(String[]::new));
      passes.put(query, (number(ROWS_READ) - before) / lineItems);
    }

    execute("ROLLBACK");
    assertThat(passes)
        .allSatisfy((_, count) -> assertThat(count).isPositive().isLessThan(PASSES_MAX));
  }

  private double number(String query) throws SQLException {
    return Double.parseDouble(requireNonNull(rows(query).getFirst().getFirst()));
  }
}

package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.orrery.it.harness.OrreryCluster;

/** A job whose first run lasts until the leader changes. One failure would end its schedule. */
final class CaughtJob {

  private final OrreryCluster cluster;
  private final String node;
  private final String id;

  /** Returns when the job runs. */
  CaughtJob(OrreryCluster cluster, String node) throws SQLException {
    this.cluster = cluster;
    this.node = node;
    var _ =
        cluster.ask(
            node,
            """
            CREATE OR REPLACE PROCEDURE caught(job int, config jsonb) LANGUAGE sql AS $$
              SELECT pg_sleep(1000) FROM timescaledb_information.job_stats
              WHERE job_id = job AND total_runs = 1 $$
            """);
    id =
        cluster
            .ask(node, "SELECT job_id FROM alter_job(add_job('caught', '1 day'), max_retries => 1)")
            .getFirst();
    OrreryCluster.eventually("the job's run", () -> shows("job_status = 'Running'"));
  }

  private boolean shows(String condition) {
    String query =
        "SELECT " + condition + " FROM timescaledb_information.job_stats WHERE job_id = " + id;
    return cluster.answer(node, query).equals(List.of("t"));
  }

  /** Asserts that the job has run again, or does so within an interval. */
  void assertGoesOn(String interval) {
    OrreryCluster.eventually("the end of the job's run", () -> shows("job_status <> 'Running'"));
    assertThat(shows("total_runs > 1 OR next_start <= now() + '" + interval + "'")).isTrue();
    assertThat(shows("job_status <> 'Paused'")).isTrue();
  }
}

package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.drawn.DrawnTimes;
import org.orrery.bench.drawn.DrawnWorkload;
import org.orrery.bench.drawn.QueryFamily;
import org.orrery.bench.process.OrreryServer;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.OrreryTarget;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.UrlTarget;
import org.orrery.bench.tpch.TpchData;
import org.orrery.bench.tpch.TpchWorkload;
import org.orrery.bench.tsbs.CpuData;
import org.orrery.bench.tsbs.CpuWorkload;
import org.orrery.bench.tsbs.MixedLoad;
import org.orrery.it.harness.Oracle;

/** The workload driver on a few rows: every kind of query, answers compared with PostgreSQL's. */
@Lengthy
class BenchmarkSmokeIT {

  @Test
  void orreryAnswersTheSuiteAsPostgresDoes(TestReporter reporter) throws SQLException, IOException {
    Oracle oracle = Oracle.require();
    var data = new CpuData(10, Duration.ofHours(1), 42);
    List<Target> targets = new ArrayList<>();
    if (!"postgres".equals(System.getProperty("orrery.it.subject"))) {
      targets.add(new OrreryTarget(OrreryServer.start("1g")));
    }
    targets.add(new UrlTarget("postgres", oracle.url(oracle.createDatabase())));
    try {
      Report report =
          new CpuWorkload(
                  data, new Repetition(1, Duration.ZERO), new PrintWriter(Writer.nullWriter()))
              .run(targets);

      assertThat(report.table()).contains("single-groupby-1-1-1", "lastpoint", "load, rows/s");
      reporter.publishEntry("smoke", report.table());
    } finally {
      targets.forEach(Target::close);
    }
  }

  @Test
  void orreryAnswersTheTwentyTwoJoiningQueriesAsPostgresDoes() throws SQLException, IOException {
    Oracle oracle = Oracle.require();
    try (OrreryServer server = OrreryServer.start("1g")) {
      List<Target> targets =
          List.of(
              new UrlTarget("orrery", server.url()),
              new UrlTarget("postgres", oracle.url(oracle.createDatabase())));
      var workload =
          new TpchWorkload(
              new TpchData(0.01),
              new Repetition(1, Duration.ZERO),
              new PrintWriter(Writer.nullWriter()));

      Report report = workload.run(targets);

      assertThat(report.table()).contains("q1 ", "q22 ", "sum ");
    }
  }

  @Test
  void orreryAnalysesSeriesAsPostgresDoes() throws SQLException, IOException {
    Oracle oracle = Oracle.require();
    try (OrreryServer server = OrreryServer.start("1g")) {
      var workload =
          new CpuWorkload(
              new CpuData(40, Duration.ofHours(13), 42),
              new Repetition(1, Duration.ZERO),
              new PrintWriter(Writer.nullWriter()));

      Report report =
          workload.analyse(
              List.of(
                  new UrlTarget("orrery", server.url()),
                  new UrlTarget("postgres", oracle.url(oracle.createDatabase()))));

      assertThat(report.table()).contains("moving-average", "as-of");
    }
  }

  @Test
  void orreryAnswersDrawnQueriesAsPostgresDoes() throws SQLException, IOException {
    Oracle oracle = Oracle.require();
    try (OrreryServer server = OrreryServer.start("1g");
        var workload =
            new DrawnWorkload(
                List.of(
                    new UrlTarget("postgres", oracle.url(oracle.createDatabase())),
                    new UrlTarget("orrery", server.url())),
                200)) {
      for (QueryFamily family : QueryFamily.values()) {
        workload.load(family, 0.02, true);

        DrawnTimes times = workload.run(family, Long.getLong("orrery.seed", 1), 150, 0);

        assertThat(times.count()).as("queries whose answers were compared").isGreaterThan(50);
      }
    }
  }

  @Test
  void theMixedLoadKeepsASteadyAmountOfData() throws SQLException, IOException {
    try (OrreryServer server = OrreryServer.start("512m");
        var load = new MixedLoad(server.url(), new CpuData(3, Duration.ofMinutes(30), 1));
        Connection connection = DriverManager.getConnection(server.url())) {
      for (int round = 0; round < 5; round++) {
        load.round();
      }

      assertThat(
              Measurement.answer(connection, "SELECT count(*) FROM show_chunks('cpu')")
                  .differenceFrom(Measurement.answer(connection, "SELECT 1::bigint")))
          .isEmpty();
    }
  }

  @Test
  void theDataComesFromItsSeedAlone() throws IOException {
    var first = Files.createTempFile("cpu", ".tsv");
    var again = Files.createTempFile("cpu", ".tsv");
    try {
      new CpuData(3, Duration.ofMinutes(1), 7).writeCpu(first);
      new CpuData(3, Duration.ofMinutes(1), 7).writeCpu(again);

      assertThat(first).hasSameTextualContentAs(again);
      assertThat(Files.readAllLines(first))
          .hasSize(18)
          .first()
          .asString()
          .matches("2016-01-01 00:00:00\\+00\t1\thost_0(\t\\d+){10}");
    } finally {
      Files.delete(first);
      Files.delete(again);
    }
  }
}

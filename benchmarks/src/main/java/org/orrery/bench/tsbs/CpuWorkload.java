package org.orrery.bench.tsbs;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.orrery.bench.process.Commands;
import org.orrery.bench.report.Answer;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/**
 * Loads the data set into each target, then asks all of them the fifteen kinds of query. Other
 * spellings of lastpoint, several clients, other ways to load, the memory and the first runs after
 * a start follow.
 */
public final class CpuWorkload {

  private static final int CLIENTS = 8;
  private static final int COLD_RUNS = 20;
  private static final Duration REST = Duration.ofSeconds(15);

  private final CpuData data;
  private final Repetition repetition;
  private final PrintWriter progress;

  /**
   * Prepares a workload.
   *
   * @param repetition how often each kind of query is timed, with other parameters each time
   * @param progress gets a line for each step
   */
  public CpuWorkload(CpuData data, Repetition repetition, PrintWriter progress) {
    this.data = data;
    this.repetition = repetition;
    this.progress = progress;
  }

  /**
   * Runs it.
   *
   * @throws IllegalStateException when targets answer a query differently
   */
  public Report run(List<Target> targets) throws SQLException, IOException {
    Report report = newReport(targets);
    Path directory = Files.createTempDirectory("orrery-tsbs");
    try {
      Path cpu = directory.resolve("cpu.tsv");
      load(targets, directory.resolve("tags.tsv"), cpu, report, _ -> true);
      ask(targets, report);
      askLastpoints(targets, report);
      askSideBySide(targets, report);
      loadOtherwise(targets, cpu, report);
    } finally {
      Commands.deleteTree(directory);
    }
    for (Target target : targets) {
      target
          .residentBytes()
          .ifPresent(
              bytes ->
                  report.fact(
                      "resident at the end, MiB", target.name(), bytes / (double) (1 << 20)));
      askCold(target, report);
    }
    return report;
  }

  /** Like {@link #run}, but asks only for each {@link AnalysisQuery}. */
  public Report analyse(List<Target> targets) throws SQLException, IOException {
    return askFixed(targets, AnalysisQuery.values());
  }

  /** The same for each {@link PanelQuery}. */
  public Report drawPanels(List<Target> targets) throws SQLException, IOException {
    return askFixed(targets, PanelQuery.values());
  }

  private Report askFixed(List<Target> targets, FixedQuery[] queries)
      throws SQLException, IOException {
    Report report = newReport(targets);
    load(targets, report, _ -> true);
    for (FixedQuery query : queries) {
      say("asking " + query.label());
      List<Target> able = targets.stream().filter(each -> query.suits(each.dialect())).toList();
      try (var measurement = new Measurement(report, able, repetition)) {
        measurement.ask(query.label(), (_, _) -> query.sql());
      }
    }
    return report;
  }

  /** Asks for each {@link LiveQuery} right after the load, and again once its rows are sealed. */
  public Report watch(List<Target> targets) throws SQLException, IOException {
    Report report = newReport(targets);
    load(targets, report, each -> each.dialect() != TargetDialect.TIMESCALE);
    askLive(targets, "hot", report);
    for (Target target : targets) {
      target.settle(CpuSchema.CPU);
    }
    askLive(targets, "sealed", report);
    return report;
  }

  private void askLive(List<Target> targets, String state, Report report) throws SQLException {
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (LiveQuery query : LiveQuery.values()) {
        say("asking " + query.label());
        measurement.ask(query.label() + ", " + state, (_, run) -> query.sql(data, run));
      }
    }
  }

  private Report newReport(List<Target> targets) {
    return new Report(
        "TSBS cpu-only, " + data.hosts() + " hosts, " + data.rowCount() + " rows",
        targets.stream().map(Target::name).toList());
  }

  private void load(List<Target> targets, Report report, Predicate<Target> settles)
      throws SQLException, IOException {
    Path directory = Files.createTempDirectory("orrery-tsbs");
    try {
      load(targets, directory.resolve("tags.tsv"), directory.resolve("cpu.tsv"), report, settles);
    } finally {
      Commands.deleteTree(directory);
    }
  }

  private void load(
      List<Target> targets, Path tags, Path cpu, Report report, Predicate<Target> settles)
      throws SQLException, IOException {
    say("generating " + data.rowCount() + " rows");
    data.writeTags(tags);
    data.writeCpu(cpu);
    say("input has " + Files.size(cpu) / data.rowCount() + " bytes/row");
    for (Target target : targets) {
      create(target);
      say("loading " + target.name());
      target.load(CpuSchema.TAGS, tags);
      Duration taken = target.load(CpuSchema.CPU, cpu);
      report.fact("start, ms", target.name(), target.start().toNanos() / 1e6);
      report.fact("load, rows/s", target.name(), data.rowCount() / (taken.toNanos() / 1e9));
      if (settles.test(target)) {
        target.settle(CpuSchema.CPU);
        report.fact(
            "disk, bytes/row",
            target.name(),
            (double) target.bytesOnDisk(CpuSchema.CPU) / data.rowCount());
      }
    }
  }

  private String sql(CpuQuery query, Target target, int run) {
    return query.sql(target.dialect(), HostColumn.of(target.dialect()), data, run);
  }

  private void ask(List<Target> targets, Report report) throws SQLException {
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (CpuQuery query : CpuQuery.values()) {
        say("asking " + query.label());
        measurement.ask(query.label(), (target, run) -> sql(query, target, run));
      }
    }
  }

  private void askLastpoints(List<Target> all, Report report) throws SQLException {
    List<Target> targets =
        all.stream().filter(each -> each.dialect() == TargetDialect.TIMESCALE).toList();
    if (targets.isEmpty()) {
      return;
    }
    try (var measurement = new Measurement(report, targets, repetition);
        Connection first = targets.getFirst().connect()) {
      Answer expected = Measurement.answer(first, sql(CpuQuery.LASTPOINT, targets.getFirst(), 0));
      for (Lastpoint spelling : Lastpoint.values()) {
        say("asking " + spelling.label());
        Optional<String> difference =
            Measurement.answer(first, spelling.sql()).differenceFrom(expected);
        if (difference.isPresent()) {
          throw new IllegalStateException(spelling.label() + " says " + difference.get());
        }
        measurement.ask(spelling.label(), (_, _) -> spelling.sql());
      }
    }
  }

  private void askSideBySide(List<Target> targets, Report report) throws SQLException {
    for (CpuQuery query : List.of(CpuQuery.SINGLE_GROUPBY_1_1_1, CpuQuery.SINGLE_GROUPBY_5_8_1)) {
      say("asking " + query.label() + " side by side");
      for (Target target : targets) {
        List<String> statements =
            IntStream.range(0, Repetition.RUNS_MAX)
                .mapToObj(run -> sql(query, target, run))
                .toList();
        for (int clients : new int[] {CLIENTS, 1}) {
          report.fact(
              query.label().replace("single-groupby-", "") + ", " + clients + " asking, queries/s",
              target.name(),
              ManyClients.rate(target, clients, statements, repetition.total().dividedBy(2)));
        }
      }
    }
  }

  private void loadOtherwise(List<Target> targets, Path cpu, Report report)
      throws SQLException, IOException {
    var loads = new OtherLoads(cpu);
    for (Target target : targets) {
      say("loading " + target.name() + " otherwise");
      if (OtherLoads.takesBinary(target)) {
        report.fact("binary COPY, rows/s", target.name(), loads.copyBinary(target));
      }
      report.fact(
          "1,000-row INSERTs, rows/s", target.name(), loads.insert(target, repetition.total()));
    }
  }

  /**
   * Each kind of query gets a start of its own and comes at once; then all kinds come a while after
   * one start. Nothing is measured when queries are not to be repeated.
   */
  private void askCold(Target target, Report report) throws SQLException {
    for (CpuQuery query : CpuQuery.values()) {
      if (repetition.total().isZero() || !target.restart(Duration.ZERO)) {
        return;
      }
      report.cold(query.label(), target.name(), "at once", firstRuns(target, query));
    }
    if (target.restart(REST)) {
      for (CpuQuery query : CpuQuery.values()) {
        report.cold(
            query.label(),
            target.name(),
            "after " + REST.toSeconds() + " s",
            firstRuns(target, query));
      }
    }
  }

  private long[] firstRuns(Target target, CpuQuery query) throws SQLException {
    say("asking " + query.label() + " after a start");
    long[] nanos = new long[COLD_RUNS];
    try (Connection connection = target.connect()) {
      for (int run = 0; run < nanos.length; run++) {
        nanos[run] = Measurement.time(connection, sql(query, target, run));
      }
    }
    return nanos;
  }

  private static void create(Target target) throws SQLException {
    try (Connection connection = target.connect();
        Statement statement = connection.createStatement()) {
      for (String sql : CpuSchema.statements(target.dialect(), HostColumn.of(target.dialect()))) {
        statement.execute(sql);
      }
    }
  }

  private void say(String line) {
    progress.println(line);
    progress.flush();
  }
}

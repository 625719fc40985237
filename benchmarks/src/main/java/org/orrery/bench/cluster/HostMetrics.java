package org.orrery.bench.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.NodeProcesses;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.TargetDialect;
import org.orrery.bench.tsbs.CpuData;
import org.orrery.bench.tsbs.CpuQuery;
import org.orrery.bench.tsbs.CpuSchema;
import org.orrery.bench.tsbs.HostColumn;

/**
 * Twelve hours of the cpu-only data set in chunks of an hour, and queries that read all of it. The
 * rows are in three files, one for each of three connections.
 */
final class HostMetrics implements AutoCloseable {
  private static final int HOURS = 12;

  private final CpuData data;
  private final Path directory = Files.createTempDirectory("orrery-metrics");

  HostMetrics(int hosts) throws IOException {
    data = new CpuData(hosts, Duration.ofHours(HOURS), 1);
    data.writeTags(directory.resolve("tags"));
    Path all = directory.resolve("cpu");
    data.writeCpu(all);
    int parts = NodeProcesses.NAMES.size();
    try (BufferedReader lines = Files.newBufferedReader(all)) {
      for (int part = 0; part < parts; part++) {
        try (Writer out = Files.newBufferedWriter(part(part))) {
          for (long row = 0; row < data.rowCount() / parts; row++) {
            out.append(lines.readLine()).append('\n');
          }
        }
      }
    }
    Files.delete(all);
  }

  private Path part(int number) {
    return directory.resolve("cpu" + number);
  }

  long rowCount() {
    return data.rowCount();
  }

  /** Makes both tables anew, without measurements. */
  void create(String url) throws SQLException, IOException {
    Clients.execute(url, "DROP TABLE IF EXISTS cpu, tags");
    Clients.execute(
        url,
        CpuSchema.statements(TargetDialect.TIMESCALE, HostColumn.TAGS_ID).toArray(String[]::new));
    Clients.execute(url, "SELECT set_chunk_time_interval('cpu', interval '1 hour')");
    copy(url, "tags", directory.resolve("tags"));
  }

  /** Makes an empty table like cpu, as an application for TimescaleDB's multi-node version does. */
  void createDistributed(String url, String table) throws SQLException {
    Clients.execute(
        url,
        "DROP TABLE IF EXISTS " + table,
        "CREATE TABLE " + table + " (LIKE cpu)",
        "SELECT create_distributed_hypertable('"
            + table
            + "', 'time', 'tags_id', 3, chunk_time_interval => interval '4 hours')");
  }

  /** Loads the measurements on three connections, which take turns among some addresses. */
  void load(String table, List<String> urls) throws InterruptedException {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      var copies = new ArrayList<Callable<Long>>();
      for (int part = 0; part < NodeProcesses.NAMES.size(); part++) {
        String url = urls.get(part % urls.size());
        Path file = part(part);
        copies.add(() -> copy(url, table, file));
      }
      for (Future<Long> copy : threads.invokeAll(copies)) {
        var _ = copy.get();
      }
    } catch (ExecutionException e) {
      throw new CommandFailed("COPY failed: " + e.getCause());
    }
  }

  private static long copy(String url, String table, Path file) throws SQLException, IOException {
    try (Connection connection = Clients.connect(url)) {
      return Jdbc.copy(connection, table, file);
    }
  }

  /** Queries that read every chunk, by name. */
  SequencedMap<String, String> scans() {
    var scans = new LinkedHashMap<String, String>();
    for (CpuQuery query : List.of(CpuQuery.DOUBLE_GROUPBY_1, CpuQuery.DOUBLE_GROUPBY_ALL)) {
      scans.put(query.label(), sql(query));
    }
    scans.put(
        "scan with a filter",
        "SELECT count(*), max(usage_idle) FROM cpu WHERE usage_user + usage_system > 150");
    scans.put(
        "steps by a window",
        """
        SELECT time_bucket('1 hour', time), sum(abs(step)) FROM (
          SELECT time, usage_user - lag(usage_user) OVER (PARTITION BY tags_id ORDER BY time) AS step
          FROM cpu) steps
        GROUP BY 1 ORDER BY 1
        """);
    scans.put(
        "percentile of each host",
        """
        SELECT tags_id, percentile_cont(0.95) WITHIN GROUP (ORDER BY usage_user) FROM cpu
        GROUP BY 1 ORDER BY 1
        """);
    return scans;
  }

  /** Queries that read few rows, by name. */
  SequencedMap<String, String> lookUps() {
    var lookUps = new LinkedHashMap<String, String>();
    lookUps.put(
        "point query",
        "SELECT * FROM cpu WHERE tags_id = 1 AND time = '"
            + CpuData.START.plus(Duration.ofHours(HOURS / 2))
            + "'");
    lookUps.put(CpuQuery.LASTPOINT.label(), sql(CpuQuery.LASTPOINT));
    return lookUps;
  }

  private String sql(CpuQuery query) {
    return query.sql(TargetDialect.TIMESCALE, HostColumn.TAGS_ID, data, 0);
  }

  @Override
  public void close() {
    Commands.deleteTree(directory);
  }
}

package org.orrery.bench.cluster;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.NodeProcesses;
import org.orrery.bench.process.ProcessorQuotas;
import org.orrery.bench.report.Timings;

/**
 * What spreading chunks over nodes costs and gains: the same loads and queries on one node and on
 * three. A figure of three nodes comes with its ratio to one node's, which is measured first.
 */
final class Spreading {
  /** Three nodes and the client share the machine's processors. */
  private static final double SHARE = Math.min(1, Runtime.getRuntime().availableProcessors() / 4.0);

  /** Each series of queries takes this part of the plan's duration. */
  private static final int DURATION_DIVISOR = 5;

  private static final int LOADS = 3;

  /** With several clients, the other nodes scan while the leader sorts and sends. */
  private static final int CLIENTS = 4;

  private final HostMetrics metrics;
  private final FigureTable table;
  private final Duration warmUp;
  private final Duration duration;
  private final int chunks;
  private final Map<String, Double> ofOneNode = new HashMap<>();
  private final Map<String, List<String>> answers = new HashMap<>();

  Spreading(HostMetrics metrics, FigureTable table, Survival.Plan plan) {
    this.metrics = metrics;
    this.table = table;
    this.warmUp = plan.duration();
    this.duration = plan.duration().dividedBy(DURATION_DIVISOR);
    this.chunks = plan.chunks();
  }

  /** Measures nodes that are empty; the first name is the leader's. */
  void measure(Setup setup, NodeProcesses nodes, List<String> names)
      throws SQLException, IOException, InterruptedException {
    new Trial(setup, nodes, names).run();
  }

  /** A series of runs of one query; means in milliseconds. */
  private record Series(Timings timings, double millis, double processorMillis) {}

  private final class Trial {
    private final Setup setup;
    private final NodeProcesses nodes;
    private final List<String> names;
    private final List<String> urls;
    private final String leader;

    Trial(Setup setup, NodeProcesses nodes, List<String> names) {
      this.setup = setup;
      this.nodes = nodes;
      this.names = names;
      this.urls = names.stream().map(name -> nodes.node(name).url()).toList();
      this.leader = urls.getFirst();
    }

    void run() throws SQLException, IOException, InterruptedException {
      Loads loads = loads(warmUp.multipliedBy(2));
      put("COPY through all nodes", metrics.rowCount() / loads.seconds(), "%,.0f rows/s");
      put("COPY through all nodes, processor time", loads.processorSeconds(), "%.2f s");
      for (Map.Entry<String, String> lookUp : metrics.lookUps().entrySet()) {
        put(
            lookUp.getKey(),
            warmSeries(lookUp.getKey(), lookUp.getValue()).timings().medianMillis(),
            "%.3f ms");
      }
      // Last before the quotas: other queries make the JVMs compile anew, which a quota prolongs.
      for (Map.Entry<String, String> scan : metrics.scans().entrySet()) {
        Series series = warmSeries(scan.getKey(), scan.getValue());
        put(scan.getKey(), series.timings().medianMillis(), "%.1f ms");
        put(scan.getKey() + ", processor time", series.processorMillis(), "%.1f ms");
      }
      withQuotas();
      spacePartitions();
      if (setup == Setup.THREE) {
        new FourthNode(nodes, leader, table).add();
        planning();
      }
    }

    private void withQuotas() throws SQLException, IOException, InterruptedException {
      String each = String.format(Locale.ROOT, ", %.2f processors for each node", SHARE);
      ProcessorQuotas quotas;
      try {
        quotas =
            ProcessorQuotas.hold(
                names.stream().map(name -> nodes.node(name).pid()).toList(), SHARE);
      } catch (IOException e) {
        table.put(setup, "quotas of processor time", "left out: %s", e);
        return;
      }
      try (quotas) {
        for (Map.Entry<String, String> scan : metrics.scans().entrySet()) {
          var _ = series(_ -> scan.getValue());
          Series series = series(_ -> scan.getValue());
          put(scan.getKey() + each, 1e3 / series.millis(), "%.1f queries/s");
          put(
              scan.getKey() + ", " + CLIENTS + " clients" + each,
              rateTogether(scan.getValue()),
              "%.1f queries/s");
        }
        double seconds = loads(Duration.ZERO).seconds();
        put("COPY through all nodes" + each, metrics.rowCount() / seconds, "%,.0f rows/s");
      }
    }

    /**
     * Processor time of a query of one chunk that is planned anew, with one chunk and with many.
     */
    private void planning() throws SQLException, InterruptedException {
      String insert =
          "INSERT INTO days SELECT timestamptz '2000-01-01 12:00' + g * interval '1 day', g FROM"
              + " generate_series(%d, %d) g";
      IntFunction<String> query =
          run ->
              "SELECT max(value) AS m"
                  + run
                  + " FROM days WHERE time >= '2000-01-01' AND time < '2000-01-02'";
      Clients.execute(
          leader,
          "CREATE TABLE days (time timestamptz NOT NULL, value float8)",
          "SELECT create_hypertable('days', 'time', chunk_time_interval => interval '1 day')",
          insert.formatted(0, 0),
          "CHECKPOINT");
      var _ = series(query);
      var _ = series(query);
      double withOne = series(query).timings().medianMillis();
      Clients.execute(leader, insert.formatted(1, chunks - 1));
      var _ = series(query);
      table.put(
          setup,
          String.format(Locale.ROOT, "query that is planned anew, 1 chunk / %,d chunks", chunks),
          "%.3f / %.3f ms",
          withOne,
          series(query).timings().medianMillis());
    }

    /** The rate for each core counts the processor time of all nodes, until they rest. */
    private void spacePartitions() throws SQLException, IOException, InterruptedException {
      String name = "distributed";
      Loads loads = loads(Duration.ZERO, name, () -> metrics.createDistributed(leader, name));
      put(
          "COPY into space partitions, for each core",
          metrics.rowCount() / loads.processorSeconds(),
          "%,.0f rows/s");
      Clients.execute(leader, "DROP TABLE " + name);
    }

    private Loads loads(Duration warming) throws SQLException, IOException, InterruptedException {
      return loads(warming, "cpu", () -> metrics.create(leader));
    }

    /** A load lasts until its rows are in segments: else a node could leave work for later. */
    private Loads loads(Duration warming, String target, Loads.Preparation creation)
        throws SQLException, IOException, InterruptedException {
      return Loads.measure(
          warming,
          LOADS,
          nodes::processorTime,
          creation,
          () -> {
            long begin = System.nanoTime();
            metrics.load(target, urls);
            Clients.execute(leader, "CHECKPOINT");
            return Duration.ofNanos(System.nanoTime() - begin);
          });
    }

    /** Warms a query up, and fails when it answers otherwise than it did on the other setup. */
    private Series warmSeries(String name, String sql) throws SQLException, InterruptedException {
      List<String> answer = Clients.values(leader, sql);
      if (!answers.computeIfAbsent(name, _ -> answer).equals(answer)) {
        throw new CommandFailed(name + " answers otherwise on three nodes than on one");
      }
      var _ = series(_ -> sql, warmUp);
      // The compilers of several nodes would still be at work, and their time would count.
      var _ = SteadyCosts.atRest(nodes::processorTime);
      var _ = series(_ -> sql);
      return series(_ -> sql);
    }

    /** Queries a second of several clients. */
    private double rateTogether(String sql) throws InterruptedException {
      Callable<Series> client = () -> series(_ -> sql, duration.multipliedBy(2));
      double rate = 0;
      try (ExecutorService threads = Executors.newCachedThreadPool()) {
        for (Future<Series> each : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
          rate += 1e3 / each.get().millis();
        }
      } catch (ExecutionException e) {
        throw new CommandFailed("a query failed: " + e.getCause());
      }
      return rate;
    }

    private Series series(IntFunction<String> sql) throws SQLException {
      return series(sql, duration);
    }

    private Series series(IntFunction<String> sql, Duration length) throws SQLException {
      try (Connection connection = Clients.connect(leader);
          Statement statement = connection.createStatement()) {
        LongStream.Builder nanos = LongStream.builder();
        Duration before = nodes.processorTime();
        long begin = System.nanoTime();
        int runs = 0;
        long now = begin;
        while (now - begin < length.toNanos()) {
          statement.execute(sql.apply(runs++));
          long start = now;
          now = System.nanoTime();
          nanos.add(now - start);
        }
        return new Series(
            new Timings(nanos.build().toArray()),
            (now - begin) / 1e6 / runs,
            nodes.processorTime().minus(before).toNanos() / 1e6 / runs);
      }
    }

    private void put(String figure, double value, String format) {
      String text = String.format(Locale.ROOT, format, value);
      Double one = ofOneNode.get(figure);
      if (setup == Setup.ONE) {
        ofOneNode.put(figure, value);
      }
      if (one == null) {
        table.put(setup, figure, "%s", text);
      } else {
        table.put(setup, figure, "%s (%.2f times)", text, value / one);
      }
    }
  }
}

package org.orrery.bench.cluster;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.NodeProcesses;
import org.orrery.bench.process.ProcessorQuotas;
import org.orrery.bench.report.Timings;
import org.orrery.bench.target.Jdbc;

/**
 * What spreading chunks over nodes costs and gains: the same loads and queries on one node and on
 * three. Both setups run all the time, and are measured by {@link Turns}.
 */
final class Spreading {
  /** Three nodes and the client share the machine's processors. */
  private static final double SHARE = Math.min(1, Runtime.getRuntime().availableProcessors() / 4.0);

  /** A turn of queries takes this part of the plan's duration. */
  private static final int TURN_DIVISOR = 20;

  /** Rounds of queries, of which the first does not count. */
  private static final int ROUNDS = 8;

  /** A series of queries that are planned anew lasts as long as so many turns. */
  private static final int PLANNING_TURNS = 4;

  private static final int LOADS = 3;

  /** Loads warm up for as long as so many queries. */
  private static final int WARM_UPS_OF_LOADS = 2;

  /** With several clients, the other nodes scan while the leader sorts and sends. */
  private static final int CLIENTS = 4;

  private final HostMetrics metrics;
  private final FigureTable table;
  private final Duration warmUp;
  private final Duration turn;
  private final int chunks;
  private final Map<Setup, Side> sides = new EnumMap<>(Setup.class);

  /** The processes of a setup; the first name is the leader's. */
  private record Side(NodeProcesses nodes, List<String> names) {
    List<String> urls() {
      return names.stream().map(name -> nodes.node(name).url()).toList();
    }

    String leader() {
      return urls().getFirst();
    }

    Stream<Long> pids() {
      return names.stream().map(name -> nodes.node(name).pid());
    }
  }

  /** A series of runs of one query; times in milliseconds. */
  private record Series(double medianMillis, double perSecond, double processorMillis) {}

  /** Makes the table of a load anew at an address. */
  @FunctionalInterface
  private interface Creation {
    void run(String url) throws SQLException, IOException;
  }

  Spreading(HostMetrics metrics, FigureTable table, Survival.Plan plan) {
    this.metrics = metrics;
    this.table = table;
    this.warmUp = plan.duration();
    this.turn = plan.duration().dividedBy(TURN_DIVISOR);
    this.chunks = plan.chunks();
  }

  /** Takes a setup whose nodes are empty; the first name is the leader's. */
  void add(Setup setup, NodeProcesses nodes, List<String> names) {
    sides.put(setup, new Side(nodes, names));
  }

  /** Measures the setups that were added. */
  void measure() throws SQLException, IOException, InterruptedException {
    if (sides.isEmpty()) {
      return;
    }
    for (long end = warmUntil(WARM_UPS_OF_LOADS); System.nanoTime() - end < 0; ) {
      for (Side side : sides.values()) {
        metrics.create(side.leader());
        var _ = load(side, "cpu");
      }
    }
    Turns<Loads> loads = loads("cpu", metrics::create);
    loads.put(table, "COPY through all nodes", this::rowsPerSecond, "%,.0f rows/s");
    loads.put(table, "COPY through all nodes, processor time", Loads::processorSeconds, "%.2f s");
    warm(metrics.lookUps());
    for (Map.Entry<String, String> lookUp : metrics.lookUps().entrySet()) {
      queries(lookUp.getValue(), 1).put(table, lookUp.getKey(), Series::medianMillis, "%.3f ms");
    }
    // Last before the quotas: other queries make the JVMs compile anew, which a quota prolongs.
    warm(metrics.scans());
    for (Map.Entry<String, String> scan : metrics.scans().entrySet()) {
      Turns<Series> turns = queries(scan.getValue(), 1);
      turns.put(table, scan.getKey(), Series::medianMillis, "%.1f ms");
      turns.put(table, scan.getKey() + ", processor time", Series::processorMillis, "%.1f ms");
    }
    withQuotas();
    spacePartitions();
    Side three = sides.get(Setup.THREE);
    if (three != null) {
      new FourthNode(three.nodes(), three.leader(), table).add();
      planning(three);
    }
  }

  private void withQuotas() throws SQLException, IOException, InterruptedException {
    String each = String.format(Locale.ROOT, ", %.2f processors for each node", SHARE);
    ProcessorQuotas quotas;
    try {
      quotas = ProcessorQuotas.hold(sides.values().stream().flatMap(Side::pids).toList(), SHARE);
    } catch (IOException e) {
      sides
          .keySet()
          .forEach(setup -> table.put(setup, "quotas of processor time", "left out: %s", e));
      return;
    }
    try (quotas) {
      for (Map.Entry<String, String> scan : metrics.scans().entrySet()) {
        for (int clients : new int[] {1, CLIENTS}) {
          String figure = scan.getKey() + (clients == 1 ? "" : ", " + clients + " clients") + each;
          queries(scan.getValue(), clients).put(table, figure, Series::perSecond, "%.1f queries/s");
        }
      }
      loads("cpu", metrics::create)
          .put(table, "COPY through all nodes" + each, this::rowsPerSecond, "%,.0f rows/s");
    }
  }

  /** The time of a query of one chunk that is planned anew, with one chunk and with many. */
  private void planning(Side side) throws SQLException, InterruptedException {
    String insert =
        "INSERT INTO days SELECT timestamptz '2000-01-01 12:00' + g * interval '1 day', g FROM"
            + " generate_series(%d, %d) g";
    IntFunction<String> query =
        run ->
            "SELECT max(value) AS m"
                + run
                + " FROM days WHERE time >= '2000-01-01' AND time < '2000-01-02'";
    Duration length = turn.multipliedBy(PLANNING_TURNS);
    Clients.execute(
        side.leader(),
        "CREATE TABLE days (time timestamptz NOT NULL, value float8)",
        "SELECT create_hypertable('days', 'time', chunk_time_interval => interval '1 day')",
        insert.formatted(0, 0),
        "CHECKPOINT");
    var _ = alone(side, query, length);
    var _ = alone(side, query, length);
    double withOne = alone(side, query, length).medianMillis();
    Clients.execute(side.leader(), insert.formatted(1, chunks - 1));
    var _ = alone(side, query, length);
    table.put(
        Setup.THREE,
        String.format(Locale.ROOT, "query that is planned anew, 1 chunk / %,d chunks", chunks),
        "%.3f / %.3f ms",
        withOne,
        alone(side, query, length).medianMillis());
  }

  /** The rate for each core counts the processor time of all nodes, until they rest. */
  private void spacePartitions() throws SQLException, IOException, InterruptedException {
    String name = "distributed";
    loads(name, url -> metrics.createDistributed(url, name))
        .put(
            table,
            "COPY into space partitions, for each core",
            load -> metrics.rowCount() / load.processorSeconds(),
            "%,.0f rows/s");
    for (Side side : sides.values()) {
      Clients.execute(side.leader(), "DROP TABLE " + name);
    }
  }

  private double rowsPerSecond(Loads load) {
    return metrics.rowCount() / load.seconds();
  }

  /** A setup rests before and after its load, so it takes no time from the other's turn. */
  private Turns<Loads> loads(String target, Creation creation)
      throws SQLException, IOException, InterruptedException {
    var _ = SteadyCosts.atRest(this::processorTime);
    return Turns.take(
        List.copyOf(sides.keySet()),
        LOADS,
        setup -> {
          Side side = side(setup);
          return Loads.measure(
              Duration.ZERO,
              1,
              side.nodes()::processorTime,
              () -> creation.run(side.leader()),
              () -> load(side, target));
        });
  }

  /** A load lasts until its rows are in segments: else a node could leave work for later. */
  private Duration load(Side side, String target) throws SQLException, InterruptedException {
    long begin = System.nanoTime();
    metrics.load(target, side.urls());
    Clients.execute(side.leader(), "CHECKPOINT");
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** When a warm-up ends that takes the plan's duration so many times for each setup. */
  private long warmUntil(int times) {
    return System.nanoTime() + warmUp.toNanos() * times * sides.size();
  }

  /**
   * Runs each query equally often on each setup, and fails when the setups' answers differ. The
   * queries share most of their code, so all are warm before the first is measured.
   */
  private void warm(Map<String, String> queries) throws SQLException, InterruptedException {
    for (Map.Entry<String, String> query : queries.entrySet()) {
      var answers = new HashSet<List<String>>();
      for (Side side : sides.values()) {
        answers.add(Clients.values(side.leader(), query.getValue()));
      }
      if (answers.size() > 1) {
        throw new CommandFailed(query.getKey() + " answers otherwise on three nodes than on one");
      }
    }
    try (var clients = new Connections()) {
      List<Connection> all = clients.open(sides.values().stream().map(Side::leader).toList());
      for (long end = warmUntil(queries.size()); System.nanoTime() - end < 0; ) {
        for (Connection connection : all) {
          Jdbc.execute(connection, queries.values().toArray(String[]::new));
        }
      }
    }
    // The compilers of several nodes would still be at work, and their time would count.
    var _ = SteadyCosts.atRest(this::processorTime);
  }

  /** Each client keeps its connection from round to round. */
  private Turns<Series> queries(String sql, int clientCount)
      throws SQLException, IOException, InterruptedException {
    try (var clients = new Connections()) {
      var ofSetups = new EnumMap<Setup, List<Connection>>(Setup.class);
      for (Setup setup : sides.keySet()) {
        ofSetups.put(setup, clients.open(Collections.nCopies(clientCount, side(setup).leader())));
      }
      Turns.Turn<Series> series =
          setup -> series(side(setup), Objects.requireNonNull(ofSetups.get(setup)), _ -> sql, turn);
      return Turns.take(List.copyOf(sides.keySet()), ROUNDS, series).warm();
    }
  }

  /** Connections that are closed together. */
  private static final class Connections implements AutoCloseable {
    private final List<Connection> all = new ArrayList<>();

    List<Connection> open(List<String> urls) throws SQLException {
      for (String url : urls) {
        all.add(Clients.connect(url));
      }
      return List.copyOf(all.subList(all.size() - urls.size(), all.size()));
    }

    @Override
    public void close() throws SQLException {
      for (Connection connection : all) {
        connection.close();
      }
    }
  }

  private static Series alone(Side side, IntFunction<String> sql, Duration length)
      throws SQLException, InterruptedException {
    try (Connection connection = Clients.connect(side.leader())) {
      return series(side, List.of(connection), sql, length);
    }
  }

  /** Clients begin queries for some time. The series lasts until the last one is answered. */
  private static Series series(
      Side side, List<Connection> connections, IntFunction<String> sql, Duration length)
      throws InterruptedException {
    Duration before = side.nodes().processorTime();
    long begin = System.nanoTime();
    var clients = new ArrayList<Callable<long[]>>();
    connections.forEach(each -> clients.add(() -> repeat(each, sql, begin + length.toNanos())));
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<long[]>> results = threads.invokeAll(clients);
      double seconds = (System.nanoTime() - begin) / 1e9;
      double processorMillis = side.nodes().processorTime().minus(before).toNanos() / 1e6;
      LongStream all = LongStream.empty();
      for (Future<long[]> result : results) {
        all = LongStream.concat(all, LongStream.of(result.get()));
      }
      var timings = new Timings(all.toArray());
      int runs = timings.nanos().length;
      return new Series(timings.medianMillis(), runs / seconds, processorMillis / runs);
    } catch (ExecutionException e) {
      throw new CommandFailed("a query failed: " + e.getCause());
    }
  }

  /** The nanoseconds of each run, of one at least. */
  private static long[] repeat(Connection connection, IntFunction<String> sql, long endNanos)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      LongStream.Builder nanos = LongStream.builder();
      long now = System.nanoTime();
      for (int run = 0; run == 0 || now - endNanos < 0; run++) {
        statement.execute(sql.apply(run));
        long start = now;
        now = System.nanoTime();
        nanos.add(now - start);
      }
      return nanos.build().toArray();
    }
  }

  private Side side(Setup setup) {
    return Objects.requireNonNull(sides.get(setup));
  }

  private Duration processorTime() {
    return sides.values().stream()
        .map(side -> side.nodes().processorTime())
        .reduce(Duration.ZERO, Duration::plus);
  }
}

package org.orrery.it.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.OrreryServer;

/** Nodes of a cluster on this machine, each a process. Safe for all threads. */
public final class OrreryCluster implements AutoCloseable {

  /** The nodes that a cluster begins with. The first one founds it, and so leads at first. */
  public static final List<String> NAMES = List.of("a", "b", "c");

  private static final Pattern HTTP_PORT = Pattern.compile("http.listening port=(\\d+)");
  private static final String FAILED_FRAGMENT = "cluster.fragment_failed";
  private static final Duration WAIT_MAX = Duration.ofMinutes(3);

  /** Below the ports that the system hands out, which one may take while a node is away. */
  private static final int PORT_MIN = 20_000;

  private static final int PORT_MAX = 32_000;

  private final String heap;
  private final Path jar;
  private final Path home;
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();
  private final Map<String, OrreryServer> nodes = new ConcurrentSkipListMap<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();

  /** A cluster of which no node runs yet. */
  public OrreryCluster(String heap) {
    this(heap, OrreryServer.jar());
  }

  private OrreryCluster(String heap, Path jar) {
    this.heap = heap;
    this.jar = jar;
    try {
      this.home = Files.createTempDirectory("orrery-cluster");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::end));
  }

  /** Starts three nodes on empty directories, and waits until all vote. */
  public static OrreryCluster start(String heap) {
    return start(heap, OrreryServer.jar());
  }

  /** As {@link #start(String)}, from the jar of any version. */
  public static OrreryCluster start(String heap, Path jar) {
    var cluster = new OrreryCluster(heap, jar);
    cluster.startAll(name -> cluster.join(name, NAMES));
    return cluster;
  }

  /** Starts the three first nodes side by side, and waits until all vote. */
  public void startAll(Consumer<String> start) {
    NAMES.stream()
        .map(
            name ->
                CompletableFuture.runAsync(() -> start.accept(name), Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
    awaitWhole();
  }

  /** A node's port for other nodes. */
  public int port(String name) {
    return ports.computeIfAbsent(name, _ -> freePort());
  }

  private int freePort() {
    return new SplittableRandom()
        .ints(PORT_MIN, PORT_MAX)
        .filter(port -> !ports.containsValue(port) && isFree(port))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** A node as {@code name=host:port}. */
  public String peer(String name) {
    return name + "=127.0.0.1:" + port(name);
  }

  /** The options with which a node is one of some peers. */
  public List<String> options(String name, List<String> peers) {
    String list = peers.stream().map(this::peer).collect(Collectors.joining(","));
    return List.of("--node", name, "--peers", list);
  }

  /** A directory for a test's files, which goes with the cluster. */
  public Path home() {
    return home;
  }

  /** Starts a node as one of some peers, on the directory of its name. */
  public void join(String name, List<String> peers) {
    start(name, home.resolve(name), Map.of(), options(name, peers));
  }

  /** Starts a server in any way, in place of one of that name. */
  public void start(String name, Path data, Map<String, String> environment, List<String> options) {
    forget(name);
    nodes.put(name, OrreryServer.startIn(jar, data, environment, heap, options));
  }

  /** Ends a node for good; its directory stays. */
  public void forget(String name) {
    OrreryServer gone = nodes.remove(name);
    if (gone != null) {
      String log = log(gone);
      int fault = log.indexOf(FAILED_FRAGMENT);
      if (fault >= 0) {
        faults.add(name + ": " + log.substring(fault, Math.min(log.length(), fault + 2_000)));
      }
      gone.close();
    }
  }

  /** A node that was started. Its port for clients changes when it starts again. */
  public OrreryServer node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /** The names of the nodes that were started. */
  public List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  /** A new session at a node. */
  public Connection connect(String name) throws SQLException {
    return DriverManager.getConnection(node(name).url() + "&loginTimeout=30&sslmode=disable");
  }

  /** Runs SQL at a node once; the first value of each row of its first result. */
  public List<String> ask(String name, String sql) throws SQLException {
    try (Connection connection = connect(name);
        Statement statement = connection.createStatement()) {
      List<String> values = new ArrayList<>();
      if (statement.execute(sql)) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            values.add(String.valueOf(rows.getString(1)));
          }
        }
      }
      return values;
    }
  }

  /**
   * Adds started nodes through a node. On a busy machine one may answer too late, which changes
   * nothing; then they are added again.
   */
  public void add(String through, String... added) throws SQLException {
    String sql = addition(added);
    for (long end = System.nanoTime() + WAIT_MAX.toNanos(); ; ) {
      try {
        var _ = ask(through, sql);
        return;
      } catch (SQLException e) {
        if (!String.valueOf(e.getMessage()).contains("could not connect to node")
            || System.nanoTime() - end > 0) {
          throw e;
        }
      }
    }
  }

  /** The statement that adds nodes. */
  public String addition(String... added) {
    return Arrays.stream(added)
        .map(this::peer)
        .collect(Collectors.joining("', '", "SELECT orrery.add_nodes('", "')"));
  }

  /** Waits until something holds; until then a connection may fail. */
  public static void eventually(String what, Callable<Boolean> holds) {
    await(what)
        .atMost(WAIT_MAX)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(holds);
  }

  /** Asks a query at a node until that answers. */
  public List<String> answer(String name, String query) {
    var answer = new CompletableFuture<List<String>>();
    eventually(name + " answers " + query, () -> answer.complete(ask(name, query)));
    return answer.join();
  }

  private String anyAlive() {
    return names().stream().filter(name -> node(name).isAlive()).toList().getFirst();
  }

  /** The node that leads; none may be frozen or cut off. */
  public String leader() {
    return answer(anyAlive(), "SELECT node FROM orrery.cluster WHERE is_leader").getFirst();
  }

  /** The names of the nodes other than one. */
  public List<String> others(String name) {
    return names().stream().filter(each -> !each.equals(name)).toList();
  }

  /** A node that does not lead. */
  public OrreryServer follower() {
    return node(others(leader()).getFirst());
  }

  /** Waits until all nodes vote and keep up. */
  public void awaitWhole() {
    String query =
        "SELECT node FROM orrery.cluster WHERE state = 'streaming' AND role <> 'learner' ORDER BY"
            + " 1";
    eventually("all nodes keep up", () -> ask(anyAlive(), query).equals(names()));
  }

  /** Asks a node's HTTP port. */
  public HttpResponse<String> get(String name, String path) {
    String port = HTTP_PORT.matcher(log(name)).results().toList().getLast().group(1);
    try (var client = HttpClient.newHttpClient()) {
      return client
          .sendAsync(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
              HttpResponse.BodyHandlers.ofString())
          .join();
    }
  }

  /** The value of a node's metric that has no labels. */
  public double metric(String name, String metric) {
    return get(name, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
        .sum();
  }

  /** What a node has logged. */
  public String log(String name) {
    return log(node(name));
  }

  private static String log(OrreryServer node) {
    try {
      return Files.readString(node.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void end() {
    nodes.values().forEach(OrreryServer::kill);
    Commands.deleteTree(home);
  }

  /** Ends all nodes, and fails if one has met a fault in its share of a scan. */
  @Override
  public void close() {
    names().forEach(this::forget);
    end();
    assertThat(faults).as("faults that the leader's own reading has hidden").isEmpty();
  }
}

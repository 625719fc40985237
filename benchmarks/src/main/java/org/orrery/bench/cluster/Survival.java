package org.orrery.bench.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.NodeProcesses;
import org.orrery.bench.process.OrreryServer;
import org.orrery.bench.process.PostgresServer;
import org.orrery.bench.process.ProcessFacts;

/**
 * Measures the setups and prints a table. Only one setup runs at a time, except for {@link
 * Spreading}.
 */
public final class Survival {

  private static final List<String> POSTGRES_SETTINGS =
      List.of("shared_buffers = 512MB", "max_wal_size = 4GB");

  private static final Set<Part> STEADY = Set.of(Part.COMMIT, Part.POINT, Part.COPY);
  private static final Set<Part> FAILING = Set.of(Part.FOLLOWER, Part.KILL, Part.FREEZE);

  private final Plan plan;
  private final NodeProcesses.Options options;
  private final PrintWriter out;
  private final FigureTable table;
  private RowLedger.Audit audit = RowLedger.Audit.NONE;
  private boolean hasStaleReads;

  /**
   * What to measure.
   *
   * @param kills how often the leader is killed
   * @param rows the rows of each load
   * @param hosts whose metrics are spread over nodes
   * @param chunks the chunks of the hypertable that queries are planned on
   * @param duration of each warm-up, of each series of statements, and of idling
   */
  public record Plan(
      Set<Part> parts,
      Set<Setup> setups,
      int kills,
      int rows,
      int hosts,
      int chunks,
      Duration duration) {
    public Plan {
      parts = Set.copyOf(parts);
      setups = Set.copyOf(setups);
    }

    boolean has(Part part) {
      return parts.contains(part);
    }

    boolean hasAny(Set<Part> some) {
      return !Collections.disjoint(parts, some);
    }
  }

  /** Starts nothing yet. */
  public Survival(Plan plan, NodeProcesses.Options options, PrintWriter out) {
    this.plan = plan;
    this.options = options;
    this.out = out;
    this.table = new FigureTable(out);
  }

  /**
   * Measures, and prints what it has measured also when it fails.
   *
   * @throws CommandFailed when a row was lost, doubled or missed by a read, or a wait was in vain
   */
  public void run() throws SQLException, IOException, InterruptedException {
    try (var readings = new Readings(plan.parts().equals(Set.of(Part.SPREAD)) ? 0 : plan.rows())) {
      if (plan.setups().contains(Setup.ONE) && plan.hasAny(STEADY)) {
        withNodes(nodes -> one(nodes, readings));
      }
      if (plan.setups().contains(Setup.POSTGRES) && plan.hasAny(STEADY)) {
        postgres(readings);
      }
      if (plan.setups().contains(Setup.THREE)) {
        if (plan.hasAny(STEADY) || plan.hasAny(FAILING) || plan.has(Part.MEMORY)) {
          withNodes(nodes -> three(nodes, readings));
        }
        if (plan.has(Part.GROW)) {
          withNodes(nodes -> grow(nodes, readings));
        }
      }
      if (plan.has(Part.SPREAD)) {
        spread();
      }
    } finally {
      if (audit.acknowledged() > 0) {
        table.put(
            Setup.THREE,
            "acknowledged rows lost / doubled",
            "%d / %d of %,d",
            audit.lost(),
            audit.doubled(),
            audit.acknowledged());
      }
      table.print();
    }
    if (audit.lost() > 0 || audit.doubled() > 0 || hasStaleReads) {
      throw new CommandFailed("acknowledged rows were lost, doubled or missed by a read");
    }
  }

  /** Something that starts nodes and measures them. */
  @FunctionalInterface
  private interface Trial {
    void run(NodeProcesses nodes) throws SQLException, IOException, InterruptedException;
  }

  private void withNodes(Trial trial) throws IOException, InterruptedException {
    try (var nodes = new NodeProcesses(options)) {
      try {
        trial.run(nodes);
      } catch (CommandFailed | SQLException e) {
        throw new CommandFailed(e.getMessage() + nodes.lastLogs());
      }
    }
  }

  private void one(NodeProcesses nodes, Readings readings)
      throws SQLException, IOException, InterruptedException {
    nodes.startAlone("a");
    steady(Setup.ONE, List.of(nodes.node("a").url()), nodes::processorTime, readings);
  }

  private void postgres(Readings readings) throws SQLException, IOException, InterruptedException {
    Optional<PostgresServer> started = PostgresServer.start(POSTGRES_SETTINGS);
    if (started.isEmpty()) {
      out.println("postgres: left out, PostgreSQL 15 is not installed");
      return;
    }
    try (PostgresServer primary = started.get();
        PostgresServer b = primary.startStandby("b");
        PostgresServer c = primary.startStandby("c")) {
      String url = primary.url("postgres");
      Clients.execute(
          url,
          "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (b, c)'",
          "SELECT pg_reload_conf()");
      String count = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'";
      Clients.await("both standbys are synchronous", () -> Clients.text(url, count).equals("2"));
      steady(
          Setup.POSTGRES,
          List.of(url, b.url("postgres")),
          () -> primary.processorTime().plus(b.processorTime()).plus(c.processorTime()),
          readings);
    }
  }

  private void three(NodeProcesses nodes, Readings readings)
      throws SQLException, IOException, InterruptedException {
    NodeProcesses.NAMES.forEach(nodes::startMember);
    List<String> names = Outages.awaitWhole(nodes);
    OrreryServer follower = nodes.node(names.getLast());
    memory("new", follower);
    if (plan.hasAny(STEADY)) {
      List<String> urls = List.of(nodes.node(names.getFirst()).url(), follower.url());
      steady(Setup.THREE, urls, nodes::processorTime, readings);
      memory("after the work above", follower);
    }
    if (plan.hasAny(FAILING)) {
      var outages = new Outages(nodes, table);
      if (plan.has(Part.FOLLOWER)) {
        outages.failFollower(readings);
      }
      if (plan.has(Part.KILL)) {
        outages.killLeader(plan.kills());
      }
      if (plan.has(Part.FREEZE)) {
        outages.freezeLeader();
      }
      audit(outages);
    }
  }

  private void spread() throws IOException, InterruptedException {
    try (var metrics = new HostMetrics(plan.hosts())) {
      var spreading = new Spreading(metrics, table, plan);
      withNodes(one -> withNodes(three -> spread(spreading, one, three)));
    }
  }

  private void spread(Spreading spreading, NodeProcesses one, NodeProcesses three)
      throws SQLException, IOException, InterruptedException {
    if (plan.setups().contains(Setup.ONE)) {
      one.startAlone("a");
      spreading.add(Setup.ONE, one, List.of("a"));
    }
    if (plan.setups().contains(Setup.THREE)) {
      // Else the lone node's turn at loading would make the followers shrink and regrow their
      // heaps.
      three.keepHeaps();
      NodeProcesses.NAMES.forEach(three::startMember);
      spreading.add(Setup.THREE, three, Outages.awaitWhole(three));
    }
    spreading.measure();
  }

  private void grow(NodeProcesses nodes, Readings readings)
      throws SQLException, IOException, InterruptedException {
    nodes.startAlone("a");
    var outages = new Outages(nodes, table);
    outages.grow(readings);
    audit(outages);
  }

  private void audit(Outages outages) throws SQLException, InterruptedException {
    audit = audit.plus(outages.audit());
    hasStaleReads |= outages.hasStaleReads();
  }

  /** The first address takes writes; a second is a follower's. */
  private void steady(
      Setup setup, List<String> urls, Supplier<Duration> processorTime, Readings readings)
      throws SQLException, IOException, InterruptedException {
    var costs = new SteadyCosts(setup, urls.getFirst(), processorTime, plan.duration(), table);
    if (plan.has(Part.COMMIT)) {
      costs.commits();
    }
    if (plan.has(Part.POINT)) {
      costs.lookUps(urls.subList(1, urls.size()));
    }
    if (plan.has(Part.COPY)) {
      costs.copies(readings);
    }
  }

  private void memory(String when, OrreryServer follower) throws InterruptedException {
    if (plan.has(Part.MEMORY)) {
      Thread.sleep(plan.duration());
      table.put(
          Setup.THREE,
          "resident memory of an idle follower, " + when,
          "%d MB",
          ProcessFacts.residentBytes(follower.pid()) / 1_000_000);
    }
  }
}

package org.orrery.bench.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.orrery.bench.cluster.SteadyWriter.Pause;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.NodeProcesses;
import org.orrery.bench.process.OrreryServer;
import org.orrery.bench.report.Timings;

/** Fails nodes of one cluster under writers. Each trial leaves all three nodes streaming. */
final class Outages {

  private static final int FREEZES = 3;

  /** How long a follower stays away: longer than the leader waits for an answer. */
  private static final Duration AWAY = Duration.ofSeconds(5);

  /** A gigabyte that cannot be compressed, for a wiped node to copy. */
  private static final String BALLAST =
      "CREATE TABLE ballast AS SELECT gen_random_bytes(1024) FROM generate_series(1, 1000000)";

  private static final Pattern COPIED =
      Pattern.compile("cluster\\.copied .*bytes=(\\d+) micros=(\\d+)");

  private final NodeProcesses nodes;
  private final FigureTable table;
  private final RowLedger ledger = new RowLedger();
  private int reads;
  private int staleReads;

  /** For nodes of which {@code a} serves. */
  Outages(NodeProcesses nodes, FigureTable table) throws SQLException {
    this.nodes = nodes;
    this.table = table;
    Clients.execute(url("a"), RowLedger.CREATE);
  }

  /** Waits until all three nodes stream, as each of them says; their names, the leader's first. */
  static List<String> awaitWhole(NodeProcesses nodes) throws InterruptedException {
    String query =
        "SELECT string_agg(node, ',' ORDER BY NOT is_leader, node) FROM orrery.cluster"
            + " WHERE state = 'streaming' AND role IN ('leader', 'follower')";
    var names = new ArrayList<String>();
    for (String name : NodeProcesses.NAMES) {
      Clients.await(
          "node " + name + " says that all nodes stream",
          () -> {
            names.clear();
            names.addAll(List.of(Clients.text(nodes.node(name).url(), query).split(",")));
            return names.size() == NodeProcesses.NAMES.size();
          });
    }
    return List.copyOf(names);
  }

  /** The writer is at the leader, and goes on at whichever node takes it. */
  void killLeader(int kills) throws InterruptedException {
    long[] silences = new long[kills];
    for (int kill = 0; kill < kills; kill++) {
      List<String> names = awaitWhole(nodes);
      OrreryServer leader = nodes.node(names.getFirst());
      try (var writer = SteadyWriter.start(names.stream().map(this::url).toList(), ledger)) {
        leader.kill();
        silences[kill] = writer.pause().nanos();
      }
      leader.start();
      readNewest(names);
    }
    putSilences("leader killed: a writer's silence, median / worst of " + kills, silences);
  }

  /** A writer at each follower. They have no timeouts of their own that would help them. */
  void freezeLeader() throws InterruptedException {
    long[] silences = new long[FREEZES];
    for (int freeze = 0; freeze < FREEZES; freeze++) {
      List<String> names = awaitWhole(nodes);
      OrreryServer leader = nodes.node(names.getFirst());
      try (var one = SteadyWriter.start(List.of(url(names.get(1))), ledger);
          var other = SteadyWriter.start(List.of(url(names.get(2))), ledger)) {
        leader.freeze();
        try {
          silences[freeze] = Math.max(one.pause().nanos(), other.pause().nanos());
        } finally {
          leader.thaw();
        }
        readNewest(names);
      }
    }
    putSilences(
        "leader frozen: until writers at both followers are served, median / worst of " + FREEZES,
        silences);
  }

  private void putSilences(String figure, long[] nanos) {
    var timings = new Timings(nanos);
    table.put(
        Setup.THREE,
        figure,
        "%.2f / %.2f s",
        timings.medianMillis() / 1e3,
        timings.maxMillis() / 1e3);
  }

  /**
   * Asks each node for the row that was acknowledged last, the one that has just come back first.
   */
  private void readNewest(List<String> names) throws InterruptedException {
    String query = "SELECT id FROM numbered WHERE id = " + ledger.newest();
    for (String name : names) {
      Clients.await(
          "node " + name + " answers",
          () -> {
            staleReads += Clients.text(url(name), query).isEmpty() ? 1 : 0;
            reads++;
            return true;
          });
    }
  }

  /** The writer stays at the leader. A pause without any failure comes first, to compare with. */
  void failFollower(Readings readings) throws InterruptedException, SQLException, IOException {
    List<String> names = awaitWhole(nodes);
    String leader = url(names.getFirst());
    String name = names.getLast();
    OrreryServer follower = nodes.node(name);
    try (var writer = SteadyWriter.start(List.of(leader), ledger)) {
      readings.load(leader, "kept");
      Clients.execute(leader, "CREATE EXTENSION pgcrypto", BALLAST);
      putPause("another client loads a gigabyte", writer.pause());
    }
    Clients.execute(leader, "CHECKPOINT");
    var _ = SteadyCosts.atRest(nodes::processorTime);
    Path plain = follower.data().resolveSibling("plain");
    long bytes;
    try (var writer = SteadyWriter.start(List.of(leader), ledger)) {
      Thread.sleep(AWAY);
      writer.pause();
      Thread.sleep(AWAY);
      putPause("nothing fails", writer.pause());

      follower.freeze();
      Thread.sleep(AWAY);
      putPause("follower frozen", writer.pause());
      follower.thaw();
      awaitWhole(nodes);
      putPause("follower thawed", writer.pause());

      follower.kill();
      Thread.sleep(AWAY);
      putPause("follower killed", writer.pause());
      table.put(
          Setup.THREE,
          "killed node: from its start until it streams",
          "%.1f s",
          secondsToReturn(name, leader));

      follower.wipe();
      double seconds = secondsToReturn(name, leader);
      bytes = Commands.bytesBelow(follower.data());
      table.put(
          Setup.THREE,
          "wiped node: from its start until it streams",
          "%.1f s for %,d MB of files",
          seconds,
          bytes / 1_000_000);
      putCopy("beside the writer", follower, seconds);
      putPause("follower comes back, killed and wiped", writer.pause());
      putWrite("beside the writer", plain, bytes);
    }
    var _ = SteadyCosts.atRest(nodes::processorTime);
    follower.wipe();
    putCopy("without a writer", follower, secondsToReturn(name, leader));
    var _ = SteadyCosts.atRest(nodes::processorTime);
    putWrite("without a writer", plain, bytes);
    Clients.execute(leader, "DROP TABLE ballast");
  }

  /** A writer takes more than one of two processors, from a plain write as from a copy. */
  private void putWrite(String when, Path file, long bytes) throws IOException {
    double seconds = secondsToWrite(file, bytes);
    table.put(
        Setup.THREE,
        "the disk " + when + ": writing and syncing as many bytes",
        "%.1f s, %.0f MB/s",
        seconds,
        bytes / 1e6 / seconds);
  }

  /** Splits the time that a wiped node has taken, by what its log says of the copy. */
  private void putCopy(String when, OrreryServer node, double allSeconds) throws IOException {
    MatchResult copied = COPIED.matcher(Files.readString(node.log())).results().toList().getLast();
    double megabytes = Long.parseLong(copied.group(1)) / 1e6;
    double copy = Long.parseLong(copied.group(2)) / 1e6;
    double start = node.lastStart().toNanos() / 1e9;
    table.put(
        Setup.THREE,
        "wiped node " + when + ": its start; its copy; joining, catching up and its vote",
        "%.1f s; %.1f s, %.0f MB/s; %.1f s",
        start,
        copy,
        megabytes / copy,
        allSeconds - start - copy);
  }

  private static double secondsToWrite(Path file, long bytes) throws IOException {
    var piece = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(piece);
    long begin = System.nanoTime();
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      while (channel.position() < bytes) {
        channel.write(ByteBuffer.wrap(piece));
      }
      channel.force(true);
      return (System.nanoTime() - begin) / 1e9;
    }
  }

  private double secondsToReturn(String name, String leaderUrl) throws InterruptedException {
    String query =
        "SELECT state = 'streaming' AND role = 'follower' FROM orrery.cluster WHERE node = '"
            + name
            + "'";
    Clients.await("node " + name + " is missed", () -> !Clients.text(leaderUrl, query).equals("t"));
    long begin = System.nanoTime();
    nodes.node(name).start();
    Clients.await("node " + name + " streams", () -> Clients.text(leaderUrl, query).equals("t"));
    return (System.nanoTime() - begin) / 1e9;
  }

  /** Has {@code a}, which is alone, take in the two others while a writer works. */
  void grow(Readings readings) throws InterruptedException, SQLException, IOException {
    readings.load(url("a"), "kept");
    nodes.startMember("b");
    nodes.startMember("c");
    String figure =
        String.format(Locale.ROOT, "one node with %,d rows becomes three", readings.rowCount());
    try (var writer = SteadyWriter.start(List.of(url("a")), ledger)) {
      long begin = System.nanoTime();
      Clients.execute(
          url("a"),
          "SELECT orrery.add_nodes('" + nodes.peer("b") + "', '" + nodes.peer("c") + "')");
      awaitWhole(nodes);
      table.put(
          Setup.THREE, figure + ": until all stream", "%.1f s", (System.nanoTime() - begin) / 1e9);
      putPause(figure, writer.pause());
    }
    // What the new nodes have copied shows only when one of them leads.
    OrreryServer leader = nodes.node(awaitWhole(nodes).getFirst());
    leader.kill();
    leader.start();
    String count = Clients.text(url(awaitWhole(nodes).getFirst()), "SELECT count(*) FROM kept");
    if (Long.parseLong(count) != readings.rowCount()) {
      throw new CommandFailed(count + " rows are left of " + readings.rowCount());
    }
  }

  private void putPause(String event, Pause pause) {
    table.put(
        Setup.THREE,
        event + ": a writer's longest pause",
        "%.0f ms, %d errors",
        pause.millis(),
        pause.errors());
  }

  /** Compares the table with what writers were told. */
  RowLedger.Audit audit() throws InterruptedException, SQLException {
    String leader = url(awaitWhole(nodes).getFirst());
    if (reads > 0) {
      table.put(
          Setup.THREE,
          "reads after a failover that miss an acknowledged row",
          "%d of %d",
          staleReads,
          reads);
    }
    return ledger.audit(leader);
  }

  /** Whether a read has missed an acknowledged row. */
  boolean hasStaleReads() {
    return staleReads > 0;
  }

  private String url(String name) {
    return nodes.node(name).url();
  }
}

package org.orrery.server.rehearsal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.server.cluster.Peers;
import org.orrery.server.command.NodeLauncher.RunningNode;
import org.orrery.server.command.ServerCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a {@link Rehearsal} in which three nodes run in this process: commits go through the
 * journal and the network, a client is relayed, all nodes read a table, and another node takes over
 * with its session.
 */
final class ClusterRehearsal {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterRehearsal.class);

  private static final List<String> NAMES = List.of("a", "b", "c");

  /** A commit is four messages, and the compiler's last tier takes some thousand calls. */
  private static final int COMMITS = 2_000;

  private static final int LOADS = 4;
  private static final int SCANS = 20;

  private ClusterRehearsal() {}

  static void run(ServerCommand.Starter starter) {
    List<RunningNode> nodes = new ArrayList<>();
    try {
      String peers = peers();
      for (String name : NAMES) {
        nodes.add(starter.beside(name, Map.of(Peers.NODE, name, Peers.PEERS, peers)));
      }
      work(nodes.getLast(), "first", COMMITS);
      scan(nodes.getLast(), "first");
      try (var carried = new RehearsalClient(nodes.getLast().address())) {
        carried.execute("PREPARE again AS SELECT count(*) FROM first", true);
        nodes.getFirst().close();
        carried.execute("EXECUTE again", true);
      }
      work(nodes.getLast(), "second", COMMITS / 10);
    } catch (IOException | OrreryException e) {
      // The rest of the cache is still worth having.
      LOG.warn("rehearsal.cluster_failed", e);
    } finally {
      nodes.forEach(RunningNode::close);
    }
  }

  private static String peers() throws IOException {
    try (var a = freePort();
        var b = freePort();
        var c = freePort()) {
      return "a=localhost:%d,b=localhost:%d,c=localhost:%d"
          .formatted(a.getLocalPort(), b.getLocalPort(), c.getLocalPort());
    }
  }

  private static ServerSocket freePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static void work(RunningNode node, String table, int commits) {
    try (var client = new RehearsalClient(node.address())) {
      client.execute("CREATE TABLE " + table + " (id bigint, value float8)", false);
      for (int id = 0; id < commits; id++) {
        client.execute("INSERT INTO " + table + " VALUES (" + id + ", 1.5)", id % 2 == 0);
      }
      for (int load = 0; load < LOADS; load++) {
        client.execute(
            "INSERT INTO "
                + table
                + " SELECT i, random() FROM generate_series(1, %d) i".formatted(100 * commits),
            false);
      }
    }
  }

  private static void scan(RunningNode node, String table) {
    try (var client = new RehearsalClient(node.address())) {
      client.execute("CHECKPOINT", false);
      client.execute("SET orrery.min_remote_scan_blocks = 0", false);
      for (int scan = 0; scan < SCANS; scan++) {
        client.execute(
            "SELECT id / 1000, count(*), avg(value), max(value) FROM " + table + " GROUP BY 1",
            false);
        client.execute("SELECT * FROM " + table + " ORDER BY value LIMIT 5", false);
      }
    }
  }
}

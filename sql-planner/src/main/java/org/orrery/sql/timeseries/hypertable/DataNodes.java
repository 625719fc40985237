package org.orrery.sql.timeseries.hypertable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.WrapperEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * The cluster's nodes at one moment, and what a hypertable's {@link DistributionEntry} means among
 * them. Every node is a data node, the leader too; a server that is alone is one.
 */
public final class DataNodes {
  private final ClusterAccess cluster;
  private final List<NodeStatus> statuses;
  private final List<String> names;

  private DataNodes(ClusterAccess cluster) {
    this.cluster = cluster;
    this.statuses = cluster.nodes();
    this.names = statuses.stream().map(NodeStatus::name).sorted().toList();
  }

  /** The nodes as the running statement finds them. */
  public static DataNodes of(EvaluationContext context) {
    return new DataNodes(context.session(ClusterAccess.class));
  }

  /**
   * Whether the name of a foreign server means a node. TimescaleDB up to 2.13 had a foreign server
   * for each node, on which roles needed a grant and perhaps a user mapping.
   */
  public static boolean isMeant(SessionAccess session, String server) {
    return session.catalog().find(ServerEntry.class, 0, server) == null
        && of(session.planning().evaluation()).names.contains(server);
  }

  /** Whether the name of a foreign-data wrapper means the wrapper of those foreign servers. */
  public static boolean isWrapperMeant(SessionAccess session, String wrapper) {
    return wrapper.equals("timescaledb_fdw")
        && session.catalog().find(WrapperEntry.class, 0, wrapper) == null;
  }

  /** All nodes. */
  public List<NodeStatus> statuses() {
    return statuses;
  }

  /** The names of all nodes, in order. */
  public List<String> names() {
    return names;
  }

  /** Whether a hypertable was called distributed, or has more than one node to lie on. */
  public boolean isDistributed(DistributionEntry entry) {
    return entry.isDeclared() || names.size() > 1;
  }

  /** The fewest copies that a chunk has here. */
  int copiesMin() {
    return Math.min(ChunkPlacement.COPIES_MIN, names.size());
  }

  /** How many copies each chunk of a hypertable is to have. */
  public int copies(DistributionEntry entry) {
    return Math.clamp(entry.factor(), copiesMin(), names.size());
  }

  /** The nodes that may keep a hypertable's chunks: all, when too few named ones are members. */
  public List<String> attached(DistributionEntry entry) {
    List<String> named = entry.nodes().stream().filter(names::contains).toList();
    return named.size() < copies(entry) ? names : named;
  }

  /** The nodes that keep a chunk, its reader first. */
  public List<String> keepers(ChunkInfo chunk) {
    return cluster.placement().keepers(chunk.chunkId());
  }

  /** Adds to named nodes until they are enough for the fewest copies: the leader, then by name. */
  List<String> completed(List<String> named) {
    Stream<String> leader =
        statuses.stream()
            .filter(each -> each.role() == NodeStatus.Role.LEADER)
            .map(NodeStatus::name);
    return Stream.of(named.stream(), leader, names.stream())
        .flatMap(each -> each)
        .distinct()
        .limit(Math.max(named.size(), copiesMin()))
        .toList();
  }

  /** A node by name; null when there is none. */
  public @Nullable NodeStatus find(String name) {
    return statuses.stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
  }

  /** The node that an argument names; {@code 42704} when there is none. */
  public NodeStatus named(@Nullable Object argument) {
    return require(name(argument));
  }

  /** A node by name; {@code 42704} when there is none. */
  public NodeStatus require(String name) {
    NodeStatus node = find(name);
    if (node == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "data node \"%s\" does not exist", name)
          .withHint("The nodes are: " + String.join(", ", names) + ".");
    }
    return node;
  }

  /** The name in an argument; {@code 22023} for NULL. */
  public static String name(@Nullable Object argument) {
    return new String(
        (byte[]) Hypertables.given(argument, "data node name"), StandardCharsets.UTF_8);
  }

  /** The nodes that an array names, each once; {@code 42704} when one of them does not exist. */
  public List<String> listed(Object argument, SqlType element) {
    byte[] bytes = (byte[]) argument;
    ArrayValue array = ArrayValue.read(element, bytes, 0, bytes.length);
    return IntStream.range(0, array.count())
        .mapToObj(i -> named(array.elements().get(i)).name())
        .distinct()
        .toList();
  }

  /** The host in a node's address; empty for a server that is alone. */
  public static String host(NodeStatus node) {
    String address = node.address();
    return address.substring(0, Math.max(0, address.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
  }

  /** The port in a node's address; empty for a server that is alone. */
  public static String port(NodeStatus node) {
    return node.address().substring(node.address().lastIndexOf(':') + 1);
  }
}

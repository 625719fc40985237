package org.orrery.sql.timeseries.multinode;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.sql.timeseries.hypertable.Distribution;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.UnavailableNodes;

/**
 * {@code add_data_node}, {@code delete_data_node} and {@code alter_data_node}: the members of the
 * cluster, for superusers. As with {@code orrery.add_nodes}, ROLLBACK does not undo a change of
 * members.
 */
final class NodeMembership {
  /** The port for other nodes that the manual uses. */
  private static final long PORT_DEFAULT = 7432;

  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

  private final EvaluationContext context;
  private final TransactionAccess session;
  private final ClusterAccess cluster;
  private final DataNodes nodes;
  private final String command;

  NodeMembership(EvaluationContext context, String command) {
    this.context = context;
    this.session = SessionAccess.of(context);
    if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to call %s", command);
    }
    session.checkWritable(command);
    this.cluster = context.session(ClusterAccess.class);
    this.nodes = DataNodes.of(context);
    this.command = command;
  }

  /** Adds a node that waits with an empty directory. A member on that host is not an error. */
  void add(String name, String host, @Nullable Long port, boolean mayExist) {
    NodeStatus member = nodes.find(name);
    if (member != null) {
      String message = "data node \"" + name + "\" already exists";
      // Members that --peers has named were never added, so a script that adds them goes on.
      if (!mayExist && !isOn(member, host)) {
        throw OrreryException.of(SqlState.TS_NODE_EXISTS, "%s", message)
            .withDetail("It is on another host.");
      }
      context.notice(Notice.notice(SqlState.TS_NODE_EXISTS, message + ", skipping"));
      return;
    }
    if (nodes.statuses().stream().anyMatch(each -> each.role() == NodeStatus.Role.ALONE)) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "a server that is alone cannot add one node")
          .withDetail("Two nodes would be lost with either of them, since most have to agree.")
          .withHint("Add two at once: SELECT orrery.add_nodes('b=host:port', 'c=host:port').");
    }
    if (name.contains(",") || host.contains(",")) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid data node name or host");
    }
    String address =
        (host.contains(":") ? "[" + host + "]" : host) + ":" + (port == null ? PORT_DEFAULT : port);
    cluster.addNodes(List.of(name + "=" + address), context::checkCancelled);
  }

  private static boolean isOn(NodeStatus node, String host) {
    String own = node.address().isEmpty() ? "localhost" : DataNodes.host(node);
    return own.equalsIgnoreCase(host) || (LOOPBACK.contains(own) && LOOPBACK.contains(host));
  }

  void delete(String name, boolean mayBeMissing, boolean isForced, boolean repartitions) {
    if (mayBeMissing && nodes.find(name) == null) {
      context.notice(Notice.notice("data node \"" + name + "\" does not exist, skipping"));
      return;
    }
    NodeStatus node = nodes.require(name);
    if (nodes.names().size() > ChunkPlacement.COPIES_MIN) {
      for (Distribution each : Distribution.ofOneOrAll(context, command, null)) {
        each.forget(node.name(), isForced, repartitions);
      }
    }
    cluster.removeNode(node.name(), context::checkCancelled);
  }

  /** Takes a node out of use or back. Its address must stay what it is. */
  void alter(
      String name, @Nullable String host, @Nullable Long port, @Nullable Boolean isAvailable) {
    NodeStatus node = nodes.require(name);
    if ((host != null && !isOn(node, host))
        || (port != null && !DataNodes.port(node).equals(port.toString()))) {
      throw OrreryException.notSupported("the address of a data node cannot be changed")
          .withHint("Add a node under a new name, then delete the old one.");
    }
    if (isAvailable != null) {
      requireFit(node, isAvailable);
      new UnavailableNodes(SessionInfo.of(context).settings().server()).set(name, !isAvailable);
    }
  }

  private void requireFit(NodeStatus node, boolean isAvailable) {
    if (isAvailable && node.state() == NodeStatus.State.UNREACHABLE) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "data node \"%s\" does not answer",
              node.name())
          .withHint("Start the node first.");
    }
    if (!isAvailable && node.role() == NodeStatus.Role.ALONE) {
      throw OrreryException.notSupported("a server that is alone cannot be made unavailable");
    }
    if (!isAvailable && node.role() == NodeStatus.Role.LEADER) {
      context.notice(
          Notice.notice("data node \"" + node.name() + "\" leads, and still runs all statements")
              .withHint("Have another node lead with orrery.drain()."));
    }
  }
}

package org.orrery.sql.timeseries.multinode;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.sql.timeseries.hypertable.DimensionFunctions;
import org.orrery.sql.timeseries.hypertable.Distribution;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * Puts one chunk on other nodes, for its hypertable's owner. A transfer returns when the nodes have
 * the data, and ROLLBACK does not undo it. Thread: the session's.
 */
public final class ChunkTransfer {
  private final EvaluationContext context;
  private final ChunkRelation chunk;
  private final DistributionEntry entry;
  private final DataNodes nodes;

  /** Locks the chunk's hypertable against other transfers and changes of its nodes. */
  public ChunkTransfer(EvaluationContext context, String command, @Nullable Object oid) {
    SessionAccess session = SessionAccess.of(context);
    long tableOid = Integer.toUnsignedLong(Hypertables.chunk(session, oid).table().oid());
    TableEntry table = DimensionFunctions.locked(context, command, tableOid);
    session.lock(Hypertables.chunk(session, oid), LockMode.ACCESS_SHARE);
    this.context = context;
    this.chunk = Hypertables.chunk(session, oid);
    this.entry = DistributionEntry.of(session.catalog(), table);
    this.nodes = DataNodes.of(context);
  }

  /** Has exactly the nodes in an array of texts keep the chunk, and the first one read it. */
  public void to(Object array) {
    placeEnough(nodes.listed(array, BuiltinTypes.TEXT));
  }

  /** Has a node give up its copy, which must be one more than the chunk needs. */
  void dropFrom(@Nullable Object nodeName) {
    String node = nodes.named(nodeName).name();
    List<String> keepers = nodes.keepers(chunk.info());
    if (!keepers.contains(node)) {
      throw unfit("does not exist on", node, keepers);
    }
    placeEnough(keepers.stream().filter(each -> !each.equals(node)).toList());
  }

  private void placeEnough(List<String> keepers) {
    if (keepers.size() < nodes.copies(entry)) {
      throw OrreryException.of(
              SqlState.TS_INSUFFICIENT_DATA_NODES, "too few nodes for chunk \"%s\"", chunk.name())
          .withDetail(
              "It needs " + nodes.copies(entry) + ", and " + keepers.size() + " would keep it.");
    }
    place(keepers);
  }

  /** Gives one node the chunk that another has; the source keeps its copy or gives it up. */
  void between(@Nullable Object sourceName, @Nullable Object destinationName, boolean isMove) {
    if (sourceName == null || destinationName == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid source or destination node");
    }
    String source = nodes.named(sourceName).name();
    String destination = nodes.named(destinationName).name();
    if (source.equals(destination)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "source and destination data node match");
    }
    List<String> keepers = nodes.keepers(chunk.info());
    if (!keepers.contains(source)) {
      throw unfit("does not exist on source", source, keepers);
    }
    if (keepers.contains(destination)) {
      throw unfit("already exists on destination", destination, keepers);
    }
    place(
        isMove
            ? keepers.stream().map(each -> each.equals(source) ? destination : each).toList()
            : Distribution.with(keepers, destination));
  }

  private OrreryException unfit(String how, String node, List<String> keepers) {
    return OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "chunk \"%s\" %s data node \"%s\"",
            chunk.name(),
            how,
            node)
        .withDetail("It is on " + String.join(", ", keepers) + ".");
  }

  private void place(List<String> keepers) {
    List<String> present = nodes.keepers(chunk.info());
    for (String node : keepers) {
      if (!present.contains(node) && !nodes.attached(entry).contains(node)) {
        throw OrreryException.of(
                SqlState.UNDEFINED_OBJECT,
                "data node \"%s\" is not attached to hypertable \"%s\"",
                node,
                chunk.table().name())
            .withHint("Call attach_data_node() first.");
      }
    }
    context
        .session(ClusterAccess.class)
        .placement()
        .keepOn(chunk.info().chunkId(), keepers, context::checkCancelled);
  }
}

package org.orrery.sql.pgcatalog.timescale;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.timescale.HypertableViews.Entry;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.UnavailableNodes;

/** Which nodes there are and which chunks they keep, as TimescaleDB up to 2.13 showed it. */
final class DataNodeViews {
  private DataNodeViews() {}

  static void addTo(Fillers to) {
    to.session("timescaledb_information.data_nodes", DataNodeViews::nodes);
    to.session("timescaledb_experimental.chunk_replication_status", DataNodeViews::replication);
    to.session("_timescaledb_catalog.hypertable_data_node", DataNodeViews::ofHypertables);
    to.session("_timescaledb_catalog.chunk_data_node", DataNodeViews::ofChunks);
  }

  /** Addresses are for monitoring roles, as in {@code orrery.cluster}. */
  private static void nodes(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    boolean seesAll = session.permissions().hasPrivilegesOf(PredefinedRoles.READ_ALL_STATS);
    var unavailable = new UnavailableNodes(session.settings().server());
    for (NodeStatus node : DataNodes.of(context).statuses()) {
      var options = new ArrayList<String>();
      if (seesAll && !node.address().isEmpty()) {
        options.add("host=" + DataNodes.host(node));
        options.add("port=" + DataNodes.port(node));
      }
      options.add("dbname=" + session.databaseName());
      if (node.state() == NodeStatus.State.UNREACHABLE || unavailable.contains(node.name())) {
        options.add("available=false");
      }
      rows.row()
          .set("node_name", node.name())
          .set("owner", SqlNames.role(session.catalog(), SystemSchemas.POSTGRES_ROLE))
          .set("options", options);
    }
  }

  private static void replication(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    DataNodes nodes = DataNodes.of(context);
    for (Entry entry : distributed(catalog, nodes)) {
      DistributionEntry distribution = DistributionEntry.of(catalog, entry.table());
      List<String> attached = nodes.attached(distribution);
      for (ChunkRelation chunk : VisibleChunks.of(context, entry.table())) {
        List<String> keepers = nodes.keepers(chunk.info());
        List<String> others = attached.stream().filter(each -> !keepers.contains(each)).toList();
        HypertableViews.named(rows, entry)
            .set("chunk_schema", chunk.schemaName())
            .set("chunk_name", chunk.name())
            .set("desired_num_replicas", nodes.copies(distribution))
            .set("num_replicas", keepers.size())
            .set("replica_nodes", keepers)
            .set("non_replica_nodes", others.isEmpty() ? null : others);
      }
    }
  }

  private static List<Entry> distributed(Catalog catalog, DataNodes nodes) {
    return HypertableViews.hypertables(catalog).stream()
        .filter(entry -> nodes.isDistributed(DistributionEntry.of(catalog, entry.table())))
        .toList();
  }

  /**
   * What users have said, for dumps. {@code node_hypertable_id} is NULL for a node that takes part
   * without having been named.
   */
  private static void ofHypertables(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    DataNodes nodes = DataNodes.of(context);
    for (Entry entry : HypertableViews.hypertables(catalog)) {
      DistributionEntry distribution = DistributionEntry.of(catalog, entry.table());
      if (distribution.isBlank()) {
        continue;
      }
      var names = new TreeSet<>(nodes.attached(distribution));
      names.addAll(distribution.nodes());
      names.addAll(distribution.blocked());
      int id = entry.hypertable().id();
      for (String name : names) {
        rows.row()
            .set("hypertable_id", id)
            .set("node_hypertable_id", distribution.nodes().contains(name) ? id : null)
            .set("node_name", name)
            .set("block_chunks", distribution.blocked().contains(name));
      }
    }
  }

  private static void ofChunks(EvaluationContext context, RowWriter rows) {
    DataNodes nodes = DataNodes.of(context);
    for (Entry entry : distributed(SessionInfo.of(context).catalog(), nodes)) {
      for (ChunkRelation chunk : VisibleChunks.of(context, entry.table())) {
        for (String node : nodes.keepers(chunk.info())) {
          rows.row()
              .set("chunk_id", chunk.info().number())
              .set("node_chunk_id", chunk.info().number())
              .set("node_name", node);
        }
      }
    }
  }
}

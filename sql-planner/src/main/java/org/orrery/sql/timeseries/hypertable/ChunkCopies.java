package org.orrery.sql.timeseries.hypertable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;

/**
 * The copies of chunks that the size functions report. A hypertable that was called distributed has
 * a row for each node, as in TimescaleDB; any other hypertable counts once, under no node's name.
 *
 * @param node null for the one count
 */
public record ChunkCopies(@Nullable String node, List<ChunkRelation> chunks) {
  /** The chunks of a hypertable, for each of its nodes in the order of their names. */
  public static List<ChunkCopies> of(EvaluationContext context, TableEntry table) {
    SessionAccess session = SessionAccess.of(context);
    List<ChunkRelation> chunks = Hypertables.seenChunks(session, table);
    DistributionEntry entry = DistributionEntry.of(session.catalog(), table);
    if (!entry.isDeclared()) {
      return List.of(new ChunkCopies(null, chunks));
    }
    DataNodes nodes = DataNodes.of(context);
    var byNode = new TreeMap<String, List<ChunkRelation>>();
    nodes.attached(entry).forEach(node -> byNode.put(node, new ArrayList<>()));
    for (ChunkRelation chunk : chunks) {
      for (String node : nodes.keepers(chunk.info())) {
        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(chunk);
      }
    }
    return byNode.entrySet().stream()
        .map(each -> new ChunkCopies(each.getKey(), each.getValue()))
        .toList();
  }
}

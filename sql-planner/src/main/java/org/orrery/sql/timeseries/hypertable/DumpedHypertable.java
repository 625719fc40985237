package org.orrery.sql.timeseries.hypertable;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;

/**
 * A hypertable as a dump describes it, under the number that jobs and continuous aggregates know it
 * by.
 *
 * @param tableOid the table that it is to be
 * @param dimensions at least the time dimension, which is the first
 */
public record DumpedHypertable(
    int id, int tableOid, String chunkSchema, String chunkPrefix, List<Dimension> dimensions) {

  /**
   * A dimension.
   *
   * @param slices parts of a dimension by hash; 0 for one by range
   * @param interval width of ranges in the unit of the catalog; 0 for a dimension by hash
   * @param function the partitioning function's name with its schema; null for none
   */
  public record Dimension(
      int id, String column, long slices, long interval, @Nullable String function) {

    private DimensionRequest request() {
      DimensionRequest request =
          slices > 0
              ? DimensionRequest.byHash(column, slices, function)
              : DimensionRequest.byRange(column, interval, BuiltinTypes.INT8, function);
      return request.numbered(id);
    }
  }

  public DumpedHypertable {
    dimensions = List.copyOf(dimensions);
  }

  /** Makes the table a hypertable; rows that it has go to chunks. */
  public void make(EvaluationContext context) {
    Long table = Integer.toUnsignedLong(tableOid);
    var request =
        new HypertableCreation.Request(
            table,
            dimensions.getFirst().request(),
            null,
            chunkSchema,
            chunkPrefix,
            false,
            false,
            true);
    HypertableCreation.Result _ = new HypertableCreation(context, request).run(id);
    var addition = new DimensionAddition(context);
    for (Dimension each : dimensions.subList(1, dimensions.size())) {
      DimensionAddition.Result _ = addition.add(table, each.request(), false);
    }
  }

  /** Gives a loaded hypertable its entry, with a warning when this cluster cannot follow it. */
  public static void distribute(EvaluationContext context, DistributionEntry entry) {
    if (entry.isBlank()) {
      return;
    }
    TableEntry table =
        Hypertables.hypertable(SessionAccess.of(context), Integer.toUnsignedLong(entry.oid()));
    DataNodes nodes = DataNodes.of(context);
    new Distribution(context, nodes, table).store(entry);
    if (entry.factor() > nodes.copies(entry) || !nodes.names().containsAll(entry.nodes())) {
      context.notice(
          Notice.warning(
                  SqlState.WARNING,
                  "hypertable \"" + table.name() + "\" was distributed over other nodes")
              .withDetail(
                  "Its chunks have a replication factor of %d on: %s."
                      .formatted(nodes.copies(entry), String.join(", ", nodes.attached(entry)))));
    }
  }
}

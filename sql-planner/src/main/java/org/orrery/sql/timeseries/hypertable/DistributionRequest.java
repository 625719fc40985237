package org.orrery.sql.timeseries.hypertable;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.SessionInfo;

/**
 * The arguments about nodes in a call that makes a hypertable.
 *
 * @param factor the copies that are asked for; null for the default
 * @param nodes an array of names; null for all nodes
 * @param isDistributed whether the hypertable is called distributed; null when that is not said
 */
public record DistributionRequest(
    @Nullable Long factor, @Nullable Object nodes, @Nullable Boolean isDistributed) {
  /** The request of a call without such arguments. */
  static final DistributionRequest UNSAID = new DistributionRequest(null, null, null);

  /** For a hypertable that the settings of TimescaleDB's releases up to 2.13 do not concern. */
  static final DistributionRequest NONE = new DistributionRequest(null, null, false);

  private static final String DEFAULT = "timescaledb.hypertable_distributed_default";
  private static final String FACTOR_DEFAULT = "timescaledb.hypertable_replication_factor_default";

  private boolean asksForNodes() {
    return factor != null || nodes != null;
  }

  private boolean isDistributed(SessionSettings settings) {
    return isDistributed != null
        ? isDistributed
        : asksForNodes() || settings.text(DEFAULT).equalsIgnoreCase("distributed");
  }

  /** The parts of a dimension by hash whose number is not given: one for each node, or 0. */
  long partitions(EvaluationContext context) {
    if (!isDistributed(SessionInfo.of(context).settings())) {
      return 0;
    }
    DataNodes all = DataNodes.of(context);
    return (nodes == null ? all.names() : all.listed(nodes, BuiltinTypes.NAME)).size();
  }

  /** The entry for a new hypertable; null for a hypertable that is not called distributed. */
  @Nullable DistributionEntry entry(EvaluationContext context, TableEntry table) {
    SessionSettings settings = SessionInfo.of(context).settings();
    if (Boolean.FALSE.equals(isDistributed) && asksForNodes()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "a hypertable that is not distributed has no replication factor and no data nodes");
    }
    if (!isDistributed(settings)) {
      return null;
    }
    DataNodes all = DataNodes.of(context);
    List<String> named = nodes == null ? List.of() : completed(context, all, nodes);
    var entry = new DistributionEntry(table.oid(), 0, named, List.of());
    Long asked = factor == null ? defaultFactor(settings) : factor;
    return asked == null
        ? entry.withFactor(1)
        : new Distribution(context, all, table).withFactor(entry, asked);
  }

  private static @Nullable Long defaultFactor(SessionSettings settings) {
    String text = settings.text(FACTOR_DEFAULT).strip();
    if (!text.matches("[0-9]{0,9}")) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for parameter \"%s\": \"%s\"",
          FACTOR_DEFAULT,
          text);
    }
    return text.isEmpty() ? null : Long.valueOf(text);
  }

  private static List<String> completed(EvaluationContext context, DataNodes all, Object array) {
    List<String> named = all.listed(array, BuiltinTypes.NAME);
    if (named.isEmpty()) {
      throw OrreryException.of(
          SqlState.TS_INSUFFICIENT_DATA_NODES, "no data nodes can be assigned to the hypertable");
    }
    List<String> completed = all.completed(named);
    if (completed.size() > named.size()) {
      context.notice(
          Notice.notice(
                  "attaching further data nodes: "
                      + String.join(", ", completed.subList(named.size(), completed.size())))
              .withDetail(Distribution.NEVER_FEWER));
    }
    return completed;
  }
}

package org.orrery.sql.timeseries.hypertable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Dimension;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ClusterAccess;

/**
 * Changes which nodes keep a hypertable's chunks. A change is part of the transaction; chunks
 * follow it in the background after the commit. Thread: the session's.
 */
public final class Distribution {
  /** The detail of messages about too few copies. */
  static final String NEVER_FEWER =
      "A chunk has at least " + ChunkPlacement.COPIES_MIN + " copies in a cluster.";

  private final EvaluationContext context;
  private final TransactionAccess session;
  private final DataNodes nodes;
  private final TableEntry table;

  /** Changes the distribution of a hypertable that the caller has locked. */
  Distribution(EvaluationContext context, DataNodes nodes, TableEntry table) {
    this.context = context;
    this.session = SessionAccess.of(context);
    this.nodes = nodes;
    this.table = table;
  }

  /** Locks a hypertable for its owner. */
  public static Distribution of(EvaluationContext context, String command, @Nullable Object oid) {
    TableEntry table = DimensionFunctions.locked(context, command, oid);
    return new Distribution(context, DataNodes.of(context), table);
  }

  /** Locks one hypertable or, for NULL, all that the role owns. */
  public static List<Distribution> ofOneOrAll(
      EvaluationContext context, String command, @Nullable Object oid) {
    if (oid != null) {
      return List.of(of(context, command, oid));
    }
    TransactionAccess session = SessionAccess.of(context);
    session.checkWritable(command);
    var all = new ArrayList<Distribution>();
    for (TableEntry table : Hypertables.all(session.catalog())) {
      if (session.permissions().owns(SecuredObject.of(session.catalog(), table))) {
        all.add(of(context, command, Integer.toUnsignedLong(table.oid())));
      } else {
        context.notice(
            Notice.notice(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "skipping hypertable \"" + table.name() + "\" due to missing permissions"));
      }
    }
    return all;
  }

  private DistributionEntry entry() {
    return DistributionEntry.of(session.catalog(), table);
  }

  /** Makes an entry part of the transaction. */
  void store(DistributionEntry entry) {
    if (session.catalog().all(DistributionEntry.class).isEmpty()) {
      context.session(ClusterAccess.class).requireUpgraded("a choice of nodes for a hypertable");
    }
    var change = new CatalogChange(session.catalog()).dependOn(table);
    session.apply(entry.isBlank() ? change.remove(entry) : change.put(entry));
  }

  /** An entry with a factor that its nodes can meet. */
  DistributionEntry withFactor(DistributionEntry entry, long factor) {
    if (factor < 1 || factor > Short.MAX_VALUE) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid replication factor")
          .withHint(
              "A hypertable's replication factor must be between 1 and " + Short.MAX_VALUE + ".");
    }
    int attached = nodes.attached(entry.withFactor(0)).size();
    if (factor > attached) {
      throw OrreryException.of(
              SqlState.TS_INSUFFICIENT_DATA_NODES,
              "replication factor too large for hypertable \"%s\"",
              table.name())
          .withDetail(
              "The hypertable has "
                  + attached
                  + (attached == 1 ? " data node" : " data nodes")
                  + ", and the factor is "
                  + factor
                  + ".")
          .withHint(
              attached < nodes.names().size()
                  ? "Attach more data nodes, or ask for fewer copies."
                  : "Add nodes with orrery.add_nodes(), or ask for fewer copies.");
    }
    if (factor < nodes.copiesMin()) {
      context.notice(
          Notice.notice(
                  "hypertable \""
                      + table.name()
                      + "\" gets "
                      + nodes.copiesMin()
                      + " copies of each chunk, not "
                      + factor)
              .withDetail(NEVER_FEWER));
    }
    return entry.withFactor((int) factor);
  }

  public void setFactor(long factor) {
    store(withFactor(entry(), factor));
  }

  /** Whether a node may keep chunks of the hypertable. */
  public boolean has(String node) {
    return nodes.attached(entry()).contains(node);
  }

  public void attach(String node, boolean mayBeAttached, boolean repartitions) {
    DistributionEntry entry = entry();
    if (entry.nodes().contains(node)) {
      skipOrRefuse(mayBeAttached, SqlState.DUPLICATE_OBJECT, node, "is already attached to");
      return;
    }
    if (entry.nodes().isEmpty()) {
      // No error: TimescaleDB's users attach each node that they have added.
      context.notice(
          Notice.notice("hypertable \"" + table.name() + "\" uses all data nodes already"));
    } else {
      store(entry.withNodes(with(entry.nodes(), node)));
    }
    if (repartitions) {
      repartition(Math::max);
    }
  }

  public void detach(String node, boolean mayBeDetached, boolean isForced, boolean repartitions) {
    if (!has(node)) {
      skipOrRefuse(mayBeDetached, SqlState.UNDEFINED_OBJECT, node, "is not attached to");
      return;
    }
    DistributionEntry entry = entry();
    List<String> rest = without(nodes.attached(entry), node);
    store(
        leaving(entry, rest.size(), isForced)
            .withNodes(rest)
            .withBlocked(without(entry.blocked(), node)));
    if (repartitions) {
      repartition(Math::min);
    }
  }

  /** Forgets a node that is about to leave the cluster. */
  public void forget(String node, boolean isForced, boolean repartitions) {
    DistributionEntry entry = entry();
    if (entry.isBlank() || !has(node)) {
      return;
    }
    int remaining = nodes.attached(entry).size() - 1;
    // Other nodes stand in for the fewest copies; only a higher factor can go unmet.
    DistributionEntry kept =
        remaining >= nodes.copiesMin() || entry.factor() > nodes.copiesMin()
            ? leaving(entry, remaining, isForced)
            : entry;
    store(kept.withNodes(without(entry.nodes(), node)).withBlocked(without(entry.blocked(), node)));
    if (repartitions) {
      repartition((partitions, _) -> Math.min(partitions, Math.max(remaining, nodes.copiesMin())));
    }
  }

  /** The entry with a factor that the remaining nodes can meet. */
  private DistributionEntry leaving(DistributionEntry entry, int remaining, boolean isForced) {
    if (remaining >= nodes.copies(entry)) {
      return entry;
    }
    if (!isForced || remaining < nodes.copiesMin()) {
      throw insufficient(entry, remaining);
    }
    context.notice(
        Notice.warning(
                SqlState.WARNING,
                "distributed hypertable \"" + table.name() + "\" is under-replicated")
            .withDetail("Its replication factor is " + remaining + " from now on."));
    return entry.withFactor(remaining);
  }

  private OrreryException insufficient(DistributionEntry entry, int remaining) {
    return OrreryException.of(
            SqlState.TS_INSUFFICIENT_DATA_NODES,
            "insufficient number of data nodes for distributed hypertable \"%s\"",
            table.name())
        .withDetail("It needs " + nodes.copies(entry) + ", and " + remaining + " would remain.");
  }

  /** Blocks new chunks on a node or allows them; gives whether that changed anything. */
  public boolean block(String node, boolean isBlocked) {
    if (!has(node)) {
      skipOrRefuse(false, SqlState.UNDEFINED_OBJECT, node, "is not attached to");
    }
    DistributionEntry entry = entry();
    if (entry.blocked().contains(node) == isBlocked) {
      return false;
    }
    List<String> blocked = isBlocked ? with(entry.blocked(), node) : without(entry.blocked(), node);
    int open = (int) nodes.attached(entry).stream().filter(each -> !blocked.contains(each)).count();
    if (isBlocked && open < nodes.copies(entry)) {
      throw insufficient(entry, open);
    }
    store(entry.withBlocked(blocked));
    return true;
  }

  /** Fits the first dimension by hash to the number of nodes, for new chunks. */
  private void repartition(IntBinaryOperator ofPartitionsAndNodes) {
    Hypertable hypertable = Hypertables.of(table);
    DistributionEntry entry = entry();
    Dimension space =
        hypertable.further().stream().filter(Dimension::isSpace).findFirst().orElse(null);
    if (space == null || !entry.isDeclared()) {
      return;
    }
    int count = ofPartitionsAndNodes.applyAsInt(space.partitions(), nodes.attached(entry).size());
    if (count != space.partitions()) {
      DimensionFunctions.apply(
          context, table, DimensionFunctions.with(hypertable, space.with(count, 0)));
      context.notice(
          Notice.notice(
              "the number of partitions in dimension \"%s\" was %s to %d"
                  .formatted(
                      table.column(space.column()).name(),
                      count > space.partitions() ? "increased" : "decreased",
                      count)));
    }
  }

  private void skipOrRefuse(boolean isExpected, SqlState state, String node, String how) {
    String message = "data node \"%s\" %s hypertable \"%s\"".formatted(node, how, table.name());
    if (!isExpected) {
      throw OrreryException.of(state, "%s", message);
    }
    context.notice(Notice.notice(state, message + ", skipping"));
  }

  public static List<String> with(List<String> names, String name) {
    return Stream.concat(names.stream(), Stream.of(name)).toList();
  }

  private static List<String> without(List<String> names, String name) {
    return names.stream().filter(each -> !each.equals(name)).toList();
  }
}

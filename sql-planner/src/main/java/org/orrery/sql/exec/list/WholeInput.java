package org.orrery.sql.exec.list;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.QueryMemory;

/**
 * An input of lists whose keys no index finds. It is searched once for each slice, until these
 * searches have cost as much as keeping all its rows. All lists of an execution share it.
 */
final class WholeInput {

  private int searchesLeft;
  private @Nullable KeyChains rows;

  private WholeInput(int searchCount) {
    this.searchesLeft = searchCount;
  }

  private static final class OfExecution {
    /** By the node itself, then by the key columns. */
    private final IdentityHashMap<PhysicalPlan, Map<List<Integer>, WholeInput>> inputs =
        new IdentityHashMap<>(1);
  }

  /** What belongs to a node of a subquery's plan. Only a scan can be searched. */
  static WholeInput of(
      PhysicalPlan node, List<ListDemand.WantedKey> keys, ExecutionContext context) {
    int searchCount =
        node instanceof PhysicalPlan.TableScan && !keys.isEmpty()
            ? SearchCosts.REJECTED_A_KEPT_ROW
            : 0;
    return context
        .kept(OfExecution.class, OfExecution.class, OfExecution::new)
        .inputs
        .computeIfAbsent(node, _ -> new HashMap<>())
        .computeIfAbsent(
            Each.mapped(keys, ListDemand.WantedKey::column), _ -> new WholeInput(searchCount));
  }

  /**
   * All rows for the next slice; null if they are not due, do not fit into memory or raise an
   * error.
   */
  @Nullable KeyChains rows(PhysicalPlan input, List<Integer> keyColumns, Operators factory) {
    if (searchesLeft >= 0 && searchesLeft-- == 0 && factory.keepsScanValues(input)) {
      var all = new KeyChains(input.types(), keyColumns);
      QueryMemory.Share memory = factory.context().shareOfExecution("A subquery");
      Predicate<Batch> reader =
          batch -> {
            all.addAll(batch);
            memory.set(all.retainedBytes());
            return !memory.isTight();
          };
      try {
        rows = RowsByKey.read(() -> factory.create(input), reader) ? all : null;
      } finally {
        if (rows == null) {
          memory.close();
        }
      }
    }
    return rows;
  }
}

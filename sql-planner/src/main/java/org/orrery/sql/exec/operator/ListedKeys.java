package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;

/**
 * Runs a subquery once for a batch of outer rows: its plan for all keys gets their keys as {@link
 * KeyFilter}s. Starting a join costs much more than looking up one more key, and without an index
 * one scan serves the whole batch.
 */
final class ListedKeys {

  private ListedKeys() {}

  /** See {@link Subplans#readListed}. */
  static boolean read(
      PhysicalPlan plan,
      Vector[] keys,
      int @Nullable [] selection,
      int count,
      boolean maySearch,
      Predicate<Batch> reader,
      OperatorFactory factory) {
    List<SqlType> types = plan.types();
    var filters = new ArrayList<KeyFilter>();
    for (int key = 0; key < keys.length; key++) {
      if (KeyFilter.suitsJoins(types.get(key))) {
        filters.add(KeyFilter.ofRows(key, types.get(key), keys[key], selection, count));
      }
    }
    return (new FewRows(factory.context()).of(plan, filters)
            || (maySearch && filters.stream().anyMatch(each -> isTestedByScans(plan, each))))
        // A user's function may raise any error for a row that no outer row would reach.
        && !Plans.hasExpression(plan, Exprs::runsStatements)
        && RowsByKey.read(() -> SharedInput.alone(plan, factory, filters), reader);
  }

  private static boolean isTestedByScans(PhysicalPlan plan, KeyFilter filter) {
    List<KeySources.Source> sources = KeySources.of(plan, filter.column());
    return !sources.isEmpty()
        && sources.stream().allMatch(each -> each.scan() instanceof PhysicalPlan.TableScan);
  }
}

package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.ShortRanges;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * A scan that a join keeps to a few values of a column, as a tenant's or a device's name does. With
 * these values as its own condition, the scan finds its first rows in an order much sooner.
 *
 * @param column of the scan
 * @param partner the other input of the join, with its key
 */
record JoinedKeys(HashJoin join, TableScan scan, int column, KeySources.Source partner) {

  /** The most rows that are read for their keys alone, where these are then looked up. */
  private static final int LOOKED_UP_MAX = 256;

  /** The join of a plan that keeps a scan to values that the planner takes for frequent. */
  static @Nullable JoinedKeys ofFrequent(PhysicalPlan plan, TableScan scan) {
    return find(plan, scan, JoinedKeys::areFrequent);
  }

  /** The join of a plan with few other rows, by whose keys an index finds rows of the scan. */
  static @Nullable JoinedKeys ofFew(PhysicalPlan plan, TableScan scan, OperatorFactory factory) {
    FewRows few = new ShortRanges(factory, ShortRanges.SHORT_ROWS).fewRows();
    return find(
        plan,
        scan,
        each ->
            SearchCosts.leadsOrder(scan.table(), scan.columns().get(each.column))
                && areFoundSoon(each.partner.scan(), few));
  }

  private static boolean areFoundSoon(PhysicalPlan plan, FewRows few) {
    TableScan scan = Pipelines.scan(plan);
    // Few rows may come of much work under a limit, a subquery or a semi join.
    return JoinInRounds.isRead(plan, true)
        && !Plans.hasSubqueries(plan)
        && !Plans.has(plan, node -> node instanceof HashJoin join && join.kind() != JoinKind.INNER)
        && ((scan != null && scan.filter() != null && few.isSmall(scan))
            || few.of(plan, List.of()));
  }

  private static @Nullable JoinedKeys find(
      PhysicalPlan plan, TableScan scan, Predicate<JoinedKeys> suits) {
    JoinedKeys own = plan instanceof HashJoin join ? of(join, scan) : null;
    if (own != null && own.isListable() && suits.test(own)) {
      return own;
    }
    if (plan instanceof PhysicalPlan.Spool) {
      return null;
    }
    for (PhysicalPlan input : Plans.inputs(plan)) {
      JoinedKeys below = find(input, scan, suits);
      if (below != null) {
        return below;
      }
    }
    return null;
  }

  /** Null unless each row of the scan needs a partner by one of its columns. */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private static @Nullable JoinedKeys of(HashJoin join, TableScan scan) {
    if (join.nullsMatch()) {
      return null;
    }
    HashJoin.Keys keys = join.alternatives().getFirst();
    int shift = join.kind() == JoinKind.RIGHT_SEMI ? 0 : join.left().types().size();
    for (int i = 0; i < keys.left().size(); i++) {
      for (int column : List.of(keys.left().get(i), shift + keys.right().get(i))) {
        KeySources.Source partner = KeySources.partner(join, column);
        List<KeySources.Source> sources = partner == null ? List.of() : KeySources.of(join, column);
        if (partner != null && sources.size() == 1 && sources.getFirst().scan() == scan) {
          return new JoinedKeys(join, scan, sources.getFirst().column(), partner);
        }
      }
    }
    return null;
  }

  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  boolean areFrequent() {
    return join.ifFew() instanceof FewOuterRows.Frequent && partner.scan() == join.right();
  }

  private boolean isListable() {
    SqlType type = scan.columnTypes().get(column);
    return ScanOrder.isKept(type)
        && ScanOrder.isSame(type, keyType())
        && (type.kind() == PhysicalKind.LONG
            || type == BuiltinTypes.UUID
            || ScanOrder.isSame(type, BuiltinTypes.TEXT));
  }

  private SqlType keyType() {
    return partner.scan().types().get(partner.column());
  }

  /** The scan of the rows that have one of some keys, which an index finds unless frequent. */
  TableScan narrowed(List<Object> values) {
    var conditions = new ArrayList<Expr>();
    conditions.add(
        new Expr.In(new Expr.Input(column, scan.columnTypes().get(column)), values, false));
    if (scan.filter() != null) {
      conditions.add(scan.filter());
    }
    var bounds = new ArrayList<>(scan.bounds());
    int position = scan.columns().get(column);
    List<Expr> keys = Each.mapped(values, each -> new Expr.Constant(each, keyType()));
    SqlType array = BuiltinTypes.arrayOf(keyType());
    if (keys.size() == 1) {
      bounds.add(new TableScan.Bound(position, TableScan.Comparison.EQUAL, keys.getFirst()));
    } else if (array != null && !areFrequent()) {
      Expr list = new Expr.ArrayOf(keys, false, array);
      bounds.add(new TableScan.Bound(position, TableScan.Comparison.ANY, list));
    }
    return scan.withBounds(bounds)
        .withFilter(conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions));
  }

  /** The partner's different keys; null unless its rows are few. */
  @Nullable List<Object> values(OperatorFactory factory) {
    var values = new TreeSet<Object>(PlainOrder::compare);
    int rowsLeft = areFrequent() ? FewOuterRows.Frequent.ROWS_MAX : LOOKED_UP_MAX;
    try (Operator rows = factory.create(partner.scan())) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        rowsLeft -= batch.size();
        if (rowsLeft < 0) {
          return null;
        }
        for (int i = 0; i < batch.size(); i++) {
          Object value = batch.column(partner.column()).get(batch.position(i));
          if (value != null) {
            values.add(value);
          }
        }
      }
    } catch (OrreryException e) {
      // The join fails too if it gets as far as that value.
      if (ValueErrors.isOfValue(e)) {
        return null;
      }
      throw e;
    }
    return List.copyOf(values);
  }
}

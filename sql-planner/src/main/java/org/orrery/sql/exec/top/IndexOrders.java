package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Finds the index of a scan's table whose order is a sort's: the index's columns are the sort's
 * keys, perhaps behind columns of which the scan wants a single value.
 */
final class IndexOrders {

  private final PhysicalPlan.Sort sort;
  private final List<SqlType> types;
  private final PhysicalPlan.TableScan scan;
  private final TableSchema schema;
  private final List<ColumnRange> ranges;

  /** Positions in the schema of the columns that are NULL in all wanted rows. */
  private final List<Integer> nulls;

  private final long rowsNeeded;

  /**
   * An order.
   *
   * @param index the order of the index
   * @param keyCount how many of the sort's keys it has; rows equal in them come in any order
   * @param valueCount how many of the index's fixed columns are not NULL
   * @param padded the sort's column that is the last of these keys if it is of {@code character};
   *     else -1. The index has its order only among values without control characters
   */
  record Match(IndexOrder index, int keyCount, int valueCount, int padded) {}

  private IndexOrders(
      PhysicalPlan.Sort sort, PhysicalPlan.TableScan scan, ScanRequest request, long rowsNeeded) {
    this.rowsNeeded = rowsNeeded;
    this.sort = sort;
    this.types = sort.types();
    this.scan = scan;
    this.schema = request.schema();
    this.ranges = request.ranges();
    this.nulls = request.lookups().nullColumns();
  }

  /** The best index for a sort; null when none has its first key. */
  static @Nullable Match best(
      PhysicalPlan.Sort sort, PhysicalPlan.TableScan scan, ScanRequest request, long rowsNeeded) {
    var orders = new IndexOrders(sort, scan, request, rowsNeeded);
    Match best = null;
    for (List<Integer> index : FewRows.orders(request.schema())) {
      Match match = orders.match(index);
      if (match != null && (best == null || isBetter(match, best))) {
        best = match;
      }
    }
    return best;
  }

  /**
   * A sort of the rows that are equal to one row in the first keys; null when a key is computed or
   * NULL.
   */
  static PhysicalPlan.@Nullable Sort within(PhysicalPlan.Sort sort, int keyCount, Vector[] row) {
    PhysicalPlan.TableScan scan = Objects.requireNonNull(Pipelines.scan(sort.input()));
    var bounds = new ArrayList<>(scan.bounds());
    var conditions = new ArrayList<Expr>();
    for (SortKey key : sort.keys().subList(0, keyCount)) {
      int column = Pipelines.scanColumn(sort.input(), key.column());
      Object value = row[key.column()].get(0);
      if (column < 0 || value == null) {
        return null;
      }
      SqlType type = sort.types().get(key.column());
      List<Expr> pair = List.of(new Expr.Input(key.column(), type), new Expr.Constant(value, type));
      bounds.add(
          new PhysicalPlan.TableScan.Bound(
              scan.columns().get(column), PhysicalPlan.TableScan.Comparison.EQUAL, pair.getLast()));
      conditions.add(new Expr.Not(new Expr.Call(key.lessThan(), pair, BuiltinTypes.BOOL)));
      conditions.add(
          new Expr.Not(new Expr.Call(key.lessThan(), pair.reversed(), BuiltinTypes.BOOL)));
    }
    PhysicalPlan rows = Pipelines.with(sort.input(), scan.withBounds(bounds));
    return new PhysicalPlan.Sort(
        new PhysicalPlan.Filter(rows, new Expr.And(conditions)), sort.keys());
  }

  private static boolean isBetter(Match match, Match best) {
    // A value is likely to leave fewer rows than NULL does.
    int more =
        match.valueCount() == best.valueCount()
            ? match.index().fixedCount() - best.index().fixedCount()
            : match.valueCount() - best.valueCount();
    return more > 0 || (more == 0 && match.keyCount() > best.keyCount());
  }

  private @Nullable Match match(List<Integer> index) {
    int fixed = 0;
    int values = 0;
    while (fixed < index.size() && isFixed(schema.indexOf(index.get(fixed)))) {
      values += range(schema.indexOf(index.get(fixed))) == null ? 0 : 1;
      fixed++;
    }
    int next = fixed;
    int keys = afterFixed(0);
    SortKey first = null;
    boolean isDescending = false;
    var turns = new ArrayList<Integer>(0);
    int padded = -1;
    while (keys < sort.keys().size() && next < index.size() && padded < 0) {
      SortKey key = sort.keys().get(keys);
      if (column(key) != schema.indexOf(index.get(next)) || !isAlong(key, first)) {
        break;
      }
      if (first != null && key.isDescending() != isDescending) {
        turns.add(next);
      }
      isDescending = key.isDescending();
      first = first == null ? key : first;
      padded = types.get(key.column()) == BuiltinTypes.BPCHAR ? key.column() : -1;
      next++;
      keys = afterFixed(keys + 1);
    }
    // Where the index lacks keys, one more row shows that no other has the last one's.
    long rowsExpected = keys == sort.keys().size() && padded < 0 ? rowsNeeded : rowsNeeded + 1;
    return first == null
        ? null
        : new Match(
            new IndexOrder(
                index, fixed, first.isDescending(), turns, isAgainstNulls(first), rowsExpected),
            keys,
            values,
            padded);
  }

  /** The first key from {@code key} on that differs between rows. */
  private int afterFixed(int key) {
    int next = key;
    while (next < sort.keys().size() && isFixed(column(sort.keys().get(next)))) {
      next++;
    }
    return next;
  }

  /** Whether a walk through the index meets a key's values in its order. */
  private boolean isAlong(SortKey key, @Nullable SortKey first) {
    return OrderedScanOperator.mayOrder(types.get(key.column()))
        && (first == null || !isAgainstNulls(key));
  }

  /** Whether NULLs are wanted at the end at which an index has them not. */
  private boolean isAgainstNulls(SortKey key) {
    int column = column(key);
    return key.nullsFirst() != key.isDescending()
        && !schema.columns().get(column).isNotNull()
        && range(column) == null;
  }

  /** A key's position in the schema; -1 when storage has no such values. */
  private int column(SortKey key) {
    return column(sort.input(), scan, key);
  }

  /** The same for a key of any chain over a scan. */
  static int column(PhysicalPlan chain, PhysicalPlan.TableScan scan, SortKey key) {
    int column = Pipelines.scanColumn(chain, key.column());
    return column < 0 ? Pipelines.keptColumn(chain, key.column()) : scan.columns().get(column);
  }

  /**
   * Whether a column has one value, of which the ends of its range may be two forms, as 0 and -0.
   */
  private boolean isFixed(int column) {
    ColumnRange range = range(column);
    if (range == null) {
      return nulls.contains(column);
    }
    return range.low() != null
        && range.high() != null
        && PlainOrder.compare(range.low(), range.high()) == 0;
  }

  private @Nullable ColumnRange range(int column) {
    for (ColumnRange range : ranges) {
      if (range.column() == column) {
        return range;
      }
    }
    return null;
  }
}

package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.stream.Restreamed;

/**
 * A join of one row with the row that it names by a unique key, as an order has its customer. A
 * hash table and its filters would cost several times as much as the look-up.
 *
 * <p>From REPEATABLE READ on, a snapshot can see two rows with one key. So it joins any number of
 * rows rightly, though slowly.
 */
public final class KeyJoin implements Operator {

  private final HashJoin join;
  private final Operators factory;

  /** Whether the one row is the left input, and its partner is looked up in the right. */
  private final boolean isOfLeft;

  /** The join's kind with the one row on the left. */
  private final JoinKind kind;

  private final List<Integer> ownKeys;
  private final List<Integer> partnerKeys;
  private final PhysicalPlan partners;
  private @Nullable Evaluator residual;
  private RowStore.@Nullable Reader result;

  /** The operator of a join that {@link #isLookUp}. */
  public KeyJoin(HashJoin join, Operators factory) {
    HashJoin.Keys keys = join.alternatives().getFirst();
    this.join = join;
    this.factory = factory;
    this.isOfLeft = !suits(join, false);
    this.kind = isOfLeft ? join.kind() : join.kind().turned();
    this.ownKeys = isOfLeft ? keys.left() : keys.right();
    this.partnerKeys = isOfLeft ? keys.right() : keys.left();
    this.partners = isOfLeft ? join.right() : join.left();
  }

  /**
   * Whether a plan is such a join, or a scan by a unique key, maybe below filters and projections.
   */
  public static boolean isLookUp(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> isLookUp(project.input());
      case PhysicalPlan.Filter filter -> isLookUp(filter.input());
      case PhysicalPlan.TableScan _, HashJoin _ -> givesOneRow(plan);
      default -> false;
    };
  }

  /** Whether unique keys or a limit leave a plan at most one row, and such joins serve it. */
  public static boolean givesOneRow(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> givesOneRow(project.input());
      case PhysicalPlan.TableScan scan -> scan.isByKey();
      case PhysicalPlan.Filter filter -> givesOneRow(filter.input());
      case PhysicalPlan.Values values -> values.rows().size() <= 1;
      case HashJoin join -> suits(join, false) || suits(join, true);
      case PhysicalPlan.NestedLoop join ->
          join.correlation() < 0
              && join.kind() != JoinKind.FULL
              && givesOneRow(join.right())
              && givesOneRow(join.left());
      case PhysicalPlan.HashAggregate groups ->
          groups.keys().isEmpty() && groups.groupingSets().size() == 1;
      case PhysicalPlan.Limit limit ->
          limit.tieKeys().isEmpty()
              && limit.fetch() instanceof Expr.Constant(Long count, var _)
              && count <= 1;
      case PhysicalPlan.LockRows lock -> givesOneRow(lock.input());
      case PhysicalPlan.Spool spool -> givesOneRow(spool.input());
      default -> false;
    };
  }

  private static boolean suits(HashJoin join, boolean isOfLeft) {
    if (join.alternatives().size() != 1 || join.nullsMatch()) {
      return false;
    }
    JoinKind kind = isOfLeft ? join.kind() : join.kind().turned();
    HashJoin.Keys keys = join.alternatives().getFirst();
    PhysicalPlan partners = isOfLeft ? join.right() : join.left();
    return (!kind.keepsRight() || kind == JoinKind.RIGHT_SEMI)
        && isFoundBy(partners, isOfLeft ? keys.right() : keys.left())
        && givesOneRow(isOfLeft ? join.left() : join.right())
        && Pipelines.mayReadAgain(partners);
  }

  /** Whether some columns of a chain over a scan complete a unique key, with the scan's bounds. */
  private static boolean isFoundBy(PhysicalPlan plan, List<Integer> keys) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    if (scan == null) {
      return false;
    }
    var positions = new int[keys.size()];
    for (int i = 0; i < positions.length; i++) {
      int column = Pipelines.scanColumn(plan, keys.get(i));
      if (column < 0 || !isEqualAsStored(scan.columnTypes().get(column))) {
        return false;
      }
      positions[i] = scan.columns().get(column);
    }
    return scan.table().hasKeyAmong(each -> isAmong(each, positions) || scan.isFixed(each));
  }

  private static boolean isAmong(int value, int[] values) {
    for (int each : values) {
      if (each == value) {
        return true;
      }
    }
    return false;
  }

  /** Whether values are equal only with equal longs or bytes, and storage finds them so. */
  private static boolean isEqualAsStored(SqlType type) {
    return (type.kind() == PhysicalKind.LONG && ScanOrder.isKept(type))
        || type == BuiltinTypes.UUID
        || type == BuiltinTypes.TEXT
        || type == BuiltinTypes.VARCHAR;
  }

  @Override
  public @Nullable Batch next() {
    result = result == null ? joined().reader() : result;
    return result.next();
  }

  private RowStore joined() {
    var rows = new RowStore(join.types());
    PhysicalPlan one = isOfLeft ? join.left() : join.right();
    RowStore own = readAll(factory.create(one), one);
    for (int row = 0; row < own.rowCount(); row++) {
      RowStore found = partnersOf(own, row);
      boolean hasPartner = false;
      for (int other = 0; other < found.rowCount(); other++) {
        if (!arePartners(own, row, found, other)) {
          continue;
        }
        hasPartner = true;
        if (kind.givesPairs()) {
          rows.appendRow(pair(columnsOf(own, row), columnsOf(found, other)), 0);
        } else if (kind == JoinKind.RIGHT_SEMI && !isPartnerOfEarlier(own, row, found, other)) {
          rows.appendRow(columnsOf(found, other), 0);
        }
      }
      if (kind == JoinKind.LEFT && !hasPartner) {
        rows.appendRow(pair(columnsOf(own, row), nulls(partners.types())), 0);
      } else if (kind.givesLeft() && hasPartner == (kind == JoinKind.SEMI)) {
        rows.appendRow(columnsOf(own, row), 0);
      }
    }
    return rows;
  }

  private static RowStore readAll(Operator input, PhysicalPlan plan) {
    try (input) {
      var rows = new RowStore(plan.types());
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        rows.append(batch);
      }
      return rows;
    }
  }

  /** The rows that storage finds by the keys of a row. They may have other keys too. */
  private RowStore partnersOf(RowStore own, int row) {
    var keys = new ArrayList<KeyFilter>(ownKeys.size());
    for (int i = 0; i < ownKeys.size(); i++) {
      Object value = valueOf(own, row, ownKeys.get(i));
      if (value == null) {
        return new RowStore(List.of());
      }
      int column = Pipelines.scanColumn(partners, partnerKeys.get(i));
      keys.add(KeyFilter.ofValues(column, own.types().get(ownKeys.get(i)), List.of(value)));
    }
    return readAll(
        Restreamed.of(partners, factory, scan -> lookUp((PhysicalPlan.TableScan) scan, keys)),
        partners);
  }

  private Operator lookUp(PhysicalPlan.TableScan scan, List<KeyFilter> keys) {
    ScanSplits splits = TableScanOperator.splits(scan, factory, KeyFilter.ranges(keys, scan));
    return new TableScanOperator(scan, factory, splits, keys);
  }

  private boolean arePartners(RowStore own, int row, RowStore found, int other) {
    for (int i = 0; i < ownKeys.size(); i++) {
      Object value = valueOf(own, row, ownKeys.get(i));
      if (value == null || !Objects.deepEquals(value, valueOf(found, other, partnerKeys.get(i)))) {
        return false;
      }
    }
    Expr condition = join.residual();
    if (condition == null) {
      return true;
    }
    residual = residual == null ? factory.expressions().compile(condition) : residual;
    var pair = new Batch(pair(columnsOf(own, row), columnsOf(found, other)), 1);
    return Long.valueOf(1).equals(residual.evaluate(pair, null, 1).get(0));
  }

  private boolean isPartnerOfEarlier(RowStore own, int row, RowStore found, int other) {
    for (int earlier = 0; earlier < row; earlier++) {
      if (arePartners(own, earlier, found, other)) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Object valueOf(RowStore rows, int row, int column) {
    return rows.columnOf(row, column).get(RowStore.positionOf(row));
  }

  /** Columns that have a row at their first position. */
  private static Vector[] columnsOf(RowStore rows, int row) {
    if (row == 0) {
      return rows.pageOf(0);
    }
    var single = new RowStore(rows.types());
    single.appendRow(rows.pageOf(row), RowStore.positionOf(row));
    return single.pageOf(0);
  }

  /** The columns of the join's left input, then those of its right. */
  private Vector[] pair(Vector[] own, Vector[] partner) {
    Vector[] left = isOfLeft ? own : partner;
    Vector[] right = isOfLeft ? partner : own;
    Vector[] both = Arrays.copyOf(left, left.length + right.length);
    System.arraycopy(right, 0, both, left.length, right.length);
    return both;
  }

  private static Vector[] nulls(List<SqlType> types) {
    var columns = new Vector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Vector.allocate(types.get(i).kind(), 1);
      columns[i].setNull(0);
    }
    return columns;
  }

  @Override
  public void close() {
    // Its inputs are closed as soon as they are read.
  }
}

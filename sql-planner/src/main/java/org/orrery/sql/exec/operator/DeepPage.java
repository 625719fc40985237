package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.top.TopOperator;

/**
 * The rows of a sorted table behind a large OFFSET. Where the first key is unique, it alone is
 * sorted, which tells its values on the page. Only their rows are read with all columns.
 */
final class DeepPage implements Operator {

  /** Fewer rows are skipped as fast with all their columns. */
  private static final int SKIPPED_ROWS_MIN = 4096;

  /** Each row of the page is looked up, which costs as much as skipping several. */
  private static final int SKIPPED_ROWS_A_ROW = 32;

  /** Narrower rows are sorted about as fast as their key. */
  private static final int COLUMNS_MIN = 6;

  /** Most rows of a page. */
  private static final int PAGE_ROWS_MAX = 1024;

  private final PhysicalPlan.Sort sort;
  private final int skipped;
  private final int needed;
  private final OperatorFactory factory;
  private @Nullable Operator rows;

  /** The sorted rows from number {@code skipped} up to {@code needed}. */
  DeepPage(PhysicalPlan.Sort sort, int skipped, int needed, OperatorFactory factory) {
    this.sort = sort;
    this.skipped = skipped;
    this.needed = needed;
    this.factory = factory;
  }

  /** Whether a page is small, and many rows come before it. */
  static boolean suits(long skipped, long needed) {
    return skipped >= SKIPPED_ROWS_MIN
        && needed > skipped
        && needed - skipped <= Math.min(PAGE_ROWS_MAX, skipped / SKIPPED_ROWS_A_ROW);
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null) {
      PhysicalPlan.Sort ofKey = ofFirstKey();
      rows = ofKey == null ? from(skipped, sort) : byValues(ofKey);
    }
    return rows.next();
  }

  private Operator from(long offset, PhysicalPlan.Sort sorted) {
    var limit =
        new PhysicalPlan.Limit(
            sorted,
            new Expr.Constant(offset, BuiltinTypes.INT8),
            new Expr.Constant(needed - offset, BuiltinTypes.INT8),
            List.of());
    return new LimitOperator(factory.topOfSort(sorted, needed), limit, factory.expressions());
  }

  /** A sort of the same rows with the first key alone; null where that would save little. */
  private PhysicalPlan.@Nullable Sort ofFirstKey() {
    PhysicalPlan input = sort.input();
    PhysicalPlan.TableScan scan = Pipelines.parallelScan(input);
    if (scan == null
        || !Pipelines.links(input).stream().allMatch(DeepPage::computesNothing)
        || scan.columns().size() < COLUMNS_MIN
        || scan.withRowIds()
        || scan.indexes().firstOf() != null
        || sort.keys().isEmpty()) {
      return null;
    }
    SortKey key = sort.keys().getFirst();
    int scanned = Pipelines.scanColumn(input, key.column());
    SqlType type = sort.types().get(key.column());
    if (scanned < 0 || !TypeOrder.isOfLongs(type)) {
      return null;
    }
    int column = scan.columns().get(scanned);
    if (!scan.table().isUnique(column)) {
      return null;
    }
    var narrow =
        new PhysicalPlan.TableScan(
            scan.table(),
            List.of(column),
            List.of(scan.columnTypes().get(scanned)),
            scan.bounds(),
            null,
            scan.chunks(),
            false,
            scan.indexes());
    return new PhysicalPlan.Sort(
        narrow, List.of(new SortKey(0, key.lessThan(), key.isDescending(), key.nullsFirst())));
  }

  /** Whether a node only reads or picks columns, so that no error is lost with a skipped row. */
  private static boolean computesNothing(PhysicalPlan node) {
    return node instanceof PhysicalPlan.Project project
        ? project.expressions().stream().allMatch(Expr.Input.class::isInstance)
        : node instanceof PhysicalPlan.TableScan scan && scan.filter() == null;
  }

  private Operator byValues(PhysicalPlan.Sort ofKey) {
    var values = new ArrayList<Object>();
    try (Operator keys = from(skipped - 1L, ofKey)) {
      for (Batch batch = keys.next(); batch != null; batch = keys.next()) {
        for (int i = 0; i < batch.size(); i++) {
          Object value = batch.column(0).get(batch.position(i));
          // A snapshot may be older than the column's NOT NULL.
          if (value == null) {
            return from(skipped, sort);
          }
          values.add(value);
        }
      }
    }
    if (values.size() < 2) {
      return factory.create(new PhysicalPlan.Values(List.of(), sort.types()));
    }
    // A snapshot may see a key twice: in a row that another has deleted, and in one of its own.
    Object before = values.removeFirst();
    if (before.equals(values.getFirst())) {
      return from(skipped, sort);
    }
    KeyFilter filter =
        KeyFilter.ofValues(sort.keys().getFirst().column(), ofKey.types().getFirst(), values);
    Operator input = TopByKeys.passing(sort.input(), List.of(filter), factory);
    return new TopOperator(input, sort, values.size(), factory.context(), null);
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}

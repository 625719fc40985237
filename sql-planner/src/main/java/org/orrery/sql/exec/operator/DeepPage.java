package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.NarrowPlan;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.top.TopOperator;

/**
 * The rows of a sort behind a large OFFSET. The first key alone is sorted, which tells its values
 * on the page, and how many rows come before these. Only their rows are read with all columns.
 */
final class DeepPage implements Operator {
  /** Fewer rows are skipped as fast with all their columns. */
  private static final int SKIPPED_ROWS_MIN = 256;

  /** Each row of the page is looked up, which costs as much as skipping several. */
  private static final int SKIPPED_ROWS_A_ROW = 8;

  /** Rows with fewer numbers are sorted about as fast as their key. */
  private static final int COLUMNS_MIN = 4;

  /** Most rows of a page. */
  private static final int PAGE_ROWS_MAX = 1024;

  /** Without an index the page costs a second scan; so many rows pass while one is sorted. */
  private static final int SCANNED_A_SORTED_ROW = 64;

  /** Rows that share a value with the page's may be this part of the skipped ones, on each side. */
  private static final int TIES_SHARE = 4;

  private final PhysicalPlan.Sort sort;
  private final long skipped;
  private final long needed;
  private final OperatorFactory factory;
  private @Nullable Operator rows;

  /** The sorted rows from number {@code skipped} up to {@code needed}. */
  DeepPage(PhysicalPlan.Sort sort, long skipped, long needed, OperatorFactory factory) {
    this.sort = sort;
    this.skipped = skipped;
    this.needed = needed;
    this.factory = factory;
  }

  /** Whether a page is small, and many rows come before it. */
  static boolean suits(long skipped, long needed) {
    return skipped >= SKIPPED_ROWS_MIN
        && needed > skipped
        && needed <= Integer.MAX_VALUE
        && needed - skipped <= Math.min(PAGE_ROWS_MAX, skipped / SKIPPED_ROWS_A_ROW);
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null) {
      PhysicalPlan.Sort ofKey = ofFirstKey();
      rows = ofKey == null ? null : byValues(ofKey);
    }
    if (rows == null) {
      boolean isTop = needed <= SortOperator.TOP_ROWS_MAX;
      rows = page(isTop ? factory.topOfRun(sort, (int) needed) : factory.sorted(sort), 0);
    }
    return rows.next();
  }

  /** The page among the sorted rows from a number on. */
  private Operator page(Operator sorted, long first) {
    var limit =
        new PhysicalPlan.Limit(sort, count(skipped - first), count(needed - skipped), List.of());
    return new LimitOperator(sorted, limit, factory.expressions());
  }

  private static Expr count(long rows) {
    return new Expr.Constant(rows, BuiltinTypes.INT8);
  }

  /** A sort of the same rows with the first key alone; null where that would save little. */
  private PhysicalPlan.@Nullable Sort ofFirstKey() {
    ExecutionContext context = factory.context();
    PhysicalPlan input = sort.input();
    List<SqlType> types = sort.types();
    if (sort.keys().isEmpty() || !context.hasTables() || !NarrowPlan.isPossible(input, context)) {
      return null;
    }
    SortKey key = sort.keys().getFirst();
    SqlType type = types.get(key.column());
    boolean isWide =
        types.size() >= COLUMNS_MIN
            || (types.size() > 1 && Each.any(types, each -> each.kind() == PhysicalKind.BYTES));
    if (!isWide || !ScanOrder.isKept(type) || !KeyFilter.canList(type) || !isPageFoundSoon(key)) {
      return null;
    }
    var only = new BitSet();
    only.set(key.column());
    var keys =
        new PhysicalPlan.Project(
            NarrowPlan.withOnly(input, only, context), List.of(new Expr.Input(key.column(), type)));
    return new PhysicalPlan.Sort(
        keys, List.of(new SortKey(0, key.lessThan(), key.isDescending(), key.nullsFirst())));
  }

  private boolean isPageFoundSoon(SortKey key) {
    List<KeySources.Source> sources = KeySources.of(sort.input(), key.column());
    return !sources.isEmpty()
        && (Each.all(sources, DeepPage::isIndexed)
            || needed * SCANNED_A_SORTED_ROW >= Plans.tableRows(sort.input(), factory.context()));
  }

  private static boolean isIndexed(KeySources.Source source) {
    return source.scan() instanceof PhysicalPlan.TableScan scan
        && FewRows.isIndexed(scan, scan.columns().get(source.column()));
  }

  /**
   * The page by its values of the first key; null if NULL is among them, or they have many rows.
   */
  private @Nullable Operator byValues(PhysicalPlan.Sort ofKey) {
    long tiesMax = Math.min(skipped / TIES_SHARE, SortOperator.TOP_ROWS_MAX);
    var found = new PageValues(ofKey);
    var first = new PhysicalPlan.Limit(ofKey, null, count(needed + tiesMax), List.of());
    try (Operator keys = factory.create(first)) {
      for (Batch batch = keys.next(); batch != null && found.add(batch); ) {
        batch = keys.next();
      }
    }
    if (found.rowCount <= skipped) {
      return factory.create(new PhysicalPlan.Values(List.of(), sort.types()));
    }
    if (found.hasNull || found.before < skipped - tiesMax || found.rowCount == needed + tiesMax) {
      return null;
    }
    KeyFilter filter =
        KeyFilter.ofValues(sort.keys().getFirst().column(), ofKey.types().getFirst(), found.values);
    Operator input = TopByKeys.passing(sort.input(), List.of(filter), factory);
    int wanted = (int) (needed - found.before);
    return page(new TopOperator(input, sort, wanted, factory.context(), null), found.before);
  }

  /** Goes through the sorted values of the first key, up to the last row with one of the page's. */
  private final class PageValues {
    private final RowOrder order;
    private final Vector[] last;
    private final List<Object> values = new ArrayList<>();
    private boolean hasNull;
    private long rowCount;

    /** How many rows come before the page's first value. */
    private long before;

    PageValues(PhysicalPlan.Sort ofKey) {
      this.order = new RowOrder(ofKey.keys(), ofKey.types());
      this.last = new Vector[] {Vector.allocate(ofKey.types().getFirst().kind(), 1)};
    }

    /** False at the first value behind the page. */
    boolean add(Batch batch) {
      Vector[] key = batch.columns();
      for (int i = 0; i < batch.size(); i++, rowCount++) {
        int row = batch.position(i);
        boolean isNew =
            i > 0
                ? order.compare(key, batch.position(i - 1), key, row) != 0
                : rowCount == 0 || order.compare(last, 0, key, row) != 0;
        if (isNew && rowCount >= needed) {
          return false;
        }
        before = isNew && rowCount <= skipped ? rowCount : before;
        if (rowCount == skipped || (isNew && rowCount > skipped)) {
          note(key[0].get(row));
        }
      }
      last[0].clear();
      last[0].copyFrom(key[0], batch.position(batch.size() - 1), 0);
      return true;
    }

    private void note(@Nullable Object value) {
      if (value == null) {
        hasNull = true;
      } else {
        values.add(value);
      }
    }
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}

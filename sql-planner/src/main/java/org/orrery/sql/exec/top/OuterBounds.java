package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.RowWidths;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.schema.TableSchema;

/** What the row around says of a scan's columns, and the scan's rows for all rows around. */
public final class OuterBounds {

  /** Rows of a table that are read and sorted in the time of one start in one chunk, roughly. */
  static final int ROWS_PER_START = 1024;

  /** The same where a start reads an index of a plain table. */
  static final int ROWS_PER_LOOKUP = 256;

  private static final int CACHED_ROWS_MAX = 1 << 20;

  /** Memory for each row's place in an order, and for sorting. */
  static final long ORDER_BYTES_A_ROW = 4L * Integer.BYTES;

  private static final Set<String> BYTEWISE_EQUALITIES = Set.of("texteq", "uuid_eq");

  private final TableScan scan;
  private final List<Integer> keyColumns = new ArrayList<>();
  private final List<Bound> keyBounds = new ArrayList<>();
  private final List<Bound> others = new ArrayList<>();

  /** See {@link RowWidths#surcharge}; negative until it is needed. */
  private double surcharge = -1;

  /** How many rows the execution had scanned when the surcharge was found. */
  private long scannedBefore;

  /** The same when {@link #isDue} was first asked: negative before, huge if an index serves. */
  private long scannedAtFirst = -1;

  public OuterBounds(TableScan scan) {
    this.scan = scan;
    for (Bound bound : scan.bounds()) {
      int column = scan.columns().indexOf(bound.column());
      if (column < 0 || !readsAround(bound.value())) {
        continue;
      }
      if (bound.comparison() == Comparison.EQUAL && !keyColumns.contains(column)) {
        keyColumns.add(column);
        keyBounds.add(bound);
      } else if (bound.comparison() != Comparison.ANY) {
        others.add(bound);
      }
    }
  }

  /** The same where the last key may be one of a list, as in {@code device = ANY (outer.ids)}. */
  static OuterBounds withList(TableScan scan) {
    var bounds = new OuterBounds(scan);
    for (Bound bound : scan.bounds()) {
      int column = scan.columns().indexOf(bound.column());
      if (bound.comparison() == Comparison.ANY
          && column >= 0
          && readsAround(bound.value())
          && ScanOrder.isKept(scan.columnTypes().get(column))
          && !bounds.keyColumns.contains(column)) {
        bounds.keyColumns.add(column);
        bounds.keyBounds.add(bound);
        break;
      }
    }
    return bounds;
  }

  /** Whether the last key is one of a list. */
  boolean hasList() {
    return !keyBounds.isEmpty() && keyBounds.getLast().comparison() == Comparison.ANY;
  }

  /**
   * {@link #ROWS_PER_START} for a table of so many rows. Grouping millions of them misses the
   * cache.
   */
  static int rowsPerStart(long rowCount) {
    return rowCount > CACHED_ROWS_MAX ? ROWS_PER_START / 2 : ROWS_PER_START;
  }

  static boolean readsAround(Expr expression) {
    return Exprs.has(expression, each -> each instanceof Expr.Outer);
  }

  /**
   * Whether a chain over a scan may be computed ahead of the rows around, and started over for
   * each. A user's function may raise any error for a row that no run asks for, and a subquery
   * keeps its results.
   */
  static boolean servesAllRuns(PhysicalPlan chain) {
    return !Plans.hasExpression(
        chain,
        node ->
            switch (node) {
              case Expr.Call call ->
                  call.function().isVolatile() || call.function().runsStatements();
              case Expr.Subquery subquery ->
                  subquery.correlation() >= 0 || !Plans.isClosed(subquery.plan());
              default -> false;
            });
  }

  /** The columns that must be equal to values of the row around. */
  public List<Integer> keyColumns() {
    return keyColumns;
  }

  /** The bound of each such column. */
  public List<Bound> keyBounds() {
    return keyBounds;
  }

  /** The further bounds that the row around sets for a column. */
  List<Bound> edges(int column) {
    return Each.kept(others, each -> scan.columns().indexOf(each.column()) == column);
  }

  /**
   * Where a comparison of rows, as {@code (a, b) > (x, y)}, makes an order begin: a bound for each
   * of its first keys. None unless the scan's branches are those of such a comparison.
   *
   * @param order whose columns are the scan's, or -1
   */
  List<Bound> rowEdge(List<SortKey> order) {
    var edge = new ArrayList<Bound>();
    var ties = new ArrayList<Bound>();
    List<ScanIndexes.Branch> branches = scan.indexes().asked().oneOf();
    for (int i = 0; i < branches.size(); i++) {
      List<Bound> bounds = branches.get(i).bounds();
      if (i >= order.size()
          || order.get(i).column() < 0
          || !branches.get(i).switches().isEmpty()
          || bounds.size() != i + 1
          || !bounds.subList(0, i).equals(ties)
          || !begins(bounds.getLast(), order.get(i), i == branches.size() - 1)) {
        return List.of();
      }
      edge.add(bounds.getLast());
      ties.add(new Bound(bounds.getLast().column(), Comparison.EQUAL, bounds.getLast().value()));
    }
    return edge;
  }

  private boolean begins(Bound bound, SortKey key, boolean mayBeClosed) {
    Comparison open = key.isDescending() ? Comparison.LESS : Comparison.GREATER;
    Comparison closed = key.isDescending() ? Comparison.LESS_OR_EQUAL : Comparison.GREATER_OR_EQUAL;
    return bound.column() == scan.columns().get(key.column())
        && (bound.comparison() == open || (mayBeClosed && bound.comparison() == closed));
  }

  /** Whether each start reads an index of a plain table, by its keys or else by these edges. */
  boolean isLookup(List<Bound> edges) {
    return scan.table().partitioning() == null
        && (keyBounds.isEmpty() ? edges : keyBounds)
            .stream().anyMatch(each -> FewRows.isIndexed(scan.table(), each.column()));
  }

  /**
   * Whether an index may narrow a start by more of the row around than its keys and these edges.
   */
  boolean isNarrowedBeyond(List<Bound> edges) {
    ScanIndexes.Asked asked = scan.indexes().asked();
    Stream<Bound> optional =
        scan.indexes().optional().stream().flatMap(each -> each.bounds().stream());
    return asked.branchesReadAround()
        || (asked.tids() != null && readsAround(asked.tids()))
        || asked.terms().stream().anyMatch(term -> readsAround(term.value()))
        || Stream.concat(scan.bounds().stream(), optional)
            .filter(bound -> !keyBounds.contains(bound) && !edges.contains(bound))
            .anyMatch(bound -> readsAround(bound.value()) && isInIndex(bound.column()));
  }

  private boolean isInIndex(int column) {
    TableSchema table = scan.table();
    int id = table.columns().get(column).columnId();
    return FewRows.isIndexed(table, column)
        || table.sortColumnIds().contains(id)
        || table.indexes().stream().anyMatch(index -> index.contains(id));
  }

  /** The scan's conditions that read the row around. */
  public List<Expr> conditionsOnAround() {
    return conditions().stream().filter(OuterBounds::readsAround).toList();
  }

  /** Whether each row with the keys and within some edges meets these conditions. */
  boolean areExact(List<Bound> edges) {
    return Each.all(edges, edge -> edge.comparison() != Comparison.EQUAL)
        && Each.all(
            conditionsOnAround(),
            condition -> {
              Bound bound = LongBounds.saying(condition, scan);
              return bound == null
                  ? Each.any(keyBounds, key -> comparesBytes(condition, key))
                  : bound.comparison() == Comparison.EQUAL
                      ? keyBounds.contains(bound)
                      : edges.contains(bound);
            });
  }

  /** Whether a condition is just the equality of a key of texts or UUIDs. */
  private boolean comparesBytes(Expr condition, Bound key) {
    int column = scan.columns().indexOf(key.column());
    return key.comparison() == Comparison.EQUAL
        && condition instanceof Expr.Call call
        && Oids.isBuiltIn(call.function().oid())
        && BYTEWISE_EQUALITIES.contains(call.function().name())
        && call.arguments().contains(key.value())
        && Each.any(call.arguments(), side -> Pipelines.input(side) == column);
  }

  private List<Expr> conditions() {
    Expr filter = scan.filter();
    return filter == null ? List.of() : Exprs.conjuncts(filter);
  }

  /** The scan without conditions on the row around. */
  public TableScan alone() {
    List<Bound> bounds =
        scan.bounds().stream().filter(bound -> !readsAround(bound.value())).toList();
    List<Expr> own = conditions().stream().filter(each -> !readsAround(each)).toList();
    return new TableScan(
        scan.table(),
        scan.columns(),
        scan.columnTypes(),
        bounds,
        own.isEmpty() ? null : own.size() == 1 ? own.getFirst() : new Expr.And(own),
        scan.chunks(),
        false);
  }

  /**
   * Whether so many starts have cost as much as reading the rows of {@link #alone} does.
   *
   * @param rows how many these are
   * @param rowsAStart how many narrow rows are read in the time of a start
   */
  boolean isDue(long starts, long rows, long rowsAStart, Operators factory) {
    if (starts < rows / rowsAStart) {
      return hasSearchedFor(rows, factory);
    }
    if (surcharge < 0) {
      surcharge = RowWidths.surcharge(scan, alone(), (double) rows, factory);
      scannedBefore = factory.context().scannedRows();
    }
    // Starts that look at many rows may unpack their strings too.
    return starts >= (long) (rows + surcharge) / rowsAStart
        || factory.context().scannedRows() - scannedBefore >= rows;
  }

  /** Whether a range has one end only, so that even an index may find most rows. */
  private boolean isOpenEnded() {
    return others.size() == 1;
  }

  /** Whether starts that no index narrows have searched for as long as sorting the rows takes. */
  private boolean hasSearchedFor(long rows, Operators factory) {
    long scanned = factory.context().scannedRows();
    if (scannedAtFirst < 0) {
      scannedAtFirst = SearchCosts.needsNoSearch(scan) && !isOpenEnded() ? Long.MAX_VALUE : scanned;
    }
    return (scanned - scannedAtFirst) / SearchCosts.REJECTED_A_KEPT_ROW >= rows;
  }

  /** Whether the scan's own bounds, such as one device, leave rows that cost less than starts. */
  boolean hasFewRows(long starts, Operators factory) {
    TableScan alone = alone();
    if (alone.bounds().isEmpty()) {
      return false;
    }
    ScanSplits splits = TableScanOperator.splits(alone, factory);
    return splits.all().size() <= starts
        && new FewRows(factory.context()).hasAtMost(splits, starts * ROWS_PER_LOOKUP);
  }

  /** The rows of {@link #alone}; null when they cost too much, do not fit or raise an error. */
  @Nullable RowStore read(ScanSplits splits, long rowsMax, Operators factory) {
    QueryMemory.Share memory = factory.context().shareOfExecution("A sort");
    var rows = new RowStore(scan.columnTypes());
    try (var input = new TableScanOperator(alone(), factory, splits)) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        factory.context().checkCancelled();
        rows.append(batch);
        memory.set(rows.retainedBytes() + ORDER_BYTES_A_ROW * rows.rowCount());
        long cost = rows.rowCount() + input.rejectedCount() / SearchCosts.REJECTED_A_KEPT_ROW;
        if (memory.isTight() || cost > rowsMax) {
          memory.close();
          return null;
        }
      }
    } catch (OrreryException e) {
      memory.close();
      // A plain run fails too if a row around leads it to that value.
      if (ValueErrors.mayWaitForRow(e)) {
        return null;
      }
      throw e;
    }
    return rows;
  }
}

package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Collations;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.UsersOrder;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.SortDirections;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;

/**
 * A query whose columns may still be {@code unknown}: a UNION or INSERT around it can give them
 * types before it is finished.
 */
public final class QueryDraft {

  /** The sum of OFFSET and LIMIT. A LIMIT that is NULL or not positive stays as it is. */
  private static final FunctionDef ROWS_NEEDED =
      InternalFunction.ROWS_NEEDED.of(
          List.of(BuiltinTypes.INT8, BuiltinTypes.INT8),
          BuiltinTypes.INT8,
          Kernels.rows(
              (_, a, row, result) -> {
                if (a[0].get(row) instanceof Long offset
                    && a[1].get(row) instanceof Long fetch
                    && offset > 0
                    && fetch > 0) {
                  result.set(row, Math.min(fetch, Long.MAX_VALUE - offset) + offset);
                } else {
                  result.copyFrom(a[1], row, row);
                }
              }));

  private final Analysis analysis;
  private final RelNode input;
  private final Set<CorrelationId> correlations;
  private final List<Target> targets;
  private final int visible;
  private final List<RelFieldCollation> sort = new ArrayList<>();

  /** By their places in {@link #sort}: the orders that USING names. */
  private final Map<Integer, UsersOrder> usings = new HashMap<>();

  private List<Integer> distinctOn = List.of();
  private boolean isDistinct;
  private @Nullable RexNode offset;
  private @Nullable RexNode fetch;
  private boolean withTies;
  private List<LockRowsRel.Table> locks = List.of();
  private List<RowIdColumns> rowIds = List.of();
  private UnaryOperator<RelNode> around = UnaryOperator.identity();

  /**
   * A draft.
   *
   * @param targets columns over {@code input}; those from {@code visible} on are only sorted by
   * @param correlations what the targets' subqueries need set
   */
  QueryDraft(
      Analysis analysis,
      RelNode input,
      List<Target> targets,
      int visible,
      Set<CorrelationId> correlations) {
    this.analysis = analysis;
    this.input = input;
    this.targets = new ArrayList<>(targets);
    this.visible = visible;
    this.correlations = correlations;
  }

  /** A draft of a finished query. */
  static QueryDraft of(Analysis analysis, RelNode rel, List<Target> columns) {
    List<Target> targets = Relations.references(analysis, rel, columns);
    return new QueryDraft(analysis, rel, targets, targets.size(), Set.of());
  }

  static QueryDraft of(Analysis analysis, BoundQuery query) {
    return of(analysis, query.rel(), query.columns());
  }

  public List<Target> columns() {
    return targets.subList(0, visible);
  }

  public void setValue(int column, Bound value) {
    targets.set(column, targets.get(column).withValue(value));
  }

  void setDistinct() {
    isDistinct = true;
  }

  void setDistinctOn(List<Integer> keys) {
    distinctOn = keys;
  }

  /** Locks rows of tables; the columns are the targets'. */
  void lock(List<LockRowsRel.Table> tables) {
    locks = tables;
  }

  /** Leaves the locks to the query around this one, whose FROM gets the names of the rows. */
  List<LockRowsRel.Table> passLocks() {
    rowIds = locks.stream().map(LockRowsRel.Table::names).toList();
    List<RowIdColumns> places = rowIdColumns();
    var passed = new ArrayList<LockRowsRel.Table>();
    for (LockRowsRel.Table each : locks) {
      passed.add(new LockRowsRel.Table(places.get(passed.size()), each.lock(), each.policy()));
    }
    locks = List.of();
    return passed;
  }

  /** Keeps the row ids of the targets behind the columns of the result. */
  void keep(List<RowIdColumns> names) {
    rowIds = names;
  }

  /** The row ids that were kept, by their places in the result. */
  public List<RowIdColumns> rowIdColumns() {
    var places = new ArrayList<RowIdColumns>();
    int column = visible;
    for (RowIdColumns each : rowIds) {
      places.add(each.at(column));
      column += each.width();
    }
    return places;
  }

  void sortBy(int column, SortDirections.Direction direction) {
    if (direction.using() != null) {
      usings.put(sort.size(), direction.using());
    }
    sort.add(
        new RelFieldCollation(
            column,
            direction.isDescending()
                ? RelFieldCollation.Direction.DESCENDING
                : RelFieldCollation.Direction.ASCENDING,
            direction.nullsFirst()
                ? RelFieldCollation.NullDirection.FIRST
                : RelFieldCollation.NullDirection.LAST));
  }

  void limit(@Nullable RexNode newOffset, @Nullable RexNode newFetch, boolean newWithTies) {
    offset = newOffset;
    fetch = newFetch;
    withTies = newWithTies;
  }

  /** Whether a column is computed for the rows of the result only, in their order. */
  private boolean isComputedLate(int column, RexNode value) {
    boolean hasOrderOrLimit = !sort.isEmpty() || offset != null || fetch != null;
    return hasOrderOrLimit
        && !isDistinct
        && distinctOn.isEmpty()
        && Each.none(sort, each -> each.getFieldIndex() == column)
        && (SubqueryFinder.hasSubquery(value)
            // A subquery that reads these rows must stay with their projection.
            ? correlations.isEmpty() && Volatility.isVolatile(value)
            : Volatility.isVolatile(value)
                || (fetch != null && !sort.isEmpty() && Failures.needsGuard(value)));
  }

  /** Builds the query; columns that are still unknown become text. */
  public BoundQuery finish() {
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<String>();
    for (int i = 0; i < targets.size(); i++) {
      Bound.Value value = analysis.coercion.value(targets.get(i).value());
      setValue(i, value);
      expressions.add(value.rex());
      names.add(targets.get(i).name());
    }
    LateColumns late = LateColumns.of(expressions, this::isComputedLate);
    RelNode rel =
        Relations.project(
            input, late.early(expressions, analysis.rex), late.names(names), correlations);
    int width = rel.getRowType().getFieldCount();
    rel = sorted(isDistinct ? distinct(rel) : rel);
    if (!locks.isEmpty()) {
      rel = new LockRowsRel(rel, locks);
    }
    // PostgreSQL makes the volatile calls of the rows that OFFSET leaves out.
    boolean isOffsetLast =
        offset != null
            && late.values().values().stream().anyMatch(Volatility::isVolatile)
            && (fetch == null || (!Volatility.isVolatile(offset) && !Volatility.isVolatile(fetch)));
    if (isOffsetLast) {
      rel = withSkippedRows(rel);
    } else if (offset != null || fetch != null) {
      rel = new LimitRel(rel, offset, fetch, withTies);
    }
    if (visible < targets.size() || !late.isEmpty() || rel.getRowType().getFieldCount() > width) {
      var kept = new ArrayList<RexNode>();
      for (int i = 0; i < visible; i++) {
        RexNode value = late.value(i);
        kept.add(value == null ? analysis.rex.makeInputRef(rel, i) : value);
      }
      var keptNames = new ArrayList<>(names.subList(0, visible));
      for (RowIdColumns each : rowIds) {
        for (int column = each.column(); column < each.column() + each.width(); column++) {
          kept.add(analysis.rex.makeInputRef(rel, column));
          keptNames.add("$" + kept.size());
        }
      }
      rel = Relations.project(rel, kept, keptNames);
    }
    if (isOffsetLast) {
      rel = new LimitRel(rel, offset, null, false);
    }
    rel = around.apply(rel);
    return new BoundQuery(rel, Relations.references(analysis, rel, columns()));
  }

  /** Says what is put around the finished query; it must keep the columns. */
  void surround(UnaryOperator<RelNode> newAround) {
    around = newAround;
  }

  /** The rows up to the last one that LIMIT keeps. */
  private RelNode withSkippedRows(RelNode rows) {
    if (offset == null || fetch == null) {
      return rows;
    }
    RexNode count = analysis.call(ROWS_NEEDED, BuiltinTypes.INT8, List.of(offset, fetch));
    return new LimitRel(rows, null, analysis.fold(count), withTies);
  }

  private RelNode distinct(RelNode rows) {
    List<Integer> all = IntStream.range(0, targets.size()).boxed().toList();
    Collations.Keyed keyed = analysis.collations.keyed(rows, targets, all, SqlKind.EQUALS);
    return keyed.columns().equals(all)
        ? LogicalAggregate.create(rows, List.of(), ImmutableBitSet.of(all), null, List.of())
        : new DistinctOnRel(keyed.rel(), keyed.columns());
  }

  /** ORDER BY and DISTINCT ON, whose keys are among the sort keys. */
  private RelNode sorted(RelNode rows) {
    if (sort.isEmpty()) {
      return rows;
    }
    List<Integer> columns = Each.mapped(sort, RelFieldCollation::getFieldIndex);
    Collations.Keyed keyed =
        analysis.collations.keyed(rows, targets, columns, SqlKind.LESS_THAN, usings);
    var order = new ArrayList<RelFieldCollation>();
    for (int i = 0; i < columns.size(); i++) {
      order.add(sort.get(i).withFieldIndex(keyed.columns().get(i)));
    }
    RelNode rel = LogicalSort.create(keyed.rel(), RelCollations.of(order), null, null);
    return distinctOn.isEmpty()
        ? rel
        : new DistinctOnRel(
            rel, Each.mapped(distinctOn, key -> keyed.columns().get(columns.indexOf(key))));
  }
}

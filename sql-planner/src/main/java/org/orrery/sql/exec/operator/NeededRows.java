package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.stream.SliceOperator;
import org.orrery.sql.exec.stream.ValuesOperator;
import org.orrery.sql.exec.top.TimeRounds;
import org.orrery.sql.exec.write.LockRowsOperator;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Runs a plan with row locks, or calls with effects, for no more rows than its reader needs. So
 * {@code WHERE pg_try_advisory_lock(id) LIMIT 1} takes one lock, not one for each row of a batch.
 *
 * @param needed how many more rows the reader needs
 */
record NeededRows(OperatorFactory factory, LongSupplier needed) {

  /** Whether the locks or calls at the top of a plan must see no row in vain. */
  static boolean matter(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          Exprs.any(project.expressions(), NeededRows::matter) || matter(project.input());
      case PhysicalPlan.Filter filter -> matter(filter.condition()) || matter(filter.input());
      case PhysicalPlan.TableScan scan ->
          scan.filter() != null && matter(scan.filter()) && Plans.hasEffects(scan);
      case PhysicalPlan.NestedLoop join ->
          join.correlation() >= 0 && Plans.hasExpression(join.right(), Exprs::isCountedSet);
      // Partitions all compute the same.
      case PhysicalPlan.Append append ->
          Plans.hasEffects(
              append.choice() == null || append.inputs().isEmpty()
                  ? append
                  : append.inputs().getFirst());
      case PhysicalPlan.Sort sort -> testedInOrder(sort) != null;
      case PhysicalPlan.ProjectSet sets ->
          sets.calls().stream().anyMatch(call -> Exprs.has(call, Exprs::isCountedSet))
              || matter(sets.input());
      case PhysicalPlan.Values values ->
          Exprs.any(values.rows().expressions(), each -> Exprs.has(each, Exprs::changesState));
      case PhysicalPlan.Spool spool -> matter(spool.input());
      case PhysicalPlan.LockRows _ -> true;
      default -> false;
    };
  }

  private static boolean matter(Expr expression) {
    return Exprs.has(
        expression,
        node ->
            switch (node) {
              case Expr.Subquery subquery ->
                  Plans.hasExpression(subquery.plan(), Exprs::changesState);
              default -> Exprs.isCallWithEffects(node);
            });
  }

  /** Whether a sort is of rows whose filter PostgreSQL may test in the order of an index. */
  static boolean isTestedInOrder(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project
        ? isTestedInOrder(project.input())
        : plan instanceof PhysicalPlan.Sort sort && testedInOrder(sort) != null;
  }

  /** The filter below a sort that is better tested above it; null for none. */
  private static PhysicalPlan.@Nullable Filter testedInOrder(PhysicalPlan.Sort sort) {
    PhysicalPlan below =
        sort.input() instanceof PhysicalPlan.Project project ? project.input() : sort.input();
    if (below instanceof PhysicalPlan.Filter filter) {
      return Exprs.has(filter.condition(), NeededRows::triesLock) && !keysOfScan(sort).isEmpty()
          ? filter
          : null;
    }
    if (!(below instanceof PhysicalPlan.TableScan scan)
        || scan.filter() == null
        || !Exprs.has(scan.filter(), Exprs::changesState)) {
      return null;
    }
    List<SortKey> keys = keysOfScan(sort);
    return !keys.isEmpty()
            && keys.getFirst().column() < scan.columns().size()
            && hasOrder(scan, scan.columns().get(keys.getFirst().column()))
        ? filterApart(scan)
        : null;
  }

  /** Whether a column of the schema leads an index, or is a hypertable's time. */
  private static boolean hasOrder(PhysicalPlan.TableScan scan, int column) {
    TableSchema.Partitioning chunks = scan.table().partitioning();
    return scan.indexes().byFirstColumn().containsKey(column)
        || (chunks != null && scan.table().indexOf(chunks.timeColumnId()) == column);
  }

  private static boolean triesLock(Expr node) {
    return node instanceof Expr.Call call && call.function().triesLock();
  }

  /** The keys of a sort as columns below its input's projection; none if one is computed. */
  private static List<SortKey> keysOfScan(PhysicalPlan.Sort sort) {
    if (!(sort.input() instanceof PhysicalPlan.Project project)) {
      return sort.keys();
    }
    var keys = new ArrayList<SortKey>();
    for (SortKey key : sort.keys()) {
      if (!(project.expressions().get(key.column()) instanceof Expr.Input column)) {
        return List.of();
      }
      keys.add(new SortKey(column.index(), key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    return keys;
  }

  Operator of(PhysicalPlan plan) {
    if (RowTurns.matter(plan, factory.context()) && !isTestedInOrder(plan)) {
      return SingleRowsOperator.ofQuery(plan, factory);
    }
    return matter(plan) ? of(plan, List.of()) : factory.create(plan);
  }

  /** {@code above} is what is computed of the plan's rows. */
  private Operator of(PhysicalPlan plan, List<Expr> above) {
    if (!matter(plan)) {
      return new SliceOperator(factory.input(plan, above), needed);
    }
    return switch (plan) {
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              of(project.input(), with(above, project.expressions())),
              project.expressions(),
              factory.expressions());
      case PhysicalPlan.Filter filter ->
          new FilterOperator(
              of(filter.input(), with(above, List.of(filter.condition()))),
              filter.condition(),
              factory.expressions());
      case PhysicalPlan.TableScan scan -> of(filterApart(scan), above);
      case PhysicalPlan.Sort sort -> inOrder(sort, above);
      // A cursor that has given rows cannot run again, so it must be able to skip a changed row.
      case PhysicalPlan.LockRows lock
          when !Exprs.any(above, Exprs::mayWrite)
              && (!factory.isOfCursor() || lock.skipsLocked()) ->
          locked(lock, _ -> Math.max(1, needed.getAsLong()), factory);
      case PhysicalPlan.Values values -> new ValuesOperator(values, factory.expressions(), 1);
      case PhysicalPlan.ProjectSet sets -> {
        // Nobody knows how many rows a call will give.
        Operator single =
            new NeededRows(factory, () -> 1)
                .of(sets.input(), with(above, List.copyOf(sets.calls())));
        yield new SliceOperator(new ProjectSetOperator(sets, factory, single), needed);
      }
      case PhysicalPlan.Spool spool when !Exprs.any(above, Exprs::mayWrite) ->
          new SliceOperator(factory.spool(spool, needed), needed);
      case PhysicalPlan.NestedLoop join when !Exprs.any(above, Exprs::mayWrite) ->
          new SliceOperator(
              new NestedLoopOperator(join, factory, of(join.left(), List.of())), needed);
      case PhysicalPlan.Append append when !Exprs.any(above, Exprs::mayWrite) ->
          new SliceOperator(new AppendOperator(append, factory, this::of), needed);
      default -> new SliceOperator(factory.input(plan, above), needed);
    };
  }

  /** Locks rows in rounds; see {@link LockRowsOperator}. */
  static Operator locked(
      PhysicalPlan.LockRows lock, LongUnaryOperator round, OperatorFactory factory) {
    boolean isPrompt =
        lock.skipsLocked() && !factory.isOfCursor() && !Plans.hasEffects(lock.input());
    return new LockRowsOperator(
        lock,
        rest -> new NeededRows(factory, rest).toLock(lock.input()),
        factory.context(),
        round,
        Pipelines.isOverSort(lock.input()),
        isPrompt);
  }

  private Operator toLock(PhysicalPlan plan) {
    long rows = needed.getAsLong();
    boolean isFew = rows < Long.MAX_VALUE;
    boolean isSorted = Pipelines.isOverSort(plan);
    if (isFew && factory.isCounted(plan) && (!isSorted || isTestedInOrder(plan))) {
      return of(plan);
    }
    if (!isSorted) {
      return isFew ? JoinInRounds.of(plan, rows, factory) : factory.create(plan);
    }
    return isFew && factory.isOfCursor()
        ? factory.sortedForCursor(plan)
        : factory.overSort(plan, sort -> factory.inOrder(sort, rows));
  }

  private Operator inOrder(PhysicalPlan.Sort sort, List<Expr> above) {
    PhysicalPlan.Filter filter = Objects.requireNonNull(testedInOrder(sort));
    var sorted = new PhysicalPlan.Sort(filter.input(), keysOfScan(sort));
    List<Expr> columns =
        sort.input() instanceof PhysicalPlan.Project project ? project.expressions() : null;
    boolean mayWrite =
        Exprs.mayWrite(filter.condition())
            || Exprs.any(above, Exprs::mayWrite)
            || (columns != null && Exprs.any(columns, Exprs::mayWrite));
    Operator rows = mayWrite ? sortedAhead(sorted) : factory.inOrder(sorted, needed.getAsLong());
    var kept =
        new FilterOperator(
            new SliceOperator(rows, needed), filter.condition(), factory.expressions());
    return columns == null ? kept : new ProjectOperator(kept, columns, factory.expressions());
  }

  /** A sort whose rows are read before they are given, in whole or for a stretch of time. */
  private Operator sortedAhead(PhysicalPlan.Sort sort) {
    long rowCount = Math.max(needed.getAsLong(), Batch.ROWS_MAX);
    Operator rounds = TimeRounds.of(sort, rowCount, factory, factory::topOfAll);
    return rounds == null ? factory.create(sort) : rounds;
  }

  /** A scan below its conditions, from the first one with effects on. */
  private static PhysicalPlan.Filter filterApart(PhysicalPlan.TableScan scan) {
    List<Expr> all = Exprs.conjuncts(Objects.requireNonNull(scan.filter()));
    List<Expr> plain = all.stream().takeWhile(each -> !matter(each)).toList();
    return new PhysicalPlan.Filter(
        scan.withFilter(plain.isEmpty() ? null : and(plain)),
        and(all.subList(plain.size(), all.size())));
  }

  private static Expr and(List<Expr> conditions) {
    return conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions);
  }

  private static List<Expr> with(List<Expr> above, List<Expr> more) {
    return Stream.concat(above.stream(), more.stream()).toList();
  }
}

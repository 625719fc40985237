package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.top.TopOperator;

/**
 * The first rows of a subquery that joins a table, which its outer row looks up, and sorts by that
 * table's columns. Only the table's first few rows are joined. If that gives the wanted rows, no
 * later row of the table can come before them.
 *
 * <p>Outside of subqueries, {@link TopByKeys} serves single tables, and this the rows of a key in
 * partitions.
 *
 * <p>All runs share these nodes, and so what is kept for a repeated limit or join. One execution,
 * one thread.
 */
final class FirstRowsJoined {

  /** The join may drop rows, so half as many again as are wanted go into it, and these. */
  private static final int SPARE_ROWS = 3;

  private final PhysicalPlan.Sort sort;
  private final int rowsMax;
  private final long firstCount;
  private final OperatorFactory factory;
  private final boolean isOfSubquery;
  private final Misses misses = new Misses();

  /** The sort's input with {@link #first} in the table's place; null for other sorts. */
  private final @Nullable PhysicalPlan joined;

  private @Nullable PhysicalPlan first;

  /** Serves the runs that want at most {@code rowsMax} rows of a sort. */
  FirstRowsJoined(
      PhysicalPlan.Sort sort, int rowsMax, boolean isOfSubquery, OperatorFactory factory) {
    this.sort = sort;
    this.rowsMax = rowsMax;
    this.factory = factory;
    this.isOfSubquery = isOfSubquery;
    this.firstCount = (long) rowsMax + rowsMax / 2 + SPARE_ROWS;
    PhysicalPlan input = sort.input();
    this.joined = hasJoin(input) && mayRunTwice(input) ? limited(input, sort.keys()) : null;
  }

  /** The sort of the first rows and their partners; null if there is no such way. */
  @Nullable PhysicalPlan sorted() {
    return joined == null ? null : new PhysicalPlan.Sort(joined, sort.keys());
  }

  int rowsMax() {
    return rowsMax;
  }

  /** Whether a sort may have this way to its first rows. It takes little time to tell. */
  static boolean maySuit(PhysicalPlan.Sort sort, OperatorFactory factory) {
    return !factory.context().isParallelSafe() || hasPartitions(sort.input());
  }

  private static boolean hasPartitions(PhysicalPlan plan) {
    return Plans.has(
        plan, node -> node instanceof PhysicalPlan.Append union && union.choice() != null);
  }

  /**
   * In a subquery, a nested loop counts too, and so does a condition with a subquery for each row.
   */
  private boolean hasJoin(PhysicalPlan plan) {
    return Plans.has(
        plan,
        node ->
            switch (node) {
              case HashJoin _ -> true;
              case PhysicalPlan.NestedLoop _ -> isOfSubquery;
              case PhysicalPlan.Filter filter ->
                  isOfSubquery && Exprs.hasCorrelatedSubquery(filter.condition());
              default -> false;
            });
  }

  /** A user's function may raise any error for a row that the join would have left out. */
  private static boolean mayRunTwice(PhysicalPlan plan) {
    return Plans.isRepeatable(plan)
        && !Plans.has(plan, PhysicalPlan.LockRows.class::isInstance)
        && !Plans.hasExpression(plan, Exprs::runsStatements);
  }

  /** A plan over the first rows of the table that has the leading keys; null if none suits. */
  private @Nullable PhysicalPlan limited(PhysicalPlan plan, List<SortKey> keys) {
    if (keys.isEmpty()) {
      return null;
    }
    if (!hasJoin(plan)) {
      return (isOfSubquery || hasPartitions(plan)) && isLookedUp(plan) ? firstOf(plan, keys) : null;
    }
    PhysicalPlan copy = overLimited(plan, keys);
    PlanMeasures measures = factory.context().measures();
    if (copy != null && measures != null) {
      measures.join(copy, plan);
    }
    return copy;
  }

  private @Nullable PhysicalPlan overLimited(PhysicalPlan plan, List<SortKey> keys) {
    return switch (plan) {
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) -> {
        PhysicalPlan rows = limited(input, keys);
        yield rows == null ? null : new PhysicalPlan.Filter(rows, condition);
      }
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) -> {
        IntUnaryOperator below = i -> outputs.get(i) instanceof Expr.Input each ? each.index() : -1;
        PhysicalPlan rows = limited(input, leading(keys, below));
        yield rows == null ? null : new PhysicalPlan.Project(rows, outputs);
      }
      case PhysicalPlan.NestedLoop loop when loop.correlation() >= 0 -> {
        int width = loop.left().types().size();
        PhysicalPlan rows = limited(loop.left(), leading(keys, i -> i < width ? i : -1));
        yield rows == null
            ? null
            : new PhysicalPlan.NestedLoop(
                loop.kind(), rows, loop.right(), loop.correlation(), loop.condition());
      }
      case HashJoin join when isOfSubquery && join.ifFew() instanceof FewOuterRows.Tested tested ->
          overLimited(tested.of(join), keys);
      case HashJoin join
          when join.ifFew() == null || join.ifFew() instanceof FewOuterRows.Frequent ->
          withLimitedSide(join, keys);
      default -> null;
    };
  }

  private @Nullable PhysicalPlan withLimitedSide(HashJoin join, List<SortKey> keys) {
    boolean hasLeft = join.kind().givesPairs() || join.kind().givesLeft();
    int width = hasLeft ? join.left().types().size() : 0;
    boolean isOfLeft = keys.getFirst().column() < width;
    boolean isPadded =
        join.kind() == JoinKind.FULL || join.kind() == (isOfLeft ? JoinKind.RIGHT : JoinKind.LEFT);
    boolean needsPartner =
        switch (join.kind()) {
          case INNER, SEMI, RIGHT_SEMI -> true;
          case LEFT, RIGHT, FULL, ANTI, RIGHT_ANTI -> false;
        };
    // Few rows on the other side are the shorter way, and seldom partners of the first rows.
    if (isPadded
        || (needsPartner
            && !hasFixedKeys(join, isOfLeft)
            && FewRows.counted(factory).of(isOfLeft ? join.right() : join.left(), List.of()))) {
      return null;
    }
    if (isOfLeft) {
      PhysicalPlan left = limited(join.left(), leading(keys, i -> i < width ? i : -1));
      return left == null ? null : join.with(left, join.right());
    }
    PhysicalPlan right = limited(join.right(), leading(keys, i -> i - width));
    return right == null ? null : join.with(join.left(), right);
  }

  /** Whether one side has one value in all its keys, so that the other side cannot narrow it. */
  private static boolean hasFixedKeys(HashJoin join, boolean isLeft) {
    HashJoin.Keys keys = join.alternatives().getFirst();
    return join.alternatives().size() == 1
        && !keys.left().isEmpty()
        && (isLeft ? keys.left() : keys.right())
            .stream().allMatch(key -> isFixed(isLeft ? join.left() : join.right(), key));
  }

  private static boolean isFixed(PhysicalPlan plan, int column) {
    List<KeySources.Source> sources = KeySources.ofWholeTables(plan, column);
    return !sources.isEmpty() && sources.stream().allMatch(FirstRowsJoined::isFixed);
  }

  private static boolean isFixed(KeySources.Source source) {
    return switch (source.scan()) {
      case PhysicalPlan.Append partitions ->
          partitions.inputs().stream().allMatch(each -> isFixed(each, source.column()));
      case TableScan scan ->
          scan.bounds().stream()
              .anyMatch(
                  bound ->
                      bound.comparison() == TableScan.Comparison.EQUAL
                          && bound.column() == scan.columns().get(source.column()));
      default -> false;
    };
  }

  /** The keys at other columns, up to the first whose column becomes negative. */
  private static List<SortKey> leading(List<SortKey> keys, IntUnaryOperator columns) {
    var moved = new ArrayList<SortKey>();
    for (SortKey key : keys) {
      int column = columns.applyAsInt(key.column());
      if (column < 0) {
        break;
      }
      moved.add(new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    return moved;
  }

  /** Whether a plan reads a table or partitions, in which an index finds the rows of the run. */
  private boolean isLookedUp(PhysicalPlan plan) {
    return isOfSubquery
        ? SearchCosts.isLookedUp(plan)
        : SearchCosts.readsOnly(plan, scan -> new FewRows(factory.context()).of(scan, List.of()));
  }

  private PhysicalPlan firstOf(PhysicalPlan table, List<SortKey> keys) {
    // Where further keys come from other tables, any of the rows that tie may be the first.
    // The pages of a query must agree on which one that is.
    first =
        new PhysicalPlan.Limit(
            new PhysicalPlan.Sort(table, keys),
            null,
            new Expr.Constant(firstCount, BuiltinTypes.INT8),
            keys.size() < sort.keys().size() || !isOfSubquery ? keys : List.of());
    return first;
  }

  /** One run, which takes its rows from {@code instead} if the first rows have too few partners. */
  Operator start(int rows, Supplier<Operator> instead) {
    PhysicalPlan plan = joined;
    int missed = plan == null ? -1 : misses.before(sort);
    if (plan == null || missed < 0) {
      return instead.get();
    }
    return new Operator() {
      private final QueryMemory.Share memory = factory.context().memory().share("A sort");
      private @Nullable Operator result;

      @Override
      public @Nullable Batch next() {
        if (result == null) {
          RowStore found = tried(plan, rows, memory);
          result =
              found == null
                  ? misses.add(sort, missed, instead.get())
                  : new StoredRowsOperator(found);
        }
        return result.next();
      }

      @Override
      public void close() {
        if (result != null) {
          result.close();
        }
        memory.close();
      }
    };
  }

  /** The wanted rows; null when they may need later rows of the table, or a value fails. */
  private @Nullable RowStore tried(PhysicalPlan plan, int rows, QueryMemory.Share memory) {
    var found = new RowStore(sort.types());
    boolean isRead =
        RowsByKey.read(
            () -> new TopOperator(factory.create(plan), sort, rows, factory.context(), null),
            batch -> {
              found.append(batch);
              memory.set(found.retainedBytes());
              return true;
            });
    return isRead && (found.rowCount() >= rows || hasNoLaterRows()) ? found : null;
  }

  private boolean hasNoLaterRows() {
    var count = new long[1];
    return RowsByKey.read(
        () -> factory.create(Objects.requireNonNull(first)),
        batch -> (count[0] += batch.size()) < firstCount);
  }
}

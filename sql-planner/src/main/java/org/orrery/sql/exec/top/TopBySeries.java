package org.orrery.sql.exec.top;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The first rows of a sort over groups or joins, by a hypertable's indexed column such as its
 * device. The input runs for the {@link FirstSeries} alone. If that makes too few rows, it runs for
 * more of them, and at last for all.
 */
public final class TopBySeries implements Operator {

  private static final int ROUNDS_MAX = 3;

  private static final int GROWTH_MIN = 3;

  private final PhysicalPlan.Sort sort;
  private final PhysicalPlan.TableScan scan;

  /** The sort's first key, as a column of the scan. */
  private final SortKey key;

  private final int rowsWanted;
  private final Operators factory;
  private final Function<KeyFilter, Operator> passing;
  private final Supplier<Operator> whole;
  private @Nullable Operator result;

  private TopBySeries(
      PhysicalPlan.Sort sort,
      KeySources.Source source,
      int rowsWanted,
      Operators factory,
      Function<KeyFilter, Operator> passing,
      Supplier<Operator> whole) {
    SortKey first = sort.keys().getFirst();
    this.sort = sort;
    this.scan = (PhysicalPlan.TableScan) source.scan();
    this.key =
        new SortKey(source.column(), first.lessThan(), first.isDescending(), first.nullsFirst());
    this.rowsWanted = rowsWanted;
    this.factory = factory;
    this.passing = passing;
    this.whole = whole;
  }

  /**
   * The first rows of a sort, by its first series where that is likely to pay.
   *
   * @param passing gives the rows of the sort's input that pass a filter
   * @param whole finds the first rows among all
   */
  public static Operator of(
      PhysicalPlan.Sort sort,
      int rowsWanted,
      Operators factory,
      Function<KeyFilter, Operator> passing,
      Supplier<Operator> whole) {
    PhysicalPlan input = sort.input();
    if (rowsWanted == 0 || Pipelines.scan(input) != null || !factory.context().isParallelSafe()) {
      return whole.get();
    }
    int column = sort.keys().getFirst().column();
    List<KeySources.Source> sources = KeySources.of(input, column);
    return sources.size() == 1
            && sources.getFirst().scan() instanceof PhysicalPlan.TableScan scan
            && FirstSeries.suits(scan, sources.getFirst().column())
            && ScanOrder.isSame(
                scan.columnTypes().get(sources.getFirst().column()), sort.types().get(column))
            && Plans.isPure(input)
            && JoinedSizes.readsOnlyTables(input)
            && !Plans.has(input, node -> findsFew(node, factory))
        ? new TopBySeries(sort, sources.getFirst(), rowsWanted, factory, passing, whole)
        : whole.get();
  }

  /** Whether a node finds few rows of a table, which may narrow the whole input. */
  private static boolean findsFew(PhysicalPlan node, Operators factory) {
    if (!(node instanceof PhysicalPlan.TableScan table) || table.filter() == null) {
      return false;
    }
    return new FewRows(factory.context()).isSmall(table)
        || (FewRows.asksForValues(table) && !factory.findsMany(table));
  }

  @Override
  public @Nullable Batch next() {
    if (result == null && !findInRounds()) {
      result = whole.get();
    }
    return requireNonNull(result).next();
  }

  private boolean findInRounds() {
    int column = sort.keys().getFirst().column();
    boolean areRowsCostly = !hasOneKey(sort.input()) || Plans.readsSeveral(sort.input());
    long count = hasOneKey(sort.input()) ? rowsWanted + rowsWanted / 4L : 1;
    for (int round = 0; round < ROUNDS_MAX && count <= KeyFilter.LISTED_MAX; round++) {
      List<Object> values = FirstSeries.values(scan, key, (int) count, areRowsCostly, factory);
      if (values == null) {
        return false;
      }
      var filter = KeyFilter.ofValues(column, sort.types().get(column), values);
      var top = new TopOperator(passing.apply(filter), sort, rowsWanted, factory.context(), null);
      result = top;
      top.read();
      int found = top.isFiled() ? 0 : top.rows().rowCount();
      if (found >= rowsWanted) {
        return true;
      }
      top.close();
      count *= Math.max(GROWTH_MIN, 2L * rowsWanted / Math.max(1, found));
    }
    return false;
  }

  /** Whether a plan gives one row at most for each value of its key. */
  private static boolean hasOneKey(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> hasOneKey(filter.input());
      case PhysicalPlan.Project project -> hasOneKey(project.input());
      case PhysicalPlan.HashAggregate groups -> groups.keys().size() == 1;
      case PhysicalPlan.DistinctOn(var _, var keys) -> keys.size() == 1;
      default -> false;
    };
  }

  @Override
  public void close() {
    if (result != null) {
      result.close();
    }
  }
}

package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.spread.PartReader;
import org.orrery.sql.exec.top.EndTimes;
import org.orrery.sql.exec.top.Guesses;
import org.orrery.sql.exec.top.JoinedSizes;
import org.orrery.sql.exec.top.LastBlocks;
import org.orrery.sql.exec.top.TopOperator;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;

/**
 * The first rows of a sort: each part of a large input keeps its own, and the best of these count.
 */
final class ParallelTopOperator implements Operator, PartReader<TopOperator> {
  /** Each guess reads the joined tables anew, so they must be so many times smaller. */
  private static final int JOINED_SHARE = 32;

  private static final int MANY_SERIES_MIN = 16;

  private final PhysicalPlan.Sort sort;
  private final int rowsWanted;
  private final OperatorFactory factory;
  private final @Nullable TopBound bound;
  private final Queue<TopOperator> created = new ConcurrentLinkedQueue<>();
  private @Nullable TopOperator all;

  ParallelTopOperator(PhysicalPlan.Sort sort, int rowsWanted, OperatorFactory factory) {
    this.sort = sort;
    this.rowsWanted = rowsWanted;
    this.factory = factory;
    TopBound possible = TopBound.of(sort.input(), sort.keys().getFirst());
    this.bound = possible != null && (possible.isOfLongs() || maySkipBlocks()) ? possible : null;
    if (bound != null && Plans.isPure(sort.input())) {
      bound.testRows(sort.keys().size() == 1);
    }
  }

  /** A scan with a bound does not use the rows that a subquery keeps for all its runs. */
  private boolean maySkipBlocks() {
    return factory.context().isParallelSafe() && Plans.isRepeatable(sort.input());
  }

  @Override
  public @Nullable Batch next() {
    if (rowsWanted == 0) {
      return null;
    }
    if (all == null) {
      Operator few = candidates();
      all = few == null ? readAll() : read(few);
    }
    return all.next();
  }

  /** Some rows among which the wanted ones are; null where all rows should be read. */
  private @Nullable Operator candidates() {
    Function<PhysicalPlan.Sort, Operator> top =
        narrow -> new ParallelTopOperator(narrow, rowsWanted, factory);
    Operator few = CountedPage.of(sort, rowsWanted, factory);
    few = few != null ? few : WideRows.candidates(sort, List.of(), rowsWanted, factory, top);
    few = few != null ? few : LateStrings.winners(sort, rowsWanted, factory, top);
    return few != null ? few : byGuesses();
  }

  /**
   * The wanted rows, if they all reach a guess of {@link EndTimes} or {@link LastBlocks}; else
   * null.
   */
  private @Nullable Operator byGuesses() {
    PhysicalPlan.TableScan scan = Pipelines.joinedScan(sort.input());
    if (bound == null || scan == null || !bound.isOfLongs() || !mayGuess(scan)) {
      return null;
    }
    TableSizes tables = factory.context();
    long joinedRows = Plans.tableRows(sort.input(), tables) - Plans.tableRows(scan, tables);
    ScanSplits splits = TableScanOperator.splits(scan, factory, List.of(), bound);
    ScanRequest request = splits.request();
    List<Split> best = splits.first();
    long rows = best.stream().mapToLong(Split::rowsEstimate).sum();
    if (request == null || rows < Math.max(LastBlocks.ROWS_MIN, JOINED_SHARE * joinedRows)) {
      return null;
    }
    return reaching(
        bound.isTimeColumn()
            ? EndTimes.of(
                request, best, bound.isDescending(), rowsWanted, factory.context().access())
            : LastBlocks.guesses(request, best.getFirst(), bound, rowsWanted, factory));
  }

  private @Nullable Operator reaching(Guesses guesses) {
    for (OptionalLong guess = guesses.next(0); guess.isPresent(); ) {
      try (var attempt = new ParallelTopOperator(sort, rowsWanted, factory)) {
        Objects.requireNonNull(attempt.bound).guess(guess.getAsLong());
        TopOperator found = attempt.readAll();
        if (found.isFiled()) {
          return null;
        }
        RowStore rows = found.rows();
        if (rows.rowCount() >= rowsWanted && !hasLastNull(rows)) {
          return new StoredRowsOperator(rows);
        }
        guess = guesses.next(rows.rowCount());
      }
    }
    return null;
  }

  /** Each try would repeat a look-up. */
  private boolean mayGuess(PhysicalPlan.TableScan scan) {
    ExecutionContext context = factory.context();
    return context.hasTables()
        && (!FewRows.asksForValues(scan) || listsManySeries(scan))
        && (context.isParallelSafe() || scan.table().partitioning() != null)
        && factory.readsTableOf(LastBlocks.ROWS_MIN, scan)
        && scan.indexes().firstOf() == null
        && scan.indexes().asked().terms().isEmpty()
        && (context.mayReadMore(0) || Pipelines.scan(sort.input()) != null)
        && (scan.filter() == null || Exprs.isRepeatableInRun(scan.filter()))
        && Plans.isPure(sort.input())
        && JoinedSizes.readsOnlyTables(sort);
  }

  /** Whether a hypertable is asked for so many values that their newest rows lie close together. */
  private boolean listsManySeries(PhysicalPlan.TableScan scan) {
    return scan.table().partitioning() != null
        && Each.all(
            scan.bounds(),
            each ->
                !FewRows.isEquality(each)
                    || (each.comparison() == PhysicalPlan.TableScan.Comparison.ANY
                        && (each.value() instanceof Expr.Constant
                            || each.value() instanceof Expr.Parameter)
                        && factory.expressions().valueOf(each.value()) instanceof byte[] array
                        && ArrayValue.count(array) >= MANY_SERIES_MIN));
  }

  /** A bound lets NULLs pass, although the keys that it leaves out may come before them. */
  private boolean hasLastNull(RowStore rows) {
    SortKey key = sort.keys().getFirst();
    return !key.nullsFirst()
        && IntStream.range(0, rows.rowCount())
            .anyMatch(row -> rows.columnOf(row, key.column()).isNull(RowStore.positionOf(row)));
  }

  @Override
  public TopOperator readAll() {
    try (var input = new SharedInput(sort.input(), factory, List.of(), bound)) {
      return ParallelParts.read(input, this);
    }
  }

  @Override
  public PhysicalPlan over(PhysicalPlan input) {
    return new PhysicalPlan.Limit(
        new PhysicalPlan.Sort(input, sort.keys()),
        null,
        new Expr.Constant((long) rowsWanted, BuiltinTypes.INT8),
        List.of());
  }

  @Override
  public TopOperator read(Operator part) {
    var top = new TopOperator(part, sort, rowsWanted, factory.context(), bound);
    created.add(top);
    top.read();
    return top;
  }

  @Override
  public TopOperator merge(List<TopOperator> read) {
    List<TopOperator> parts =
        PairMerges.of(
            read, factory.context(), TopOperator::heldCount, (one, other) -> other.moveTo(one));
    TopOperator first = parts.getFirst();
    for (TopOperator other : parts.subList(1, parts.size())) {
      other.moveTo(first);
    }
    return first;
  }

  @Override
  public void write(TopOperator result, PortableWriter target) {
    BatchBytes.writeAll(result.rows(), target.sink());
  }

  @Override
  public TopOperator decode(PortableReader source) {
    return read(new StoredRowsOperator(BatchBytes.readAll(sort.types(), source.source())));
  }

  @Override
  public void close() {
    created.forEach(TopOperator::close);
  }
}

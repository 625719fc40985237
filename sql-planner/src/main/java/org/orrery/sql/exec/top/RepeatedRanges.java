package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashAggregate;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * The few rows that a subquery reads for each row around it by keys and a range, such as a device's
 * readings in the hour before. Once the starts have cost as much, it reads the table once, and from
 * then on finds the rows by a hash table and a binary search. The conditions are tested as ever.
 * Used by one thread.
 */
public final class RepeatedRanges {

  private static final int STARTS_MIN = 16;

  /** So many rows are copied and tested in the time of a lookup, whatever they hold. */
  private static final int FEW_ROWS = 32;

  /** Storage gives more bytes sooner: it copies only the rows that pass, and are asked for. */
  private static final long BYTES_A_RUN_MAX = 64 << 10;

  /** Keys with fewer rows, on average, are added up anew for each row around. */
  private static final int TOTALLED_ROWS_MIN = 64;

  private static final int NO_COLUMN = -1;

  /** The filters and projections over the scan, as far as they are known. */
  private final PhysicalPlan plan;

  private final TableScan scan;
  private final Operators factory;
  private final Runnable onKept;
  private final OuterBounds bounds;

  /** The column of integers or times that the row around bounds best, or {@link #NO_COLUMN}. */
  private final int rangeColumn;

  private final List<Bound> edges;
  private long starts;

  /** The rows for all rows around. */
  private long allRows;

  /** How many of them are read and grouped in the time of a start. */
  private long rowsAStart;

  /** The start at which storage is next asked how many rows the scan's own bounds leave. */
  private long startOfCounting = STARTS_MIN;

  private boolean isHopeless;
  private @Nullable Ranges ranges;

  /** See {@link #totals}, which are read once. */
  private @Nullable KeptScan totals;

  private @Nullable HashAggregate totalled;

  /** Serves the scan below a chain of filters and projections. */
  RepeatedRanges(PhysicalPlan plan, TableScan scan, Operators factory, Runnable onKept) {
    this.plan = plan;
    this.scan = scan;
    this.factory = factory;
    this.onKept = onKept;
    this.bounds = OuterBounds.withList(scan);
    int best = NO_COLUMN;
    for (int column = 0; column < scan.columns().size(); column++) {
      if (TypeOrder.isOfLongs(scan.columnTypes().get(column))
          && bounds.edges(column).size() > bounds.edges(best).size()) {
        best = column;
      }
    }
    this.rangeColumn = best;
    this.edges = bounds.edges(best);
  }

  private boolean suits() {
    List<Integer> keys = bounds.keyColumns();
    return (!edges.isEmpty()
            || (!keys.isEmpty() && (readsMoreThanKeys() || !SearchCosts.needsNoSearch(scan))))
        && keys.stream().map(scan.columnTypes()::get).allMatch(ScanOrder::isKept)
        && !scan.withRowIds()
        && OuterBounds.servesAllRuns(scan);
  }

  /**
   * Whether the keys alone do not decide the rows. If they do, {@code RowsByKey} or an index has a
   * better way.
   */
  private boolean readsMoreThanKeys() {
    return bounds.hasList()
        || bounds.conditionsOnAround().size() > bounds.keyColumns().size()
        || Pipelines.links(plan).stream()
            .filter(link -> !(link instanceof TableScan))
            .anyMatch(link -> Exprs.any(Plans.expressions(link), OuterBounds::readsAround));
  }

  /** The scan's rows for the row around that is bound now; null when a plain run is better. */
  public @Nullable Operator start() {
    return isReady() && ranges != null ? ranges.open() : null;
  }

  /**
   * The rows for all rows around, if they were read and each has one key; else null.
   *
   * @param isAnyEnough whether the reader only asks if the scan has a row
   */
  @Nullable KeptScan kept(boolean isAnyEnough) {
    if (ranges == null || bounds.hasList()) {
      return null;
    }
    return isAnyEnough && bounds.areExact(edges)
        ? new KeptScan(ranges.sorted, true, 1)
        : new KeptScan(ranges.sorted, false, ranges.rowsMax);
  }

  /** The {@link RunningTotals} of an aggregate over the scan, once the rows were read; or null. */
  @SuppressWarnings("ReferenceEquality") // The node itself.
  @Nullable KeptScan totals(HashAggregate above) {
    if (totalled == null && ranges != null) {
      totalled = above;
      boolean suits =
          edges.size() == 1
              && bounds.areExact(edges)
              && ranges.groups.averageSize() >= TOTALLED_ROWS_MIN
              && RunningTotals.suits(above);
      totals = suits ? new RunningTotals(above, bounds, rangeColumn, factory).read() : null;
    }
    return totalled == above ? totals : null;
  }

  /** Counts a start, and tells whether {@link #start} would give rows. */
  public boolean isReady() {
    if (factory.context().isOutdated(scan) || !factory.context().mayReadMore(0)) {
      return false;
    }
    try {
      if (ranges == null && !isHopeless && ++starts >= STARTS_MIN) {
        readIfDue();
      }
      return ranges != null && !ranges.isOpen && ranges.find();
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // A plain run tells whether any row reaches the failing bound.
      isHopeless = true;
      return false;
    }
  }

  private void readIfDue() {
    isHopeless = starts == STARTS_MIN && !suits();
    if (!isHopeless && isDue()) {
      RowStore rows =
          bounds.read(TableScanOperator.splits(bounds.alone(), factory), Long.MAX_VALUE, factory);
      isHopeless = rows == null;
      ranges = rows == null ? null : new Ranges(rows);
      onKept.run();
    }
  }

  /** Whether the starts so far have cost as much as reading the rows for all does. */
  private boolean isDue() {
    if (starts == STARTS_MIN) {
      allRows = TableScanOperator.splits(bounds.alone(), factory).rows();
      rowsAStart =
          bounds.isLookup(edges) ? OuterBounds.ROWS_PER_LOOKUP : OuterBounds.rowsPerStart(allRows);
    }
    if (bounds.isDue(starts, allRows, rowsAStart, factory)) {
      return true;
    }
    if (starts < startOfCounting) {
      return false;
    }
    startOfCounting = 2 * starts;
    return bounds.hasFewRows(starts, factory);
  }

  /** The rows for all rows around. As an operator it gives those for the present one. */
  private final class Ranges implements Operator {
    private final KeyGroups groups;

    private final SortedGroups sorted;
    private final List<Evaluator> edgeValues = KeyGroups.compile(edges, factory);
    private final Operator chain = Pipelines.over(scan, factory, this);
    private final int[] numbers = new int[Batch.ROWS_MAX];

    /** A run with more rows is left to storage. */
    private final int rowsMax;

    /** So many {@link #numbers} are of present rows that have not been given yet. */
    private int count;

    private boolean isOpen;

    Ranges(RowStore rows) {
      this.sorted =
          new SortedGroups(
              rows,
              IntStream.range(0, rows.rowCount()).toArray(),
              rangeColumn,
              false,
              bounds,
              factory);
      this.groups = sorted.groups();
      long fitting = BYTES_A_RUN_MAX * rows.rowCount() / Math.max(1, rows.retainedBytes());
      this.rowsMax =
          bounds.isNarrowedBeyond(edges) ? FEW_ROWS : Math.clamp(fitting, FEW_ROWS, numbers.length);
    }

    Operator open() {
      isOpen = true;
      Invariant.check(chain.rewind(), "a filter can start over");
      return new Operator() {
        private long rejectedCount = count;
        private boolean isClosed;

        @Override
        public @Nullable Batch next() {
          Batch batch = isClosed ? null : chain.next();
          rejectedCount -= batch == null ? 0 : batch.size();
          return batch;
        }

        @Override
        public long rejectedCount() {
          return rejectedCount;
        }

        @Override
        public void close() {
          if (!isClosed) {
            isClosed = true;
            isOpen = false;
          }
        }
      };
    }

    /** Turns to the present rows; false when they are so many that storage reads them sooner. */
    private boolean find() {
      int[] found = groups.allCurrent();
      count = 0;
      for (int i = 0; found != null && i < found.length; i++) {
        int more = narrow(found[i]);
        if (more > rowsMax - count) {
          return false;
        }
        System.arraycopy(groups.order(), sorted.from(), numbers, count, more);
        count += more;
      }
      return found != null;
    }

    /** Turns to the present rows of a group; returns how many they are. */
    private int narrow(int group) {
      sorted.turnTo(group);
      for (int i = 0; i < edges.size() && sorted.from() < sorted.to(); i++) {
        if (!(ExpressionCompiler.evaluateOnce(edgeValues.get(i)) instanceof Long value)) {
          return 0;
        }
        sorted.narrow(i, value);
      }
      return sorted.to() - sorted.from();
    }

    @Override
    public @Nullable Batch next() {
      factory.context().checkCancelled();
      int given = count;
      count = 0;
      // The order of a scan, which sums of floats and lists show.
      Arrays.sort(numbers, 0, given);
      return given == 0 ? null : groups.batch(numbers, 0, given);
    }

    /** {@link #find} has said which rows come next. */
    @Override
    public boolean rewind() {
      return true;
    }

    @Override
    public void close() {}
  }
}

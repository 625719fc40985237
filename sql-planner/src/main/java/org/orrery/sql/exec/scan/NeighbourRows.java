package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.Split;

/**
 * The rows of a hypertable's series that lie next to a time, at least so many of each series that
 * has them. It reads ever longer stretches of time, each only for the series that still lack rows.
 * So a device that has stopped, or has just begun, costs no reading of the others.
 *
 * <p>First {@link #learn} names the series, then {@link #begin} says where to start. One thread.
 */
public final class NeighbourRows implements Operator {

  private static final int GROWTH = 8;

  /** The first stretch should have so many times the wanted rows, since series are not alike. */
  private static final int SPARE = 2;

  private final TableScan scan;
  private final List<Integer> keys;
  private final int timeColumn;
  private final Operators factory;
  private final ScanSplits splits;
  private final KeyTable series;
  private final QueryMemory.Share memory;
  private final int[] numbers = new int[Batch.ROWS_MAX];
  private final int[] selection = new int[Batch.ROWS_MAX];

  /** The times and the number of the rows that were learned from. */
  private long least = Long.MAX_VALUE;

  private long greatest = Long.MIN_VALUE;
  private long learnedCount;

  private boolean isBackward;
  private long[] lackingCounts = {};

  /** The span of each series' times in this stretch, if different times are counted; else empty. */
  private long[] earliest = {};

  private long[] latest = {};

  /** The series that this stretch is read for. */
  private final BitSet lacking = new BitSet();

  private long low;
  private long high;
  private long length;
  private boolean isLast;
  private @Nullable Operator stretch;

  /**
   * No series yet.
   *
   * @param keys the scan's columns that name a series
   */
  public NeighbourRows(TableScan scan, List<Integer> keys, int timeColumn, Operators factory) {
    this.scan = scan;
    this.keys = keys;
    this.timeColumn = timeColumn;
    this.factory = factory;
    this.splits = TableScanOperator.splits(scan, factory);
    this.series = new KeyTable(Each.mapped(keys, scan.columnTypes()::get));
    this.memory = factory.context().memory().share("A window");
  }

  /** How many rows the scan's chunks have, roughly. */
  public long tableRows() {
    return splits.roughRows();
  }

  /** How many rows the chunks have that lie within a range of time, roughly. */
  long rowsWithin(long first, long last) {
    return splits.all().stream()
        .filter(each -> each.chunk().rangeStart() >= first && each.chunk().rangeEnd() - 1 <= last)
        .mapToLong(Split::rowsEstimate)
        .sum();
  }

  /** Takes the series of some rows of the scan, and closes these; false if they are too many. */
  public boolean learn(Operator rows, long rowsMax) {
    var read = new BitSet();
    keys.forEach(read::set);
    read.set(timeColumn);
    try (rows) {
      var keyed = new DeferredInput(rows, () -> read);
      for (Batch batch = keyed.next(); batch != null; batch = keyed.next()) {
        series.assign(batch.columns(keys), batch.selection(), batch.size(), numbers);
        long[] times = ((LongVector) batch.column(timeColumn)).values();
        for (int i = 0; i < batch.size(); i++) {
          least = Math.min(least, times[batch.position(i)]);
          greatest = Math.max(greatest, times[batch.position(i)]);
        }
        learnedCount += batch.size();
        memory.set(series.retainedBytes() + (long) Long.BYTES * series.count());
        if (learnedCount > rowsMax || memory.isTight()) {
          return false;
        }
      }
    }
    return true;
  }

  /** Has the learned series count their different times, and not their rows. */
  public void countTimes() {
    earliest = new long[series.count()];
    latest = new long[series.count()];
    memory.set(series.retainedBytes() + 3L * Long.BYTES * series.count());
  }

  /** Starts at the first or last time that was learned, with the rows of that time. */
  public void beginAtEnd(boolean isLastWanted, long rowCount) {
    begin(isLastWanted ? greatest : least, isLastWanted, rowCount, timeOfChunkRow());
  }

  /** Starts beside a range of time whose rows were learned. */
  void beginAt(long first, boolean goesBack, long rowCount) {
    double timeOfRow = ((double) greatest - least) / Math.max(1, learnedCount);
    begin(first, goesBack, rowCount, timeOfRow > 0 ? timeOfRow : timeOfChunkRow());
  }

  private double timeOfChunkRow() {
    long rowsMax = splits.all().stream().mapToLong(Split::rowsEstimate).max().orElse(0);
    return Objects.requireNonNull(scan.table().partitioning()).chunkInterval()
        / Math.max(1.0, (double) rowsMax);
  }

  private void begin(long first, boolean goesBack, long rowCount, double timeOfRow) {
    isBackward = goesBack;
    lackingCounts = new long[series.count()];
    Arrays.fill(lackingCounts, rowCount);
    lacking.set(0, series.count());
    length = (long) Math.max(1, SPARE * timeOfRow * series.count() * rowCount);
    stretch = lacking.isEmpty() ? null : startStretch(first);
  }

  private Operator startStretch(long first) {
    low = isBackward ? Margins.moved(first, -length) : first;
    high = isBackward ? first : Margins.moved(first, length);
    isLast =
        Each.all(
            splits.all(),
            each ->
                isBackward ? each.chunk().rangeStart() >= low : each.chunk().rangeEnd() <= high);
    Arrays.fill(earliest, Long.MAX_VALUE);
    Arrays.fill(latest, Long.MIN_VALUE);
    var filters = new ArrayList<KeyFilter>();
    filters.add(KeyFilter.within(timeColumn, typeOf(timeColumn), KeySpans.of(low, high)));
    if (lacking.cardinality() <= KeyFilter.LISTED_MAX) {
      addLackingKeys(filters);
    }
    ScanSplits narrowed = TableScanOperator.splits(scan, factory, KeyFilter.ranges(filters, scan));
    return new TableScanOperator(scan, factory, narrowed, filters);
  }

  private void addLackingKeys(List<KeyFilter> filters) {
    RowStore known = series.keys();
    for (int key = 0; key < keys.size(); key++) {
      var values = new ArrayList<Object>();
      boolean isListed = KeyFilter.canList(typeOf(keys.get(key)));
      for (int at = lacking.nextSetBit(0); isListed && at >= 0; at = lacking.nextSetBit(at + 1)) {
        Object value = known.columnOf(at, key).get(RowStore.positionOf(at));
        isListed = value != null && values.add(value);
      }
      if (isListed) {
        filters.add(KeyFilter.ofValues(keys.get(key), typeOf(keys.get(key)), values));
      }
    }
  }

  private SqlType typeOf(int column) {
    return scan.columnTypes().get(column);
  }

  @Override
  public @Nullable Batch next() {
    while (stretch != null) {
      Batch batch = stretch.next();
      if (batch == null) {
        stretch.close();
        stretch = nextStretch();
        continue;
      }
      Batch wanted = wanted(batch);
      if (wanted.size() > 0) {
        return wanted;
      }
    }
    return null;
  }

  private @Nullable Operator nextStretch() {
    for (int at = lacking.nextSetBit(0); at >= 0; at = lacking.nextSetBit(at + 1)) {
      lacking.set(at, lackingCounts[at] > 0);
    }
    length = (long) ((double) length * GROWTH);
    return isLast || lacking.isEmpty() ? null : startStretch(isBackward ? low - 1 : high + 1);
  }

  /** A scan takes filters as hints only. */
  private Batch wanted(Batch batch) {
    series.find(batch.columns(keys), batch.selection(), batch.size(), numbers);
    long[] times = ((LongVector) batch.column(timeColumn)).values();
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (numbers[i] >= 0 && lacking.get(numbers[i]) && times[row] >= low && times[row] <= high) {
        lackingCounts[numbers[i]] -= latest.length == 0 || isNew(numbers[i], times[row]) ? 1 : 0;
        selection[count++] = row;
      }
    }
    return batch.at(selection, count);
  }

  /** A time within the span so far may be new too. To miss it only costs another stretch. */
  private boolean isNew(int number, long time) {
    boolean isNew = time < earliest[number] || time > latest[number];
    earliest[number] = Math.min(earliest[number], time);
    latest[number] = Math.max(latest[number], time);
    return isNew;
  }

  @Override
  public void close() {
    if (stretch != null) {
      stretch.close();
      stretch = null;
    }
    memory.close();
  }
}

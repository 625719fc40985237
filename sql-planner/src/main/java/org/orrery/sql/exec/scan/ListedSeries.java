package org.orrery.sql.exec.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.FirstOf;

/**
 * The series that a scan for the newest or oldest rows lists, as by {@code device IN (1, 2)}. Once
 * the scan has given a row of each, the chunks behind these rows are not needed. Any thread.
 */
final class ListedSeries {

  /** Fewer chunks are visited as soon as the series are listed. */
  private static final int CHUNKS_MIN = 4;

  /** The scan's columns of the keys. */
  private final List<Integer> keyColumns;

  private final int timeColumn;
  private final boolean isNewestFirst;

  /** Better times are not wanted. */
  private final long edge;

  /** For each key its values. */
  private final List<List<Object>> lists;

  private final List<SqlType> types;

  /** All combinations of the values; made when the first rows come. */
  @GuardedBy("this")
  private @Nullable KeyTable series;

  @GuardedBy("this")
  private final BitSet met = new BitSet();

  @GuardedBy("this")
  private int[] numbers = new int[0];

  /** The worst of the times at which the series were met. */
  @GuardedBy("this")
  private long worst;

  private volatile boolean areAllMet;

  private ListedSeries(
      PhysicalPlan.TableScan scan, FirstOf first, List<List<Object>> lists, @Nullable Object edge) {
    this.keyColumns = Each.mapped(first.keys(), scan.columns()::indexOf);
    this.timeColumn = scan.columns().indexOf(first.column());
    this.isNewestFirst = first.isDescending();
    this.worst = isNewestFirst ? Long.MAX_VALUE : Long.MIN_VALUE;
    this.edge = edge instanceof Long time ? time : worst;
    this.lists = lists;
    this.types = Each.mapped(keyColumns, scan.columnTypes()::get);
  }

  /** Null unless the request lists the values of all its keys, and they fit into a batch. */
  static @Nullable ListedSeries of(
      PhysicalPlan.TableScan scan, ScanRequest request, int chunkCount) {
    FirstOf first = request.firstOf();
    if (first == null
        || chunkCount < CHUNKS_MIN
        || first.end() == FirstOf.End.BOTH
        || first.keys().isEmpty()
        || first.valueCount() < first.keys().size()
        || !scan.table().isTime(first.column())
        || !scan.columns().contains(first.column())) {
      return null;
    }
    var lists = new ArrayList<List<Object>>();
    for (int key : first.keys()) {
      int column = scan.columns().indexOf(key);
      List<Object> values = valuesOf(rangeOf(request, key));
      if (column < 0 || values.isEmpty() || !hasOneForm(scan.columnTypes().get(column))) {
        return null;
      }
      lists.add(values);
    }
    ColumnRange times = rangeOf(request, first.column());
    return times.anyOf() != null || combinationCount(lists) > Batch.ROWS_MAX
        ? null
        : new ListedSeries(scan, first, lists, first.isDescending() ? times.high() : times.low());
  }

  private static ColumnRange rangeOf(ScanRequest request, int position) {
    for (ColumnRange range : request.ranges()) {
      if (range.column() == position) {
        return range;
      }
    }
    return new ColumnRange(position, null, null);
  }

  /** The values that a range lists; none if it lists none. */
  private static List<Object> valuesOf(ColumnRange range) {
    Object low = range.low();
    if (range.anyOf() != null) {
      return range.anyOf();
    }
    return low != null && Objects.deepEquals(low, range.high()) ? List.of(low) : List.of();
  }

  /** Storage tells 1.0 from 1.00, and a hash table does not. */
  private static boolean hasOneForm(SqlType type) {
    return ScanOrder.isRanged(type)
        && (type.kind() == PhysicalKind.LONG || type.kind() == PhysicalKind.BYTES);
  }

  private static double combinationCount(List<List<Object>> lists) {
    double count = 1;
    for (List<Object> values : lists) {
      count *= values.size();
    }
    return count;
  }

  private KeyTable combinations() {
    int count = (int) combinationCount(lists);
    var columns = new Vector[lists.size()];
    for (int i = 0, run = 1; i < columns.length; run *= lists.get(i++).size()) {
      columns[i] = Vector.allocate(types.get(i).kind(), count);
      for (int row = 0; row < count; row++) {
        columns[i].set(row, lists.get(i).get(row / run % lists.get(i).size()));
      }
    }
    var all = new KeyTable(types);
    all.assign(columns, null, count, new int[count]);
    return all;
  }

  /**
   * Notes rows that the scan gives.
   *
   * @param load decodes a column of the rows
   */
  void meet(Batch rows, IntConsumer load) {
    if (!areAllMet) {
      keyColumns.forEach(load::accept);
      load.accept(timeColumn);
      meet(rows, rows.columns(keyColumns), (LongVector) rows.column(timeColumn));
    }
  }

  private synchronized void meet(Batch rows, Vector[] keys, LongVector times) {
    series = series == null ? combinations() : series;
    numbers = numbers.length < rows.size() ? new int[rows.size()] : numbers;
    series.find(keys, rows.selection(), rows.size(), numbers);
    for (int i = 0; i < rows.size(); i++) {
      if (numbers[i] >= 0 && !met.get(numbers[i])) {
        long time = times.getLong(rows.position(i));
        if (isNewestFirst ? time <= edge : time >= edge) {
          met.set(numbers[i]);
          worst = isNewestFirst ? Math.min(worst, time) : Math.max(worst, time);
        }
      }
    }
    areAllMet = met.cardinality() == series.count();
  }

  /** Whether each series has given a better row than any of a chunk. */
  synchronized boolean excludes(ChunkInfo chunk) {
    return areAllMet && TopBound.isBehind(chunk, worst, isNewestFirst);
  }
}

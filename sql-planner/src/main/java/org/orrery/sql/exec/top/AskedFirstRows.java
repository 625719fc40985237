package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans.Found;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.PassingRows;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.storage.api.ScanRequest;

/**
 * The first row of each key that the reader asks for. In the order of a hypertable's time, chunks
 * are read only until every key that was asked for has a row. The last few keys, which may have
 * none at all, get a scan of their own. In a plain table, or among too many series, an index finds
 * the rows of each batch of keys. Used by one thread.
 */
public final class AskedFirstRows {

  /** Missing keys are few when so many times as many keys have been met. */
  private static final int KNOWN_A_MISSING_KEY = 8;

  /** Without an index each scan for few keys reads the table, which one scan does for all. */
  private static final int NARROW_SCANS_MAX = 4;

  private static final int INDEXED_SCANS_MAX = 16;

  /** So many first keys get scans of their own, since the table may have far more. */
  static final int LISTED_KEYS_MAX = 256;

  /** So many rows are looked up and compared in less time than a key's own run takes. */
  private static final int LOOKED_UP_ROWS_A_KEY = 32;

  private static final Set<Comparison> UPPER_BOUNDS =
      Set.of(Comparison.LESS, Comparison.LESS_OR_EQUAL);

  private final PhysicalPlan.TableScan scan;

  /** The first rows of all keys; null where each batch of keys is looked up. */
  private final @Nullable ScanSplits splits;

  private final Operators factory;
  private final QueryMemory.Share memory;
  private final boolean isByTime;

  /** The scan's column of the first key. */
  private final int keyColumn;

  /** The scan's column for each kept one: the wanted columns, the keys, then the sort columns. */
  private final List<Integer> sources = new ArrayList<>();

  /** The kept columns that are all NULL, in their places. */
  private final Vector[] nulls;

  private @Nullable FirstRowByKey first;
  private boolean hasNewRows;
  private int narrowScansLeft;
  private long keysAsked;
  private long rowsLeft;

  /** The rows that look-ups have looked at. For many scattered keys, storage gives all blocks. */
  private long rowsSearched;

  /** Whether the whole table has been read in the place of further look-ups. */
  private boolean hasAll;

  /**
   * The columns that a caller wants of each row.
   *
   * @param columns the scan's columns; negative for NULLs
   */
  public record Wanted(int[] columns, List<SqlType> types) {}

  /**
   * No row is read yet.
   *
   * @param keys columns of the scan
   * @param order by columns of the scan
   * @param rowsMax it gives up after so many rows, and some more for each key that is looked up
   */
  AskedFirstRows(
      PhysicalPlan.TableScan scan,
      @Nullable ScanSplits splits,
      List<Integer> keys,
      List<SortKey> order,
      Wanted wanted,
      long rowsMax,
      Operators factory) {
    this.rowsLeft = rowsMax;
    this.scan = scan;
    this.splits = splits;
    this.factory = factory;
    this.memory = factory.context().shareOfExecution("A sort");
    TopBound bound = Pipelines.topBound(scan, order.getFirst());
    this.isByTime = bound != null && bound.isTimeColumn();
    this.keyColumn = keys.getFirst();
    int scansMax =
        SearchCosts.leadsOrder(scan.table(), scan.columns().get(keyColumn))
            ? INDEXED_SCANS_MAX
            : NARROW_SCANS_MAX;
    this.narrowScansLeft =
        isByTime && KeyFilter.canList(scan.columnTypes().get(keyColumn)) ? scansMax : 0;
    List<SqlType> types = new ArrayList<>(wanted.types());
    for (int column : wanted.columns()) {
      sources.add(column);
    }
    List<Integer> keptKeys = keys.stream().map(key -> keep(key, types)).toList();
    List<SortKey> keptOrder = new ArrayList<>();
    for (SortKey key : order) {
      int column = keep(key.column(), types);
      keptOrder.add(new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    this.first = new FirstRowByKey(keptKeys, keptOrder, types);
    this.nulls = new Vector[types.size()];
    for (int i = 0; i < nulls.length; i++) {
      if (sources.get(i) < 0) {
        nulls[i] = Vector.allocate(types.get(i).kind(), Batch.ROWS_MAX);
        nulls[i].setAllNull(Batch.ROWS_MAX);
      }
    }
  }

  /**
   * Whether an index of a plain table may find few enough rows for each key.
   *
   * @param key a column of the scan
   */
  static boolean mayLookUp(PhysicalPlan.TableScan scan, int key, ExecutionContext context) {
    int column = scan.columns().get(key);
    if (!FewRows.isIndexed(scan, column)) {
      return false;
    }
    // No sample tells what a bound leaves. One from above alone mostly leaves much of the past.
    if (Each.any(scan.bounds(), bound -> !UPPER_BOUNDS.contains(bound.comparison()))) {
      return true;
    }
    SqlType type = scan.columnTypes().get(key);
    double keys = ColumnSamples.of(context).valueCount(scan.table(), column, type);
    double rows = context.rowsOf(scan);
    return keys == 0 || rows <= keys * LOOKED_UP_ROWS_A_KEY * SearchCosts.REJECTED_A_KEPT_ROW;
  }

  /** The place of a column of the scan among the kept ones, to which it is added if necessary. */
  private int keep(int column, List<SqlType> types) {
    if (!sources.contains(column)) {
      sources.add(column);
      types.add(scan.columnTypes().get(column));
    }
    return sources.indexOf(column);
  }

  /** Lets it read so many more rows before it gives up. */
  void allow(long rows) {
    rowsLeft = Math.min(rowsLeft, Long.MAX_VALUE - rows) + rows;
  }

  boolean isByTime() {
    return isByTime;
  }

  boolean hasGivenUp() {
    return first == null;
  }

  /** The first rows of the keys in some columns of a batch; null when they are too many. */
  public @Nullable Found find(Batch asking, List<Integer> keyColumns) {
    FirstRowByKey known = first;
    if (known == null) {
      return null;
    }
    Vector[] keys = asking.columns(keyColumns);
    var missing = new Missing(known, keys, asking);
    if (!read(known, missing)) {
      first = null;
      memory.close();
      return null;
    }
    var numbers = new int[asking.size()];
    known.find(keys, asking.selection(), asking.size(), numbers);
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = hasNull(keys, asking.position(i)) ? -1 : numbers[i];
    }
    return new Found(known.store(), numbers);
  }

  /** Reads until each key that has rows has its first one; false when it gives up. */
  private boolean read(FirstRowByKey target, Missing missing) {
    if (splits == null) {
      return hasAll || missing.isEmpty() || lookUp(target, missing);
    }
    keysAsked += missing.count;
    if (narrowScansLeft > 0 && keysAsked <= LISTED_KEYS_MAX) {
      return readFew(target, missing);
    }
    splits.pauseWhen(() -> isByTime && (missing.isEmpty() || missing.areFew()));
    return read(target, splits, null) && (!splits.isPaused() || readFew(target, missing));
  }

  /** Looks the missing keys up, until that has cost as much as reading the rows of all keys. */
  private boolean lookUp(FirstRowByKey target, Missing missing) {
    ExecutionContext context = factory.context();
    if (rowsSearched > Plans.SEARCHES_A_TABLE * context.rowsOf(scan)) {
      hasAll = true;
      rowsLeft = Long.MAX_VALUE;
      return read(target, TableScanOperator.splits(scan, factory), null);
    }
    rowsLeft +=
        (long) missing.count * (isByTime ? OuterBounds.ROWS_PER_LOOKUP : LOOKED_UP_ROWS_A_KEY);
    narrowScansLeft = isByTime ? NARROW_SCANS_MAX : 0;
    long before = context.scannedRows();
    boolean isRead = readFew(target, missing);
    rowsSearched += context.scannedRows() - before;
    return isRead;
  }

  /** Reads the rows of the missing keys alone, from the best chunk on; anew once most are found. */
  private boolean readFew(FirstRowByKey target, Missing missing) {
    if (missing.isEmpty()) {
      return true;
    }
    narrowScansLeft--;
    var filter = KeyFilter.ofValues(keyColumn, scan.columnTypes().get(keyColumn), missing.values());
    ScanSplits few =
        TableScanOperator.splits(scan, factory, KeyFilter.ranges(List.of(filter), scan));
    ScanRequest request = few.request();
    if (request == null || request.firstOf() == null) {
      return read(target, few, filter);
    }
    int fewer = narrowScansLeft > 0 ? missing.count / KNOWN_A_MISSING_KEY : 0;
    few.pauseWhen(() -> missing.isEmpty() || missing.count <= fewer);
    return read(target, few, filter) && (!few.isPaused() || readFew(target, missing));
  }

  /**
   * Reads until some splits pause or end; false when memory is tight or the rows are too many.
   *
   * @param only storage may give some rows of other keys too, which need not be their first ones
   */
  private boolean read(FirstRowByKey target, ScanSplits from, @Nullable KeyFilter only) {
    PassingRows passing = only == null ? null : new PassingRows(List.of(only));
    try (var input = new TableScanOperator(scan, factory, from)) {
      for (Batch read = input.next(); read != null; read = input.next()) {
        Batch batch = passing == null ? read : passing.of(read);
        Vector[] columns = nulls.clone();
        for (int i = 0; i < columns.length; i++) {
          columns[i] = sources.get(i) < 0 ? columns[i] : batch.column(sources.get(i));
        }
        var kept = new Batch(columns, batch.rowCount());
        kept.select(batch.selection(), batch.size());
        target.add(kept);
        hasNewRows = true;
        memory.set(target.retainedBytes());
        rowsLeft -= batch.size();
        long rejectedCost = input.rejectedCount() / SearchCosts.REJECTED_A_KEPT_ROW;
        if (memory.isTight() || rowsLeft < rejectedCost) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean hasNull(Vector[] keys, int row) {
    for (Vector key : keys) {
      if (key.isNull(row)) {
        return true;
      }
    }
    return false;
  }

  /** The rows of a batch whose keys have no row yet. No row equals a key with a NULL. */
  private final class Missing {
    private final FirstRowByKey known;
    private final Vector[] keys;
    private final int[] positions;
    private final int[] found;
    private int count;

    Missing(FirstRowByKey known, Vector[] keys, Batch asking) {
      this.known = known;
      this.keys = keys;
      this.positions = new int[asking.size()];
      this.found = new int[asking.size()];
      for (int i = 0; i < positions.length; i++) {
        if (!hasNull(keys, asking.position(i))) {
          positions[count++] = asking.position(i);
        }
      }
      hasNewRows = true;
    }

    boolean isEmpty() {
      if (hasNewRows && count > 0) {
        hasNewRows = false;
        known.find(keys, positions, count, found);
        int asked = count;
        count = 0;
        for (int i = 0; i < asked; i++) {
          if (found[i] < 0) {
            positions[count++] = positions[i];
          }
        }
      }
      return count == 0;
    }

    boolean areFew() {
      return narrowScansLeft > 0 && count <= known.keyCount() / KNOWN_A_MISSING_KEY;
    }

    /** Their values of the first key. */
    List<Object> values() {
      return Arrays.stream(positions, 0, count)
          .mapToObj(row -> Objects.requireNonNull(keys[0].get(row)))
          .toList();
    }
  }
}

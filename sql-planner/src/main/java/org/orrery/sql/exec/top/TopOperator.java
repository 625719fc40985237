package org.orrery.sql.exec.top;

import java.util.BitSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.spool.SpillScanOperator;

/**
 * The first {@code n} rows of a sort, in order. Keeps at most about twice that many: rows that
 * cannot be among them are dropped on sight once {@code n} are known, the rest is cut down whenever
 * the buffer has doubled. When even {@code n} rows are too much for memory, they and all further
 * ones go to a file, which is sorted as a whole.
 */
public final class TopOperator implements Operator {

  private static final int BUFFER_ROWS_MIN = 2 * Batch.ROWS_MAX;

  /**
   * After so many batches a smaller buffer is cut too, so that fewer blocks have a row to decode.
   */
  private static final int BATCHES_A_CUT = 8;

  private final Operator input;
  private final DeferredInput keyed;
  private final PhysicalPlan.Sort sort;
  private final int rowsWanted;
  private final @Nullable TopBound bound;
  private final ExecutionContext context;
  private final RowOrder order;
  private final QueryMemory.Share memory;
  private final int[] selection = new int[Batch.ROWS_MAX];
  private RowStore buffer;
  private boolean isCut;
  private boolean isRead;
  private @Nullable SortedRows sorted;
  private @Nullable SpillFile file;
  private @Nullable SortOperator sortedFile;
  private int givenCount;
  private int batchesSinceCut;

  /**
   * A top-N.
   *
   * @param bound what the scan below skips by; null when the input is something else
   */
  public TopOperator(
      Operator input,
      PhysicalPlan.Sort sort,
      int rowsWanted,
      ExecutionContext context,
      @Nullable TopBound bound) {
    this.bound = bound;
    this.input = input;
    this.keyed = new DeferredInput(input, () -> keyColumns(sort));
    this.sort = sort;
    this.rowsWanted = rowsWanted;
    this.context = context;
    this.memory = context.memory().share("A sort");
    this.order = new RowOrder(sort.keys(), sort.types());
    this.buffer = new RowStore(sort.types());
  }

  private static BitSet keyColumns(PhysicalPlan.Sort sort) {
    var columns = new BitSet();
    sort.keys().forEach(key -> columns.set(key.column()));
    return columns;
  }

  @Override
  public @Nullable Batch next() {
    if (rowsWanted == 0) {
      return null;
    }
    if (sorted == null) {
      read();
      if (file != null) {
        return nextOf(file);
      }
      sorted = SortedRows.sort(buffer, order, context);
    }
    return sorted.next();
  }

  private @Nullable Batch nextOf(SpillFile rows) {
    if (sortedFile == null) {
      rows.finish();
      sortedFile = new SortOperator(new SpillScanOperator(rows), sort, context);
    }
    Batch batch = givenCount < rowsWanted ? sortedFile.next() : null;
    if (batch == null) {
      return null;
    }
    int count = Math.min(batch.size(), rowsWanted - givenCount);
    givenCount += count;
    return new Batch(batch.columns(), count);
  }

  /** Whether the rows that it has read were too much for memory. */
  public boolean isFiled() {
    return file != null;
  }

  /** How many rows it has in memory. */
  public long heldCount() {
    return buffer.rowCount();
  }

  /** The wanted rows in no order, in memory. */
  public RowStore rows() {
    read();
    if (file != null) {
      for (Batch batch = next(); batch != null; batch = next()) {
        buffer.append(batch);
        memory.set(buffer.retainedBytes());
      }
    }
    return buffer;
  }

  /** Hands the rows that may be wanted over to another top-N of the same sort. */
  public void moveTo(TopOperator other) {
    read();
    if (file != null) {
      file.finish();
    }
    memory.set(0);
    Supplier<@Nullable Batch> rows = file == null ? buffer.reader()::next : file.reader()::next;
    for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
      other.add(batch);
    }
    buffer = new RowStore(sort.types());
    close();
  }

  /** Reads the input, unless that is done. */
  public void read() {
    if (!isRead) {
      isRead = true;
      try (input) {
        input.readFirst(sort.keys(), rowsWanted);
        for (Batch batch = keyed.next(); batch != null; batch = keyed.next()) {
          add(batch);
        }
      }
    }
    cut();
  }

  private void add(Batch batch) {
    context.checkCancelled();
    if (file != null) {
      int count = selectCandidates(batch);
      if (count > 0) {
        file.append(keyed.complete(batch.at(selection, count), null));
      }
      return;
    }
    keep(batch);
    if (memory.isNearlyFull(buffer.retainedBytes())) {
      cut();
      // Else each batch would be followed by a cut.
      if (memory.isNearlyFull(buffer.retainedBytes() + buffer.retainedBytes() / 4)) {
        spill();
      }
    }
    memory.set(buffer.retainedBytes());
    // Each cut lets the scan skip more.
    boolean isDue = bound != null && buffer.rowCount() > rowsWanted + (isCut ? rowsWanted / 2 : 0);
    int rowsMin = ++batchesSinceCut < BATCHES_A_CUT ? BUFFER_ROWS_MIN : 0;
    if (isDue || buffer.rowCount() >= Math.max(rowsMin, 2L * rowsWanted)) {
      batchesSinceCut = 0;
      cut();
    }
  }

  private void spill() {
    file = context.memory().files().create(sort.types());
    RowStore.Reader rows = buffer.reader();
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      file.append(batch);
    }
    buffer = new RowStore(sort.types());
  }

  /** Appends the rows that may be wanted; after a cut the buffer's row n-1 is the worst wanted. */
  private void keep(Batch batch) {
    int candidates = selectCandidates(batch);
    if (!isCut) {
      if (candidates > 0) {
        buffer.append(
            keyed.complete(
                candidates == batch.size() ? batch : batch.at(selection, candidates), null));
      }
      return;
    }
    Vector[] columns = batch.columns();
    Vector[] worstPage = buffer.pageOf(rowsWanted - 1);
    int worstRow = RowStore.positionOf(rowsWanted - 1);
    SortKey first = sort.keys().getFirst();
    if (worstPage[first.column()] instanceof DoubleVector worst && !worst.isNull(worstRow)) {
      candidates =
          dropWorse(
              (DoubleVector) columns[first.column()],
              worst.getDouble(worstRow),
              first.isDescending(),
              candidates);
    }
    int kept = 0;
    for (int i = 0; i < candidates; i++) {
      int row = selection[i];
      if (order.compare(columns, row, worstPage, worstRow) < 0) {
        selection[kept++] = row;
      }
    }
    if (kept > 0) {
      buffer.append(keyed.complete(batch.at(selection, kept), null));
    }
  }

  /** Takes the rows out of the selection whose first key is plainly worse; returns the rest. */
  private int dropWorse(DoubleVector keys, double worst, boolean isDescending, int count) {
    double[] values = keys.values();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = selection[i];
      if (!(isDescending ? values[row] < worst : values[row] > worst) || keys.isNull(row)) {
        selection[kept++] = row;
      }
    }
    return kept;
  }

  /** Selects the rows but for those whose first key is a number behind that of n other rows. */
  private int selectCandidates(Batch batch) {
    SortKey key = sort.keys().getFirst();
    // Where there is a bound, the first key has the order of its longs.
    if (batch.column(key.column()) instanceof LongVector keys
        && (bound != null || !TypeOrder.isUnsigned(buffer.types().get(key.column())))) {
      long none = key.isDescending() ? Long.MIN_VALUE : Long.MAX_VALUE;
      long ofBatch = worstOfLastRows(batch, keys, key.isDescending(), none);
      if (bound != null && ofBatch != none) {
        bound.set(ofBatch);
      }
      long known = knownWorst(key, none);
      long worst = key.isDescending() ? Math.max(known, ofBatch) : Math.min(known, ofBatch);
      return selectFrom(worst, batch, keys, key);
    }
    for (int i = 0; i < batch.size(); i++) {
      selection[i] = batch.position(i);
    }
    return batch.size();
  }

  /** The first key of the bound or of the worst wanted row; {@code none} if that is not known. */
  private long knownWorst(SortKey key, long none) {
    if (bound != null) {
      return bound.isKnown() ? bound.worst() : none;
    }
    int last = rowsWanted - 1;
    return isCut
            && file == null
            && buffer.columnOf(last, key.column()).get(RowStore.positionOf(last))
                instanceof Long worst
        ? worst
        : none;
  }

  /**
   * Any {@code n} rows are a bound. A batch's last ones are the best where rows come in the reverse
   * of the order, as they do when the newest are wanted.
   */
  private long worstOfLastRows(Batch batch, LongVector keys, boolean isDescending, long none) {
    if (rowsWanted == 0 || batch.size() < rowsWanted) {
      return none;
    }
    long worst = isDescending ? Long.MAX_VALUE : Long.MIN_VALUE;
    for (int i = batch.size() - rowsWanted; i < batch.size(); i++) {
      int row = batch.position(i);
      if (keys.isNull(row)) {
        return none;
      }
      long key = keys.getLong(row);
      worst = isDescending ? Math.min(worst, key) : Math.max(worst, key);
    }
    return worst;
  }

  private int selectFrom(long worst, Batch batch, LongVector keys, SortKey key) {
    int size = batch.size();
    long low = key.isDescending() ? worst : Long.MIN_VALUE;
    long high = key.isDescending() ? Long.MAX_VALUE : worst;
    int count = 0;
    for (int i = 0; i < size; i++) {
      int row = batch.position(i);
      if (keys.isNull(row) || (keys.getLong(row) >= low && keys.getLong(row) <= high)) {
        selection[count++] = row;
      }
    }
    return count;
  }

  private void cut() {
    if (buffer.rowCount() <= rowsWanted) {
      return;
    }
    var best = SortedRows.sort(buffer, order, context);
    var kept = new RowStore(sort.types());
    while (kept.rowCount() < rowsWanted) {
      Batch batch = best.next();
      if (batch == null) {
        break;
      }
      int rows = Math.min(batch.size(), rowsWanted - kept.rowCount());
      kept.append(new Batch(batch.columns(), rows));
    }
    buffer = kept;
    isCut = true;
    tellBound();
  }

  private void tellBound() {
    int worst = rowsWanted - 1;
    if (bound != null) {
      Object key =
          buffer.columnOf(worst, sort.keys().getFirst().column()).get(RowStore.positionOf(worst));
      if (key != null) {
        bound.set(TopBound.rank(key));
      }
    }
  }

  @Override
  public void close() {
    input.close();
    memory.close();
    if (sortedFile != null) {
      sortedFile.close();
    }
    if (file != null) {
      file.close();
    }
  }
}

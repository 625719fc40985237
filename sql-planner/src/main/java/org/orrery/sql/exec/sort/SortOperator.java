package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PackedViews;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.LongRowSlices;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;

/** Sorts all input rows in memory. Stable, so rows equal in the keys keep their order. */
public final class SortOperator implements Operator {

  /** Most rows that {@code TopOperator} is used for. */
  public static final long TOP_ROWS_MAX = 100_000;

  /** A merge holds a batch of each run. */
  private static final int RUNS_MAX = 64;

  /** Bytes of such a batch, roughly, so that many merges at a time fit a small heap. */
  private static final int RUN_BATCH_BYTES = 8 << 10;

  private static final int RUN_BATCH_ROWS_MIN = 16;

  /** Bytes of a batch of merged rows, at most about. */
  private static final int MERGED_BATCH_BYTES = 8 << 20;

  /** What a merge holds of a run for each byte of a batch: the batch as it is read, and decoded. */
  private static final int RUN_BATCH_COPIES = 3;

  /** Null once it is read; any thread may then close the sort. */
  private @Nullable Operator input;

  private final PhysicalPlan.Sort sort;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final RowOrder order;
  private final List<SpillFile> runs = new ArrayList<>();
  private final LongRowSlices slices = new LongRowSlices();
  private @Nullable SortedRows sorted;
  private @Nullable CopiedAhead copies;
  private @Nullable MergedRuns merged;

  /** The average bytes of a row, in the run that has the longest. */
  private long rowBytes = 1;

  public SortOperator(Operator input, PhysicalPlan.Sort sort, ExecutionContext context) {
    this.input = input;
    this.sort = sort;
    this.context = context;
    this.memory = context.memory().share("A sort");
    this.order = new RowOrder(sort.keys(), sort.types());
  }

  @Override
  public @Nullable Batch next() {
    if (input != null) {
      readAll();
    }
    Batch slice = slices.next();
    if (slice != null) {
      return slice;
    }
    return slices.first(
        merged != null ? merged.next(mergedRows()) : copies == null ? null : copies.next());
  }

  /** Sorts all rows, before the first is asked for; null when they did not fit into memory. */
  public @Nullable SortedRows inMemory() {
    readAll();
    return sorted;
  }

  private void readAll() {
    var rows = new RowStore(sort.types());
    long unread = 0;
    Operator all = Objects.requireNonNull(input);
    for (Batch batch = all.next(); batch != null; batch = all.next()) {
      context.checkCancelled();
      rows.append(batch);
      unread += unreadBytes(batch);
      memory.set(rows.retainedBytes() - unread + (long) SortedRows.SCRATCH_BYTES * rows.rowCount());
      if (memory.isTight()) {
        spill(rows);
        rows = new RowStore(sort.types());
        unread = 0;
      }
    }
    all.close();
    input = null;
    if (runs.isEmpty()) {
      sorted = SortedRows.sort(rows, order, context);
      copies = new CopiedAhead(sorted, context);
      memory.set(rows.retainedBytes() - unread + (long) Integer.BYTES * rows.rowCount());
      return;
    }
    spill(rows);
    merged = new MergedRuns(runs, order);
  }

  /** The bytes of a batch's strings that stay in their files while the rows are sorted. */
  private long unreadBytes(Batch batch) {
    long bytes = 0;
    for (int column = 0; column < batch.columns().length; column++) {
      long own = PackedViews.unreadBytes(batch, column);
      bytes += own > 0 && !isKey(column) ? own : 0;
    }
    return bytes;
  }

  private boolean isKey(int column) {
    return sort.keys().stream().anyMatch(key -> key.column() == column);
  }

  /** Writes rows as a run; afterwards holds what the merge of all runs will. */
  private void spill(RowStore rows) {
    rowBytes = Math.max(rowBytes, rows.retainedBytes() / Math.max(1, rows.rowCount()));
    int batchRows = Math.clamp(RUN_BATCH_BYTES / rowBytes, RUN_BATCH_ROWS_MIN, Batch.ROWS_MAX);
    SortedRows run = SortedRows.sort(rows, order, context);
    write(() -> run.next(batchRows));
    if (runs.size() >= RUNS_MAX || (runs.size() > 1 && memory.isLarge(mergeBytes()))) {
      List<SpillFile> all = List.copyOf(runs);
      var merge = new MergedRuns(all, order);
      write(() -> merge.next(batchRows));
      runs.removeAll(all);
      all.forEach(SpillFile::close);
    }
    memory.set(mergeBytes());
  }

  private int mergedRows() {
    return Math.clamp(MERGED_BATCH_BYTES / rowBytes, 1, Batch.ROWS_MAX);
  }

  private long mergeBytes() {
    return RUN_BATCH_COPIES * runs.stream().mapToLong(SpillFile::batchBytesMax).sum();
  }

  private void write(Supplier<@Nullable Batch> run) {
    SpillFile file = context.memory().files().create(sort.types());
    runs.add(file);
    for (Batch batch = run.get(); batch != null; batch = run.get()) {
      context.checkCancelled();
      file.append(batch);
    }
    file.finish();
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
    }
    sorted = null;
    copies = null;
    merged = null;
    runs.forEach(SpillFile::close);
    memory.close();
  }
}

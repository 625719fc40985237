package org.orrery.sql.exec.sort;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;

/**
 * Sorted runs of rows in files, in the order in which they were written. Runs that have been merged
 * equally often are merged once they are many, so a row is rewritten only a few times. One thread.
 */
final class SortedRuns implements AutoCloseable {
  /** A merge holds a batch of each run. */
  private static final int RUNS_MAX = 64;

  /** Bytes of such a batch, roughly, so that many merges at a time fit a small heap. */
  private static final int RUN_BATCH_BYTES = 8 << 10;

  /** Batches of longer rows still have so many, as far as these fit into so many bytes. */
  private static final int RUN_BATCH_ROWS_MIN = 16;

  private static final int LONG_BATCH_BYTES = 256 << 10;

  /** Bytes of a batch of merged rows, at most about. */
  private static final int MERGED_BATCH_BYTES = 8 << 20;

  /** What a merge holds of a run for each byte of a batch: decoded, taken, and sorted. */
  private static final int RUN_BATCH_COPIES = 3;

  private final List<SqlType> types;
  private final RowOrder order;
  private final QueryMemory.Share memory;
  private final ExecutionContext context;
  private final List<Run> runs = new ArrayList<>();
  private @Nullable MergedRuns merged;

  /** The average bytes of a row, in the run that has the longest. */
  private long rowBytes = 1;

  /** A file, and how often its rows have been merged. */
  private record Run(SpillFile file, int level) {}

  /** No runs yet. The share is told what a merge holds. */
  SortedRuns(
      List<SqlType> types, RowOrder order, QueryMemory.Share memory, ExecutionContext context) {
    this.types = types;
    this.order = order;
    this.memory = memory;
    this.context = context;
  }

  /** Sorts rows and writes them as the next run. */
  void add(RowStore rows) {
    rowBytes = Math.max(rowBytes, rows.valueBytes() / Math.max(1, rows.rowCount()));
    write(SortedRows.sort(rows, order, context)::next, 0);
    memory.set(0);
    while (true) {
      int level = runs.getLast().level;
      int first = runs.size() - 1;
      while (first > 0 && runs.get(first - 1).level == level) {
        first--;
      }
      if (!fillMerge(first)) {
        return;
      }
      merge(first, level + 1);
    }
  }

  long rowBytes() {
    return rowBytes;
  }

  /** Whether the runs from one on are as many as a merge may take. */
  private boolean fillMerge(int first) {
    int count = runs.size() - first;
    return count >= RUNS_MAX || (count > 1 && memory.isLarge(mergeBytes(first)));
  }

  private long mergeBytes(int first) {
    return RUN_BATCH_COPIES * files(first).stream().mapToLong(SpillFile::batchBytesMax).sum();
  }

  private List<SpillFile> files(int first) {
    return Each.mapped(runs.subList(first, runs.size()), Run::file);
  }

  private void merge(int first, int level) {
    List<SpillFile> files = files(first);
    write(new MergedRuns(files, order, context)::next, level);
    runs.subList(first, runs.size() - 1).clear();
    files.forEach(SpillFile::close);
  }

  private void write(IntFunction<@Nullable Batch> rows, int level) {
    int rowsMin = Math.clamp(LONG_BATCH_BYTES / rowBytes, 1, RUN_BATCH_ROWS_MIN);
    int batchRows = Math.clamp(RUN_BATCH_BYTES / rowBytes, rowsMin, Batch.ROWS_MAX);
    SpillFile file = context.memory().files().create(types);
    runs.add(new Run(file, level));
    for (Batch batch = rows.apply(batchRows); batch != null; batch = rows.apply(batchRows)) {
      context.checkCancelled();
      file.append(batch);
    }
    file.finish();
  }

  /** The next rows of all runs, to which none is added any more; null at the end. */
  @Nullable Batch next() {
    if (merged == null) {
      mergeSurplus();
      memory.set(mergeBytes(0));
      merged = new MergedRuns(files(0), order, context);
    }
    return merged.next(Math.clamp(MERGED_BATCH_BYTES / rowBytes, 1, Batch.ROWS_MAX));
  }

  /** Merges the last runs, which are the shortest, until one merge can take all. */
  private void mergeSurplus() {
    while (runs.size() > 2 && fillMerge(1)) {
      int first = runs.size() - 2;
      while (!fillMerge(first)) {
        first--;
      }
      merge(first, 0);
    }
  }

  @Override
  public void close() {
    merged = null;
    files(0).forEach(SpillFile::close);
  }
}

package org.orrery.storage.mvcc;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.storage.api.TupleIds;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.hot.VersionRuns;

/**
 * A transaction's intents in one chunk: rows it wants to add, numbered as they come, in runs by
 * sub-transaction, and rows it wants to delete. The first rows, up to {@link #sealedRows}, may be
 * in pending segments already; the others are here, in {@link Part}s. Immutable for readers; the
 * changing methods must be called on the newest value, by the apply thread, and return the next.
 */
public final class StagedRows {

  /**
   * The sub-transaction in which a copy of a table repeats what others have committed since the
   * copier's snapshot. It is neither joined nor undone: a rollback drops the whole copy.
   */
  public static final int LATE = -2;

  /** The sub-transaction of rows that were rolled back. */
  static final int HIDDEN = -1;

  /**
   * Rows in memory.
   *
   * @param first number of the first
   * @param rows the slabs, from row 0 on
   * @param count how many of them there are
   * @param firstIndex log index of the entry that brought the first
   * @param frozenIndex log index of the last entry whose rows are in it; -1 while it takes more
   * @param schema what the slabs hold
   */
  public record Part(
      long first, HotRows rows, int count, long firstIndex, long frozenIndex, TableSchema schema) {

    /** Number of the row behind the last. */
    public long end() {
      return first + count;
    }

    /** Whether it waits to be sealed. */
    public boolean isFrozen() {
      return frozenIndex >= 0;
    }
  }

  /**
   * Rows that were staged one after the other by one sub-transaction.
   *
   * @param end number of the row behind the last
   * @param sub the sub-transaction; -1 when it was rolled back
   * @param firstIndex log index of the entry that brought the first
   */
  public record Run(long end, int sub, long firstIndex) {

    private Run of(int newSub) {
      return new Run(end, newSub, firstIndex);
    }
  }

  private final long transactionId;
  private final StagedNumbers numbers;
  private final long sealedRows;
  private final long sealedIndex;
  private final Part[] parts;
  private final StagedRuns runs;
  private final StagedDeletes deletes;

  private StagedRows(
      long transactionId,
      StagedNumbers numbers,
      long sealedRows,
      long sealedIndex,
      Part[] parts,
      StagedRuns runs,
      StagedDeletes deletes) {
    this.transactionId = transactionId;
    this.numbers = numbers;
    this.sealedRows = sealedRows;
    this.sealedIndex = sealedIndex;
    this.parts = parts;
    this.runs = runs;
    this.deletes = deletes;
  }

  /** Nothing yet. */
  public static StagedRows begin(long transactionId) {
    return new StagedRows(
        transactionId,
        new StagedNumbers(),
        0,
        0,
        new Part[0],
        StagedRuns.NONE,
        StagedDeletes.EMPTY);
  }

  /**
   * What a restart begins with.
   *
   * @param sealedRows how many rows are in pending segments
   * @param sealedIndex rows staged up to this log index are among them
   * @param runs the runs of these rows
   */
  public static StagedRows recovered(
      long transactionId,
      long sealedRows,
      long sealedIndex,
      List<Run> runs,
      StagedDeletes deletes) {
    return new StagedRows(
        transactionId,
        new StagedNumbers(),
        sealedRows,
        sealedIndex,
        new Part[0],
        StagedRuns.of(runs),
        deletes);
  }

  /** These and the selected rows of a batch of {@code schema}, the current one. */
  public StagedRows with(int sub, long index, Batch batch, TableSchema schema) {
    int last = parts.length - 1;
    Part[] nextParts;
    if (last < 0 || parts[last].isFrozen()) {
      last++;
      nextParts = Arrays.copyOf(parts, last + 1);
      nextParts[last] = new Part(rowCount(), new HotRows(schema), 0, index, -1, schema);
    } else {
      nextParts = parts.clone();
    }
    Part open = nextParts[last];
    open.rows().append(batch);
    nextParts[last] =
        new Part(open.first(), open.rows(), open.rows().rowCount(), open.firstIndex(), -1, schema);
    return new StagedRows(
        transactionId,
        numbers,
        sealedRows,
        sealedIndex,
        nextParts,
        runs.with(new Run(nextParts[last].end(), sub, index), sealedRows),
        deletes);
  }

  /** These and deletes. */
  public StagedRows withDeletes(int sub, long index, long[] rowIds) {
    return with(runs, deletes.with(rowIds, sub, index));
  }

  /**
   * Without what sub-transactions from {@code firstSub} on staged before log index {@code index}.
   */
  public StagedRows hide(int firstSub, long index) {
    return with(moved(firstSub, index, HIDDEN), deletes.hide(firstSub, index));
  }

  /** Gives {@code sub} the runs that those from {@code firstSub} on began before {@code index}. */
  private StagedRuns moved(int firstSub, long index, int sub) {
    return runs.changed(
        firstSub,
        run -> run.sub >= firstSub && run.firstIndex < index ? run.of(sub) : run,
        sealedRows);
  }

  private StagedRows with(StagedRuns newRuns, StagedDeletes newDeletes) {
    return new StagedRows(
        transactionId, numbers, sealedRows, sealedIndex, parts, newRuns, newDeletes);
  }

  /** Whether {@link #LATE} has staged anything. */
  public boolean hasLate() {
    return deletes.hasLate() || runs.hasLate();
  }

  /** Without what {@link #LATE} has staged. */
  public StagedRows withoutLate() {
    if (!hasLate()) {
      return this;
    }
    return with(
        runs.changed(LATE, run -> run.sub == LATE ? run.of(HIDDEN) : run, sealedRows),
        deletes.withoutLate());
  }

  /**
   * With what sub-transactions after {@code sub} staged before log index {@code index} as its own:
   * nobody can undo them alone any more, and so runs and layers stay few.
   */
  public StagedRows join(int sub, long index) {
    return with(moved(sub + 1, index, sub), deletes.join(sub, index));
  }

  /**
   * These staged rows with other ids for the rows that they delete. Rows whose new id is -1 are
   * left out.
   */
  public StagedRows translate(StagedDeletes.Names names) {
    return deletes.isEmpty() ? this : with(runs, deletes.translate(names));
  }

  /** Takes batches of another schema from now on. */
  public StagedRows withSchema(TableSchema schema) {
    int last = parts.length - 1;
    if (last < 0 || parts[last].isFrozen()) {
      return this;
    }
    Part open = parts[last];
    open.rows().setSchema(schema);
    Part[] next = parts.clone();
    next[last] = new Part(open.first(), open.rows(), open.count(), open.firstIndex(), -1, schema);
    return new StagedRows(transactionId, numbers, sealedRows, sealedIndex, next, runs, deletes);
  }

  // ---------------------------------------------------------------- sealing

  /** The rows in memory so far wait to be sealed; others may follow. */
  public StagedRows freeze(long index) {
    int last = parts.length - 1;
    if (last < 0 || parts[last].isFrozen()) {
      return this;
    }
    Part open = parts[last];
    Part[] next = parts.clone();
    next[last] =
        new Part(open.first(), open.rows(), open.count(), open.firstIndex(), index, open.schema());
    return new StagedRows(transactionId, numbers, sealedRows, sealedIndex, next, runs, deletes);
  }

  /** The oldest rows in memory if they wait to be sealed; null otherwise. */
  public @Nullable Part oldestFrozen() {
    return parts.length > 0 && parts[0].isFrozen() ? parts[0] : null;
  }

  /** Whether a part's rows may change places: nobody knows their numbers, and they share a run. */
  public boolean isSortable(Part part) {
    return !numbers.areKept()
        && runs.through(part.first()).last().end >= part.end()
        && deletes.within(TupleIds.STAGED | part.first(), part.count()).isEmpty();
  }

  /** Without the oldest part, whose rows are in a pending segment now. */
  public StagedRows sealed() {
    Part oldest = parts[0];
    return new StagedRows(
        transactionId,
        numbers,
        oldest.end(),
        oldest.frozenIndex(),
        Arrays.copyOfRange(parts, 1, parts.length),
        runs.splitAt(oldest.end()),
        deletes);
  }

  /** These and rows that came in a pending segment, not in the log. No rows may be in memory. */
  public StagedRows withSegment(int sub, long index, int count) {
    Invariant.check(parts.length == 0, "rows in pending segments come first");
    long end = sealedRows + count;
    return new StagedRows(
        transactionId,
        numbers,
        end,
        index,
        parts,
        runs.with(new Run(end, sub, index), sealedRows),
        deletes);
  }

  /** How many rows are in pending segments. */
  public long sealedRows() {
    return sealedRows;
  }

  /** Rows staged up to this log index are in pending segments. */
  public long sealedIndex() {
    return sealedIndex;
  }

  /** Log index of the first entry with rows that are in memory; {@code Long.MAX_VALUE} if none. */
  public long firstIndex() {
    return parts.length == 0 ? Long.MAX_VALUE : parts[0].firstIndex();
  }

  /** The runs of the rows in pending segments. */
  public List<Run> sealedRuns() {
    return runs.toList().stream().filter(run -> run.end <= sealedRows).toList();
  }

  // ---------------------------------------------------------------- looking

  /** The transaction that has staged the rows. */
  public long transactionId() {
    return transactionId;
  }

  /** Whether the rows must keep their numbers. */
  public StagedNumbers numbers() {
    return numbers;
  }

  /** The rows in memory, hidden ones too. Not to be changed. */
  public Part[] parts() {
    return parts;
  }

  /** The part that has a row; null when it is in a pending segment or none at all. */
  public @Nullable Part partOf(long row) {
    for (Part part : parts) {
      if (row >= part.first() && row < part.end()) {
        return part;
      }
    }
    return null;
  }

  /** The number of staged rows, including hidden rows and rows in pending segments. */
  public long rowCount() {
    return parts.length == 0 ? sealedRows : parts[parts.length - 1].end();
  }

  /** By how many rows a commit would make the chunk grow; 0 if it would shrink. */
  public long growth() {
    long added = rowCount() - runs.hiddenRows();
    return added == 0 ? 0 : Math.max(0, added - deletes.size());
  }

  /** Rows that are not in pending segments. */
  public int rowsInMemory() {
    return (int) (rowCount() - sealedRows);
  }

  /** Heap that the rows take. */
  public long bytes() {
    long bytes = 0;
    for (Part part : parts) {
      bytes += part.rows().bytes();
    }
    return bytes;
  }

  /** What it deletes. */
  public StagedDeletes deletes() {
    return deletes;
  }

  /** Whether rollbacks to savepoints have undone all of it. */
  public boolean isUndone() {
    for (StagedRuns each = runs; !each.isEmpty(); each = each.before()) {
      if (each.last().sub != HIDDEN) {
        return false;
      }
    }
    return deletes.isEmpty();
  }

  /** Whether a row was undone by a rollback to a savepoint. */
  public boolean isHidden(long row) {
    return subOf(row) == HIDDEN;
  }

  /** Whether {@link #LATE} has staged a row. */
  public boolean isLate(long row) {
    return subOf(row) == LATE;
  }

  /** The sub-transaction that has staged a row; negative for a hidden or late one. */
  public int subOf(long row) {
    return runs.through(row).last().sub;
  }

  /**
   * Sets bit {@code row - from} of {@code mask} for each row of {@code [from, to)} that is not
   * hidden; other bits are left as they are.
   */
  public void mark(long from, long to, long[] mask) {
    for (StagedRuns each = runs.through(to - 1); each.last().end > from; each = each.before()) {
      Run run = each.last();
      if (run.sub != HIDDEN) {
        VersionRuns.setRange(
            mask,
            (int) (Math.max(each.start(), from) - from),
            (int) (Math.min(run.end, to) - from));
      }
    }
  }

  /** Shows the ranges {@code [from, to)} of rows that are hidden, the last one first. */
  public void forHidden(RangeVisitor visitor) {
    for (StagedRuns each = runs; !each.isEmpty(); each = each.before()) {
      if (each.last().sub == HIDDEN) {
        visitor.visit(each.start(), each.last().end);
      }
    }
  }

  /** Sees rows {@code [from, to)}. */
  public interface RangeVisitor {
    void visit(long from, long to);
  }
}

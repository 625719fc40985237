package org.orrery.sql.exec;

import java.util.BitSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;

/**
 * The input of an operator that drops rows by a few of their columns. Once the input proves long,
 * the scan below decodes the other columns only for the rows that are left. One thread.
 */
public final class DeferredInput {
  /** A short statement does not pay for finding out which columns it reads. */
  public static final int ROWS_BEFORE = 2 * Batch.ROWS_MAX;

  private final Operator input;
  private Supplier<BitSet> deciding;
  private int rowsBefore = ROWS_BEFORE;

  /** Null until the input defers its columns. */
  private @Nullable BitSet first;

  private @Nullable Batch last;

  /** An input of which the {@code deciding} columns are read for all rows. */
  public DeferredInput(Operator input, Supplier<BitSet> deciding) {
    this.input = input;
    this.deciding = deciding;
  }

  /** From the next batch on, the reader completes the deciding columns itself, if it needs them. */
  public void leaveAllToReader() {
    deciding = BitSet::new;
    first = first == null ? null : new BitSet();
  }

  /** Whether the last batch may lack columns. */
  public boolean isDeferring() {
    return last != null;
  }

  /** The next batch, which has the deciding columns at least; null at the end. */
  public @Nullable Batch next() {
    if (first == null && rowsBefore <= 0) {
      first = deciding.get();
      input.defer();
    }
    last = null;
    Batch batch = input.next();
    if (batch != null && first == null) {
      rowsBefore -= batch.rowCount();
    } else if (batch != null) {
      input.complete(batch, first);
      last = batch;
    }
    return batch;
  }

  /**
   * Fills in columns of the last batch, for the positions that {@code rows} selects.
   *
   * @param rows begins with that batch's columns, and gets the new ones too
   * @param columns null for all; any beyond the input's are ignored
   * @return {@code rows}
   */
  public Batch complete(Batch rows, @Nullable BitSet columns) {
    if (last != null) {
      input.complete(rows.withColumns(last.columns()), columns);
      System.arraycopy(
          last.columns(),
          0,
          rows.columns(),
          0,
          Math.min(last.columns().length, rows.columns().length));
    }
    return rows;
  }
}

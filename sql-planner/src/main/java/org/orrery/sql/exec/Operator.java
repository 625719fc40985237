package org.orrery.sql.exec;

import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.storage.api.DerivedValues;

/** A running operator. Used by one thread. */
public interface Operator extends AutoCloseable {

  /** The next batch with at least one selected row, valid until the next call; null at the end. */
  @Nullable Batch next();

  /** What the result of a reader depends on. */
  enum Needs {
    ROWS_IN_ORDER,
    ROWS,
    /** Not on how often a row comes; and nothing that makes the rows has an effect. */
    DIFFERENT_ROWS
  }

  /**
   * Promises that the reader is done with each batch when it asks for the next one or closes.
   * Columns may then be decoded only when they are needed.
   */
  default void readLate(Needs needs) {}

  /**
   * Promises that the reader keeps only so many rows, the first ones of an order. Rows that as many
   * others beat may then be left out.
   */
  default void readFirst(List<SortKey> order, int rows) {}

  /**
   * Promises, before the first batch, that the reader has a use for some columns only. The others
   * may then be NULL, and values that it does not read may be wrong. Only long inputs ask for the
   * use, on any thread.
   */
  default void readOnly(Supplier<ColumnUse> use) {}

  /**
   * Promises that from the next batch on, the reader calls {@link #complete} before it reads a
   * column. Columns may be null until then.
   */
  default void defer() {}

  /**
   * Fills in deferred columns of the last batch.
   *
   * @param rows that batch's columns with the rows that are still wanted; a later call has no
   *     further rows
   * @param columns null for all
   */
  default void complete(Batch rows, @Nullable BitSet columns) {}

  /**
   * What was computed from a column of the last batch; null unless its rows lie as in a sealed
   * block.
   */
  default @Nullable DerivedValues derived(int column) {
    return null;
  }

  /**
   * Starts over with the outer rows that are bound now, also after {@link #close}. False when the
   * operator cannot, and a new one must be made. Only for plans that {@code Reruns.mayRewind}.
   */
  default boolean rewind() {
    return false;
  }

  /** How many rows scans have read in vain; 0 unless only projections and unions are above them. */
  default long rejectedCount() {
    return 0;
  }

  /** Frees the operator's memory and closes its inputs. Idempotent. */
  @Override
  void close();
}

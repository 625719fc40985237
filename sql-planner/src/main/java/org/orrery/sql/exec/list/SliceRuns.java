package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Runs the operators of a list for growing slices of outer rows. The rows of a slice that have the
 * same values share one list.
 */
final class SliceRuns {

  private static final int SLICE_GROWTH = 4;

  /** A slice takes up to so many outer rows for each owner that it may have. */
  private static final int REPEATS_MAX = 16;

  /** A search costs the same for few keys, so the first one asks for about so many rows. */
  private static final int FIRST_SEARCH_ROWS = 8_192;

  /** While no outer rows have the same values, up to so many slices pass between two checks. */
  private static final int UNASKED_MAX = 16;

  /** Fewer rows without equal values tell nothing of the next ones. */
  private static final int UNIQUE_ROWS_MIN = 256;

  private final List<SqlType> types;
  private final OuterSlice slice;
  private final Operator top;
  private final ExecutionContext context;
  private final boolean readsTables;
  private final @Nullable ExistsTrial trial;

  /** How many owners the next slice may have. */
  private int sliceRows;

  private long listCount;

  /** How many slices in a row had no two rows with the same values. */
  private int unsharedCount;

  /** For how many slices it is not asked whether they have. */
  private int unaskedCount;

  /**
   * Runs for a plan whose single lists have these types.
   *
   * @param isSubquery false for one side of a join
   */
  SliceRuns(ListPlan plan, List<SqlType> types, ListOperators operators, boolean isSubquery) {
    this.trial = isSubquery ? operators.trial() : null;
    this.types = types;
    this.slice = operators.slice();
    this.top = plan.maker().make(operators);
    this.context = operators.factory().context();
    this.readsTables = plan.readsTables();
    this.sliceRows =
        plan.searched() > 0
            ? Math.clamp(
                (long) (FIRST_SEARCH_ROWS / plan.cost()), Subplans.LOOKED_UP_MIN, Batch.ROWS_MAX)
            : SLICE_GROWTH * (readsTables ? Subplans.LOOKED_UP_MIN : 1);
  }

  /** How many different lists were made, slice by slice. */
  long listCount() {
    return listCount;
  }

  /** See {@link OuterSlice#listLength}. */
  double listLength() {
    return slice.listLength();
  }

  /**
   * The lists of one or more outer rows from an index on.
   *
   * @throws GivenUp when they are too long
   */
  RowLists of(Batch outer, int from) {
    int[] owners =
        readsTables || slice.isNested()
            ? ownersOf(outer.range(from, Math.min(outer.size(), from + REPEATS_MAX * sliceRows)))
            : null;
    Batch rows =
        outer.range(
            from, owners == null ? Math.min(outer.size(), from + sliceRows) : from + owners.length);
    Batch distinct = owners == null ? rows : firstRows(rows, owners);
    listCount += distinct.size();
    RowLists lists = trial == null ? run(distinct) : trial.of(distinct, this::run);
    long fitting =
        OuterSlice.BYTES_MAX / SLICE_GROWTH * distinct.size() / Math.max(1, slice.heldBytes());
    sliceRows =
        Math.clamp(
            Math.min(fitting, (long) SLICE_GROWTH * sliceRows), SLICE_GROWTH, Batch.ROWS_MAX);
    return owners == null ? lists : lists.picked(owners);
  }

  /** The owners of as many first rows as fit a slice; null if rows share no owners. */
  private int @Nullable [] ownersOf(Batch rows) {
    if (unaskedCount > 0) {
      unaskedCount--;
      return null;
    }
    int[] numbers = slice.numberValues(rows);
    if (numbers == null) {
      return null;
    }
    // Values are numbered in the order in which they come.
    boolean areUnique =
        numbers.length >= UNIQUE_ROWS_MIN && numbers[numbers.length - 1] == numbers.length - 1;
    unsharedCount = areUnique ? Math.min(UNASKED_MAX, unsharedCount + 1) : 0;
    unaskedCount = Math.max(0, unsharedCount - 1);
    int count = 0;
    while (count < numbers.length && numbers[count] < sliceRows) {
      count++;
    }
    return Arrays.copyOf(numbers, count);
  }

  private RowLists run(Batch outer) {
    slice.begin(outer);
    Invariant.check(top.rewind(), "a list cannot start over");
    try (top) {
      return read();
    } finally {
      slice.end();
    }
  }

  /** The first row with each number. */
  private static Batch firstRows(Batch rows, int[] numbers) {
    var positions = new int[numbers.length];
    int count = 0;
    for (int i = 0; i < numbers.length; i++) {
      if (numbers[i] == count) {
        positions[count++] = rows.position(i);
      }
    }
    return rows.at(positions, count);
  }

  private RowLists read() {
    var rows = new RowStore(types);
    var sizes = new int[slice.size()];
    for (Batch batch = top.next(); batch != null; batch = top.next()) {
      context.checkCancelled();
      OuterSlice.count(batch, sizes);
      rows.append(OuterSlice.withoutOwners(batch));
      slice.holds(rows.retainedBytes());
    }
    return RowLists.of(rows, sizes);
  }
}

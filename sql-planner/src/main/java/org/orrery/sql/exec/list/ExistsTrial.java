package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Lets EXISTS try the first rows of each list, before it joins or tests all of them. Its plan gives
 * no row for some rows of these lists that it would not give for all.
 */
final class ExistsTrial {

  static final int TRIED_ROWS = 2;

  /** Trials end when fewer than one of so many outer rows have found a row in them. */
  private static final int DECIDED_SHARE = 4;

  private boolean isOn = true;
  private boolean hasCut;

  /** The rows of some lists, during a trial only the first of each. */
  Operator cut(Operator lists) {
    return new ChangedBatches(lists, batch -> isOn ? firstRows(batch) : batch);
  }

  /** How many rows of a list {@link #cut} needs to see. */
  long rowsMax() {
    return isOn ? TRIED_ROWS + 1 : Long.MAX_VALUE;
  }

  private Batch firstRows(Batch batch) {
    long[] owners = OuterSlice.owners(batch);
    var kept = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < kept.length; i++) {
      long owner = owners[batch.position(i)];
      // A list that goes on in the next batch may have been read in part.
      hasCut |= i == Batch.ROWS_MAX - 1;
      if (i < TRIED_ROWS || owners[batch.position(i - TRIED_ROWS)] != owner) {
        kept[count++] = batch.position(i);
      }
    }
    hasCut |= count < kept.length;
    return batch.at(kept, count);
  }

  /**
   * The lists that {@code run} gives for some outer rows. After a trial they only tell whether they
   * are empty.
   */
  RowLists of(Batch outer, Function<Batch, RowLists> run) {
    hasCut = false;
    RowLists tried = run.apply(outer);
    if (!hasCut) {
      return tried;
    }
    int[] open = IntStream.range(0, outer.size()).filter(i -> tried.size(i) == 0).toArray();
    if (open.length == 0) {
      return tried;
    }
    isOn = false;
    RowLists rest =
        run.apply(outer.at(Arrays.stream(open).map(outer::position).toArray(), open.length));
    isOn = (outer.size() - open.length) * DECIDED_SHARE >= outer.size();
    var sizes = new int[outer.size()];
    Arrays.fill(sizes, 1);
    for (int i = 0; i < open.length; i++) {
      sizes[open[i]] = rest.size(i);
    }
    return RowLists.of(new RowStore(List.of()), sizes);
  }
}

package org.orrery.sql.exec.list;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.top.KeptScan;

/**
 * The rows of a {@link KeptScan} within the keys and bounds of each {@linkplain OuterSlice owner},
 * such as the last price before each sale, or the readings in the minute before each alarm.
 */
final class KeptLists implements Operator {
  /** So many of these rows cost as much as one that an index finds. */
  private static final int ROWS_A_LOOKED_UP_ROW = 4;

  private final KeptScan kept;
  private final Operator asked;
  private final OuterSlice slice;
  private final PagedColumn[] columns;
  private final int[] starts = new int[Batch.ROWS_MAX];
  private final int[] ends = new int[Batch.ROWS_MAX];
  private final int[] chosen = new int[Batch.ROWS_MAX];

  /** The next owner; negative until the ranges are found. */
  private int owner = -1;

  /** The rows that were given, less those that have passed the scan's conditions. */
  private long rejectedCount;

  /** {@code asked} gives one batch: the owners, and what each has {@link SortedGroups#asked}. */
  KeptLists(KeptScan kept, Operator asked, OuterSlice slice) {
    this.kept = kept;
    this.asked = asked;
    this.slice = slice;
    this.columns = new PagedColumn[kept.groups().rows().types().size()];
    Arrays.setAll(columns, kept.groups().rows()::paged);
  }

  @Override
  public @Nullable Batch next() {
    if (owner < 0) {
      owner = 0;
      find(slice.valuesOf(asked));
    }
    // A single run would go on behind a first row that fails.
    GivenUp.unless(!kept.isFirst() || rejectedCount == 0);
    return owner == slice.size() ? null : nextLists();
  }

  /** The rows of {@code passing}, which tests these lists by the scan's conditions. */
  Operator checked(Operator passing) {
    return new ChangedBatches(
        passing,
        batch -> {
          rejectedCount -= batch.size();
          return batch;
        });
  }

  private void find(Batch values) {
    kept.groups().find(values, starts, ends);
    int total = 0;
    for (int i = 0; i < slice.size(); i++) {
      int count = (int) Math.min(ends[i] - starts[i], kept.rowsMax());
      GivenUp.unless(count <= Batch.ROWS_MAX && (kept.isFirst() || count == ends[i] - starts[i]));
      ends[i] = starts[i] + count;
      total += count;
    }
    slice.made(total / ROWS_A_LOOKED_UP_ROW);
  }

  /** As many whole lists as fit a batch; null if the rest are empty. */
  private @Nullable Batch nextLists() {
    int[] order = kept.groups().order();
    var owners = new long[Batch.ROWS_MAX];
    int count = 0;
    for (; owner < slice.size() && count + ends[owner] - starts[owner] <= chosen.length; owner++) {
      int first = count;
      boolean isAscending = true;
      for (int place = starts[owner]; place < ends[owner]; place++) {
        isAscending &= count == first || chosen[count - 1] < order[place];
        owners[count] = owner;
        chosen[count++] = order[place];
      }
      if (!isAscending && !kept.isFirst()) {
        Arrays.sort(chosen, first, count);
      }
    }
    if (count == 0) {
      return null;
    }
    rejectedCount += count;
    var all = new Vector[1 + columns.length];
    all[0] = new LongVector(owners);
    for (int i = 0; i < columns.length; i++) {
      all[1 + i] = Vector.allocate(kept.groups().rows().types().get(i).kind(), count);
      columns[i].copy(chosen, null, count, all[1 + i]);
    }
    return new Batch(all, count);
  }

  @Override
  public boolean rewind() {
    owner = -1;
    rejectedCount = 0;
    return asked.rewind();
  }

  @Override
  public void close() {
    asked.close();
  }
}

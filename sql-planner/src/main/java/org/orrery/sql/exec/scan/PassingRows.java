package org.orrery.sql.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;

/** Finds the rows of batches that pass all of some {@link KeyFilter}s. Used by one thread. */
public final class PassingRows {
  private final List<KeyFilter> filters;

  /** For each filter; null for one of integers or times. */
  private final @Nullable HashedKeys[] hashed;

  private final int[] selection = new int[Batch.ROWS_MAX];

  public PassingRows(List<KeyFilter> filters) {
    // Rows may have moved since they had the ids of tids, and only storage knows where.
    this.filters = Each.kept(filters, each -> each.isOfLongs() || each.type() != BuiltinTypes.TID);
    this.hashed = new HashedKeys[this.filters.size()];
    for (int i = 0; i < hashed.length; i++) {
      KeyFilter filter = this.filters.get(i);
      hashed[i] = filter.isOfLongs() ? null : new HashedKeys(filter);
    }
  }

  /** The same columns with only these rows selected, until the next call. */
  public Batch of(Batch batch) {
    Batch kept = batch;
    for (int i = 0; i < hashed.length; i++) {
      HashedKeys keys = hashed[i];
      int count =
          keys == null
              ? filters.get(i).select(kept, kept.selection(), kept.size(), selection)
              : keys.select(kept, kept.selection(), kept.size(), selection);
      kept = kept.at(selection, count);
    }
    return kept;
  }
}

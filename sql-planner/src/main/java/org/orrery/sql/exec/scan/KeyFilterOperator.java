package org.orrery.sql.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/** Leaves out all rows that fail some {@link KeyFilter}s, which scans may take as hints only. */
public final class KeyFilterOperator implements Operator {

  private final Operator input;
  private final List<KeyFilter> filters;
  private final int[] selection = new int[Batch.ROWS_MAX];

  public KeyFilterOperator(Operator input, List<KeyFilter> filters) {
    this.input = input;
    this.filters = filters;
  }

  @Override
  public @Nullable Batch next() {
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      Batch kept = batch;
      for (KeyFilter filter : filters) {
        kept = kept.at(selection, filter.select(kept, kept.selection(), kept.size(), selection));
      }
      if (kept.size() > 0) {
        return kept;
      }
    }
    return null;
  }

  @Override
  public void close() {
    input.close();
  }
}

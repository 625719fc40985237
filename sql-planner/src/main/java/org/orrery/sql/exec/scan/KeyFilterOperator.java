package org.orrery.sql.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/** Leaves out all rows that fail some {@link KeyFilter}s, which scans may take as hints only. */
public final class KeyFilterOperator implements Operator {

  private final Operator input;
  private final PassingRows passing;

  public KeyFilterOperator(Operator input, List<KeyFilter> filters) {
    this.input = input;
    this.passing = new PassingRows(filters);
  }

  @Override
  public @Nullable Batch next() {
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      Batch kept = passing.of(batch);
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

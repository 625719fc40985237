package org.orrery.sql.exec.stream;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/** Passes on no more rows at a time than a LIMIT above still needs. */
public final class SliceOperator implements Operator {
  private final Operator input;
  private final LongSupplier needed;
  private int[] selection = new int[0];
  private @Nullable Batch batch;
  private int passed;

  /** Slices of {@code input}; {@code needed} says how many rows the next one may have. */
  public SliceOperator(Operator input, LongSupplier needed) {
    this.input = input;
    this.needed = needed;
  }

  @Override
  public @Nullable Batch next() {
    if (batch == null || passed == batch.size()) {
      batch = input.next();
      passed = 0;
    }
    if (batch == null) {
      return null;
    }
    int count = Math.clamp(needed.getAsLong(), 1, batch.size() - passed);
    if (selection.length < count) {
      selection = new int[count];
    }
    for (int i = 0; i < count; i++) {
      selection[i] = batch.position(passed++);
    }
    return batch.at(selection, count);
  }

  @Override
  public void close() {
    input.close();
  }
}

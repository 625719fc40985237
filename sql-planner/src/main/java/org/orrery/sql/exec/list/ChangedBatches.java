package org.orrery.sql.exec.list;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/** Changes each batch of an input. */
record ChangedBatches(Operator input, UnaryOperator<Batch> change) implements Operator {
  @Override
  public @Nullable Batch next() {
    Batch batch = input.next();
    return batch == null ? null : change.apply(batch);
  }

  @Override
  public boolean rewind() {
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}

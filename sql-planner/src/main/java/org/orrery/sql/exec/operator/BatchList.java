package org.orrery.sql.exec.operator;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/** Gives batches that are in memory. */
final class BatchList implements Operator {
  private final Iterator<Batch> batches;

  BatchList(List<Batch> batches) {
    this.batches = batches.iterator();
  }

  @Override
  public @Nullable Batch next() {
    return batches.hasNext() ? batches.next() : null;
  }

  @Override
  public void close() {}
}

package org.orrery.bench.micro;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.kernel.Comparison;

/** Comparing a column with a constant, as a filter does. */
public class FilterBenchmark extends Throughput {

  private final Vector truths = new LongVector(Batch.ROWS_MAX);
  private Vector[] operands = {};
  private @Nullable ScalarKernel isGreater;

  /** One block, compared with its middle value. */
  @Benchmark
  public Vector compare(BlockState state) {
    if (isGreater == null) {
      Vector constant = Vector.allocate(state.source.kind(), Batch.ROWS_MAX);
      for (int row = 0; row < Batch.ROWS_MAX; row++) {
        constant.copyFrom(state.source, Batch.ROWS_MAX / 2, row);
      }
      operands = new Vector[] {state.source, constant};
      isGreater = constant instanceof LongVector ? Comparison.GT.longs() : Comparison.GT.doubles();
    }
    isGreater.evaluate(StatelessContext.INSTANCE, operands, null, Batch.ROWS_MAX, truths);
    return truths;
  }
}

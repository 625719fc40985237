package org.orrery.bench.micro;

import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.orrery.data.Batch;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.kernel.SmallNumerics;

/** Arithmetic of numerics whose digits fit a long, such as prices. */
public class NumericBenchmark extends Throughput {

  private final ScalarKernel sum = SmallNumerics.sum(false);
  private final ScalarKernel product = SmallNumerics.product();
  private final Vector[] operands = {prices(1), prices(2)};
  private final Vector result = new NumericVector(Batch.ROWS_MAX);

  private static Vector prices(long seed) {
    var random = new SplittableRandom(seed);
    var prices = new NumericVector(Batch.ROWS_MAX);
    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      prices.setSmall(row, random.nextInt(10_000_000), 2);
    }
    return prices;
  }

  /** One block of sums. */
  @Benchmark
  public Vector add() {
    sum.evaluate(StatelessContext.INSTANCE, operands, null, Batch.ROWS_MAX, result);
    return result;
  }

  /** One block of products. */
  @Benchmark
  public Vector multiply() {
    product.evaluate(StatelessContext.INSTANCE, operands, null, Batch.ROWS_MAX, result);
    return result;
  }
}

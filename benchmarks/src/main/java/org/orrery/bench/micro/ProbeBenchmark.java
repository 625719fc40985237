package org.orrery.bench.micro;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.orrery.data.Batch;
import org.orrery.sql.exec.rows.LongKeys;

/** Looking up integer keys in the table of a hash join. */
public class ProbeBenchmark extends Throughput {

  private static final int KEYS = 100_000;

  /** The distance between keys: 2 makes a bitmap, a million a hash table. */
  @Param({"2", "1000000"})
  public long step = 2;

  private final long[] probes = new long[Batch.ROWS_MAX];
  private final int[] positions = new int[Batch.ROWS_MAX];
  private final int[] numbers = new int[Batch.ROWS_MAX];
  private LongKeys keys = LongKeys.of(new long[0], 0);

  /** Builds the table, and probes of which half find a key. */
  @Setup
  public void build() {
    var values = new long[KEYS];
    Arrays.setAll(values, i -> i * step);
    keys = LongKeys.of(values, KEYS);
    var random = new SplittableRandom(1);
    Arrays.setAll(probes, _ -> random.nextInt(KEYS) * step + random.nextInt(2));
  }

  /** One block of probes. */
  @Benchmark
  public int probe() {
    return keys.find(probes, null, Batch.ROWS_MAX, positions, numbers);
  }
}

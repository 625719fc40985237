package org.orrery.bench.micro;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.orrery.data.Batch;
import org.orrery.storage.kernel.RadixSort;

/** Sorting row numbers by ranks. */
public class SortBenchmark extends Throughput {

  private final long[] unsorted = new SplittableRandom(1).longs(Batch.ROWS_MAX).toArray();
  private final long[] ranks = new long[Batch.ROWS_MAX];
  private final int[] rows = new int[Batch.ROWS_MAX];
  private final RadixSort radix = new RadixSort(rows, ranks);

  /** One block of random ranks. */
  @Benchmark
  public int[] sort() {
    System.arraycopy(unsorted, 0, ranks, 0, ranks.length);
    Arrays.setAll(rows, row -> row);
    radix.sort(0, rows.length);
    return rows;
  }
}

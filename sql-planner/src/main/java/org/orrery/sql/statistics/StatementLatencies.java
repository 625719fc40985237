package org.orrery.sql.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * A histogram of the times that statements took, and a count of errors. Thread-safe; counting takes
 * no lock and allocates nothing.
 */
public final class StatementLatencies {

  /** Upper ends of the buckets, in µs: from a look-up by key to a large load. One more has none. */
  private static final long[] BOUNDS_MICROS = {
    100,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    5_000_000,
    10_000_000,
    30_000_000,
    60_000_000,
    300_000_000
  };

  private static final long NANOS_PER_MICRO = 1_000;

  private final LongAdder[] counts = new LongAdder[BOUNDS_MICROS.length + 1];
  private final LongAdder nanos = new LongAdder();
  private final LongAdder errors = new LongAdder();

  StatementLatencies() {
    Arrays.setAll(counts, _ -> new LongAdder());
  }

  /**
   * The statements that took longer than the bucket before allows, and at most {@code nanosMax}.
   *
   * @param nanosMax {@code Long.MAX_VALUE} for the last bucket
   */
  public record Bucket(long nanosMax, long count) {}

  /** The counts at one time; buckets from short to long. */
  public record Counts(List<Bucket> buckets, long sumNanos, long errorCount) {
    public Counts {
      buckets = List.copyOf(buckets);
    }
  }

  /** Counts a statement, whether it succeeded or not. */
  public void add(long statementNanos) {
    int bucket = 0;
    while (statementNanos > nanosMax(bucket)) {
      bucket++;
    }
    counts[bucket].increment();
    nanos.add(statementNanos);
  }

  /** Counts an error that a client was told. */
  public void addError() {
    errors.increment();
  }

  /** The counts so far; a statement that ends meanwhile may be in some of them only. */
  public Counts counts() {
    var buckets = new ArrayList<Bucket>();
    for (int bucket = 0; bucket < counts.length; bucket++) {
      buckets.add(new Bucket(nanosMax(bucket), counts[bucket].sum()));
    }
    return new Counts(buckets, nanos.sum(), errors.sum());
  }

  private static long nanosMax(int bucket) {
    return bucket < BOUNDS_MICROS.length ? BOUNDS_MICROS[bucket] * NANOS_PER_MICRO : Long.MAX_VALUE;
  }
}

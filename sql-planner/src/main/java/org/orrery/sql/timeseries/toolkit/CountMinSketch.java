package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.List;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.storage.kernel.PartitionHash;

/**
 * {@code count_min_sketch}: how often a text occurred, never too seldom. Each of some rows of
 * counters counts a text at the place of its own hash, and the least count is the estimate (Cormode
 * and Muthukrishnan, 2005).
 */
final class CountMinSketch implements Summary<CountMinSketch> {

  private static final int COUNTERS_MAX = 1 << 22;

  private final int width;
  private final long[] counters;

  private CountMinSketch(int width, long[] counters) {
    this.width = width;
    this.counters = counters;
  }

  /** With the probability given, an estimate is too high by more than that share of all rows. */
  private static CountMinSketch of(double error, double probability) {
    if (!(error > 0 && error < 1 && probability > 0 && probability < 1)) {
      throw Errors.invalidParameter("error and probability must be between 0 and 1");
    }
    double width = Math.ceil(Math.E / error);
    double depth = Math.ceil(-Math.log(probability));
    if (width * depth > COUNTERS_MAX) {
      throw Errors.invalidParameter(
          "a count-min sketch can have at most " + COUNTERS_MAX + " counters");
    }
    int count = (int) (width * depth);
    return new CountMinSketch(
        (int) width, HeapGuard.allocate((long) Long.BYTES * count, () -> new long[count]));
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, SummaryTypes.COUNT_MIN, CountMinSketch::decode);
    functions.aggregate(
        "count_min_sketch",
        List.of(TEXT, FLOAT8, FLOAT8),
        (a, row) -> of(Kernels.doubleAt(a, 1, row), Kernels.doubleAt(a, 2, row)),
        (sketch, a, row) -> {
          for (int first = 0; first < sketch.counters.length; first += sketch.width) {
            sketch.counters[sketch.place(first, PartitionHash.BYTES.of(a[0], row, first))]++;
          }
        });
    list.strictly()
        .scalar(
            "approx_count",
            List.of(required("item", TEXT), required("agg", SummaryTypes.COUNT_MIN)),
            INT8,
            Volatility.IMMUTABLE,
            (_, a, _) -> a[0] == null || a[1] == null ? null : functions.of(a[1]).estimate(a[0]));
  }

  /** A text's counter in the row that begins at {@code first}, which is the seed of its hash. */
  private int place(int first, long hash) {
    return first + Math.floorMod(hash, width);
  }

  private long estimate(Object text) {
    long least = Long.MAX_VALUE;
    for (int first = 0; first < counters.length; first += width) {
      least = Math.min(least, counters[place(first, PartitionHash.BYTES.extended(text, first))]);
    }
    return least;
  }

  @Override
  public void merge(CountMinSketch other) {
    if (width != other.width || counters.length != other.counters.length) {
      throw Errors.invalidParameter("error and probability must be the same in all rows");
    }
    for (int i = 0; i < counters.length; i++) {
      counters[i] += other.counters[i];
    }
  }

  private static CountMinSketch decode(ByteBuffer bytes) {
    long width = bytes.getLong();
    var counters = new long[bytes.remaining() / Long.BYTES];
    if (width < 1 || width > counters.length || counters.length % width != 0) {
      throw Errors.invalidParameter(
          "the counters of a count-min sketch must fill rows of its width");
    }
    bytes.asLongBuffer().get(counters);
    return new CountMinSketch((int) width, counters);
  }

  @Override
  public byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (1 + counters.length)).putLong(width);
    bytes.asLongBuffer().put(counters);
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return (long) Long.BYTES * counters.length;
  }
}

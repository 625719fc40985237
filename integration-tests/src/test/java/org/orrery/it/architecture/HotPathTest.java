package org.orrery.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.bench.micro.AggregateBenchmark;
import org.orrery.bench.micro.BlockState;
import org.orrery.bench.micro.CopyTextBenchmark;
import org.orrery.bench.micro.DataRowBenchmark;
import org.orrery.bench.micro.DecodeBenchmark;
import org.orrery.bench.micro.EncodeBenchmark;
import org.orrery.bench.micro.FilterBenchmark;
import org.orrery.bench.micro.GroupBenchmark;
import org.orrery.bench.micro.NumericBenchmark;
import org.orrery.bench.micro.ProbeBenchmark;
import org.orrery.bench.micro.SortBenchmark;
import org.orrery.data.Batch;

/**
 * The hot paths of {@code docs/architecture.md} allocate nothing per row, even before they are
 * compiled.
 */
class HotPathTest {

  /** An object for each row would take 8 bytes or more. */
  private static final long BLOCK_BYTES_MAX = 2L * Batch.ROWS_MAX;

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @ParameterizedTest
  @ValueSource(strings = {"cpu", "cents", "time", "counter"})
  void aBlockCostsNoObjectForEachRow(String values) {
    var state = new BlockState();
    state.values = values;
    state.encode();
    var decoding = new DecodeBenchmark();
    var encoding = new EncodeBenchmark();
    var grouping = new GroupBenchmark();
    var writing = new DataRowBenchmark();
    var reading = new CopyTextBenchmark();
    var filtering = new FilterBenchmark();
    var adding = new AggregateBenchmark();

    assertThat(bytes(() -> decoding.decode(state))).as("decoding").isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(() -> encoding.encode(state))).as("encoding").isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(() -> grouping.assign(state))).as("grouping").isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(() -> writing.write(state))).as("DataRow").isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(() -> reading.read(state)))
        .as("COPY, which makes a vector for each batch")
        .isLessThan(BLOCK_BYTES_MAX + Long.BYTES * Batch.ROWS_MAX);
    assertThat(bytes(() -> filtering.compare(state))).as("filter").isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(() -> adding.add(state))).as("aggregate").isLessThan(BLOCK_BYTES_MAX);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 1_000_000})
  void probingAJoinAllocatesNothing(long step) {
    var probing = new ProbeBenchmark();
    probing.step = step;
    probing.build();

    assertThat(probing.probe()).isBetween(Batch.ROWS_MAX / 3, 2 * Batch.ROWS_MAX / 3);
    assertThat(bytes(probing::probe)).isZero();
  }

  @Test
  void smallNumericsAreNoObjects() {
    var numerics = new NumericBenchmark();

    assertThat(bytes(numerics::add)).isLessThan(BLOCK_BYTES_MAX);
    assertThat(bytes(numerics::multiply)).isLessThan(BLOCK_BYTES_MAX);
  }

  @Test
  void sortingAllocatesOnlyACounterForEachBucket() {
    assertThat(bytes(new SortBenchmark()::sort)).isLessThan(3 * BLOCK_BYTES_MAX);
  }

  /** The least that one call allocates, once buffers have grown and classes are loaded. */
  private long bytes(Runnable call) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      call.run();
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return least;
  }
}

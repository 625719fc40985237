package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.actor.Crew;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;

/** Threads that encode the row groups of a segment write what one thread would. */
class SharedEncodingTest {
  private static final int GROUP_ROWS = 65_536;
  private static final List<SegmentColumn> COLUMNS =
      List.of(new SegmentColumn(1, PhysicalKind.LONG), new SegmentColumn(2, PhysicalKind.BYTES));
  private static final SegmentMeta META =
      new SegmentMeta(
          new UUID(7, 11), 16384, 3, 1, 0, 10, 20, 5, 5, List.of(), SegmentMeta.NO_TIME_COLUMN);

  private final SimFileStore files = new SimFileStore();

  /** Writes numbered rows with random strings of some length; returns the file's checksum. */
  private int write(Path path, int rowCount, IntUnaryOperator length, IntSupplier threads) {
    SegmentWriter.Blocks blocks =
        (first, count, target) -> {
          var random = new SplittableRandom(first);
          for (int i = 0; i < count; i++) {
            var bytes = new byte[length.applyAsInt(first + i)];
            random.nextBytes(bytes);
            ((LongVector) target[0]).setLong(i, first + i);
            ((BytesVector) target[1]).setBytes(i, bytes, 0, bytes.length);
          }
        };
    try (var writer = new SegmentWriter(files, path, META, COLUMNS, /* isDense= */ true)) {
      writer.appendBlocks(rowCount, blocks, 5, null, new Crew(ForkJoinPool.commonPool(), threads));
      assertThat(writer.finish().rows()).isEqualTo(rowCount);
      return writer.checksum();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, GROUP_ROWS, GROUP_ROWS + 1, 5 * GROUP_ROWS - 700, 17 * GROUP_ROWS + 5})
  void theFileDoesNotDependOnTheThreads(int rowCount) {
    var turn = new AtomicInteger();

    int shared = write(Path.of("a"), rowCount, _ -> 1, () -> 1 + turn.addAndGet(2) % 5);

    assertThat(shared).isEqualTo(write(Path.of("b"), rowCount, _ -> 1, () -> 1));
  }

  @Test
  void aGroupThatIsTooLargeToHoldBesideOthersIsFinishedAlone() {
    int rowCount = 8 * GROUP_ROWS + 100;
    Path path = Path.of("a");

    int _ = write(path, rowCount, row -> row / GROUP_ROWS == 2 ? 150 : 1, () -> 8);

    var numbers = new LongVector(1024);
    var decoder = new BlockDecoder();
    try (SegmentReader reader = SegmentReader.open(files, path)) {
      new SegmentVerifier(reader).verify();
      for (int block = 0; block < reader.blockCount(); block++) {
        reader.decode(0, block, numbers, decoder);
        assertThat(numbers.getLong(0)).isEqualTo(block * 1024L);
      }
    }
  }
}

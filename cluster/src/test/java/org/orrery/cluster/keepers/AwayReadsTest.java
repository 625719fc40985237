package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.keepers.KeeperMessages.Span;
import org.orrery.data.LongVector;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.Expectation;
import org.orrery.storage.segment.SegmentReader;

/** How often, and for how many bytes, a reader of a segment that is away asks its keeper. */
class AwayReadsTest {
  private static final Path DIRECTORY = Path.of("segments");
  private static final int BLOCKS = 640;

  /** A block of random numbers, with the parts of pages on both sides of it. */
  private static final int BLOCK_PAGES_BYTES = 3 * AwayPages.PAGE_BYTES;

  private static final byte[] CONTENT = SampleSegments.of(1, BLOCKS * 1024);
  private static final Stub STUB =
      new Stub(DIRECTORY.resolve("1-1.oseg"), new Fingerprint(CONTENT.length, 1));
  private static final long ROOMY_BYTES = 64 << 20;

  private final SimFileStore disk = new SimFileStore();
  private final SimClock clock = new SimClock();
  private long sentBytes;

  /** What becomes of the answers of node b, which is asked first. */
  private UnaryOperator<CompletableFuture<byte[]>> fault = answer -> answer;

  private final class Nodes extends NodesDouble {
    Nodes() {
      super("a", List.of("a", "b", "c"));
    }

    @Override
    public CompletableFuture<byte[]> ask(String node, Call call, byte[] request) {
      Span span = Span.decode(request);
      assertThat(span.bytes()).isBetween(1L, (long) KeeperMessages.READ_BYTES_MAX);
      ByteBuffer bytes = ByteBuffer.allocate((int) span.bytes());
      span.ranges().forEach(range -> bytes.put(CONTENT, (int) range.offset(), (int) range.count()));
      sentBytes += span.bytes();
      var answer = CompletableFuture.completedFuture(bytes.array());
      return node.equals("b") ? fault.apply(answer) : answer;
    }
  }

  private AwayReads reads(long heapBytes) {
    return new AwayReads(new PlacementFile(disk, Keeping.PLACEMENT), new Nodes(), clock, heapBytes);
  }

  private SegmentReader open(AwayReads reads) throws IOException {
    disk.createDirectories(DIRECTORY);
    var files = new KeptFiles(disk, List.of(DIRECTORY), clock, reads, () -> {});
    files.takeStub(STUB);
    return SegmentReader.open(files, STUB.file());
  }

  /** Decoding checks each block against its checksum. */
  private static void read(SegmentReader segment, int columnCount, IntStream blocks) {
    var decoder = new BlockDecoder();
    var values = new LongVector(1024);
    blocks.forEach(
        block -> {
          for (int column = 0; column < columnCount; column++) {
            segment.decode(column, block, values, decoder);
          }
        });
  }

  @Test
  void openingTakesOneCall() throws IOException {
    AwayReads reads = reads(ROOMY_BYTES);
    open(reads).close();
    assertThat(reads.count()).isOne();
    assertThat(sentBytes).isLessThan(CONTENT.length / 100);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1, 3, -3})
  void aWalkTakesFewCallsAndNoOtherColumn(int step) throws IOException {
    AwayReads reads = reads(ROOMY_BYTES);
    try (SegmentReader segment = open(reads)) {
      int first = step > 0 ? 0 : BLOCKS - 1;
      read(segment, 1, IntStream.iterate(first, at -> at >= 0 && at < BLOCKS, at -> at + step));
    }
    assertThat(reads.count()).isLessThan(20);
    assertThat(sentBytes).isLessThan(CONTENT.length * 53L / 100);
  }

  @Test
  void aLookUpTakesOneCallForAllItsColumns() throws IOException {
    AwayReads reads = reads(ROOMY_BYTES);
    try (SegmentReader segment = open(reads)) {
      read(segment, 2, IntStream.of(0));
      long calls = reads.count();
      sentBytes = 0;
      read(segment, 2, IntStream.of(300, 100, 500, 200));
      assertThat(reads.count() - calls).isEqualTo(4);
      assertThat(sentBytes).isLessThanOrEqualTo(4 * 2 * BLOCK_PAGES_BYTES);
    }
  }

  @Test
  void blocksThatAreSureComeTogether() throws IOException {
    AwayReads reads = reads(ROOMY_BYTES);
    try (SegmentReader segment = open(reads)) {
      int[] blocks = IntStream.range(0, 20).map(i -> 30 * i).toArray();
      segment.expect(new int[] {0, 1}, blocks, Expectation.SURE);
      read(segment, 2, Arrays.stream(blocks));
    }
    assertThat(reads.count()).isEqualTo(2);
  }

  @Test
  void lookUpsThatOutgrowThePagesFetchLittleInVain() throws IOException {
    try (SegmentReader segment = open(reads(256 << 10))) {
      read(segment, 2, IntStream.range(0, BLOCKS));
      sentBytes = 0;
      read(segment, 2, new SplittableRandom(1).ints(1000, 0, BLOCKS));
    }
    assertThat(sentBytes).isLessThan(1000L * 2 * 2 * BLOCK_PAGES_BYTES);
  }

  @Test
  void smallPiecesInARowAreAskedForEverMoreSeldom() throws IOException {
    AwayReads reads = reads(ROOMY_BYTES);
    for (int offset = 0; offset < 4 << 20; offset += 1000) {
      assertThat(reads.read(STUB, offset, ByteBuffer.allocate(1000))).isEqualTo(1000);
    }
    assertThat(reads.count()).isLessThan(16);
  }

  @Test
  void pagesGoWhenTheyAreIdleOrSuspect() {
    AwayReads reads = reads(ROOMY_BYTES);
    reads.expect(STUB, List.of(new Range(0, 1), new Range(1 << 20, 1)));
    for (int minute = 0; minute < 11; minute++) {
      reads.expect(STUB, List.of(new Range(0, 1)));
      reads.sweep();
    }
    assertThat(reads.areAtHand(STUB, 0, 1)).isTrue();
    assertThat(reads.areAtHand(STUB, 1 << 20, 1)).isFalse();
    reads.forget(STUB.file());
    assertThat(reads.areAtHand(STUB, 0, 1)).isFalse();
  }

  @Test
  void aKeeperThatHangsIsAskedForLittleAndLastAfterwards() throws IOException {
    var hanging = new ArrayList<CompletableFuture<byte[]>>();
    fault =
        _ -> {
          hanging.add(new CompletableFuture<>());
          return hanging.getLast();
        };
    AwayReads reads = reads(ROOMY_BYTES);
    reads.expect(STUB, List.of(new Range(0, CONTENT.length)));
    assertThat(sentBytes).isEqualTo(8 << 20);
    clock.advance(4_000_000_000L);
    hanging.forEach(call -> call.completeExceptionally(new IOException("no answer in time")));
    assertBytes(reads, 0, CONTENT.length);
    assertThat(hanging).hasSize(8);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void readsGiveTheFilesBytesWhateverWasExpectedAndFailed(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    fault =
        answer ->
            switch (random.nextInt(4)) {
              case 0 -> CompletableFuture.failedFuture(new IOException("it has no copy"));
              // As an older node, which knows only one range.
              case 1 -> answer.thenApply(bytes -> Arrays.copyOf(bytes, bytes.length / 2));
              default -> answer;
            };
    AwayReads reads = reads(64L << (10 + 2 * seed));
    for (int round = 0; round < 300; round++) {
      int near = round % 2 == 0 ? CONTENT.length - 100_000 : random.nextInt(CONTENT.length);
      reads.expect(
          STUB,
          random
              .ints(random.nextInt(5), near - 100_000, near + 200_000)
              .mapToObj(offset -> new Range(offset, random.nextInt(60_000)))
              .toList());
      assertBytes(
          reads, near + random.nextInt(CONTENT.length - near) % 99_000, 1 << random.nextInt(21));
    }
  }

  private static void assertBytes(AwayReads reads, int offset, int count) throws IOException {
    var bytes = new byte[count];
    int read = reads.read(STUB, offset, ByteBuffer.wrap(bytes));
    assertThat(read).isEqualTo(Math.min(count, CONTENT.length - offset));
    assertThat(Arrays.mismatch(bytes, 0, read, CONTENT, offset, offset + read)).isEqualTo(-1);
  }
}

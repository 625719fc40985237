package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.actor.Crew;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.codec.BlockRows;

class SegmentTest {

  private static final long SEED = Long.getLong("orrery.seed", 20261120L);
  private static final Path PATH = Path.of("1.oseg");
  private static final long START_MICROS = 1_700_000_000_000_000L;
  private static final UUID ID = new UUID(7, 11);

  private static final List<SegmentColumn> COLUMNS =
      List.of(
          new SegmentColumn(1, PhysicalKind.BYTES),
          new SegmentColumn(2, PhysicalKind.LONG),
          new SegmentColumn(4, PhysicalKind.DOUBLE),
          new SegmentColumn(5, PhysicalKind.NUMERIC),
          new SegmentColumn(9, PhysicalKind.INTERVAL),
          new SegmentColumn(10, PhysicalKind.DOUBLE));

  private final Random random = new Random(SEED);
  private final SimFileStore files = new SimFileStore();
  private final BlockDecoder decoder = new BlockDecoder();

  private static SegmentMeta meta(long csnMin, long csnMax) {
    return new SegmentMeta(
        ID,
        16384,
        3,
        1,
        0,
        10,
        20,
        csnMin,
        csnMax,
        List.of(new SortColumn(1, false, false), new SortColumn(2, true, false)),
        2);
  }

  /** Rows of a few hosts, newest first within a host, with NULLs and awkward doubles. */
  private Vector[] rows(int count) {
    var vectors = new Vector[COLUMNS.size()];
    for (int c = 0; c < vectors.length; c++) {
      vectors[c] = Vector.allocate(COLUMNS.get(c).kind(), count);
    }
    int perHost = 700;
    for (int i = 0; i < count; i++) {
      ((BytesVector) vectors[0]).setString(i, "host_%03d".formatted(i / perHost));
      ((LongVector) vectors[1]).setLong(i, START_MICROS - (i % perHost) * 10_000_000L);
      ((DoubleVector) vectors[2]).setDouble(i, random.nextInt(10_000) / 100.0);
      ((NumericVector) vectors[3]).setSmall(i, random.nextLong() >> 20, random.nextInt(3));
      ((IntervalVector) vectors[4]).setInterval(i, random.nextInt(12), 1, random.nextInt());
      ((DoubleVector) vectors[5])
          .setDouble(i, i % 100 == 7 ? Double.NaN : i % 31 == 0 ? -0.0 : random.nextGaussian());
      if (random.nextInt(10) == 0) {
        vectors[2 + random.nextInt(4)].setNull(i);
      }
    }
    return vectors;
  }

  private SegmentSummary write(Vector[] vectors, int count) {
    try (var writer = new SegmentWriter(files, PATH, meta(5, 5), COLUMNS, /* isDense= */ true)) {
      writer.append(vectors, 0, count, 5);
      return writer.finish();
    }
  }

  @Test
  void aBlockWithAWantedRowIsNotPrunedAndOthersAre() {
    int count = 70_000;
    Vector[] vectors = rows(count);
    write(vectors, count);
    List<Object> hosts =
        Stream.of("host_003", "host_050x", "host_099")
            .<Object>map(host -> host.getBytes(StandardCharsets.UTF_8))
            .toList();
    long recent = START_MICROS - 50_000_000L;

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThat(kept(reader, vectors, new ColumnRange(0, hosts.get(0), hosts.get(2), hosts)))
          .isBetween(3, 4);
      assertThat(kept(reader, vectors, new ColumnRange(0, hosts.get(1), hosts.get(2))))
          .isBetween(34, 36);
      assertThat(kept(reader, vectors, new ColumnRange(1, recent, null))).isPositive();
      assertThat(kept(reader, vectors, new ColumnRange(1, START_MICROS + 1, null))).isZero();
      assertThat(kept(reader, vectors, new ColumnRange(5, null, -5.0))).isLessThan(69);
      assertThat(kept(reader, vectors, new ColumnRange(5, Double.NaN, Double.NaN))).isEqualTo(69);
    }
  }

  @Test
  void keysTooLongForTheStatisticsOfTheFileStillPruneBlocks() {
    int count = 67_000;
    Vector[] vectors = rows(count);
    var keys = (BytesVector) vectors[0];
    String stem = "/".repeat(SegmentFormat.STATISTIC_BYTES_MAX);
    for (int row = 0; row < count; row++) {
      keys.setString(row, stem + keys.getString(row));
    }
    write(vectors, count);
    byte[] key = keys.getBytes(30_000);

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThat(kept(reader, vectors, new ColumnRange(0, key, key))).isBetween(1, 2);
      new SegmentVerifier(reader).verify();
    }
  }

  @Test
  void singleRowsAreCopiedWhetherTheirBlocksStayDecodedOrNot() {
    int count = 10_000;
    Vector[] vectors = rows(count);
    write(vectors, count);
    var decoders = new DecoderPool(new DecodedBlocks(64 << 10));

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      for (int i = 0; i < 1000; i++) {
        int row = random.nextInt(count);
        int column = random.nextInt(COLUMNS.size());
        Vector target = Vector.allocate(COLUMNS.get(column).kind(), 2);
        var wanted = new CopiedRows(new int[] {row}, new int[] {1}, 1);
        reader.kept().copy(column, wanted, null, target, decoders);
        assertThat(target.get(1)).isEqualTo(vectors[column].get(row));
      }
    }
  }

  /** Blocks that a range leaves; none of the others has a row in it. */
  private static int kept(SegmentReader reader, Vector[] vectors, ColumnRange range) {
    long[] candidates = {-1L, -1L >>> (128 - reader.blockCount())};
    PhysicalKind kind = COLUMNS.get(range.column()).kind();
    BlockPruner.of(range, kind).prune(reader.boundsOf(range.column(), 0), candidates);
    Vector bounds = Vector.allocate(kind, 2);
    bounds.set(0, range.low());
    bounds.set(1, range.high());
    Vector values = vectors[range.column()];
    int block = 0;
    for (int row = 0; row < reader.rowCount(); row++) {
      block += block + 1 < reader.blockCount() && row == reader.blockStart(block + 1) ? 1 : 0;
      boolean isWanted =
          !values.isNull(row)
              && (bounds.isNull(0) || PlainOrder.compare(values, row, bounds, 0) >= 0)
              && (bounds.isNull(1) || PlainOrder.compare(values, row, bounds, 1) <= 0)
              && (range.anyOf() == null || isListed(range.anyOf(), values.get(row)));
      boolean isKept = (candidates[block >> 6] & (1L << block)) != 0;
      assertThat(isKept || !isWanted).as("row " + row).isTrue();
    }
    return Long.bitCount(candidates[0]) + Long.bitCount(candidates[1]);
  }

  private static boolean isListed(List<Object> list, @Nullable Object value) {
    return list.stream().anyMatch(each -> Objects.deepEquals(each, value));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 31, 1000, 1024, 1025, 5000, 70_000})
  void rowsComeBackAndTheFileVerifies(int count) {
    Vector[] vectors = rows(count);

    SegmentSummary written = write(vectors, count);

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThat(reader.rowCount()).isEqualTo(count).isEqualTo(written.rows());
      assertThat(reader.meta()).isEqualTo(meta(5, 5));
      assertThat(reader.columns()).isEqualTo(COLUMNS);
      assertThat(written.bytes()).isEqualTo(files.content(PATH).length);
      assertThat(reader.summary().bytes()).isEqualTo(written.bytes());
      assertThat(reader.summary().timeMax()).isEqualTo(START_MICROS);
      assertThat(reader.readVersions()).isNull();
      for (int c = 0; c < COLUMNS.size(); c++) {
        assertThat(reader.columnIndex(COLUMNS.get(c).columnId())).isEqualTo(c);
        assertColumn(reader, c, vectors[c]);
      }
      new SegmentVerifier(reader).verify();
    }
  }

  private void assertColumn(SegmentReader reader, int column, Vector expected) {
    Vector decoded = Vector.allocate(expected.kind(), 1024);
    for (int block = 0; block < reader.blockCount(); block++) {
      reader.decode(column, block, decoded, decoder);
      int start = (int) reader.blockStart(block);
      for (int i = 0; i < reader.blockRows(block); i++) {
        if (!same(expected, start + i, decoded, i)) {
          assertThat(decoded.get(i)).as("seed %d", SEED).isEqualTo(expected.get(start + i));
        }
      }
    }
  }

  private static boolean same(Vector a, int rowA, Vector b, int rowB) {
    if (a.isNull(rowA) || b.isNull(rowB)) {
      return a.isNull(rowA) == b.isNull(rowB);
    }
    if (a instanceof DoubleVector doubles) {
      return Double.doubleToRawLongBits(doubles.getDouble(rowA))
          == Double.doubleToRawLongBits(((DoubleVector) b).getDouble(rowB));
    }
    return PlainOrder.compare(a, rowA, b, rowB) == 0;
  }

  @Test
  void statisticsEqualARecomputation() {
    Vector[] vectors = rows(3000);
    write(vectors, 3000);

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      var times = (LongVector) vectors[1];
      var decimals = (DoubleVector) vectors[2];
      BigDecimal sum = BigDecimal.ZERO;
      long least = Long.MAX_VALUE;
      int nulls = 0;
      for (int i = 1024; i < 2048; i++) {
        least = Math.min(least, times.getLong(i));
        nulls += decimals.isNull(i) ? 1 : 0;
        sum = decimals.isNull(i) ? sum : sum.add(new BigDecimal("" + decimals.getDouble(i)));
      }
      BlockStats time = stats(reader, 1, 1);
      BlockStats decimal = stats(reader, 2, 1);
      assertThat(time.min()).isEqualTo(least);
      assertThat(time.max()).isEqualTo(START_MICROS);
      assertThat(time.first()).isEqualTo(times.getLong(1024));
      assertThat(time.last()).isEqualTo(times.getLong(2047));
      assertThat(decimal.nullCount()).isEqualTo(nulls);
      assertThat(decimal.sum().isExact()).isTrue();
      assertThat(decimal.sum().toBigDecimal()).isEqualByComparingTo(sum);
      assertThat(stats(reader, 5, 0).max()).isEqualTo(Double.NaN);
      assertThat(reader.summary().columns().get(0).min())
          .isEqualTo("host_000".getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void integerSumsBeyond64BitsAreExact() {
    var values = new LongVector(2000);
    Arrays.fill(values.values(), Long.MIN_VALUE);
    var columns = List.of(new SegmentColumn(1, PhysicalKind.LONG));
    var meta = new SegmentMeta(ID, 1, 1, 1, 0, 0, 0, 1, 1, List.of(), -1);
    try (var writer = new SegmentWriter(files, PATH, meta, columns, /* isDense= */ true)) {
      writer.append(new Vector[] {values}, 0, 2000, 1);

      SegmentSummary summary = writer.finish();

      assertThat(summary.columns().get(0).sum().toBigDecimal())
          .isEqualByComparingTo(BigDecimal.valueOf(Long.MIN_VALUE).multiply(new BigDecimal(2000)));
      assertThat(summary.timeMin()).isEqualTo(Long.MAX_VALUE);
    }
  }

  @Test
  void aLongStringHasNoBounds() {
    var strings = new BytesVector(2);
    strings.setString(0, "a");
    strings.setString(1, "z".repeat(65));
    var columns = List.of(new SegmentColumn(1, PhysicalKind.BYTES));
    var meta = new SegmentMeta(ID, 1, 1, 1, 0, 0, 0, 1, 1, List.of(), -1);
    try (var writer = new SegmentWriter(files, PATH, meta, columns, /* isDense= */ true)) {
      writer.append(new Vector[] {strings}, 0, 2, 1);
      writer.finish();
    }

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThat(stats(reader, 0, 0).hasBounds()).isFalse();
      assertThat(stats(reader, 0, 0).max()).isNull();
      assertThat(reader.summary().columns().get(0).hasBounds()).isFalse();
      new SegmentVerifier(reader).verify();
    }
  }

  @Test
  void singleRowsAndEarlyBlocksAreAppended() {
    Vector[] vectors = rows(600);
    try (var writer = new SegmentWriter(files, PATH, meta(5, 5), COLUMNS, /* isDense= */ true)) {
      for (int row : new int[] {0, 3, 599}) {
        writer.append(vectors, row, 1, 5);
      }
      writer.endBlock();
      writer.append(vectors, 599, 1, 5);
      writer.finish();
    }

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThat(reader.blockCount()).isEqualTo(2);
      assertThat(reader.blockRows(0)).isEqualTo(3);
      assertThat(reader.blockStart(1)).isEqualTo(3);
      var times = new LongVector(1024);
      reader.decode(1, 0, times, decoder);
      assertThat(times.getLong(1)).isEqualTo(((LongVector) vectors[1]).getLong(3));
    }
  }

  @Test
  void beginCsnsOfSeveralCommitsAreKept() {
    Vector[] vectors = rows(3000);
    var csns = new long[3000];
    for (int i = 0; i < csns.length; i++) {
      csns[i] = 100L + random.nextInt(2);
    }
    try (var writer = new SegmentWriter(files, PATH, meta(99, 101), COLUMNS, /* isDense= */ true)) {
      writer.append(vectors, 0, 0, 7);
      SegmentWriter.Blocks blocks =
          (first, count, target) -> {
            for (int c = 0; c < target.length; c++) {
              BlockRows.copy(vectors[c], first, target[c], 0, count);
            }
          };
      writer.appendBlocks(1000, blocks, 0, csns, Crew.NONE);
      writer.append(vectors, 1000, 2000, 99);
      writer.finish();
    }

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      SegmentVersions versions = Objects.requireNonNull(reader.readVersions());
      var read = new long[csns.length];
      for (int run = 0; run < versions.runCount(); run++) {
        Arrays.fill(
            read, (int) versions.runStart(run), (int) versions.runEnd(run), versions.runCsn(run));
      }
      Arrays.fill(csns, 1000, 3000, 99);
      assertThat(read).isEqualTo(csns);
      new SegmentVerifier(reader).verify();
    }
  }

  @Test
  void rowsOutOfOrderAreFoundByTheVerifier() {
    Vector[] vectors = rows(1500);
    ((LongVector) vectors[1]).setLong(1024, START_MICROS + 1);
    write(vectors, 1500);

    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      assertThatThrownBy(() -> new SegmentVerifier(reader).verify())
          .isInstanceOf(OrreryException.class)
          .hasMessageContaining("order of rows");
    }
  }

  @Test
  void everyFlippedByteIsDetected() {
    write(rows(40), 40);
    assertFlipsDetected(1);
  }

  @Test
  void flippedBytesOfALargerSegmentAreDetected() {
    write(rows(3000), 3000);
    assertFlipsDetected(151);
  }

  /** Flips one bit in every {@code step}th byte (of the header's zeros: every 61st). */
  private void assertFlipsDetected(int step) {
    int length = files.content(PATH).length;
    for (int at = 0; at < length; at += at > 200 && at < 4000 ? 61 : step) {
      long bit = at * 8L + random.nextInt(8);
      files.flipBit(PATH, bit);
      assertThat(failure()).as("byte %d of %d", at, length).isEqualTo("XX001");
      files.flipBit(PATH, bit);
    }
    assertThat(failure()).isNull();
  }

  @Test
  void everyTruncationIsDetected() throws IOException {
    write(rows(100), 100);
    byte[] whole = files.content(PATH);
    for (int length = 0; length < whole.length; length += 1 + length / 97) {
      replace(Arrays.copyOf(whole, length));
      assertThat(failure()).as("length %d", length).isEqualTo("XX001");
    }
    replace(Arrays.copyOf(whole, whole.length + 1));
    assertThat(failure()).isEqualTo("XX001");
    files.delete(PATH);
    assertThat(failure()).isEqualTo("XX001");
  }

  @Test
  void otherFormatVersionsAreReadOrNamed() throws IOException {
    write(rows(100), 100);
    byte[] file = files.content(PATH);

    replace(withMajor(file, SegmentFormat.MAJOR_OLDEST));
    assertThat(failure()).isNull();
    replace(withMajor(file, 77));
    assertThatThrownBy(() -> SegmentReader.open(files, PATH))
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.FEATURE_NOT_SUPPORTED))
        .hasMessageContaining("format version 77, this build reads 1 to " + SegmentFormat.MAJOR);
  }

  private static byte[] withMajor(byte[] file, int major) {
    ByteBuffer bytes = ByteBuffer.wrap(file.clone()).order(ByteOrder.LITTLE_ENDIAN);
    var crc = new CRC32C();
    bytes.putShort(8, (short) major);
    crc.update(bytes.array(), 0, SegmentFormat.HEADER_CRC_AT);
    return bytes.putInt(SegmentFormat.HEADER_CRC_AT, (int) crc.getValue()).array();
  }

  private void replace(byte[] content) throws IOException {
    files.delete(PATH);
    try (StoredFile file = files.open(PATH, FileStore.Mode.CREATE)) {
      file.write(0, ByteBuffer.wrap(content));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8000})
  void aFullDiskIsAnErrorOfItsOwn(int volumeBytes) {
    files.setVolumeBytes(volumeBytes);
    assertThatThrownBy(() -> write(rows(3000), 3000))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.DISK_FULL));
    assertThat(files.list(Path.of(""))).isEmpty();
  }

  private @Nullable String failure() {
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      new SegmentVerifier(reader).verify();
      return null;
    } catch (OrreryException e) {
      return e.state().code();
    }
  }

  @Test
  void aDamagedBlockNamesItsSegment() {
    write(rows(100), 100);
    files.flipBit(PATH, (SegmentFormat.HEADER_BYTES + 3) * 8L);
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      var target = new BytesVector(1024);

      assertThatThrownBy(() -> reader.decode(0, 0, target, decoder))
          .isInstanceOfSatisfying(
              OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED))
          .hasMessageContaining(ID.toString());
    }
  }

  @Test
  void damageThatWasReadAheadDoesNotOutliveARepair() throws IOException {
    Vector[] vectors = rows(4096);
    write(vectors, 4096);
    byte[] sound = files.content(PATH).clone();
    try (SegmentReader reader = SegmentReader.open(files, PATH);
        StoredFile file = files.open(PATH, FileStore.Mode.WRITE)) {
      ColumnStatistics page = reader.pageOf(5, 2);
      var target = new DoubleVector(1024);
      file.write(page.offset(2) + page.length(2) / 2, ByteBuffer.allocate(16));
      reader.decode(5, 0, target, decoder);
      reader.decode(5, 1, target, decoder);

      file.write(0, ByteBuffer.wrap(sound));
      reader.reread(file);
      reader.decode(5, 2, target, new BlockDecoder());
      reader.decode(5, 2, target, decoder);

      for (int row = 0; row < 1024; row++) {
        assertThat(target.get(row)).isEqualTo(vectors[5].get(2048 + row));
      }
    }
  }

  /** Bytes may come from another node's copy the second time, or from a disk that has failed. */
  @Test
  void aBlockThatWasSoundIsCheckedWhenItIsReadAgain() throws IOException {
    write(rows(4096), 4096);
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      reader.decode(5, 2, new DoubleVector(1024), decoder);
      ColumnStatistics page = reader.pageOf(5, 2);
      flipInPlace(page.offset(2) + page.length(2) / 2);

      assertThatThrownBy(() -> reader.decode(5, 2, new DoubleVector(1024), new BlockDecoder()))
          .hasMessageContaining("checksum");
    }
  }

  @Test
  void longStringsThatWereSoundAreCheckedWhenTheyAreReadAgain() throws IOException {
    Vector[] vectors = rows(600);
    for (int row = 0; row < 600; row++) {
      var value = new byte[random.nextInt(row % 50 == 0 ? 20_000 : 300)];
      random.nextBytes(value);
      value = ByteBuffer.allocate(4 + value.length).putInt(row).put(value).array();
      ((BytesVector) vectors[0]).setBytes(row, value, 0, value.length);
    }
    write(vectors, 600);
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      var target = new BytesVector(1024);
      reader.decode(0, 0, target, decoder);
      for (int row = 0; row < 600; row++) {
        assertThat(target.get(row)).isEqualTo(vectors[0].get(row));
      }
      ColumnStatistics page = reader.pageOf(0, 0);
      assertThat(page.length(0)).isGreaterThan(BlockDecoder.AHEAD_BYTES_MAX);
      for (long back = 1; back < page.length(0); back += 1999) {
        long offset = page.offset(0) + page.length(0) - back;
        flipInPlace(offset);
        assertThatThrownBy(() -> reader.decode(0, 0, target, decoder))
            .hasMessageContaining("checksum");
        flipInPlace(offset);
      }
    }
  }

  @Test
  void oneLongStringIsReadWithoutTheOthersOfItsBlock() {
    Vector[] vectors = rows(200);
    for (int row = 0; row < 200; row++) {
      var value = new byte[10_000];
      random.nextBytes(value);
      ByteBuffer.wrap(value).putInt(row);
      ((BytesVector) vectors[0]).setBytes(row, value, 0, value.length);
    }
    write(vectors, 200);
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      var target = new BytesVector(1024);
      reader.decode(0, 0, target, decoder);
      reader.distrust();
      long before = files.readBytes();

      reader.decode(0, 0, new RowSelection(new int[] {100}, 1), null, target, decoder);

      assertThat(target.get(100)).isEqualTo(vectors[0].get(100));
      assertThat(files.readBytes() - before).isLessThan(30_000);
    }
  }

  /** Flips a bit, also for those who have the file open. */
  private void flipInPlace(long offset) throws IOException {
    try (StoredFile file = files.open(PATH, FileStore.Mode.WRITE)) {
      file.write(
          offset, ByteBuffer.wrap(new byte[] {(byte) (files.content(PATH)[(int) offset] ^ 1)}));
    }
  }

  @Test
  void longStringsThatWereLookedUpAreNotReadAgain() throws IOException {
    var texts = new BytesVector(1024);
    for (int row = 0; row < 1024; row++) {
      var text = new byte[1000];
      new Random(row).nextBytes(text);
      texts.set(row, row == 7 ? null : text);
    }
    var columns = List.of(new SegmentColumn(0, PhysicalKind.BYTES));
    var unsorted = new SegmentMeta(ID, 16384, 3, 1, 0, 10, 20, 5, 5, List.of(), 0);
    try (var writer = new SegmentWriter(files, PATH, unsorted, columns, /* isDense= */ true)) {
      writer.append(new Vector[] {texts}, 0, 1024, 5);
      var _ = writer.finish();
    }
    var decoders = new DecoderPool(new DecodedBlocks());
    try (SegmentReader reader = SegmentReader.open(files, PATH, decoders)) {
      Consumer<int[]> lookUp =
          rows -> {
            var found = new BytesVector(4);
            var wanted = new CopiedRows(rows, new int[] {1, 2, 3}, rows.length);
            reader.kept().copy(0, wanted, null, found, decoders);
            for (int i = 0; i < rows.length; i++) {
              assertThat(found.get(i + 1)).isEqualTo(texts.get(rows[i]));
            }
          };
      lookUp.accept(new int[] {7, 500});
      lookUp.accept(new int[] {0, 500, 1023});
      flipInPlace(reader.pageOf(0, 0).offset(0));

      lookUp.accept(new int[] {0, 7, 1023});
      reader.distrust();
      assertThatThrownBy(() -> lookUp.accept(new int[] {0})).hasMessageContaining("checksum");
    }
  }

  @Test
  void anUnfinishedFileIsRemoved() {
    try (var writer = new SegmentWriter(files, PATH, meta(5, 5), COLUMNS, /* isDense= */ true)) {
      writer.append(rows(10), 0, 10, 5);
    }

    assertThat(files.list(Path.of(""))).isEmpty();
  }

  @Test
  void theLastReleaseClosesAndRemovesAnObsoleteSegment() {
    write(rows(10), 10);
    SegmentHandle handle = SegmentHandle.open(files, PATH, new DecoderPool(new DecodedBlocks()));
    assertThat(handle.tryAcquire()).isTrue();

    handle.markObsolete();
    handle.release();
    assertThat(handle.reader().rowCount()).isEqualTo(10);
    assertThat(files.list(Path.of(""))).isNotEmpty();
    handle.release();

    assertThat(handle.tryAcquire()).isFalse();
    assertThat(files.list(Path.of(""))).isEmpty();
  }

  @Test
  void timeSeriesBenchmarkRowsTakeAtMostFiveBytes() {
    int hosts = 30;
    int perHost = 4320;
    int metrics = 10;
    var columns = new ArrayList<SegmentColumn>();
    columns.add(new SegmentColumn(0, PhysicalKind.LONG));
    columns.add(new SegmentColumn(1, PhysicalKind.BYTES));
    for (int m = 0; m < metrics; m++) {
      columns.add(new SegmentColumn(2 + m, PhysicalKind.DOUBLE));
    }
    var meta =
        new SegmentMeta(
            ID,
            1,
            1,
            1,
            1,
            0,
            0,
            1,
            1,
            List.of(new SortColumn(1, false, false), new SortColumn(0, false, false)),
            0);
    SegmentSummary summary;
    try (var writer = new SegmentWriter(files, PATH, meta, columns, /* isDense= */ true)) {
      for (int host = 0; host < hosts; host++) {
        writer.append(hostRows(host, perHost, metrics), 0, perHost, 1);
      }
      summary = writer.finish();
    }

    double bytesPerRow = (double) summary.bytes() / summary.rows();
    assertThat(bytesPerRow).isLessThanOrEqualTo(5.0);
    try (SegmentReader reader = SegmentReader.open(files, PATH)) {
      new SegmentVerifier(reader).verify();
    }
  }

  private Vector[] hostRows(int host, int count, int metrics) {
    var vectors = new Vector[2 + metrics];
    var times = new LongVector(count);
    var names = new BytesVector(count);
    for (int i = 0; i < count; i++) {
      times.setLong(i, START_MICROS + i * 10_000_000L);
      names.setString(i, "host_%04d".formatted(host));
    }
    vectors[0] = times;
    vectors[1] = names;
    for (int m = 0; m < metrics; m++) {
      var values = new double[count];
      double walk = random.nextInt(101);
      for (int i = 0; i < count; i++) {
        walk = Math.clamp(walk + random.nextGaussian(), 0, 100);
        values[i] = Math.rint(walk);
      }
      vectors[2 + m] = new DoubleVector(values);
    }
    return vectors;
  }

  /** The statistics of a block of the first row group. */
  private static BlockStats stats(SegmentReader reader, int column, int block) {
    return reader.pageOf(column, block).toBlockStats(block, reader.blockRows(block));
  }
}

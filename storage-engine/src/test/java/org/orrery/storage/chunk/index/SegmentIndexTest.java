package org.orrery.storage.chunk.index;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.actor.Crew;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.check.ChunkVerifier;
import org.orrery.storage.chunk.container.IndexWork;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.DecodedBlocks;
import org.orrery.storage.segment.DecoderPool;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentFormat;
import org.orrery.storage.segment.SegmentHandle;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentWriter;

class SegmentIndexTest {

  private static final Snapshot NOW = new Snapshot(100, 0);
  private static final int ROWS = 5000;

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());

  /** The value of a row; in no order that a block's statistics could tell. */
  private static double value(int row) {
    return row * 1237 % ROWS;
  }

  private void fill() {
    for (int from = 0; from < ROWS; from += 1000) {
      List<Row> rows = new ArrayList<>();
      for (int i = from; i < from + 1000; i++) {
        rows.add(new Row(i, "tag" + i % 2, value(i)));
      }
      var batch = Tables.batch(rows);
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
  }

  private static ColumnRange one(int row) {
    return new ColumnRange(2, value(row), value(row));
  }

  private static Path index() {
    return ShardDouble.SEGMENTS.resolve("42-1.3_1.oidx");
  }

  @Test
  void hotAndSealedRowsAreFoundWithoutScanning() {
    fill();
    Row wanted = new Row(4321, "tag1", value(4321));
    assertThat(Tables.rows(shard.chunk, NOW, one(4321))).containsExactly(wanted);

    shard.seal(10);

    assertThat(Tables.rows(shard.chunk, NOW, one(4321))).containsExactly(wanted);
    assertThat(Tables.rows(shard.chunk, NOW, new ColumnRange(2, 10.0, 12.0))).hasSize(3);
    assertThat(Tables.rows(shard.chunk, NOW, new ColumnRange(2, 10.0, null))).hasSize(ROWS);
    var listed = new ColumnRange(2, 1.0, 4000.0, List.of(1.0, 2.5, 4000.0));
    assertThat(Tables.rows(shard.chunk, NOW, listed)).hasSize(2);
  }

  @Test
  void anIndexWithAllColumnsThatAreReadGivesMoreRowsToAReaderThatTakesAll() {
    fill();
    shard.seal(10);
    long[] deleted = {
      Tables.scan(shard.chunk, NOW, new ColumnRange(2, 50.0, 50.0)).getFirst().rowId()
    };
    shard.apply((chunk, index) -> chunk.applyStageDelete(index, 20, 0, deleted));
    shard.apply((chunk, index) -> chunk.applyResolve(index, 20, 20));
    var range = new ColumnRange(2, 0.0, 99.0);
    var request = new ScanRequest(Tables.CPU, new int[] {0, 2}, NOW, List.of(range), null);

    Map<Object, Object> expected = new HashMap<>();
    for (int row = 0; row < ROWS; row++) {
      if (value(row) < 100 && value(row) != 50) {
        expected.put((long) row, value(row));
      }
    }
    assertThat(valuesByTime(request.takingAtLeast(Batch.ROWS_MAX))).isEqualTo(expected);
    assertThat(valuesByTime(request)).hasSize(ROWS - 1);
  }

  @Test
  void aWiderRangeIsLookedUpIfTheReaderTakesEnoughRows() {
    fill();
    shard.seal(10);
    var range = new ColumnRange(2, 0.0, 199.0);
    var request = new ScanRequest(Tables.CPU, new int[] {0, 2, 1}, NOW, List.of(range), null);

    Map<Object, Object> found = valuesByTime(request.takingAtLeast(100));

    assertThat(found).hasSize(200);
    found.forEach((time, value) -> assertThat(value).isEqualTo(value(((Long) time).intValue())));
    assertThat(valuesByTime(request.takingAtLeast(1))).hasSize(ROWS);
  }

  @Test
  void aWiderRangeIsScannedWhereStatisticsLeaveFewBlocks() {
    fill();
    shard.seal(10);
    var firstTag = new ColumnRange(1, null, Tables.utf8("tag0"));
    var ranges = List.of(new ColumnRange(2, 0.0, 199.0), firstTag);
    var request = new ScanRequest(Tables.CPU, new int[] {0, 2, 1}, NOW, ranges, null);

    assertThat(valuesByTime(request.takingAtLeast(Batch.ROWS_MAX))).hasSize(3 * Batch.ROWS_MAX);
  }

  private Map<Object, Object> valuesByTime(ScanRequest request) {
    Map<Object, Object> found = new HashMap<>();
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      while (cursor.next()) {
        int[] visible = cursor.visible();
        for (int i = 0; i < cursor.visibleCount(); i++) {
          int row = visible == null ? i : visible[i];
          found.put(
              requireNonNull(cursor.column(0).get(row)), requireNonNull(cursor.column(1).get(row)));
        }
      }
    }
    return found;
  }

  @Test
  void allColumnsWithValuesNarrowALookup() {
    fill();
    shard.seal(10);

    var wrongTime = new ColumnRange(0, 1L, 1L);
    assertThat(Tables.rows(shard.chunk, NOW, one(4321), wrongTime)).isEmpty();
  }

  @Test
  void theIndexOfAVeryLargeSegmentIsOneSortedRunWhateverTheThreads() throws IOException {
    int count = (1 << 20) + 3000;
    for (int from = 0; from < count; from += 1024) {
      List<Row> rows = new ArrayList<>();
      for (int i = from; i < Math.min(count, from + 1024); i++) {
        rows.add(new Row(i, null, i % 100_000 == 1 ? null : Double.valueOf(i % 500_000)));
      }
      var batch = Tables.batch(rows);
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }

    shard.seal(10);

    SegmentIndex index = shard.chunk.version().segments()[0].rows().indexes().by(List.of(3, 1));
    try (var opened = requireNonNull(requireNonNull(index).open(_ -> {}))) {
      List<ColumnSchema> columns = Tables.CPU.columns();
      assertThat(opened.runs(List.of(columns.get(2), columns.get(0)))).hasSize(2);
    }
    assertThat(Tables.rows(shard.chunk, NOW, new ColumnRange(2, 50_000.0, 50_000.0)))
        .extracting(Row::time)
        .containsExactly(50_000L, 550_000L, 1_050_000L);

    byte[] ofOneThread = store.content(index());
    var shared =
        new IndexWork(() -> {}, _ -> {}, new Crew(ForkJoinPool.commonPool(), () -> 3), false);
    shard.chunk.indexRenewals(shard.chunk.schema(), shared).forEach(Runnable::run);

    assertThat(Arrays.mismatch(store.content(index()), ofOneThread)).isEqualTo(-1);
    assertThat(store.list(ShardDouble.SEGMENTS))
        .noneMatch(each -> each.toString().endsWith(".tmp"));
  }

  /** Earlier versions left the runs of a large segment apart. Statistics omit long keys. */
  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void theRunsOfAFileAreFound(int stemLength) {
    var segment = new SegmentFile(1, "42-1.oseg", 4096, 1, 1, 0, 0);
    var meta =
        new SegmentMeta(
            SegmentIndex.idOf(segment),
            1,
            42,
            1,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            SegmentMeta.NO_TIME_COLUMN);
    var columns =
        List.of(
            new SegmentColumn(2, PhysicalKind.BYTES),
            new SegmentColumn(SegmentIndex.ORDINAL, PhysicalKind.LONG));
    var keys = new BytesVector(4096);
    for (int row = 0; row < 4096; row++) {
      keys.setString(row, "/".repeat(stemLength) + (1000 + row % 3072 / 10));
    }
    try (var writer = new SegmentWriter(store, index(), meta, columns, /* isDense= */ true)) {
      writer.append(new Vector[] {keys, new LongVector(4096)}, 0, 4096, 0);
      writer.finish();
    }

    var decoders = new DecoderPool(new DecodedBlocks());
    var index =
        SegmentIndex.of(
            SegmentHandle.open(store, index(), decoders), segment, List.of(2), decoders);

    try (var opened = requireNonNull(index.open(_ -> {}))) {
      assertThat(opened.runs(List.of(Tables.CPU.columns().get(1)))).containsExactly(0, 3, 4);
    }
  }

  @Test
  void aMissingIndexIsScannedForAndBuilt() throws IOException {
    fill();
    shard.seal(10);
    store.delete(index());
    var again = new ShardDouble(store, shard.log);

    List<Row> scanned = Tables.rows(again.chunk, NOW, one(4321));
    assertThat(scanned).hasSizeGreaterThan(1000);
    again.chunk.buildMissedIndexes();

    assertThat(store.list(ShardDouble.SEGMENTS)).contains(index().getFileName());
    assertThat(Tables.rows(again.chunk, NOW, one(4321))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldFilesAreDistrustedWhereAKeyIsInfinite(boolean isInfinite) throws IOException {
    fill();
    var last = Tables.batch(new Row(isInfinite ? Long.MAX_VALUE : ROWS, "tag0", -1.0));
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, last));
    shard.seal(10);
    makeOld(ShardDouble.SEGMENTS.resolve("42-1.oseg"));
    makeOld(index());
    var again = new ShardDouble(store, shard.log);

    List<Row> atFirst = Tables.rows(again.chunk, NOW, one(4321));
    again.chunk.buildMissedIndexes();

    assertThat(atFirst.size() > 1).as("scanned").isEqualTo(isInfinite);
    assertThat(Tables.rows(again.chunk, NOW, one(4321))).hasSize(1);
    assertThat(SegmentFiles.isInOrder(again.chunk.version().segments()[0], Tables.CPU))
        .isEqualTo(!isInfinite);
  }

  /** Gives a file the minor version 0. */
  private void makeOld(Path path) throws IOException {
    int crcAt = SegmentFormat.HEADER_BYTES - Integer.BYTES;
    var header = ByteBuffer.wrap(store.content(path).clone(), 0, SegmentFormat.HEADER_BYTES);
    header.order(ByteOrder.LITTLE_ENDIAN).putShort(10, (short) 0);
    var crc = new CRC32C();
    crc.update(header.array(), 0, crcAt);
    try (StoredFile file = store.open(path, FileStore.Mode.WRITE)) {
      file.write(0, header.putInt(crcAt, (int) crc.getValue()));
    }
  }

  @Test
  void aDamagedIndexIsNotUsed() throws IOException {
    fill();
    shard.seal(10);
    Row wanted = new Row(4321, "tag1", value(4321));
    int bits = store.content(index()).length * 8;
    for (int bit = 7; bit < bits; bit += 4001) {
      store.flipBit(index(), bit);
      byte[] damaged = store.content(index()).clone();
      var again = new ShardDouble(store, shard.log);
      assertThat(Tables.rows(again.chunk, NOW, one(4321))).as("bit %d", bit).contains(wanted);
      again.chunk.close();
      again.manifest.close();
      boolean isGone = !store.list(ShardDouble.SEGMENTS).contains(index().getFileName());
      assertThat(isGone || store.content(index()).length == damaged.length).isTrue();
      if (isGone) {
        var repaired = new ShardDouble(store, shard.log);
        repaired.chunk.indexBuilds(Tables.CPU, IndexWork.PLAIN).forEach(Runnable::run);
        repaired.chunk.close();
        repaired.manifest.close();
      } else {
        store.flipBit(index(), bit);
      }
    }
  }

  @Test
  void anIndexThatSaysSomethingElseIsReported() throws IOException {
    fill();
    shard.seal(10);
    List<String> damage = new ArrayList<>();
    var verifier = new ChunkVerifier(SegmentFiles.alone(store, ShardDouble.SEGMENTS), damage::add);
    ChunkState state =
        Manifest.read(store, ShardDouble.MANIFEST.resolve("shard")).iterator().next();
    verifier.verify(state);
    assertThat(damage).isEmpty();

    store.rename(index(), ShardDouble.SEGMENTS.resolve("kept"));
    store.rename(ShardDouble.SEGMENTS.resolve("42-1.1.oidx"), index());
    store.flipBit(index(), 8 * 5000);
    verifier.verify(state);

    assertThat(damage).hasSize(1).first().asString().contains("42-1.3_1.oidx");
  }

  @Test
  void aSoundIndexByOtherColumnsIsNotUsed() throws IOException {
    fill();
    shard.seal(10);
    store.rename(ShardDouble.SEGMENTS.resolve("42-1.1.oidx"), index());

    var again = new ShardDouble(store, shard.log);

    assertThat(Tables.rows(again.chunk, NOW, one(4321)))
        .contains(new Row(4321, "tag1", value(4321)));
    assertThat(store.list(ShardDouble.SEGMENTS)).doesNotContain(index().getFileName());
  }

  @Test
  void aRenewedIndexReplacesADamagedOne() throws IOException {
    fill();
    shard.seal(10);
    byte[] whole = store.content(index());
    store.flipBit(index(), 8 * 5000);

    shard.chunk.indexRenewals(shard.chunk.schema(), IndexWork.PLAIN).forEach(Runnable::run);

    assertThat(store.content(index())).isEqualTo(whole);
    assertThat(Tables.rows(shard.chunk, NOW, one(4321))).hasSize(1);
  }

  @Test
  void anOpenIndexWhoseFileIsGoneIsRenewed() throws IOException {
    fill();
    shard.seal(10);
    assertThat(Tables.rows(shard.chunk, NOW, one(4321))).hasSize(1);
    byte[] whole = store.content(index());
    store.delete(index());

    shard.chunk.indexRenewals(shard.chunk.schema(), IndexWork.PLAIN).forEach(Runnable::run);

    assertThat(store.content(index())).isEqualTo(whole);
  }

  @Test
  void anIndexStaysWhenItsSuccessorCannotBeWritten() throws IOException {
    var failing = new AtomicReference<@Nullable Runnable>();
    var interrupted = new ShardDouble(before("rename", failing), new TreeMap<>());
    var batch = Tables.batch(List.of(new Row(1, "tag", 1.0), new Row(2, "tag", 0.0)));
    interrupted.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    interrupted.seal(10);
    byte[] whole = store.content(index());
    failing.set(
        () -> {
          throw new IllegalStateException("full");
        });

    assertThatThrownBy(
            () ->
                interrupted.chunk.indexRenewals(Tables.CPU, IndexWork.PLAIN).forEach(Runnable::run))
        .hasMessage("full");

    assertThat(store.content(index())).isEqualTo(whole);
  }

  @Test
  void aCheckStopsTheWorkInsideASegmentAndLeavesNoFile() throws IOException {
    fill();
    shard.seal(10);
    shard.chunk.dropIndex(List.of(3, 1));
    List<Path> before = store.list(ShardDouble.SEGMENTS);
    var checks = new AtomicInteger();
    Runnable third =
        () -> {
          if (checks.incrementAndGet() == 3) {
            throw new IllegalStateException("cancelled");
          }
        };
    List<Runnable> jobs =
        shard.chunk.indexBuilds(
            shard.chunk.schema(), new IndexWork(third, _ -> {}, Crew.NONE, false));

    assertThatThrownBy(() -> jobs.forEach(Runnable::run)).hasMessage("cancelled");
    assertThat(store.list(ShardDouble.SEGMENTS)).isEqualTo(before);

    jobs.forEach(Runnable::run);
    assertThat(store.list(ShardDouble.SEGMENTS)).contains(index().getFileName());
  }

  @Test
  void indexesGoWithTheirSegment() throws IOException {
    fill();
    shard.seal(10);
    assertThat(store.list(ShardDouble.SEGMENTS)).contains(index().getFileName());

    shard.chunk.dropIndex(List.of(3, 1));
    assertThat(store.list(ShardDouble.SEGMENTS)).doesNotContain(index().getFileName());
    assertThat(Tables.rows(shard.chunk, NOW, one(4321))).hasSizeGreaterThan(1);

    shard.chunk.drop();
    assertThat(store.list(ShardDouble.SEGMENTS)).isEmpty();
  }

  /** Segments are let go at any time: the chunk is dropped, or others take their place. */
  @ParameterizedTest
  @ValueSource(strings = {"open", "syncDirectory"})
  void anIndexOfASegmentThatIsLetGoMeanwhileIsGivenUp(String moment) throws IOException {
    var dropping = new AtomicReference<@Nullable Runnable>();
    var interrupted = new ShardDouble(before(moment, dropping), new TreeMap<>());
    var batch = Tables.batch(List.of(new Row(1, "tag", 1.0), new Row(2, "tag", 0.0)));
    interrupted.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    interrupted.seal(10);
    interrupted.chunk.dropIndex(List.of(3, 1));
    dropping.set(interrupted.chunk::drop);

    interrupted
        .chunk
        .indexBuilds(interrupted.chunk.schema(), IndexWork.PLAIN)
        .forEach(Runnable::run);

    assertThat(dropping.get()).isNull();
    assertThat(store.list(ShardDouble.SEGMENTS)).isEmpty();
  }

  /** The store, which runs something once before it does what it is asked for. */
  private FileStore before(String call, AtomicReference<@Nullable Runnable> action) {
    return (FileStore)
        Proxy.newProxyInstance(
            FileStore.class.getClassLoader(),
            new Class<?>[] {FileStore.class},
            (_, method, arguments) -> {
              Runnable due = method.getName().equals(call) ? action.getAndSet(null) : null;
              if (due != null) {
                due.run();
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}

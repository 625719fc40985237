package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermQueries;
import org.orrery.data.term.TermQuery;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.TermCondition;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.check.ChunkVerifier;
import org.orrery.storage.chunk.container.IndexWork;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.scan.RowLookup;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.Manifest;

/** Rows by parts of a text, hot and sealed, with and without the files. */
class TermIndexTest {

  private static final Snapshot NOW = new Snapshot(100, 0);
  private static final int ROWS = 6000;
  private static final TermKind KIND = TermKind.TRIGRAMS;
  private static final Path INDEX = ShardDouble.SEGMENTS.resolve("42-1.2_-5.oidx");

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());
  private final Random random = new Random(7);
  private final List<String> texts = new ArrayList<>();

  private static TableSchema indexed() {
    TableSchema plain = Tables.sortedBy(2, 2, 1);
    List<List<Integer>> indexes = new ArrayList<>(plain.indexes());
    indexes.add(KIND.of(2));
    return new TableSchema(
        plain.tableOid(),
        plain.storageId(),
        plain.version(),
        plain.schemaName(),
        plain.name(),
        plain.columns(),
        plain.uniqueKeys(),
        plain.partitioning(),
        plain.sortColumnIds(),
        indexes);
  }

  private void fill(int rows) {
    List<Row> batch = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      int at = texts.size();
      String text =
          at % 50 == 0
              ? null
              : "Word" + random.nextInt(300) + (at % 2 == 0 ? " x" : "-Y") + at % 99;
      texts.add(text == null ? "" : text);
      batch.add(new Row(at, text, 0.0));
    }
    for (int from = 0; from < rows; from += 1000) {
      var some = Tables.batch(batch.subList(from, Math.min(rows, from + 1000)));
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, some));
    }
  }

  private static ScanRequest request(String pattern, Snapshot snapshot) {
    TermQuery query =
        Objects.requireNonNull(
            TermQueries.of(KIND, "~~", BuiltinTypes.TEXT, Tables.utf8("%" + pattern + "%"), 0));
    return new ScanRequest(
        indexed(),
        new int[] {0, 1, 2},
        snapshot,
        List.of(),
        null,
        List.of(new TermCondition(1, KIND, query, 0)),
        List.of());
  }

  private List<Tables.Named> found(String pattern, Snapshot snapshot) {
    try (ScanCursor cursor = shard.chunk.cursor(request(pattern, snapshot))) {
      return Tables.drain(cursor);
    }
  }

  private List<Row> found(String pattern) {
    return found(pattern, NOW).stream().map(Tables.Named::row).toList();
  }

  @Test
  void theFilesOfTermsThatNoKindHasAreRetired() {
    assertThat(List.of("42-1.2_-4.oidx", "42-1.2_-16.oidx")).allMatch(SegmentIndexes::isRetired);
    assertThat(List.of("42-1.2_-19.oidx", "42-1.2_-5.oidx", "42-1.2_4.oidx", "42-4.oseg", "x.oidx"))
        .noneMatch(SegmentIndexes::isRetired);
  }

  @Test
  void aBusyRowLeavesFewCandidatesAndEachSnapshotItsVersion() {
    fill(5 * ROWS);
    long first = 11;
    long last = first + 2000;
    shard.apply(
        (chunk, index) -> chunk.applyAppend(index, first, Tables.batch(new Row(0, "busy", 0.0))));

    for (long csn = first + 1; csn <= last; csn++) {
      long at = csn;
      long[] old = {found("busy", new Snapshot(at - 1, 0)).getFirst().rowId()};
      var next = Tables.batch(new Row(0, "busy", (double) (at - first)));
      shard.apply((chunk, index) -> chunk.applyStageDelete(index, at, 0, old));
      shard.apply((chunk, index) -> chunk.applyStage(index, at, 0, next));
      shard.apply((chunk, index) -> chunk.applyResolve(index, at, at));

      long seen = random.nextLong(random.nextBoolean() ? first : Math.max(first, at - 50), at + 1);
      assertThat(found("busy", new Snapshot(seen, 0)))
          .extracting(named -> named.row().value())
          .containsExactly((double) (seen - first));
    }

    RowLookup lookup = Objects.requireNonNull(RowLookup.of(request("busy", new Snapshot(last, 0))));
    WantedRows candidates = lookup.in(shard.chunk.version().active(), last);
    assertThat(Objects.requireNonNull(candidates).toArray()).hasSizeLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRareTermOfOneConditionIsSoughtAmongTheRowsOfAnother(boolean isSealed) {
    fill(5 * ROWS);
    if (isSealed) {
      shard.seal(10);
      shard.chunk.indexBuilds(indexed(), IndexWork.PLAIN).forEach(Runnable::run);
    }
    List<TermCondition> conditions =
        Stream.of("d17", "-y17")
            .flatMap(pattern -> request(pattern, NOW).lookups().terms().stream())
            .toList();
    var request =
        new ScanRequest(
            indexed(), new int[] {0, 1, 2}, NOW, List.of(), null, conditions, List.of());
    List<Long> expected =
        LongStream.range(0, texts.size())
            .filter(row -> texts.get((int) row).matches("Word17\\d*-Y17"))
            .boxed()
            .toList();

    assertThat(expected).isNotEmpty();
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      assertThat(Tables.drain(cursor))
          .extracting(named -> named.row().time())
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  /** All wanted rows are found, and few others. */
  private void checkAll() {
    for (String pattern : List.of("word17", "ord299", "rd5 x", "123-y", "nowhere")) {
      var expected = new TreeSet<Long>();
      for (int i = 0; i < texts.size(); i++) {
        if (texts.get(i).toLowerCase(java.util.Locale.ROOT).contains(pattern)) {
          expected.add((long) i);
        }
      }
      List<Long> found = found(pattern).stream().map(Row::time).toList();
      assertThat(found).as(pattern).containsAll(expected).doesNotHaveDuplicates();
      assertThat(found).as(pattern).hasSizeLessThan(ROWS / 10);
    }
  }

  @Test
  void partsAreFoundInHotAndSealedRows() {
    fill(ROWS);
    checkAll();
    fill(1);
    fill(700);
    checkAll();

    shard.seal(10);
    shard.chunk.indexBuilds(indexed(), IndexWork.PLAIN).forEach(Runnable::run);
    fill(1500);

    checkAll();
  }

  @Test
  void aMissingFileIsBuiltAndSaysWhatTheSegmentDoes() throws IOException {
    fill(ROWS);
    shard.seal(10);
    assertThat(found("word17")).hasSize(ROWS);

    shard.chunk.buildMissedIndexes();

    assertThat(store.list(ShardDouble.SEGMENTS)).contains(INDEX.getFileName());
    checkAll();
    List<String> damage = new ArrayList<>();
    var verifier = new ChunkVerifier(SegmentFiles.alone(store, ShardDouble.SEGMENTS), damage::add);
    ChunkState state =
        Manifest.read(store, ShardDouble.MANIFEST.resolve("shard")).iterator().next();
    verifier.verify(state);
    assertThat(damage).isEmpty();

    shard.chunk.dropIndex(KIND.of(2));
    assertThat(store.list(ShardDouble.SEGMENTS)).doesNotContain(INDEX.getFileName());
  }

  @Test
  void aSegmentThatIsWrittenAfterAnIndexWasCreatedHasTheIndex() throws IOException {
    fill(ROWS);
    shard.chunk.indexBuilds(indexed(), IndexWork.PLAIN).forEach(Runnable::run);

    shard.seal(10);

    assertThat(store.list(ShardDouble.SEGMENTS)).contains(INDEX.getFileName());
    checkAll();
  }

  @Test
  void aSegmentWithoutTermsHasAnEmptyIndex() {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      rows.add(new Row(i, null, 1.0));
      texts.add("");
    }
    var batch = Tables.batch(rows);
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    shard.seal(10);
    shard.chunk.indexBuilds(indexed(), IndexWork.PLAIN).forEach(Runnable::run);
    assertThat(found("word17")).isEmpty();
  }
}

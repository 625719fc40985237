package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;

/** A key of (tag, time) whose times begin anew with each tag, in a segment or in its index. */
class CompositeKeyTest {
  private static final int TAGS = 8;
  private static final int TIMES_MAX = 3 * Batch.ROWS_MAX;
  private static final TableSchema BY_KEY = Tables.sortedBy(2, 2, 1);
  private static final TableSchema BY_VALUE = Tables.sortedBy(2, 3);

  private record Sealed(TableSchema schema, Chunk chunk) {
    static Sealed of(TableSchema schema, List<Row> rows) {
      var shard = new ShardDouble(new SimFileStore(), new TreeMap<>());
      shard.apply((chunk, _) -> chunk.applySchema(schema));
      for (int from = 0; from < rows.size(); from += Batch.ROWS_MAX) {
        Batch batch =
            Tables.batch(rows.subList(from, Math.min(rows.size(), from + Batch.ROWS_MAX)));
        shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
      }
      shard.seal(10);
      return new Sealed(schema, shard.chunk);
    }

    /** The candidates. */
    List<Row> scan(ColumnRange... ranges) {
      var request =
          new ScanRequest(schema, new int[] {0, 1, 2}, new Snapshot(100, 0), List.of(ranges), null);
      try (ScanCursor cursor = chunk.cursor(request)) {
        return Tables.drain(cursor).stream().map(Tables.Named::row).toList();
      }
    }
  }

  private static String tag(String prefix, int number) {
    return String.format(Locale.ROOT, "%s%02d", prefix, number);
  }

  private static ColumnRange tags(String low, String high) {
    return new ColumnRange(1, Tables.utf8(low), Tables.utf8(high));
  }

  private static List<Row> rows(Draws draws, String prefix) {
    var rows = new ArrayList<Row>();
    for (int tag = 0; tag < TAGS; tag++) {
      int count = draws.oneOf(0, 1, 300, Batch.ROWS_MAX, draws.between(2, TIMES_MAX));
      for (int time = 0; time < count; time += draws.oneIn(20) ? 2 : 1) {
        rows.add(new Row(time, tag(prefix, tag), draws.fraction()));
      }
    }
    rows.add(new Row(7, null, 0.5));
    return rows;
  }

  @Test
  void aKeyIsNotSoughtInTheBlocksWhereItsTagBeginsAndEnds() {
    var rows = new ArrayList<Row>();
    for (int i = 0; i < TAGS * 5_000; i++) {
      rows.add(new Row(i % 5_000, tag("t", i / 5_000), 0.0));
    }

    List<Row> found =
        Sealed.of(BY_KEY, rows).scan(tags("t03", "t03"), new ColumnRange(0, 2_500L, 2_500L));

    assertThat(found).containsExactly(new Row(2_500, "t03", 0.0));
  }

  @Test
  void candidatesAreStoredRowsAndIncludeAllThatAreWanted() {
    Draws.repeat(
        12,
        draws -> {
          // Statistics do not hold long values.
          String prefix = draws.oneOf("t", "t", "long".repeat(40));
          List<Row> rows = rows(draws, prefix);
          Set<Row> stored = new HashSet<>(rows);
          Sealed sealed = Sealed.of(draws.oneOf(BY_KEY, BY_VALUE), rows);
          for (int i = 0; i < 60; i++) {
            int first = draws.between(0, TAGS);
            String lowTag = tag(prefix, first);
            String highTag = tag(prefix, first + draws.oneOf(0, 0, 1, 3));
            long low = draws.oneIn(2) ? draws.oneOf(rows).time() : draws.between(-2, 3);
            long high = low + draws.oneOf(0, 0, 5, 2_000);

            var found =
                new HashSet<>(sealed.scan(tags(lowTag, highTag), new ColumnRange(0, low, high)));

            assertThat(found).allMatch(stored::contains);
            assertThat(rows)
                .filteredOn(row -> row.time() >= low && row.time() <= high)
                .filteredOn(row -> Objects.toString(row.tag(), "").compareTo(lowTag) >= 0)
                .filteredOn(row -> Objects.toString(row.tag(), "").compareTo(highTag) <= 0)
                .allMatch(found::contains);
          }
        });
  }

  @Test
  void probesFindTheKeysThatAreStoredAndNoOthers() {
    Draws.repeat(
        12,
        draws -> {
          String prefix = draws.oneOf("t", "t", "long".repeat(40));
          List<Row> rows = rows(draws, prefix);
          var keys = new HashSet<Row>();
          rows.forEach(row -> keys.add(new Row(row.time(), row.tag(), null)));
          Chunk chunk = Sealed.of(draws.oneOf(BY_KEY, BY_VALUE), rows).chunk();
          for (int i = 0; i < 20; i++) {
            List<Row> asked =
                draws
                    .list(
                        1,
                        draws.oneOf(1, 200),
                        () ->
                            new Row(
                                draws.oneOf(rows).time(),
                                tag(prefix, draws.between(0, TAGS)),
                                null))
                    .stream()
                    .distinct()
                    .toList();

            KeyMatches matches =
                new KeyProbe(chunk, Tables.KEY, false).probe(Tables.batch(asked), 0);

            for (int row = 0; row < asked.size(); row++) {
              assertThat(matches.kind(row) == KeyMatches.Kind.COMMITTED)
                  .as("%s", asked.get(row))
                  .isEqualTo(keys.contains(asked.get(row)));
            }
          }
        });
  }
}

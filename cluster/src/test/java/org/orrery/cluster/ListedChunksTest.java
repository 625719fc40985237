package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.data.Batch;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;

/** Scans that share a list of chunks get the chunks of their own snapshots. */
class ListedChunksTest {
  private static final int CHUNKS = 40;
  private static final long INTERVAL = 1000;

  private final SystemScheduler scheduler = new SystemScheduler();
  private final LocalNode node =
      TestTables.node(new SimFileStore(), scheduler, new SystemClock(), NodeOptions.DEFAULT);
  private final TableAccess tables = node.tables();

  /** Every fourth chunk has a row. */
  @BeforeEach
  void fill() {
    insert(
        tables,
        SERIES,
        IntStream.range(0, CHUNKS).mapToObj(i -> rowOf(4 * i)).toArray(Batch[]::new));
  }

  @AfterEach
  void stop() {
    node.close();
    scheduler.close();
  }

  private static Batch rowOf(int chunk) {
    return range(chunk * INTERVAL, chunk * INTERVAL + 1, "a");
  }

  private List<Split> splits(Snapshot snapshot, long low, long high) {
    var times = new ScanRequest.ColumnRange(0, low, high);
    return tables.splits(new ScanRequest(SERIES, new int[0], snapshot, List.of(times), null));
  }

  @Test
  void theSecondScanTakesTheListAndSeesItsChunksGrow() {
    try (Transaction reader = tables.begin(Isolation.READ_COMMITTED)) {
      assertThat(splits(reader.snapshot(), 0, Long.MAX_VALUE)).hasSize(CHUNKS);
      long newest = 4 * (CHUNKS - 1) * INTERVAL;
      insert(tables, SERIES, range(newest, newest + 500, "b"));

      var splits = (SuccessiveSplits) splits(reader.snapshot(), 0, Long.MAX_VALUE);

      assertThat(splits.getLast().rowsEstimate()).isEqualTo(501);
      assertThat(splits.roughRows()).isEqualTo(CHUNKS + 500);
    }
  }

  @Test
  void chunksComeAndGoForEachSnapshotAsWithoutTheList() {
    Draws.repeat(
        30,
        draws -> {
          try (Transaction old = tables.begin(Isolation.REPEATABLE_READ);
              Transaction fresh = tables.begin(Isolation.READ_COMMITTED)) {
            assertSeeTheirChunks(draws, old, fresh);
            try (Transaction writer = tables.begin(Isolation.READ_COMMITTED)) {
              change(draws, writer);
              assertSeeTheirChunks(draws, old, fresh, writer);
              if (!draws.oneIn(3)) {
                writer.commit();
              }
            }
            assertSeeTheirChunks(draws, old, fresh);
          }
        });
  }

  private void change(Draws draws, Transaction writer) {
    List<ChunkInfo> chunks = tables.chunks(SERIES.storageId(), writer.snapshot());
    if (chunks.size() >= CHUNKS && draws.oneIn(2)) {
      List<Long> dropped = List.of(draws.oneOf(chunks).chunkId());
      writer.change(new CatalogEdit(List.of(), List.of(), Map.of(), List.of(), List.of(), dropped));
    } else {
      writer.append(SERIES, rowOf(draws.between(0, 4 * CHUNKS)));
      writer.flush();
    }
  }

  private void assertSeeTheirChunks(Draws draws, Transaction... readers) {
    for (int round = 0; round < 12; round++) {
      Snapshot snapshot = draws.oneOf(readers).snapshot();
      long low = draws.between(0, CHUNKS) * INTERVAL + draws.between(-1, 1);
      long high = low + draws.between(0, 5 * CHUNKS) * INTERVAL;
      var expected = new ArrayList<>(tables.chunks(SERIES.storageId(), snapshot));
      expected.removeIf(chunk -> chunk.rangeEnd() <= low || chunk.rangeStart() > high);

      assertThat(splits(snapshot, low, high)).map(Split::chunk).isEqualTo(expected);
    }
  }
}

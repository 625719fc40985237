package org.orrery.sql.exec.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.TablesDouble;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess.Outlook;

/** Which of a scan's chunks are prepared, and when that ends. */
class SplitsAheadTest {
  private static final long LEFT_OUT = 5;

  private record Errand(Outlook outlook, BooleanSupplier isStillWanted) {}

  private final NavigableMap<Long, Errand> prepared = new TreeMap<>();
  private long awayReads = 7;
  private boolean hasWaited = true;

  private final class Tables extends TablesDouble {
    @Override
    public List<ChunkInfo> chunks(long storageId, Snapshot snapshot) {
      return List.of();
    }

    @Override
    public long awayReads() {
      return awayReads;
    }

    @Override
    public boolean takeDiskWait() {
      boolean before = hasWaited;
      hasWaited = false;
      return before;
    }

    @Override
    public void prepare(
        ScanRequest request, Split split, Outlook outlook, BooleanSupplier isStillWanted) {
      assertThat(prepared.put(split.chunk().chunkId(), new Errand(outlook, isStillWanted)))
          .isNull();
    }
  }

  private final SplitsAhead ahead =
      new SplitsAhead(
          new Tables(),
          new ScanRequest(
              FakeTables.schema(1, "t", List.of(), List.of()),
              new int[0],
              FakeTables.SNAPSHOT,
              List.of(),
              null),
          LongStream.range(0, 1000)
              .mapToObj(id -> new Split(new ChunkInfo(id, 1, id, id + 1, 0), 1))
              .toList(),
          split -> split.chunk().chunkId() != LEFT_OUT);

  private void take(int count) {
    for (int i = 0; i < count; i++) {
      ahead.tookOne();
    }
  }

  @Test
  void waitsBeforeTheScanDoNotCount() {
    take(1000);
    assertThat(prepared).isEmpty();
  }

  @Test
  void oneFetchPreparesAFewChunksOfOtherNodes() {
    take(1);
    awayReads++;
    take(1);
    Errand first = prepared.firstEntry().getValue();
    assertThat(first.outlook().isDiskSlow()).isFalse();
    assertThat(first.outlook().readsBlocks()).isFalse();
    assertThat(first.isStillWanted().getAsBoolean()).isTrue();
    take(998);
    assertThat(first.isStillWanted().getAsBoolean()).isFalse();
    assertThat(prepared).hasSize(15).containsKeys(2L, 17L).doesNotContainKey(LEFT_OUT);
  }

  @Test
  void preparingGoesOnWhileScoutsWaitForTheDisk() {
    ahead.readsBlocks();
    hasWaited = true;
    for (int taken = 1; taken <= 500; taken++) {
      take(1);
      assertThat(prepared.lastKey()).isBetween((long) taken, taken + 127L);
      Outlook outlook = prepared.lastEntry().getValue().outlook();
      assertThat(outlook.isDiskSlow() && outlook.readsBlocks()).isTrue();
      outlook.onDiskWait().run();
    }
    take(500);
    assertThat(prepared.lastKey()).isLessThan(800);
  }
}

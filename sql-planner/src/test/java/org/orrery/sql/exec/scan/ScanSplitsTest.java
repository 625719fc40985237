package org.orrery.sql.exec.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.FakeSession;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.statistics.ReadCounters;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.TableSchema;

/** When a scan asks other threads and nodes for help. */
class ScanSplitsTest {

  @Test
  void aScanThatDecodesNothingIsSharedOnceItHasFetchedMuch() {
    var lab = new Lab();
    TableSchema table = FakeTables.schema(1, "t", List.of(), List.of());
    for (int chunk = 0; chunk < 10; chunk++) {
      var _ = lab.tables.addChunk(table, List.of(new FakeTables.Block(new Vector[0], 1, null, 0)));
    }
    var request = new ScanRequest(table, new int[0], FakeTables.SNAPSHOT, List.of(), null);
    var reads = new ScanSplits.Reads(new ReadCounters(), 0);
    var splits = new ScanSplits(request, lab.tables.splits(request), null, reads);
    var sharedAfter = new ArrayList<Integer>();

    splits.onVeryMuch(
        2048, () -> 4L * lab.tables.opened.get(), () -> sharedAfter.add(lab.tables.opened.get()));
    for (int chunk = 0; chunk < 10; chunk++) {
      assertThat(splits.next(lab.context())).isNotNull();
    }

    assertThat(sharedAfter).containsExactly(4);
  }

  @Test
  void sharingIsWeighedAgainWheneverTwiceAsMuchWasRead() {
    var splits = new ScanSplits(null, List.of(), null, new ScanSplits.Reads(new ReadCounters(), 0));
    var looks = new ArrayList<Long>();
    splits.onVeryMuch(10, null, () -> looks.add(splits.blocksRead()) && looks.size() == 3);

    for (int block = 0; block < 200; block++) {
      splits.hasLoaded();
    }

    assertThat(looks).containsExactly(10L, 20L, 40L);
  }

  @ParameterizedTest
  @CsvSource({"1000000, 16", "100000, 23", "1000,"})
  void otherThreadsHelpOnceManyRowsHaveTakenLong(long blockNanos, @Nullable Integer blocksBefore) {
    var session = new FakeSession();
    var splits = new ScanSplits(null, List.of(), null, new ScanSplits.Reads(new ReadCounters(), 0));
    var blocks = new AtomicInteger();
    var askedAfter = new ArrayList<Integer>();
    splits.onMuch(() -> askedAfter.add(blocks.get()));
    splits.shareCostlyWhile(() -> true);

    for (; blocks.get() < 100; blocks.incrementAndGet()) {
      splits.beginsBlock(Batch.ROWS_MAX, session);
      splits.hasLoaded();
      session.clock.advance(blockNanos);
    }

    assertThat(askedAfter).isEqualTo(blocksBefore == null ? List.of() : List.of(blocksBefore));
  }
}

package org.orrery.storage.hot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs of commits against a commit for each row. */
class VersionRunsTest {

  private static final int ROWS = 400;

  private final SplittableRandom random = new SplittableRandom(47);
  private final long[] commits = new long[ROWS];

  private VersionRuns runs() {
    VersionRuns runs = VersionRuns.EMPTY;
    int start = 0;
    while (start < ROWS) {
      int end = Math.min(ROWS, start + 1 + random.nextInt(90));
      long commit = random.nextLong(1, 20);
      Arrays.fill(commits, start, end, commit);
      runs = runs.append(end, commit);
      start = end;
    }
    return runs;
  }

  private void assertSees(VersionRuns runs, long snapshot) {
    int from = random.nextInt(ROWS);
    int to = random.nextInt(from, ROWS) + 1;
    var visible = new BitSet();
    for (int row = from; row < to; row++) {
      visible.set(row - from, commits[row] <= snapshot);
    }
    var mask = new long[Math.ceilDiv(ROWS, Long.SIZE)];

    assertThat(runs.mark(snapshot, from, to, mask)).isEqualTo(visible.cardinality());
    assertThat(BitSet.valueOf(mask)).isEqualTo(visible);
    assertThat(runs.allVisible(snapshot, from, to)).isEqualTo(visible.cardinality() == to - from);
    assertThat(runs.visibleEnd(snapshot, from, to)).isEqualTo(from + visible.nextClearBit(0));
  }

  @Test
  void aSnapshotSeesTheRowsCommittedUpToIt() {
    for (int round = 0; round < 500; round++) {
      assertSees(runs(), random.nextLong(21));
    }
  }

  @Test
  void foldingChangesNothingForSnapshotsFromTheHorizonOn() {
    for (int round = 0; round < 500; round++) {
      long horizon = random.nextLong(21);

      assertSees(runs().fold(horizon), random.nextLong(horizon, 21));
    }
    assertThat(runs().fold(20).count()).isOne();
  }
}

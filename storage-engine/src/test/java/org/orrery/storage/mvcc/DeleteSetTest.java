package org.orrery.storage.mvcc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class DeleteSetTest {

  private static RoaringBitmap rows(int... rows) {
    return RoaringBitmap.bitmapOf(rows);
  }

  private static RoaringBitmap visible(DeleteSet deletes, long readTimestamp) {
    return requireNonNull(deletes.visible(readTimestamp)).rows();
  }

  @Test
  void eachSnapshotSeesTheDeletesCommittedBeforeIt() {
    DeleteSet earlier = DeleteSet.EMPTY.with(10, rows(1)).with(30, rows(3));
    assertThat(visible(earlier, 30)).isEqualTo(rows(1, 3));

    DeleteSet deletes = earlier.with(20, rows(2));

    assertThat(deletes.visible(9)).isNull();
    assertThat(visible(deletes, 10)).isEqualTo(rows(1));
    assertThat(visible(deletes, 20)).isEqualTo(rows(1, 2));
    assertThat(visible(deletes, 30)).isEqualTo(rows(1, 2, 3));
    assertThat(visible(deletes, 31)).isEqualTo(rows(1, 2, 3));
    assertThat(visible(earlier, 30)).isEqualTo(rows(1, 3));
  }

  @Test
  void laterDeletesLeaveWhatEarlierReadersSeeOfALargeSegment() {
    DeleteSet earlier = DeleteSet.EMPTY.with(10, rows(1, 70_000)).with(20, rows(7_000_000));
    RoaringBitmap seen = visible(earlier, 20);

    DeleteSet later = earlier.with(30, rows(70_001, 200_000, 7_900_000));

    assertThat(visible(later, 30))
        .isEqualTo(rows(1, 70_000, 70_001, 200_000, 7_000_000, 7_900_000));
    assertThat(visible(later, 20)).isEqualTo(seen).isEqualTo(rows(1, 70_000, 7_000_000));
  }

  @Test
  void singleRowsAreKnownThroughMergesAndFolds() {
    var random = new Random(1);
    var deletedAt = new long[6_000];
    Arrays.fill(deletedAt, DeleteSet.NOT_DELETED);
    DeleteSet deletes = DeleteSet.EMPTY;
    int next = 0;
    for (int step = 1; step <= 2_000; step++) {
      long csn = 10L * step + random.nextInt(30);
      RoaringBitmap rows = random.nextInt(40) == 0 ? rows(next, next + 1) : rows(next);
      next += rows.getCardinality();
      rows.forEach((int row) -> deletedAt[row] = csn);
      deletes = deletes.with(csn, rows);
      long horizon = step / 700 * 6_500L;
      if (deletes.isWorthFolding(horizon)) {
        deletes = deletes.fold(horizon);
        assertThat(deletes.isWorthFolding(horizon)).isFalse();
      }

      int row = random.nextInt(next + 5);
      long reader = horizon + random.nextLong(csn + 40 - horizon);
      assertThat(deletes.isDeleted(row, reader)).isEqualTo(deletedAt[row] <= reader);
      assertThat(Math.max(horizon, deletes.deletedAt(row)))
          .isEqualTo(Math.max(horizon, deletedAt[row]));
    }
    assertThat(visible(deletes, Long.MAX_VALUE - 1).getCardinality()).isEqualTo(next);
  }

  @Test
  void foldingChangesNoVisibilityFromTheHorizonOn() {
    DeleteSet deletes =
        DeleteSet.EMPTY.with(10, rows(1)).with(20, rows(2)).with(30, rows(3)).fold(20);

    assertThat(visible(deletes, 20)).isEqualTo(rows(1, 2));
    assertThat(visible(deletes, 30)).isEqualTo(rows(1, 2, 3));
    assertThat(deletes.deletedAt(3)).isEqualTo(30);
    assertThat(deletes.deletedAt(4)).isEqualTo(DeleteSet.NOT_DELETED);
  }
}

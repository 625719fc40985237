package org.orrery.storage.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.ByteSink;
import org.orrery.storage.chunk.row.RowIds;

class StagedRowsTest {

  private static final int UNDONE = -1;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void savepointsAtAnyDepthKeepAndUndoTheirOwnRows(long seed) {
    var random = new SplittableRandom(seed);
    StagedRows rows = StagedRows.begin(7).withSegment(0, 0, 1);
    var subs = new ArrayList<Integer>();
    subs.add(0);
    int sub = 1;
    for (long index = 1; index < 600; index++) {
      int earlier = Math.max(1, sub - random.nextInt(6));
      int choice = random.nextInt(10);
      if (choice == 0) {
        rows = rows.hide(earlier, index);
        subs.replaceAll(each -> each >= earlier ? UNDONE : each);
      } else if (choice == 1) {
        rows = rows.join(earlier, index);
        subs.replaceAll(each -> Math.min(each, earlier));
      } else {
        sub += random.nextInt(2);
        int count = 1 + random.nextInt(3);
        rows = rows.withSegment(sub, index, count);
        for (int i = 0; i < count; i++) {
          subs.add(sub);
        }
      }

      int from = random.nextInt(subs.size());
      int to = random.nextInt(from, subs.size()) + 1;
      long[] mask = new long[subs.size() / Long.SIZE + 1];
      rows.mark(from, to, mask);
      var hidden = new BitSet();
      rows.forHidden((low, high) -> hidden.set((int) low, (int) high));
      var undone = new BitSet();
      for (int row = 0; row < subs.size(); row++) {
        undone.set(row, subs.get(row) == UNDONE);
      }
      BitSet seen = undone.get(from, to);
      seen.flip(0, to - from);
      assertThat(hidden).isEqualTo(undone);
      assertThat(BitSet.valueOf(mask)).isEqualTo(seen);
      assertThat(rows.isHidden(from)).isEqualTo(undone.get(from));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {(1L << 31) - 3, 3_000_000_000L, (1L << 32) - 3, 9_000_000_000L})
  void rowsHaveNumbersBeyond32Bits(long first) {
    StagedRows rows = StagedRows.begin(7);
    while (rows.rowCount() < first) {
      rows = rows.withSegment(0, 1, (int) Math.min(1 << 30, first - rows.rowCount()));
    }
    long[] deleted = {RowIds.staged(1), RowIds.staged(first + 1), RowIds.staged(first + 4)};

    rows = rows.withSegment(1, 2, 2).withSegment(2, 3, 2).hide(2, 4).withSegment(3, 5, 2);
    rows = rows.withDeletes(3, 6, deleted);

    long[] seen = new long[1];
    rows.mark(first, first + 6, seen);
    assertThat(seen[0]).isEqualTo(0b110011);
    assertThat(rows.rowCount()).isEqualTo(first + 6);
    assertThat(rows.subOf(RowIds.number(deleted[2]))).isEqualTo(3);
    assertThat(rows.deletes().within(RowIds.staged(first), 6).toArray()).containsExactly(1, 4);
  }

  @ParameterizedTest
  @CsvSource({"0,4", "2147483648,4", "4294967294,4", "4294967295,12", "9000000000,12"})
  void aNumberTakesFourBytesWhileItFits(long number, int bytes) {
    var sink = new ByteSink(16);

    StagedNumbers.write(number, sink);

    assertThat(sink.length()).isEqualTo(bytes);
    assertThat(StagedNumbers.read(ByteBuffer.wrap(sink.toByteArray()))).isEqualTo(number);
  }

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aKeptSnapshotDoesNotSearchAllRunsForLateRows() {
    StagedRows rows = StagedRows.begin(7);
    for (int sub = 1; sub <= 200_000; sub++) {
      rows = rows.withSegment(sub, sub, 1).withoutLate();
    }
    rows = rows.withSegment(StagedRows.LATE, 200_001, 1).withSegment(200_002, 200_002, 1);

    assertThat(rows.hasLate()).isTrue();
    assertThat(rows.withoutLate().hasLate()).isFalse();
    assertThat(rows.withoutLate().isHidden(200_000)).isTrue();
    assertThat(rows.withoutLate().isHidden(200_001)).isFalse();
  }

  /** Copying what all savepoints have left at each step would take minutes. */
  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aRollbackCostsNoMoreAfterManyOthers() {
    StagedRows rows = StagedRows.begin(7);
    for (int sub = 1; sub <= 100_000; sub++) {
      rows = rows.withSegment(sub, sub, 1).withDeletes(sub, sub, new long[] {sub});
      rows = sub % 2 == 0 ? rows.hide(sub, sub + 1) : rows;
    }

    assertThat(rows.deletes().size()).isEqualTo(50_000);
    assertThat(rows.isHidden(776)).isFalse();
    assertThat(rows.isHidden(777)).isTrue();
  }
}

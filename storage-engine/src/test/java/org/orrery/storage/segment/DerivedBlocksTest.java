package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;

class DerivedBlocksTest {
  private static final int ROOM_BYTES = 100_000;
  private static final int ROWS = Batch.ROWS_MAX;

  private final DerivedBlocks all = new DerivedBlocks(ROOM_BYTES);
  private final DerivedBlocks.Column column = new DerivedBlocks.Column(new AtomicBoolean(), 1);
  private final BlockDecoder decoder = new BlockDecoder();
  private final SplittableRandom random = new SplittableRandom(7);

  @ParameterizedTest
  @EnumSource(names = {"LONG", "DOUBLE", "NUMERIC", "BYTES"})
  void exactlyTheRowsThatWereOfferedComeBack(PhysicalKind kind) {
    for (int round = 0; round < 60; round++) {
      int rowCount = random.nextBoolean() ? ROWS : random.nextInt(1, ROWS);
      DerivedValues block = new DerivedBlocks(ROOM_BYTES).of(column, round, rowCount, decoder);
      Vector truth = values(kind, rowCount);
      var offered = new BitSet();
      for (int query = 0; query < 8; query++) {
        int[] rows = someRows(rowCount);
        Vector target = Vector.allocate(kind, ROWS);
        assertThat(block.read("f", rows, rows.length, target))
            .isEqualTo(Arrays.stream(rows).allMatch(offered::get));

        Vector results = values(kind, rowCount);
        for (int row : rows) {
          results.copyFrom(truth, row, row);
          offered.set(row);
        }
        block.keep("f", rows, rows.length, results);
        int[] known = offered.stream().toArray();
        assertThat(block.read("f", known, known.length, target)).isTrue();
        assertThat(shown(target, known)).isEqualTo(shown(truth, known));
      }
    }
  }

  @Test
  void resultsBelongToOneFormulaBlockColumnAndSegment() {
    keep("f", 3);

    assertThat(has(column, "f", 3)).isTrue();
    assertThat(has(column, "g", 3)).isFalse();
    assertThat(IntStream.range(0, 200).filter(block -> has(column, "f", block))).containsExactly(3);
    assertThat(has(new DerivedBlocks.Column(column.isClosed(), 2), "f", 3)).isFalse();
    assertThat(has(new DerivedBlocks.Column(new AtomicBoolean(), 1), "f", 3)).isFalse();
  }

  @Test
  void aLargeScanNeitherOverfillsTheRoomNorPushesOutWhatIsRead() {
    keep("panel", 0);
    IntStream.range(0, 500).forEach(block -> keep("export", block));
    assertThat(all.retainedBytes()).isBetween((long) ROOM_BYTES, ROOM_BYTES + 12_000L);

    for (int sweep = 0; sweep < 3; sweep++) {
      all.sweep();
      assertThat(has(column, "panel", 0)).isTrue();
    }
    assertThat(all.retainedBytes()).isLessThanOrEqualTo(ROOM_BYTES / 2);
    keep("next", 0);
    assertThat(has(column, "next", 0)).isTrue();
  }

  @Test
  void idleResultsGoInTheEnd() {
    keep("f", 0);
    IntStream.range(0, DerivedBlocks.IDLE_SWEEPS_MAX).forEach(_ -> all.sweep());
    assertThat(all.retainedBytes()).isPositive();
    all.sweep();
    assertThat(all.retainedBytes()).isZero();
  }

  @Test
  void resultsGoWithTheirSegment() {
    keep("f", 0);
    column.isClosed().set(true);
    all.sweep();
    assertThat(all.retainedBytes()).isZero();
  }

  private void keep(String formula, int block) {
    all.of(column, block, ROWS, decoder).keep(formula, null, ROWS, values(PhysicalKind.LONG, ROWS));
  }

  private boolean has(DerivedBlocks.Column of, String formula, int block) {
    return all.of(of, block, ROWS, decoder).read(formula, null, ROWS, new LongVector(ROWS));
  }

  private int[] someRows(int rowCount) {
    int every = 1 << random.nextInt(11);
    int surely = random.nextInt(rowCount);
    return IntStream.range(0, rowCount)
        .filter(row -> row == surely || random.nextInt(every) == 0)
        .toArray();
  }

  private Vector values(PhysicalKind kind, int rowCount) {
    Vector values = Vector.allocate(kind, ROWS);
    int nullsOfThree = random.nextInt(4);
    long bound = 2L << random.nextInt(60);
    for (int row = 0; row < rowCount; row++) {
      long number = random.nextLong(bound);
      switch (values) {
        case DoubleVector doubles -> doubles.set(row, number / -10.0);
        case NumericVector numbers ->
            numbers.set(row, Numeric.of(BigDecimal.valueOf(number, row % 3).pow(2)));
        case BytesVector strings -> strings.setString(row, Long.toString(number).substring(1));
        default -> values.set(row, number);
      }
      if (random.nextInt(3) < nullsOfThree) {
        values.setNull(row);
      }
    }
    return values;
  }

  private static String shown(Vector values, int[] rows) {
    return Arrays.deepToString(Arrays.stream(rows).mapToObj(values::get).toArray());
  }
}

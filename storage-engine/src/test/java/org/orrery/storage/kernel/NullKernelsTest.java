package org.orrery.storage.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

class NullKernelsTest {
  @Test
  void rowsAreSelectedAndCountedByTheirBits() {
    Draws.repeat(
        500,
        draws -> {
          long[] nulls = {draws.anyLong(), draws.anyLong(), draws.anyLong()};
          BitSet model = BitSet.valueOf(nulls);
          boolean isDense = draws.oneIn(2);
          boolean wantsNull = draws.oneIn(2);
          int[] rows =
              IntStream.range(0, draws.between(0, 192))
                  .filter(_ -> isDense || draws.oneIn(2))
                  .toArray();
          int[] target = rows.clone();

          int count =
              NullKernels.select(nulls, wantsNull, isDense ? null : target, rows.length, target);

          assertThat(Arrays.copyOf(target, count))
              .isEqualTo(Arrays.stream(rows).filter(row -> model.get(row) == wantsNull).toArray());
          assertThat(NullKernels.count(nulls, isDense ? null : rows, rows.length))
              .isEqualTo(wantsNull ? count : rows.length - count);
        });
  }

  @Test
  void aCutMovesBitsToTheStart() {
    Draws.repeat(
        500,
        draws -> {
          long[] nulls = {draws.anyLong(), draws.anyLong(), draws.anyLong()};
          int first = draws.between(0, 191);
          int count = draws.between(1, 192 - first);
          BitSet expected = BitSet.valueOf(nulls).get(first, first + count);
          var target = new long[nulls.length];

          assertThat(NullKernels.cut(nulls, first, count, target)).isEqualTo(!expected.isEmpty());
          assertThat(BitSet.valueOf(target)).isEqualTo(expected);
        });
  }
}

package org.orrery.storage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;

/** A {@code ctid} names one row, and finds it again. */
class TupleIdsTest {
  private static long bits(Draws draws, int count) {
    return draws.anyLong() & ((1L << count) - 1);
  }

  @Test
  void tidsAscendFromHotOverSealedToStagedRows() {
    Draws.repeat(
        1000,
        draws -> {
          List<Long> rowIds =
              List.of(
                  TupleIds.HOT | bits(draws, 38),
                  bits(draws, 24) << 32 | bits(draws, 23),
                  TupleIds.STAGED | bits(draws, 46));

          List<Long> tids = rowIds.stream().map(TupleIds::of).toList();

          assertThat(tids)
              .isSorted()
              .doesNotHaveDuplicates()
              .allMatch(tid -> tid > 0 && tid < 1L << 48);
          assertThat(tids.stream().map(TupleIds::rowIdOf)).containsExactlyElementsOf(rowIds);
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {TupleIds.HOT | 1L << 38, 1L << 23, 1L << 56, TupleIds.STAGED | 1L << 46})
  void aRowIdThatDoesNotFitIsRefused(long rowId) {
    assertThatThrownBy(() -> TupleIds.of(rowId))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.code()).isEqualTo("54000"));
  }
}

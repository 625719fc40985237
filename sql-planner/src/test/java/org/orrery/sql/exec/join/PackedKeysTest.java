package org.orrery.sql.exec.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.rows.KeySteps;
import org.orrery.sql.exec.rows.RowStore;

/** Two keys are packed into the same number only if they are the same. */
class PackedKeysTest {
  private static Vector[] columns(List<List<Long>> rows, int width) {
    var columns = new Vector[width];
    Arrays.setAll(
        columns, i -> new LongVector(rows.stream().mapToLong(row -> row.get(i)).toArray()));
    return columns;
  }

  @Test
  void aLeftKeyEqualsOnlyTheRightKeysOfItsValues() {
    Draws.repeat(
        500,
        draws -> {
          List<Long> centres = draws.list(2, 4, draws::anyLong);
          int width = centres.size();
          int shift = draws.between(0, 30);
          IntFunction<List<Long>> key =
              reach ->
                  centres.stream()
                      .map(each -> each + ((long) draws.between(-reach, reach) << shift))
                      .toList();
          List<List<Long>> right = draws.list(1, 10, () -> key.apply(1));
          List<List<Long>> left =
              draws.list(10, 10, () -> draws.oneIn(3) ? draws.oneOf(right) : key.apply(2));
          try (var rows = new RowStore(Collections.nCopies(width, BuiltinTypes.INT8))) {
            rows.append(new Batch(columns(right, width), right.size()));
            PackedKeys packing = PackedKeys.of(rows, IntStream.range(0, width).boxed().toList());
            if (packing == null) {
              return;
            }
            var packed = new long[left.size()];

            packing.pack(columns(left, width), null, left.size(), packed);

            List<Long> kept = LongStream.of(packing.keys().values()).boxed().toList();
            assertThat(kept).hasSameSizeAs(Set.copyOf(right));
            for (int i = 0; i < packed.length; i++) {
              assertThat(kept.contains(packed[i])).isEqualTo(right.contains(left.get(i)));
            }
          }
        });
  }

  @Test
  void onlyTheValuesOnAStepHaveOne() {
    Draws.repeat(
        100,
        draws -> {
          long least = draws.anyLong() >> 2;
          long size = (long) draws.between(2, 1_000_000) << draws.between(0, 20);
          long[] values =
              LongStream.range(0, Batch.ROWS_MAX).map(i -> least + i * 7 % 100 * size).toArray();
          try (var rows = new RowStore(List.of(BuiltinTypes.INT8))) {
            rows.append(new Batch(new Vector[] {new LongVector(values)}, values.length));

            KeySteps steps = KeySteps.of(rows, 0);

            assertThat(steps.stepOf(least + 42 * size)).isEqualTo(42);
            assertThat(steps.last()).isEqualTo(99);
            assertThat(LongStream.of(-size, -1, 1, size / 2, size + 1, 100 * size))
                .noneMatch(offset -> steps.has(steps.stepOf(least + offset)));
          }
        });
  }
}

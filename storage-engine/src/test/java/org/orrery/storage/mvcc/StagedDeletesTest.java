package org.orrery.storage.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StagedDeletesTest {

  private static final int ROWS = 2000;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void savepointsAtAnyDepthKeepAndUndoTheirOwnRows(long seed) {
    var random = new SplittableRandom(seed);
    StagedDeletes deletes = StagedDeletes.EMPTY;
    Map<Integer, Integer> subByRow = new HashMap<>();
    int sub = 0;
    int layersMax = 0;
    for (long index = 1; index < 1500; index++) {
      int earlier = Math.max(0, sub - random.nextInt(30));
      int row = random.nextInt(ROWS);
      int choice = random.nextInt(40);
      if (choice == 0) {
        deletes = deletes.hide(earlier, index);
        subByRow.values().removeIf(each -> each >= earlier);
      } else if (choice == 1) {
        deletes = deletes.join(earlier, index);
        subByRow.replaceAll((_, each) -> Math.min(each, earlier));
      } else if (!subByRow.containsKey(row)) {
        sub += random.nextInt(2);
        deletes = deletes.with(new long[] {row}, sub, index);
        subByRow.put(row, sub);
      }
      layersMax = Math.max(layersMax, deletes.layers().size());

      assertThat(deletes.size()).isEqualTo(subByRow.size());
      assertThat(deletes.contains(row)).isEqualTo(subByRow.containsKey(row));
      assertThat(deletes.within(0, ROWS).toArray())
          .isEqualTo(subByRow.keySet().stream().mapToInt(each -> each).sorted().toArray());
    }
    assertThat(layersMax).isGreaterThan(64);
  }
}

package org.orrery.storage.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ColumnSchemaTest {

  @Test
  void aColumnIsSoughtBeforeItsNumberFirst() {
    assertThat(places(3, 5)).containsExactly(2, 1, 0, 4, 3);
  }

  @Test
  void anyNumberIsSoughtInEachPlace() {
    for (int columnId : new int[] {Integer.MIN_VALUE, -1, 0, 1, 3, 4, Integer.MAX_VALUE}) {
      assertThat(places(columnId, 3)).containsExactlyInAnyOrder(0, 1, 2);
    }
  }

  private static int[] places(int columnId, int count) {
    return IntStream.range(0, count)
        .map(attempt -> ColumnSchema.likelyPlace(columnId, count, attempt))
        .toArray();
  }
}

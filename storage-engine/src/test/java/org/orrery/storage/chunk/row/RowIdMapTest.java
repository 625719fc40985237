package org.orrery.storage.chunk.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.storage.manifest.SegmentFile;

class RowIdMapTest {

  private static final SegmentFile OWN = new SegmentFile(1, "7-1.oseg", 2, 5000, 111, 0, 9);
  private static final SegmentFile OTHER = new SegmentFile(1, "8-1.oseg", 2, 5000, 222, 0, 9);
  private static final List<Translation> NAMES =
      List.of(new Translation(0, new int[] {1, 0}, 1, Long.MAX_VALUE));

  @Test
  void theMapOfAnotherSegmentIsDamaged() {
    byte[] map = RowIdMap.encode(NAMES, OWN).array();

    assertThat(RowIdMap.decode(map, OWN)).hasSize(1);
    assertThat(RowIdMap.decode(map, OTHER)).isNull();
  }

  @Test
  void aMapThatNamesNoSegmentIsRead() {
    assertThat(RowIdMap.decode(RowIdMap.encode(NAMES).array(), OWN)).hasSize(1);
  }
}

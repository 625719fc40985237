package org.orrery.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MergeWidthTest {

  @Test
  void aShortageHalvesMergesForAWhile() {
    var width = new MergeWidth();
    assertThat(width.segmentsMax(-5)).isEqualTo(Integer.MAX_VALUE);

    width.narrow(8, -5);
    assertThat(width.segmentsMax(0)).isEqualTo(4);
    width.narrow(1, 10);
    assertThat(width.segmentsMax(9 + MergeWidth.NARROW_NANOS)).isZero();

    assertThat(width.segmentsMax(10 + MergeWidth.NARROW_NANOS)).isEqualTo(Integer.MAX_VALUE);
  }
}

package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node divides its heap. */
class NodeOptionsTest {

  @ParameterizedTest
  @CsvSource({"192, 48", "1536, 384", "11264, 384", "32768, 1024"})
  void rowsThatWaitToBeSealedDoNotFillALargeHeap(long heapMebibytes, long hotMebibytes) {
    NodeOptions options = NodeOptions.DEFAULT.withHeap(heapMebibytes << 20);

    assertThat(options.hotBytesMax()).isEqualTo(hotMebibytes << 20);
    assertThat(options.openSegmentBytesMax()).isEqualTo((heapMebibytes << 20) / 16);
  }
}

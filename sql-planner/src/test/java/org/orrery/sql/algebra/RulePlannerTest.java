package org.orrery.sql.algebra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;

class RulePlannerTest {

  @Test
  void onlyLargePlansNeedMuchFreeHeap() {
    Runtime heap = Runtime.getRuntime();
    var ballast = new ArrayList<byte[]>();
    System.gc();
    // Of the tests' heap, statements may use three quarters.
    while (heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 4 * 3 - (128 << 20)) {
      ballast.add(new byte[100_000]);
    }
    var planner = new RulePlanner(() -> {});

    assertThatCode(() -> planner.checkCancel(500)).doesNotThrowAnyException();
    assertThatThrownBy(() -> planner.checkCancel(100_000))
        .isInstanceOf(OrreryException.class)
        .hasMessage("out of memory");
    assertThat(ballast).as("the ballast was held until now").isNotEmpty();
  }
}

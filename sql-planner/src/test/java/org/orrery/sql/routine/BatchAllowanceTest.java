package org.orrery.sql.routine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchAllowanceTest {

  private static final long CALL_NANOS = 10_000;

  private final BatchAllowance allowance = new BatchAllowance();

  private int callUntilOpen() {
    int count = 0;
    for (; !allowance.isOpen(); count++) {
      allowance.called(count == 0 ? 1_000_000_000 : CALL_NANOS);
    }
    return count;
  }

  @Test
  void aBatchGetsTwiceTheTimeOfItsCallsWithoutThePlanning() {
    assertThat(callUntilOpen()).isEqualTo(256);
    assertThat(allowance.nanosFor(100)).isEqualTo(BatchAllowance.SPARE_NANOS + 200 * CALL_NANOS);
  }

  @Test
  void manySlowBatchesUseTheSpareTimeUp() {
    int _ = callUntilOpen();
    for (int i = 0; i < 100; i++) {
      allowance.ran(100, 400 * CALL_NANOS);
    }
    assertThat(allowance.nanosFor(100)).isEqualTo(200 * CALL_NANOS);
  }

  @Test
  void fastBatchesSaveNoTimeForLaterOnes() {
    int _ = callUntilOpen();
    long first = allowance.nanosFor(100);
    allowance.ran(1_000, 0);
    assertThat(allowance.nanosFor(100)).isEqualTo(first);
  }

  @Test
  void eachFailureMakesThePauseLonger() {
    allowance.failed();
    assertThat(callUntilOpen()).isEqualTo(4_096);
    allowance.failed();
    assertThat(callUntilOpen()).isEqualTo(65_536);
  }
}

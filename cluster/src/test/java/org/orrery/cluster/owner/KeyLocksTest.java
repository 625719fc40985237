package org.orrery.cluster.owner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KeyLocksTest {

  private static final int INDEX = 1;

  private final KeyLocks locks = new KeyLocks();

  @Test
  void aRollbackLeavesTheLocksOfEarlierSavepointsAndOfOthers() {
    locks.take(INDEX, 10, 7, 1);
    locks.take(INDEX, 10, 7, 2);
    locks.take(INDEX, 20, 7, 3);
    locks.take(INDEX, 20, 8, 3);

    locks.release(7, 2);

    assertThat(locks.holder(INDEX, 10, 9)).isEqualTo(7);
    assertThat(locks.holder(INDEX, 20, 9)).isEqualTo(8);
    locks.release(7, 0);
    locks.release(8, 0);
    assertThat(locks.isEmpty()).isTrue();
  }

  /** Looking at all locks in each rollback would take minutes. */
  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aRollbackCostsOnlyByTheLocksThatItReleases() {
    for (int sub = 1; sub <= 200_000; sub++) {
      locks.take(INDEX, sub, 7, sub);
      if (sub % 2 == 0) {
        locks.release(7, sub);
      }
    }

    assertThat(locks.of(7)).hasSize(100_000);
  }
}

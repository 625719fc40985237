package org.orrery.cluster.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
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

  /** A load may refer to more rows than a chunk has locks for. */
  @Test
  void keysAreLimitedByTheHeapAlone() {
    var hashes = new SplittableRandom(1);
    for (int i = 0; i <= 4_000_000; i++) {
      locks.take(INDEX, hashes.nextLong(), 7, 0);
    }
    assertThat(locks.holder(INDEX, new SplittableRandom(1).nextLong(), 9)).isEqualTo(7);
    assertThat(locks.holder(INDEX, hashes.nextLong(), 9)).isZero();
  }

  @Test
  void hashesThatShareSlotsStayUntilTheirSavepointIsRolledBack() {
    var random = new SplittableRandom(2);
    Map<Long, Integer> subs = new HashMap<>();
    for (int sub = 1; sub <= 3_000; sub++) {
      long hash = (long) random.nextInt(40) << 20 | random.nextInt(10);
      locks.take(INDEX, hash, 7, sub);
      subs.putIfAbsent(hash, sub);
      if (random.nextInt(20) == 0) {
        int first = sub - random.nextInt(Math.min(sub, 25));
        locks.release(7, first);
        subs.values().removeIf(each -> each >= first);
      }
      long asked = (long) random.nextInt(40) << 20 | random.nextInt(10);
      assertThat(locks.holder(INDEX, asked, 9)).isEqualTo(subs.containsKey(asked) ? 7 : 0);
      assertThat(locks.holder(INDEX + 1, asked, 9)).isZero();
    }
  }
}

package org.orrery.cluster.tso;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;

class TransactionNumbersTest {

  private final SimClock clock = new SimClock();
  private final TimestampOracle oracle = new TimestampOracle(clock, () -> {});
  private final TransactionNumbers numbers = new TransactionNumbers(oracle);

  private long commit(long number) {
    TimestampOracle.Commit commit = oracle.beginCommit();
    oracle.endCommit(commit);
    numbers.end(number, commit.timestamp());
    return commit.timestamp();
  }

  @Test
  void aSnapshotSeesWhatHadCommittedBefore() {
    long first = numbers.next();
    long open = numbers.next();
    long late = numbers.next();
    long undone = numbers.next();
    long snapshot = commit(first);
    commit(late);
    numbers.end(undone, 0);

    var seen = numbers.at(snapshot);

    assertThat(seen.min()).isEqualTo(open);
    assertThat(seen.open()).containsExactly(open, late);
    assertThat(seen.sees(first)).isTrue();
    assertThat(seen.sees(late)).isFalse();
    assertThat(seen.sees(numbers.next())).isFalse();
    assertThat(numbers.at(oracle.visibleTimestamp()).sees(late)).isTrue();
  }

  @Test
  void aSnapshotThatIsTooOldSeesNothing() {
    long first = numbers.next();
    long snapshot = commit(first);
    for (int i = 0; i <= TransactionNumbers.COMMITS_KNOWN; i++) {
      commit(numbers.next());
    }

    assertThat(numbers.at(snapshot).sees(first)).isFalse();
    assertThat(numbers.at(oracle.visibleTimestamp()).sees(first)).isTrue();
  }

  @Test
  void anotherStartGoesOnAboveWhatWasGiven() {
    long last = 0;
    for (int i = 0; i < 100; i++) {
      last = numbers.next();
    }
    clock.advance(1_000_000);
    var later = new TimestampOracle(new SimClock(), () -> {});
    later.raise(oracle.next());

    assertThat(new TransactionNumbers(later).next()).isGreaterThan(last);
  }
}

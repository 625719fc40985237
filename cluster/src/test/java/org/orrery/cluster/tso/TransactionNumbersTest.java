package org.orrery.cluster.tso;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.sim.SimClock;

class TransactionNumbersTest {

  private final SimClock clock = new SimClock();
  private final TimestampOracle oracle = new TimestampOracle(clock, () -> {});
  private final Stored stored = new Stored();
  private final TransactionNumbers numbers = new TransactionNumbers(oracle, stored);

  private static final class Stored implements TransactionNumbers.Reservation {
    long end;
    int writeCount;
    boolean isFull;

    @Override
    public long end() {
      return end;
    }

    @Override
    public void extendTo(long number) {
      if (isFull) {
        throw OrreryException.of(SqlState.DISK_FULL, "full");
      }
      end = number;
      writeCount++;
    }
  }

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
  void aStartWithoutAReservationGoesOnAboveWhatWasGiven() {
    long last = 0;
    for (int i = 0; i < 100; i++) {
      last = numbers.next();
    }
    clock.advance(1_000_000);
    var later = new TimestampOracle(new SimClock(), () -> {});
    later.raise(oracle.next());

    assertThat(new TransactionNumbers(later, new Stored()).next()).isGreaterThan(last);
  }

  @Test
  void aStartMuchLaterGoesOnSoonAfterWhatWasGiven() {
    long last = 0;
    for (int i = 0; i < 2 * TransactionNumbers.RESERVED; i++) {
      last = numbers.next();
      numbers.end(last, 0);
    }
    assertThat(stored.writeCount).isEqualTo(2);
    clock.advance(Duration.ofDays(3).toNanos());

    var later = new TransactionNumbers(oracle, stored);

    assertThat(later.at(oracle.visibleTimestamp()).sees(last)).isTrue();
    assertThat(later.next()).isBetween(last + 1, last + TransactionNumbers.RESERVED + 1);
  }

  @Test
  void noNumberIsGivenThatCouldNotBeReserved() {
    stored.isFull = true;
    assertThatThrownBy(numbers::next).hasMessage("full");
    assertThat(numbers.at(oracle.visibleTimestamp()).open()).isEmpty();

    stored.isFull = false;
    assertThat(numbers.next()).isLessThan(stored.end);
  }
}

package org.orrery.sql.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;

class CancellationTest {

  private static final long MILLI = 1_000_000;

  private final SimClock clock = new SimClock();
  private final Cancellation cancellation = new Cancellation(clock);

  private void work(long millis) {
    clock.advance(millis * MILLI);
    cancellation.check();
  }

  @Test
  void aTrialThatTakesTooLongEndsAndItsStatementGoesOn() {
    cancellation.begin(0);
    assertThat(cancellation.endsWithin(5 * MILLI, () -> work(4))).isTrue();
    assertThat(cancellation.endsWithin(5 * MILLI, () -> work(6))).isFalse();
    assertThatCode(() -> work(100)).doesNotThrowAnyException();
  }

  @Test
  void aTrialHidesNoTimeout() {
    cancellation.begin(10);
    assertThatThrownBy(() -> cancellation.endsWithin(5 * MILLI, () -> work(20)))
        .hasMessageContaining("statement timeout");
  }

  @Test
  void aTrialHidesNoRequest() {
    cancellation.begin(0);
    cancellation.request();
    assertThatThrownBy(() -> cancellation.endsWithin(5 * MILLI, () -> work(20)))
        .hasMessageContaining("user request");
  }
}

package org.orrery.sql.exec.spread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.orrery.storage.api.cluster.NodePaces;

/** A slow keeper is waited for, and one that hangs costs little. */
class PatienceTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long ROWS = 1_000_000;

  private final Patience patience = new Patience();

  @Test
  void aKeeperOfCheapRowsIsGivenUpWithinSeconds() {
    patience.noteOwnShare(SECOND / 100, 1);
    patience.noteCost(ROWS, SECOND / 100);

    assertThat(patience.ofKept()).isBetween(SECOND / 50, SECOND / 10);
    assertThat(patience.ofAway(ROWS, true)).isBetween(SECOND / 2, SECOND);
    assertThat(patience.ofAway(ROWS, false)).isBetween(5 * SECOND, 10 * SECOND);
  }

  @Test
  void aKeeperOfCostlyRowsIsWaitedForWhereItsWorkWouldBeLost() {
    // The leader keeps next to nothing, but has seen that the share takes 100 s.
    patience.noteOwnShare(SECOND / 100, 1);
    patience.noteCost(ROWS / 1000, SECOND / 10);
    patience.noteCost(ROWS, SECOND / 100);
    patience.noteCost(0, SECOND);

    assertThat(patience.ofAway(ROWS, false)).isBetween(200 * SECOND, 500 * SECOND);
    assertThat(patience.ofAway(ROWS, true)).isLessThan(SECOND);
  }

  @Test
  void aKeeperThatWasGivenUpRestsForAWhile() {
    var paces = new NodePaces();
    Set<String> all = Set.of("b", "c", "d");
    paces.rest("b", 0, SECOND);
    paces.rest("c", 0, 1000 * SECOND);

    assertThat(paces.rested(all, 9 * SECOND)).containsExactly("d");
    assertThat(paces.rested(all, 11 * SECOND)).containsExactlyInAnyOrder("b", "d");
    assertThat(paces.rested(all, 61 * SECOND)).isEqualTo(all);
  }
}

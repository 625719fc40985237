package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.data.Vector;

class StateAccumulatorTest {

  private static final int GROUPS = 1_000;

  private int measurements;

  /** Holds ten bytes for each row. */
  private final class Rows implements StateAccumulator.State {
    private long count;

    @Override
    public void add(Vector[] arguments, int row) {
      count++;
    }

    @Override
    public void merge(StateAccumulator.State other) {
      count += ((Rows) other).count;
    }

    @Override
    public void result(Vector target, int row) {
      target.set(row, count);
    }

    @Override
    public long retainedBytes() {
      measurements++;
      return 10 * count;
    }
  }

  @Test
  void knowsItsBytesWithoutAskingEachGroup() {
    var all = new StateAccumulator(Rows::new);
    var part = new StateAccumulator(Rows::new);
    all.ensureGroups(GROUPS);
    part.ensureGroups(1);
    long empty = all.retainedBytes();
    for (int group = 0; group < GROUPS; group++) {
      all.addRow(new Vector[0], 0, group);
    }
    part.addRow(new Vector[0], 0, 0);
    all.merge(part, new int[] {0}, new int[] {7});
    measurements = 0;

    long bytes = all.retainedBytes();

    assertThat(bytes - empty).isEqualTo(10L * (GROUPS + 1));
    assertThat(measurements).isZero();
  }
}

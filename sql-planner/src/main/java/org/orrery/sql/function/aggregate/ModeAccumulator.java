package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code mode}: the most frequent value that is not NULL; of several the first. Rows come group by
 * group, in the order of WITHIN GROUP. The last argument is the value, and the first tells values
 * apart. The first of equal values stands for them all.
 */
final class ModeAccumulator implements RowAccumulator {
  private static final int GROUP_BYTES = 48;

  private final SqlType keyType;
  private @Nullable Object[] modes = new Object[0];

  /** The group of the last row, and how often its mode so far has come. */
  private int lastGroup = -1;

  private long modeCount;

  /** The last value, and how often it has come. */
  private final Vector key;

  private @Nullable Object value;
  private long count;

  ModeAccumulator(SqlType keyType) {
    this.keyType = keyType;
    this.key = Vector.allocate(keyType.kind(), 1);
  }

  @Override
  public void ensureGroups(int groupCount) {
    if (groupCount > modes.length) {
      modes = Arrays.copyOf(modes, Accumulator.grown(modes.length, groupCount));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    if (arguments[arguments.length - 1].isNull(row)) {
      return;
    }
    if (group != lastGroup || TypeOrder.compare(keyType, key, 0, arguments[0], row) != 0) {
      Invariant.check(group >= lastGroup, "sorted rows come group by group");
      modeCount = group == lastGroup ? modeCount : 0;
      lastGroup = group;
      key.clear();
      key.copyFrom(arguments[0], row, 0);
      value = arguments[arguments.length - 1].get(row);
      count = 0;
    }
    if (++count > modeCount) {
      modeCount = count;
      modes[group] = value;
    }
  }

  @Override
  public void results(int firstGroup, int groupCount, Vector target) {
    for (int row = 0; row < groupCount; row++) {
      target.set(row, modes[firstGroup + row]);
    }
  }

  @Override
  public long retainedBytes() {
    return (long) GROUP_BYTES * modes.length;
  }
}

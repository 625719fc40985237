package org.orrery.sql.exec.join;

import java.util.function.IntUnaryOperator;

/** Numbers of rows in one array, group after group. */
final class RowGroups {
  private final int[] rows;

  /** For each group, and after the last, the index of its first row. */
  private final int[] firstOfGroup;

  /**
   * Groups some entries, and keeps their order within a group.
   *
   * @param groupOf an entry's group; {@link JoinTable#NONE} leaves it out
   */
  RowGroups(int groupCount, int entryCount, IntUnaryOperator groupOf, IntUnaryOperator rowOf) {
    firstOfGroup = RightRows.ints(groupCount + 1);
    for (int entry = 0; entry < entryCount; entry++) {
      int group = groupOf.applyAsInt(entry);
      if (group != JoinTable.NONE) {
        firstOfGroup[group]++;
      }
    }
    for (int group = 0; group < groupCount; group++) {
      firstOfGroup[group + 1] += firstOfGroup[group];
    }
    rows = RightRows.ints(firstOfGroup[groupCount]);
    for (int entry = entryCount - 1; entry >= 0; entry--) {
      int group = groupOf.applyAsInt(entry);
      if (group != JoinTable.NONE) {
        rows[--firstOfGroup[group]] = rowOf.applyAsInt(entry);
      }
    }
  }

  int[] rows() {
    return rows;
  }

  /** The index of a group's first row. */
  int from(int group) {
    return firstOfGroup[group];
  }

  /** The index behind a group's last row. */
  int to(int group) {
    return firstOfGroup[group + 1];
  }

  int size(int group) {
    return to(group) - from(group);
  }

  long retainedBytes() {
    return Integer.BYTES * ((long) rows.length + firstOfGroup.length);
  }
}

package org.orrery.sql.exec.group;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Tells which groups of one part of an input may be in another part too. Threads and nodes mostly
 * read different chunks, so most buckets of time occur in one part only, and their groups need not
 * be looked up when the parts are merged. One thread.
 */
final class SharedKeys {
  /** With fewer groups for each time, looking the times up costs about what it saves. */
  private static final int GROUPS_FOR_TIME_MIN = 8;

  private static final int SEVERAL = -1;

  private final int column;
  private final KeyTable times;
  private final int[] runStarts = new int[Batch.ROWS_MAX + 1];
  private final int[] selection = new int[Batch.ROWS_MAX];
  private final int[] runTimes = new int[Batch.ROWS_MAX];

  /** For each time the part that has it, counted from 1, or {@link #SEVERAL}. */
  private int[] owners = new int[0];

  private SharedKeys(int column, SqlType type) {
    this.column = column;
    this.times = new KeyTable(List.of(type));
  }

  /**
   * Looks at the keys of all parts.
   *
   * @return null when looking up all keys is as quick
   */
  static @Nullable SharedKeys of(List<RowStore> parts) {
    List<SqlType> types = parts.getFirst().types();
    long groups = 0;
    for (RowStore part : parts) {
      groups += part.rowCount();
    }
    for (int column = 0; types.size() > 1 && column < types.size(); column++) {
      if (groups > Batch.ROWS_MAX && types.get(column).isPointInTime()) {
        var shared = new SharedKeys(column, types.get(column));
        return shared.learn(parts, groups / GROUPS_FOR_TIME_MIN) ? shared : null;
      }
    }
    return null;
  }

  /** Whether keys have a time and something else. */
  static boolean maySuit(List<SqlType> types) {
    return types.size() > 1 && Each.any(types, SqlType::isPointInTime);
  }

  private boolean learn(List<RowStore> parts, long timesMax) {
    for (int part = 1; part <= parts.size(); part++) {
      RowStore.Reader pages = parts.get(part - 1).reader();
      for (Batch page = pages.next(); page != null; page = pages.next()) {
        int runs = findRuns(page);
        if (times.count() > timesMax) {
          return false;
        }
        if (owners.length < times.count()) {
          owners = Arrays.copyOf(owners, 2 * times.count());
        }
        for (int run = 0; run < runs; run++) {
          int owner = owners[runTimes[run]];
          owners[runTimes[run]] = owner == 0 || owner == part ? part : SEVERAL;
        }
      }
    }
    return true;
  }

  private int findRuns(Batch page) {
    Vector[] time = {page.column(column)};
    int runs = times.assignRuns(time, null, page.size(), runStarts, runTimes);
    runStarts[runs] = page.size();
    return runs;
  }

  /**
   * Selects keys in a whole page of a part, until the next call.
   *
   * @param areShared whether the keys that other parts may have are wanted, or the others
   */
  void select(Batch page, boolean areShared) {
    int runs = findRuns(page);
    int count = 0;
    for (int run = 0; run < runs; run++) {
      if ((owners[runTimes[run]] == SEVERAL) == areShared) {
        for (int row = runStarts[run]; row < runStarts[run + 1]; row++) {
          selection[count++] = row;
        }
      }
    }
    page.select(count == page.size() ? null : selection, count);
  }
}

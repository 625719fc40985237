package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.PlannedStatement.Dependency;

/** The sizes that a plan's tables had when it was made. Thread-safe. */
public final class PlannedSizes {

  /** Of a plan that suits all sizes. */
  static final PlannedSizes NONE = new PlannedSizes(List.of(), (_, _) -> 0, 0);

  /** Plans are the same for all sizes of a table below this. */
  private static final double FEW_ROWS = 16;

  /** A plan in use ends once a table is so many times as large, and has more than 100 rows. */
  private static final int GROWTH_MAX = 10;

  private static final double OUTGROWN_ROWS_MIN = 100;

  /** Each run looks at so many tables at most: the smallest ones, which can grow most. */
  private static final int WATCHED_MAX = 8;

  /** Gives the present size of a table. */
  public interface Counter {
    /** About how many rows it has, with those of an open transaction. */
    double rowCount(TableEntry table, long writerId);
  }

  private record Size(TableEntry table, double rows) {}

  /** The smallest first. */
  private final List<Size> sizes;

  private final Counter counter;
  private final int watchedCount;
  private volatile boolean isOutgrown;

  private PlannedSizes(List<Size> sizes, Counter counter, int watchedCount) {
    this.sizes = sizes;
    this.counter = counter;
    this.watchedCount = watchedCount;
  }

  /**
   * The present sizes.
   *
   * @param isJoin false for a plan with one scan, which chooses its way when it runs
   */
  static PlannedSizes of(
      Collection<Dependency> dependencies, Counter counter, long writerId, boolean isJoin) {
    var sizes = new ArrayList<Size>(dependencies.size());
    for (Dependency each : dependencies) {
      if ((each.relation() instanceof ChunkRelation chunk ? chunk.table() : each.relation())
          instanceof TableEntry table) {
        sizes.add(new Size(table, counter.rowCount(table, writerId)));
      }
    }
    sizes.sort(Comparator.comparingDouble(Size::rows));
    return new PlannedSizes(sizes, counter, isJoin ? Math.min(sizes.size(), WATCHED_MAX) : 0);
  }

  /** Whether no table has doubled or halved, so that the plan is as good as a new one. */
  public boolean hold(long writerId) {
    for (Size each : sizes) {
      double now = counter.rowCount(each.table, writerId);
      if (Math.max(each.rows, now) > Math.max(FEW_ROWS, 2 * Math.min(each.rows, now))) {
        return false;
      }
    }
    return !isOutgrown;
  }

  /**
   * Finds out before a run whether the plan is outgrown. A table that shrinks ends no plan, so one
   * that fills and empties in turn is not planned for again and again.
   */
  public void watch(TransactionAccess session) {
    long writerId = watchedCount == 0 ? 0 : session.writerId();
    for (int i = 0; i < watchedCount; i++) {
      Size each = sizes.get(i);
      if (counter.rowCount(each.table, writerId)
          > Math.max(OUTGROWN_ROWS_MIN, GROWTH_MAX * each.rows)) {
        isOutgrown = true;
      }
    }
  }

  /** Whether {@link #watch} has found a table too large for the plan. That is final. */
  public boolean isOutgrown() {
    return isOutgrown;
  }
}

package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.WatchedKey;

/**
 * The referenced keys that updated rows take along from one partition to others. A new key is known
 * only when its row has arrived, after the new partition's triggers and generated columns. Batches
 * have the named table's columns. One thread.
 */
final class MovedKeys implements AutoCloseable {
  private static final int ARRIVED = -1;

  private final KeyWatch keys;

  /** What the rows on their way have been; null between moves. */
  private @Nullable Batch former;

  /** For the position of each row on its way, that of its former row. */
  private int[] formerPositions = {};

  /** For the rows that leave a partition, by the foreign keys to all tables above it. */
  MovedKeys(TableTarget partition, RowLayout layout, ExecutionContext context) {
    var above = new ArrayList<WatchedKey>();
    for (WatchedKey key : partition.watched()) {
      if (key.wholeOid() != 0) {
        List<Integer> columns = key.columns().stream().map(layout::namedColumn).toList();
        above.add(new WatchedKey(key.wholeOid(), true, 0, columns, key.types()));
      }
    }
    this.keys = new KeyWatch(above, context);
  }

  /** Runs the insertion of rows that their partition has deleted. */
  void follow(Batch deleted, Batch rows, Runnable insertion) {
    if (!keys.isIdle()) {
      former = deleted;
      if (formerPositions.length < rows.rowCount()) {
        formerPositions = new int[rows.rowCount()];
      }
      for (int i = 0; i < rows.size(); i++) {
        formerPositions[rows.position(i)] = deleted.position(i);
      }
    }
    insertion.run();
    if (former != null) {
      // A row that a trigger has left out still loses its key, so that no reference dangles.
      written(BatchViews.where(rows, position -> formerPositions[position] != ARRIVED));
      former = null;
    }
  }

  /** A partition has taken rows; during a move they are some of its rows, at their positions. */
  void written(Batch rows) {
    if (former != null && rows.size() > 0) {
      int[] positions = new int[rows.size()];
      Arrays.setAll(positions, i -> formerPositions[rows.position(i)]);
      keys.updated(former.at(positions, positions.length), rows);
      for (int i = 0; i < rows.size(); i++) {
        formerPositions[rows.position(i)] = ARRIVED;
      }
    }
  }

  /** Adds the changes, once the statement has written all rows. */
  void addTo(List<KeyChanges> changes) {
    keys.addTo(changes);
  }

  @Override
  public void close() {
    keys.close();
  }
}

package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/** Collects the keys of foreign keys that a statement changes. One thread. */
final class KeyWatch implements AutoCloseable {

  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final List<Watcher> watchers = new ArrayList<>();

  /**
   * Watches what a statement does to a table.
   *
   * @param watched the keys to watch, in the order of the foreign keys
   */
  KeyWatch(List<WatchedKey> watched, ExecutionContext context) {
    this.context = context;
    this.memory = context.memory().heapShare("A constraint");
    for (int i = 0; i < watched.size(); i++) {
      watchers.add(new Watcher(watched.get(i)));
    }
  }

  /** Whether nothing needs to be told. */
  boolean isIdle() {
    return watchers.isEmpty();
  }

  /** The selected rows are new. */
  void inserted(Batch rows) {
    for (Watcher each : watchers) {
      if (!each.key.isReferenced()) {
        each.added(rows);
      }
    }
    account();
  }

  /** The selected rows go. */
  void deleted(Batch rows) {
    for (Watcher each : watchers) {
      if (each.key.isReferenced()) {
        each.removed(rows);
      }
    }
    account();
  }

  /** Each selected row of {@code before} becomes the row of {@code after} at the same place. */
  void updated(Batch before, Batch after) {
    for (Watcher each : watchers) {
      each.changed(before, after);
    }
    account();
  }

  private void account() {
    if (!watchers.isEmpty()) {
      if (memory.isTight()) {
        watchers.forEach(each -> each.spill(context));
      }
      memory.set(retainedBytes());
    }
  }

  private long retainedBytes() {
    long bytes = 0;
    for (Watcher each : watchers) {
      bytes += each.retainedBytes();
    }
    return bytes;
  }

  /** Adds the changes, once the statement has written all rows. */
  void addTo(List<KeyChanges> changes) {
    watchers.forEach(each -> each.addTo(changes));
    memory.set(retainedBytes());
  }

  /** The selected rows go to another partition, where the partitioned table still has them. */
  void movedOut(Batch rows) {
    for (Watcher each : watchers) {
      if (each.key.isReferenced() && each.key.wholeOid() == 0) {
        each.removed(rows);
      }
    }
    account();
  }

  @Override
  public void close() {
    memory.close();
  }

  /** The changes of one key. */
  private static final class Watcher {
    private final WatchedKey key;
    private final List<SqlType> types;

    /** The keys of new rows, but for those that have gone to the file of {@link #after}. */
    private @Nullable KeyTable added;

    /** The keys of deleted rows. One statement can both delete and update, as MERGE does. */
    private final RowStore removed;

    /** The keys of updated rows, each beside its successor in {@link #after}. */
    private final RowStore before;

    private final RowStore after;
    private int[] numbers = {};

    Watcher(WatchedKey key) {
      this.key = key;
      this.types = key.types();
      this.added = key.isReferenced() ? null : new KeyTable(types);
      this.removed = new RowStore(types);
      this.before = new RowStore(types);
      this.after = new RowStore(types);
    }

    private Vector[] columns(Batch rows) {
      var columns = new Vector[types.size()];
      Arrays.setAll(columns, i -> rows.column(key.columns().get(i)));
      return columns;
    }

    private Batch keys(Batch rows) {
      return BatchViews.withColumns(rows, columns(rows));
    }

    void added(Batch rows) {
      if (added != null) {
        numbers = numbers.length < rows.size() ? new int[rows.size()] : numbers;
        added.assign(columns(rows), rows.selection(), rows.size(), numbers);
      }
    }

    void removed(Batch rows) {
      removed.append(keys(rows));
    }

    void changed(Batch old, Batch rows) {
      int[] kept = new int[rows.size()];
      int[] keptOld = new int[rows.size()];
      int count = 0;
      for (int i = 0; i < rows.size(); i++) {
        if (!isSame(old, old.position(i), rows, rows.position(i))) {
          keptOld[count] = old.position(i);
          kept[count++] = rows.position(i);
        }
      }
      if (count == 0) {
        return;
      }
      Batch changed = rows.at(kept, count);
      if (added != null) {
        added(changed);
        return;
      }
      before.append(keys(old.at(keptOld, count)));
      after.append(keys(changed));
    }

    private boolean isSame(Batch old, int oldRow, Batch rows, int row) {
      for (int column : key.columns()) {
        if (!FormerKeys.isSame(old.column(column), oldRow, rows.column(column), row)) {
          return false;
        }
      }
      return true;
    }

    void spill(ExecutionContext context) {
      if (added != null && added.count() > Batch.ROWS_MAX) {
        RowStore.Reader keys = added.keys().reader();
        for (Batch batch = keys.next(); batch != null; batch = keys.next()) {
          after.append(batch);
          spill(after, context);
        }
        added = new KeyTable(types);
      }
      List.of(removed, before, after).forEach(keys -> spill(keys, context));
    }

    private static void spill(RowStore keys, ExecutionContext context) {
      if (!keys.isFiled() && keys.rowCount() > Batch.ROWS_MAX) {
        context.whenClosed(keys::close);
        keys.spill(context.memory().files());
      }
    }

    /** Deletions come first, since an update may take a deleted row's key. */
    void addTo(List<KeyChanges> changes) {
      if (added != null && after.isFiled()) {
        RowStore.Reader keys = added.keys().reader();
        for (Batch batch = keys.next(); batch != null; batch = keys.next()) {
          after.append(batch);
        }
        added = new KeyTable(types);
        changes.add(new KeyChanges(key, null, after));
      } else if (added != null && added.count() > 0) {
        changes.add(new KeyChanges(key, null, added.keys()));
      }
      if (removed.rowCount() > 0) {
        changes.add(new KeyChanges(key, removed, null));
      }
      if (before.rowCount() > 0) {
        changes.add(new KeyChanges(key, before, after));
      }
    }

    long retainedBytes() {
      return removed.retainedBytes()
          + before.retainedBytes()
          + after.retainedBytes()
          + (added == null ? 0 : added.retainedBytes());
    }
  }
}

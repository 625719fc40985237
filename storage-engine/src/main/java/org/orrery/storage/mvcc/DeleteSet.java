package org.orrery.storage.mvcc;

import java.util.Arrays;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Committed deletes of one container's rows: a bitmap per csn. Deletes at or before the horizon are
 * folded into one bitmap. Immutable for readers; {@link #with} must be called on the newest value,
 * by one thread.
 */
public final class DeleteSet {

  /** No deletes. */
  public static final DeleteSet EMPTY =
      new DeleteSet(new Delta[0], new int[0], 0, new RoaringBitmap(), 0, 0);

  /** {@link #deletedAt} of a row that is not deleted. */
  public static final long NOT_DELETED = Long.MAX_VALUE;

  private static final int FOLD_DELTAS_MIN = 32;

  /**
   * Deltas of one row that a question about a row looks through before it asks {@link #merged}.
   * Merging copies the parts of the bitmap that they touch.
   */
  private static final int UNMERGED_MAX = 256;

  /** So many deltas of one row are looked through in the time that a bitmap takes. */
  private static final int BITMAP_WEIGHT = 16;

  /** In {@link #onlyRows}. */
  private static final int SEVERAL = -1;

  /**
   * What one commit deleted (or, folded, several that all snapshots see).
   *
   * @param newest the greatest csn of this delta and all before it
   * @param total rows of this delta and all before it
   */
  private record Delta(long csn, DeletedRows deleted, long newest, long total) {
    static Delta behind(@Nullable Delta before, long csn, DeletedRows deleted) {
      long rows = deleted.rows().getLongCardinality();
      return before == null
          ? new Delta(csn, deleted, csn, rows)
          : new Delta(csn, deleted, Math.max(csn, before.newest), rows + before.total);
    }

    RoaringBitmap rows() {
      return deleted.rows();
    }
  }

  private final Delta[] deltas;

  /** For each delta its only row, or {@link #SEVERAL}. */
  private final int[] onlyRows;

  private final int count;

  /** All rows of the first {@link #mergedCount} deltas, which an earlier value has merged. */
  private final RoaringBitmap merged;

  private final int mergedCount;

  /** What it costs to look through the other deltas. */
  private final int unmergedWeight;

  /** What the newest snapshots see, once one has asked; most scans do. */
  private volatile @Nullable DeletedRows union;

  private DeleteSet(
      Delta[] deltas,
      int[] onlyRows,
      int count,
      RoaringBitmap merged,
      int mergedCount,
      int unmergedWeight) {
    this.deltas = deltas;
    this.onlyRows = onlyRows;
    this.unmergedWeight = unmergedWeight;
    this.count = count;
    this.merged = merged;
    this.mergedCount = mergedCount;
  }

  /** These deletes and more. {@code rows} is kept and must not change any more. */
  public DeleteSet with(long csn, RoaringBitmap rows) {
    Delta[] next = deltas;
    int[] nextRows = onlyRows;
    if (count == deltas.length) {
      next = Arrays.copyOf(deltas, Math.max(4, count * 2));
      nextRows = Arrays.copyOf(onlyRows, next.length);
    }
    next[count] = Delta.behind(count == 0 ? null : next[count - 1], csn, new DeletedRows(rows));
    nextRows[count] = onlyRow(rows);
    int weight = weight(nextRows[count]);
    DeletedRows all = unmergedWeight < UNMERGED_MAX ? union : all();
    return all == null
        ? new DeleteSet(next, nextRows, count + 1, merged, mergedCount, unmergedWeight + weight)
        : new DeleteSet(next, nextRows, count + 1, all.rows(), count, weight);
  }

  private static int onlyRow(RoaringBitmap rows) {
    return rows.getLongCardinality() == 1 ? rows.first() : SEVERAL;
  }

  private static int weight(int onlyRow) {
    return onlyRow == SEVERAL ? BITMAP_WEIGHT : 1;
  }

  private void addTo(RoaringBitmap target, int delta) {
    if (onlyRows[delta] == SEVERAL) {
      target.or(deltas[delta].rows());
    } else {
      target.add(onlyRows[delta]);
    }
  }

  /** The last of the deltas {@code [from, to)} that has a row; -1 when none has it. */
  private int find(int row, int from, int to) {
    for (int i = to - 1; i >= from; i--) {
      int only = onlyRows[i];
      if (only == row || (only == SEVERAL && deltas[i].rows().contains(row))) {
        return i;
      }
    }
    return -1;
  }

  /** Whether {@link #fold} is worth its cost: it would halve the deltas at least. */
  public boolean isWorthFolding(long horizon) {
    return count >= FOLD_DELTAS_MIN && deltas[count / 2].newest <= horizon;
  }

  /** This set, with the deletes that every snapshot sees in one bitmap. */
  public DeleteSet fold(long horizon) {
    var folded = new RoaringBitmap();
    long foldedCsn = Long.MIN_VALUE;
    var next = new Delta[count + 1];
    int kept = 1;
    for (int i = 0; i < count; i++) {
      if (deltas[i].csn <= horizon) {
        addTo(folded, i);
        foldedCsn = Math.max(foldedCsn, deltas[i].csn);
      } else {
        next[kept++] = deltas[i];
      }
    }
    if (folded.isEmpty()) {
      return this;
    }
    folded.runOptimize();
    next[0] = Delta.behind(null, foldedCsn, new DeletedRows(folded));
    for (int i = 1; i < kept; i++) {
      next[i] = Delta.behind(next[i - 1], next[i].csn, next[i].deleted);
    }
    var rows = new int[next.length];
    int weight = 0;
    for (int i = 0; i < kept; i++) {
      rows[i] = onlyRow(next[i].rows());
      weight += i == 0 ? 0 : weight(rows[i]);
    }
    return new DeleteSet(next, rows, kept, folded, 1, weight);
  }

  /** Whether nothing was deleted. */
  public boolean isEmpty() {
    return count == 0;
  }

  /** The rows deleted for a reader; null for none. */
  public @Nullable DeletedRows visible(long readTimestamp) {
    if (count > 1 && deltas[count - 1].newest <= readTimestamp) {
      return all();
    }
    if (mergedCount > 1 && deltas[mergedCount - 1].newest <= readTimestamp) {
      return DeletedRows.union(merged, merge(mergedCount, readTimestamp));
    }
    DeletedRows only = null;
    int seen = 0;
    for (int i = 0; i < count; i++) {
      if (deltas[i].csn <= readTimestamp) {
        only = deltas[i].deleted;
        seen++;
      }
    }
    return seen < 2 ? only : new DeletedRows(merge(0, readTimestamp));
  }

  private DeletedRows all() {
    DeletedRows all = union;
    if (all == null) {
      all = DeletedRows.union(merged, merge(mergedCount, Long.MAX_VALUE));
      union = all;
    }
    return all;
  }

  /** Whether a row is deleted for a reader. A row is deleted by one commit only. */
  public boolean isDeleted(int row, long readTimestamp) {
    DeletedRows all = union;
    if (all != null && !hasAfter(readTimestamp)) {
      return all.rows().contains(row);
    }
    int delta = find(row, mergedCount, count);
    if (delta >= 0) {
      return deltas[delta].csn <= readTimestamp;
    }
    return merged.contains(row)
        && (deltas[mergedCount - 1].newest <= readTimestamp
            || deltas[find(row, 0, mergedCount)].csn <= readTimestamp);
  }

  /** What a reader sees of the deltas from {@code first} on. */
  private RoaringBitmap merge(int first, long readTimestamp) {
    var target = new RoaringBitmap();
    for (int i = first; i < count; i++) {
      if (deltas[i].csn <= readTimestamp) {
        addTo(target, i);
      }
    }
    return target;
  }

  /** The csn that deleted a row, {@link #NOT_DELETED} if none did. */
  public long deletedAt(int row) {
    int delta = find(row, mergedCount, count);
    if (delta < 0 && merged.contains(row)) {
      delta = find(row, 0, mergedCount);
    }
    return delta < 0 ? NOT_DELETED : deltas[delta].csn;
  }

  /** Rows deleted, by any csn. */
  public long cardinality() {
    return count == 0 ? 0 : deltas[count - 1].total;
  }

  /** Calls {@code action} with each bitmap, which must not be modified, and its csn. */
  public void forEach(ObjLongConsumer<RoaringBitmap> action) {
    for (int i = 0; i < count; i++) {
      action.accept(deltas[i].rows(), deltas[i].csn);
    }
  }

  /** Whether a commit after a timestamp has deleted a row. */
  public boolean hasAfter(long readTimestamp) {
    return count > 0 && deltas[count - 1].newest > readTimestamp;
  }
}

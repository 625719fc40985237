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
  public static final DeleteSet EMPTY = new DeleteSet(new Delta[0], 0, new RoaringBitmap(), 0);

  /** {@link #deletedAt} of a row that is not deleted. */
  public static final long NOT_DELETED = Long.MAX_VALUE;

  private static final int FOLD_DELTAS_MIN = 32;

  /** Deltas that a question about one row looks through before it asks {@link #merged}. */
  private static final int UNMERGED_MAX = 16;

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
  private final int count;

  /** All rows of the first {@link #mergedCount} deltas, which an earlier value has merged. */
  private final RoaringBitmap merged;

  private final int mergedCount;

  /** What the newest snapshots see, once one has asked; most scans do. */
  private volatile @Nullable DeletedRows union;

  private DeleteSet(Delta[] deltas, int count, RoaringBitmap merged, int mergedCount) {
    this.deltas = deltas;
    this.count = count;
    this.merged = merged;
    this.mergedCount = mergedCount;
  }

  /** These deletes and more. {@code rows} is kept and must not change any more. */
  public DeleteSet with(long csn, RoaringBitmap rows) {
    Delta[] next = deltas;
    if (count == deltas.length) {
      next = Arrays.copyOf(deltas, Math.max(4, count * 2));
    }
    next[count] = Delta.behind(count == 0 ? null : next[count - 1], csn, new DeletedRows(rows));
    DeletedRows all = count - mergedCount < UNMERGED_MAX ? union : all();
    return all == null
        ? new DeleteSet(next, count + 1, merged, mergedCount)
        : new DeleteSet(next, count + 1, all.rows(), count);
  }

  /** Whether {@link #fold} is worth its cost: cheap deletes stay cheap while the horizon stands. */
  public boolean isWorthFolding() {
    return count >= FOLD_DELTAS_MIN && Integer.bitCount(count) == 1;
  }

  /** The same with deletes that every snapshot sees in one bitmap. */
  public DeleteSet fold(long horizon) {
    var folded = new RoaringBitmap();
    long foldedCsn = Long.MIN_VALUE;
    var next = new Delta[count + 1];
    int kept = 1;
    for (int i = 0; i < count; i++) {
      if (deltas[i].csn <= horizon) {
        folded.or(deltas[i].rows());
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
    return new DeleteSet(next, kept, folded, 1);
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
      return new DeletedRows(merge(merged.clone(), mergedCount, readTimestamp));
    }
    DeletedRows only = null;
    int seen = 0;
    for (int i = 0; i < count; i++) {
      if (deltas[i].csn <= readTimestamp) {
        only = deltas[i].deleted;
        seen++;
      }
    }
    return seen < 2 ? only : new DeletedRows(merge(new RoaringBitmap(), 0, readTimestamp));
  }

  private DeletedRows all() {
    DeletedRows all = union;
    if (all == null) {
      all = new DeletedRows(merge(merged.clone(), mergedCount, Long.MAX_VALUE));
      union = all;
    }
    return all;
  }

  /** Which of a few rows are deleted for a reader: no bitmaps are merged for them. */
  public DeletedRows visibleAmong(int[] rows, long readTimestamp) {
    var deleted = new RoaringBitmap();
    for (int row : rows) {
      if (isDeleted(row, readTimestamp)) {
        deleted.add(row);
      }
    }
    return new DeletedRows(deleted);
  }

  /** Whether a row is deleted for a reader. A row is deleted by one commit only. */
  public boolean isDeleted(int row, long readTimestamp) {
    for (int i = count - 1; i >= 0; i--) {
      Delta delta = deltas[i];
      if (i < mergedCount && delta.newest <= readTimestamp) {
        return merged.contains(row);
      }
      if (delta.rows().contains(row)) {
        return delta.csn <= readTimestamp;
      }
    }
    return false;
  }

  /** Adds what a reader sees of the deltas from {@code first} on. */
  private RoaringBitmap merge(RoaringBitmap target, int first, long readTimestamp) {
    for (int i = first; i < count; i++) {
      if (deltas[i].csn <= readTimestamp) {
        target.or(deltas[i].rows());
      }
    }
    return target;
  }

  /** The csn that deleted a row, {@link #NOT_DELETED} if none did. */
  public long deletedAt(int row) {
    for (int i = count - 1; i >= 0; i--) {
      if (i == mergedCount - 1 && !merged.contains(row)) {
        break;
      }
      if (deltas[i].rows().contains(row)) {
        return deltas[i].csn;
      }
    }
    return NOT_DELETED;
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

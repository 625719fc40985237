package org.orrery.sql.reference;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/** Brings changed keys, which may be in files, into memory: piece by piece, or all at once. */
final class KeyPieces {

  /** What share of the heap the keys of one statement may take. It holds them several times. */
  private static final int HEAP_DIVISOR = 16;

  /** The same for the bare values in a search for pairs of rows, which holds them more often. */
  private static final int PAIRS_HEAP_DIVISOR = 48;

  /** What a key takes in a statement beside its values. */
  private static final int KEY_OVERHEAD_BYTES = 24;

  private KeyPieces() {}

  /** How many keys like those of a store one statement is given; whole batches. */
  static int countMax(RowStore keys) {
    return countMax(keys, null);
  }

  /** The same for keys that come with their successors. */
  private static int countMax(RowStore keys, @Nullable RowStore after) {
    if (keys.rowCount() <= Batch.ROWS_MAX) {
      return Batch.ROWS_MAX;
    }
    long keyBytes = keyBytes(keys) + (after == null ? 0 : keyBytes(after));
    long count = HeapGuard.divisibleBytes() / HEAP_DIVISOR / keyBytes;
    return Batch.ROWS_MAX
        * Math.clamp(count / Batch.ROWS_MAX, 1, Integer.MAX_VALUE / Batch.ROWS_MAX);
  }

  /** How many keys of a piece one search for rows in each other's way is given. */
  static int pairsCountMax(RowStore piece) {
    if (piece.rowCount() <= Batch.ROWS_MAX) {
      return Batch.ROWS_MAX;
    }
    long valueBytes = Math.max(1, piece.valueBytes() / piece.rowCount());
    long count = HeapGuard.divisibleBytes() / PAIRS_HEAP_DIVISOR / valueBytes;
    return Math.clamp(count, Batch.ROWS_MAX, Integer.MAX_VALUE);
  }

  private static long keyBytes(RowStore keys) {
    return KEY_OVERHEAD_BYTES + keys.valueBytes() / keys.rowCount();
  }

  /** The former keys; the new ones where there are none. */
  static RowStore keys(KeyChanges changes) {
    return Objects.requireNonNull(changes.before() == null ? changes.after() : changes.before());
  }

  private static boolean isFiled(@Nullable RowStore keys) {
    return keys != null && keys.isFiled();
  }

  private static boolean isFiled(KeyChanges changes) {
    return isFiled(changes.before()) || isFiled(changes.after());
  }

  /** Shows the changes in their order, in pieces that one statement can take each. */
  static void forEach(KeyChanges changes, Consumer<KeyChanges> visitor) {
    int count = keys(changes).rowCount();
    int most = countMax(keys(changes), changes.before() == null ? null : changes.after());
    if (count <= most && !isFiled(changes)) {
      visitor.accept(changes);
      return;
    }
    for (long from = 0; from < count; from += most) {
      int to = (int) Math.min(count, from + most);
      visitor.accept(
          new KeyChanges(
              changes.watched(),
              piece(changes.before(), (int) from, to),
              piece(changes.after(), (int) from, to)));
    }
  }

  /** Shows keys in pieces that one statement can take each; no key is twice in a piece. */
  static void forEachDistinct(RowRanges keys, Runnable checkCancelled, Consumer<RowStore> visitor) {
    RowStore store = keys.store();
    int most = countMax(store);
    int[] numbers = new int[Math.min(Batch.ROWS_MAX, store.rowCount())];
    var piece = new KeyTable(store.types());
    RowRanges.Reader reader = keys.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      checkCancelled.run();
      if (piece.count() >= most) {
        RowStore full = piece.keys();
        piece = new KeyTable(store.types());
        visitor.accept(full);
      }
      piece.assign(batch.columns(), batch.selection(), batch.size(), numbers);
    }
    visitor.accept(piece.keys());
  }

  private static @Nullable RowStore piece(@Nullable RowStore keys, int from, int to) {
    if (keys == null) {
      return null;
    }
    var piece = new RowStore(keys.types());
    for (int row = from; row < to; row += Batch.ROWS_MAX) {
      piece.append(page(keys, row));
    }
    return piece;
  }

  private static Batch page(RowStore keys, int firstRow) {
    return new Batch(keys.pageOf(firstRow), Math.min(Batch.ROWS_MAX, keys.rowCount() - firstRow));
  }

  /**
   * Whether a key takes the former value of one in a later piece. A row that has followed the first
   * would follow the second too.
   */
  static boolean arePiecesChained(RowStore before, RowStore after, Runnable checkCancelled) {
    return arePiecesChained(before, after, countMax(before, after), checkCancelled);
  }

  /** The same for pieces of {@code most} keys, which are whole batches. */
  static boolean arePiecesChained(
      RowStore before, RowStore after, int most, Runnable checkCancelled) {
    int[] numbers = new int[before.rowCount() > most ? Batch.ROWS_MAX : 0];
    for (long from = most; from < before.rowCount(); from += most) {
      var former = new KeyTable(before.types());
      for (long row = from; row < Math.min(before.rowCount(), from + most); row += Batch.ROWS_MAX) {
        Batch page = page(before, (int) row);
        former.assign(page.columns(), null, page.size(), numbers);
      }
      for (int row = 0; row < from; row += Batch.ROWS_MAX) {
        checkCancelled.run();
        former.find(after.pageOf(row), null, Batch.ROWS_MAX, numbers);
        if (Arrays.stream(numbers).anyMatch(number -> number >= 0)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * The same changes in memory.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200} for more than a query may hold
   */
  static KeyChanges whole(KeyChanges changes, QueryMemory memory) {
    if (!isFiled(changes)) {
      return changes;
    }
    RowStore before = keys(changes);
    RowStore after = changes.after();
    try (QueryMemory.Share share = memory.share("A constraint")) {
      share.set(before.valueBytes() + (after == null ? 0 : after.valueBytes()));
      int count = before.rowCount();
      return new KeyChanges(changes.watched(), piece(before, 0, count), piece(after, 0, count));
    }
  }
}

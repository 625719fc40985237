package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Runs;
import org.orrery.data.type.SqlType;

/**
 * Orders rows by the partition that the hash of their key names. Rows are numbered as they are
 * added, and keep their order within a partition. One thread.
 */
public final class HashOrder {
  /**
   * With so many, the hash table of one partition fits a processor's cache for millions of keys.
   */
  public static final int PARTITIONS = 128;

  private static final int SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(PARTITIONS);

  /** Differs from the factor of {@link KeyTable}, in which a partition's keys must spread again. */
  private static final long FACTOR = 0xD6E8FEB86659FD93L;

  private final List<Integer> keys;
  private final List<KeyNormalizer> normalizers;
  private final long[] hashes = new long[Batch.ROWS_MAX];
  private final byte[] partitions;
  private final int[] order;
  private final int[] ends = new int[PARTITIONS];
  private int count;

  /**
   * An order with room for so many rows.
   *
   * @param types the column types of the rows
   * @param keys columns of the key
   */
  public HashOrder(List<SqlType> types, List<Integer> keys, int rowsMax) {
    this.keys = keys;
    this.normalizers = Each.mapped(keys, key -> new KeyNormalizer(types.get(key)));
    this.partitions = HeapGuard.allocate(rowsMax, () -> new byte[rowsMax]);
    this.order = HeapGuard.allocate(4L * rowsMax, () -> new int[rowsMax]);
  }

  /** The rows that were added since the last {@link #sort}. */
  public int count() {
    return count;
  }

  /** Adds the selected rows of a batch. */
  public void add(Batch batch) {
    int size = batch.size();
    int[] selection = batch.selection();
    Runs.fill(hashes, 0, size, 1);
    for (int key = 0; key < keys.size(); key++) {
      mix(
          normalizers.get(key).hashes(batch.column(keys.get(key)), selection, size),
          selection,
          size);
    }
    for (int i = 0; i < size; i++) {
      partitions[count + i] = (byte) ((hashes[i] * FACTOR) >>> SHIFT);
    }
    count += size;
  }

  private void mix(long[] values, int @Nullable [] selection, int size) {
    for (int i = 0; i < size; i++) {
      long mixed = (hashes[i] ^ values[selection == null ? i : selection[i]]) * FACTOR;
      hashes[i] = mixed ^ (mixed >>> 32);
    }
  }

  /** The rows' numbers, one partition after the other. Later rows are numbered from 0 again. */
  public int[] sort() {
    Arrays.fill(ends, 0);
    for (int row = 0; row < count; row++) {
      ends[partitions[row] & 0xff]++;
    }
    for (int partition = 0, start = 0; partition < PARTITIONS; partition++) {
      int size = ends[partition];
      ends[partition] = start;
      start += size;
    }
    for (int row = 0; row < count; row++) {
      order[ends[partitions[row] & 0xff]++] = row;
    }
    count = 0;
    return order;
  }

  /** Where a partition begins in the result of {@link #sort}. */
  public int start(int partition) {
    return partition == 0 ? 0 : ends[partition - 1];
  }

  /** Where it ends. */
  public int end(int partition) {
    return ends[partition];
  }
}

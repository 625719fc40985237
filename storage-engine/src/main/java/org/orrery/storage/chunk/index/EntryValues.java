package org.orrery.storage.chunk.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.codec.BlockRows;
import org.orrery.storage.kernel.RadixSort;

/**
 * The values that a scan reads of an index's columns, taken from the entries that a search finds.
 * There they lie side by side, while in the segment each may have a block of its own. One thread
 * fills it; then any may read.
 */
public final class EntryValues {

  /** Longer strings are read from the segment after all. */
  private static final long COLUMN_BYTES_MAX = 8 << 20;

  private final List<ColumnSchema> columns;

  /** Null for a column that has been given up. */
  private final @Nullable Vector[] values;

  private int capacity = 16;
  private int count;

  /** The rows that were found, ascending. */
  private long[] rows = {};

  /** For each of them the place of its values. */
  private int[] places = {};

  private EntryValues(List<ColumnSchema> columns) {
    this.columns = columns;
    this.values = new Vector[columns.size()];
    Arrays.setAll(values, i -> Vector.allocate(columns.get(i).kind(), capacity));
  }

  /** Null if the scan reads no column that a search of the index should give. */
  public static @Nullable EntryValues of(ScanRequest request, KeyRanges wanted) {
    var columns = new ArrayList<ColumnSchema>(0);
    for (int position : request.columns()) {
      ColumnSchema column = request.schema().columns().get(position);
      if (isGiven(column, wanted) && wanted.valueOf(column.columnId()) == null) {
        columns.add(column);
      }
    }
    return columns.isEmpty() ? null : new EntryValues(columns);
  }

  /** Whether a search of the index gives all that a scan reads. */
  public static boolean areAll(ScanRequest request, KeyRanges wanted) {
    for (int position : request.columns()) {
      if (!isGiven(request.schema().columns().get(position), wanted)) {
        return false;
      }
    }
    return true;
  }

  /** Strings that the search itself does not unpack may be long. */
  private static boolean isGiven(ColumnSchema column, KeyRanges wanted) {
    int place = wanted.index().indexOf(column.columnId());
    return place >= 0 && (column.kind() != PhysicalKind.BYTES || place < wanted.columns().size());
  }

  List<ColumnSchema> columns() {
    return columns;
  }

  /**
   * Takes some entries of a block of the index, and gives up a column that becomes too large.
   *
   * @param block the values of {@link #columns}
   */
  void add(Vector[] block, RowStretches entries) {
    if (count + entries.rowCount() > capacity) {
      capacity = Math.max(4 * capacity, count + entries.rowCount());
      Arrays.setAll(values, i -> enlarged(values[i]));
    }
    for (int i = 0; i < values.length; i++) {
      Vector target = values[i];
      if (target != null) {
        copy(block[i], entries, target);
        values[i] = target.retainedBytes() > COLUMN_BYTES_MAX ? null : target;
      }
    }
    count += entries.rowCount();
  }

  private void copy(Vector block, RowStretches entries, Vector target) {
    int place = count;
    for (int i = 0; i < entries.size(); i++) {
      BlockRows.copy(block, entries.from(i), target, place, entries.to(i) - entries.from(i));
      place += entries.to(i) - entries.from(i);
    }
  }

  private @Nullable Vector enlarged(@Nullable Vector full) {
    if (full == null) {
      return null;
    }
    Vector larger = Vector.allocate(full.kind(), capacity);
    BlockRows.copy(full, 0, larger, 0, count);
    return larger;
  }

  /**
   * Ends the search.
   *
   * @param ordinals the segment's row of each entry that was taken; the array is used up
   */
  WantedRows rowsOf(int[] ordinals) {
    rows = new long[count];
    places = new int[count];
    for (int i = 0; i < count; i++) {
      rows[i] = ordinals[i];
      places[i] = i;
    }
    new RadixSort(places, rows).sort(0, count);
    for (int i = 0; i < count; i++) {
      ordinals[i] = (int) rows[i];
    }
    return new WantedRows(ordinals, count);
  }

  /** For some ascending rows that were found, where {@link #column} has their values. */
  public int[] placesOf(int[] some) {
    var ofSome = new int[some.length];
    for (int i = 0, found = 0; i < some.length; i++) {
      while (rows[found] != some[i]) {
        found++;
      }
      ofSome[i] = places[found];
    }
    return ofSome;
  }

  /** The values of a column, not to be changed; null if they are not here. */
  public @Nullable Vector column(int columnId) {
    for (int i = 0; i < values.length; i++) {
      if (columns.get(i).columnId() == columnId) {
        return values[i];
      }
    }
    return null;
  }
}

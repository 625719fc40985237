package org.orrery.storage.chunk.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.ColumnSchema;

/**
 * The values that a scan reads of an index's columns, taken from the entries that a search finds.
 * There they lie side by side, while in the segment each may have a block of its own. One thread
 * fills it; then any may read.
 */
public final class EntryValues {

  /** Longer strings are read from the segment after all. */
  private static final long COLUMN_BYTES_MAX = 8 << 20;

  private static final int FIRST_CAPACITY = 16;

  private final List<ColumnSchema> columns;

  /** Null for a column that has been given up. */
  private final @Nullable Vector[] values;

  /** For each entry its row in the segment, then its own number. */
  private long[] entries = new long[FIRST_CAPACITY];

  private int count;

  private EntryValues(List<ColumnSchema> columns) {
    this.columns = columns;
    this.values = new Vector[columns.size()];
    Arrays.setAll(values, i -> Vector.allocate(columns.get(i).kind(), FIRST_CAPACITY));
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
   * Takes an entry of a block of the index.
   *
   * @param block the values of {@link #columns}
   * @param ordinal the entry's row in the segment
   */
  void add(Vector[] block, int row, int ordinal) {
    if (count == entries.length) {
      entries = Arrays.copyOf(entries, 2 * count);
      Arrays.setAll(values, i -> doubled(values[i]));
    }
    for (int i = 0; i < values.length; i++) {
      Vector target = values[i];
      if (target != null) {
        target.copyFrom(block[i], row, count);
      }
    }
    entries[count] = (long) ordinal << Integer.SIZE | count;
    count++;
  }

  private @Nullable Vector doubled(@Nullable Vector full) {
    if (full == null) {
      return null;
    }
    Vector larger = Vector.allocate(full.kind(), 2 * count);
    for (int row = 0; row < count; row++) {
      larger.copyFrom(full, row, row);
    }
    return larger;
  }

  /** Gives up the columns that have become too large. */
  void endBlock() {
    for (int i = 0; i < values.length; i++) {
      Vector taken = values[i];
      values[i] = taken != null && taken.retainedBytes() > COLUMN_BYTES_MAX ? null : taken;
    }
  }

  /** For some ascending rows that were found, where {@link #column} has their values. */
  public int[] placesOf(int[] rows) {
    Arrays.sort(entries, 0, count);
    var places = new int[rows.length];
    for (int i = 0, entry = 0; i < rows.length; i++) {
      while (entries[entry] >>> Integer.SIZE != rows[i]) {
        entry++;
      }
      places[i] = (int) entries[entry];
    }
    return places;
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

package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.EntryValues;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.segment.CopiedRows;
import org.orrery.storage.segment.Expectation;

/**
 * Few or scattered rows of a segment that a lookup has found and the snapshot sees, gathered into
 * blocks of their own. Operators then work on vectors of as many rows, not of 1,024 for each.
 */
final class FoundRowsSource extends BlockSource {

  private static final int[] NO_ENTRIES = {};

  private final SegmentView segment;
  private final SealedRows.Reader reader;
  private final int[] rows;
  private final SegmentLookup.@Nullable Answer known;

  /** For each row, where the values from the index have it; empty without these. */
  private final int[] entries;

  private FoundRowsSource(
      SegmentView segment,
      SealedRows.Reader reader,
      int[] rows,
      SegmentLookup.@Nullable Answer known,
      int[] entries) {
    super(rows.length, null, null);
    this.known = known;
    this.entries = entries;
    this.segment = segment;
    this.reader = reader;
    this.rows = rows;
  }

  /**
   * The committed ones of some rows that are not deleted; closes {@code reader}.
   *
   * @param known values of these rows that need not be read
   */
  static FoundRowsSource of(
      SegmentView segment,
      SealedRows.Reader reader,
      long readTimestamp,
      WantedRows found,
      SegmentLookup.@Nullable Answer known) {
    RowVersions versions = segment.versions();
    int[] rows = found.toArray();
    int count = 0;
    for (int row : rows) {
      if (versions == null || versions.csnOf(row) <= readTimestamp) {
        rows[count++] = row;
      }
    }
    int[] seen = Arrays.copyOf(rows, count);
    EntryValues values = known == null ? null : known.values();
    return new FoundRowsSource(
        segment, reader, seen, known, values == null ? NO_ENTRIES : values.placesOf(seen));
  }

  @Override
  @Nullable BlockSource again() {
    SealedRows.Reader own = segment.rows().open();
    return own == null ? null : new FoundRowsSource(segment, own, rows, known, entries);
  }

  @Override
  boolean isWhole() {
    return false;
  }

  @Override
  int vectorRows() {
    return Math.min(rows.length, Batch.ROWS_MAX);
  }

  @Override
  boolean allCommitted(int from, int to) {
    return true;
  }

  @Override
  void markCommitted(int from, int to, long[] mask) {
    throw Invariant.broken("rows that are all visible are not marked");
  }

  @Override
  boolean hasColumn(int columnId) {
    return segment.rows().hasColumn(columnId);
  }

  @Override
  void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
    target.clear();
    Object value = known == null ? null : known.ranges().valueOf(columnId);
    if (value != null) {
      target.fill(value, rows(block));
      return;
    }
    int first = block * Batch.ROWS_MAX;
    int count = wanted == null ? rows(block) : wanted.count();
    var places = new int[count];
    for (int i = 0; i < count; i++) {
      places[i] = wanted == null ? i : wanted.positions()[i];
    }
    if (count < rows(block)) {
      // What was in their place before may lie outside of the vector's data now.
      target.setAllNull(rows(block));
    }
    Vector indexed = indexed(columnId);
    if (indexed != null) {
      for (int place : places) {
        target.copyFrom(indexed, entries[first + place], place);
      }
      return;
    }
    var ordinals = new int[count];
    for (int i = 0; i < count; i++) {
      ordinals[i] = rows[first + places[i]];
    }
    reader.copy(columnId, new CopiedRows(ordinals, places, count), target);
  }

  /** A column's values as the index gave them; null if it did not. */
  private @Nullable Vector indexed(int columnId) {
    EntryValues values = known == null ? null : known.values();
    return values == null ? null : values.column(columnId);
  }

  @Override
  void expect(ColumnSchema[] columns, int block) {
    if (reader.isAway()) {
      IntStream rest = Arrays.stream(rows, block * Batch.ROWS_MAX, rows.length);
      reader.expect(
          Each.kept(List.of(columns), column -> indexed(column.columnId()) == null),
          rest.map(row -> row / Batch.ROWS_MAX).distinct(),
          Expectation.LIKELY);
    }
  }

  @Override
  void leaveUnread(UnreadValues values) {
    reader.leaveUnread(values);
  }

  @Override
  void rowIds(int block, long[] target) {
    long first = RowIds.sealed(segment.file().container(), 0);
    for (int i = 0; i < rows(block); i++) {
      target[i] = first + rows[block * Batch.ROWS_MAX + i];
    }
  }

  @Override
  public void close() {
    reader.close();
  }
}

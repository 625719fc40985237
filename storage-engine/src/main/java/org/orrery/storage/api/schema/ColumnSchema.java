package org.orrery.storage.api.schema;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;

/**
 * A column as storage knows it.
 *
 * @param columnId its number for life ({@code attnum}); never reused in a table
 * @param name its name, for error messages; empty in a {@linkplain #isProvisional provisional} one
 * @param kind how values lie in memory
 * @param isNotNull whether NULL is refused ({@code 23502})
 * @param missingValue what rows written before the column existed hold (a value as given by {@link
 *     org.orrery.data.Vector#get}); null for NULL
 */
public record ColumnSchema(
    int columnId,
    String name,
    PhysicalKind kind,
    boolean isNotNull,
    @Nullable Object missingValue) {

  /**
   * Whether a chunk has this column only from a {@linkplain TableSchema#isTentative tentative}
   * schema. The chunk does not know whether the column was committed.
   */
  public boolean isProvisional() {
    return name.isEmpty();
  }

  ColumnSchema asProvisional() {
    return new ColumnSchema(columnId, "", kind, false, missingValue);
  }

  /** Whether rows that were stored for one column can be read as the other. */
  public boolean isStoredAs(ColumnSchema other) {
    return columnId == other.columnId
        && kind == other.kind
        && Objects.deepEquals(missingValue, other.missingValue);
  }

  /**
   * Where to look for a column among others. Columns are numbered from 1 and keep their order, so a
   * column is at most as many places before its number as the table has lost columns.
   *
   * @param attempt how many places were tried; {@code count} attempts give each place once
   */
  public static int likelyPlace(int columnId, int count, int attempt) {
    int place = Math.clamp(columnId, 0, count) - 1 - attempt;
    return place < 0 ? place + count : place;
  }
}

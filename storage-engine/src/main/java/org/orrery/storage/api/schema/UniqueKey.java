package org.orrery.storage.api.schema;

import java.util.List;

/**
 * A primary key or unique constraint.
 *
 * @param indexOid the index's OID
 * @param name the constraint's name, for {@code 23505}
 * @param columnIds its columns in order; a hypertable's keys include the time column
 * @param hasEqualNulls whether NULL equals NULL; else rows with a NULL in the key never conflict
 * @param isTentative whether the writer has made the key and may still roll it back. Owners check
 *     such a key for this writer, who keeps all others out, and no chunk adopts it.
 */
public record UniqueKey(
    int indexOid,
    String name,
    List<Integer> columnIds,
    boolean hasEqualNulls,
    boolean isTentative) {
  public UniqueKey {
    columnIds = List.copyOf(columnIds);
  }

  /** A key that chunks adopt. */
  public UniqueKey(int indexOid, String name, List<Integer> columnIds, boolean hasEqualNulls) {
    this(indexOid, name, columnIds, hasEqualNulls, false);
  }

  /** This key while a rollback may take it back. */
  public UniqueKey asTentative() {
    return new UniqueKey(indexOid, name, columnIds, hasEqualNulls, true);
  }
}

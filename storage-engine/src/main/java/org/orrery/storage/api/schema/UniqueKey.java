package org.orrery.storage.api.schema;

import java.util.List;

/**
 * A primary key or unique constraint.
 *
 * @param indexOid the index's OID
 * @param name the constraint's name, for {@code 23505}
 * @param columnIds its columns in order; a hypertable's keys include the time column
 * @param hasEqualNulls whether NULL equals NULL; else rows with a NULL in the key never conflict
 */
public record UniqueKey(int indexOid, String name, List<Integer> columnIds, boolean hasEqualNulls) {
  public UniqueKey {
    columnIds = List.copyOf(columnIds);
  }
}

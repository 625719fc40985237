package org.orrery.sql.exec.plan;

import java.util.List;
import org.orrery.data.type.SqlType;

/**
 * Columns of a written table that a constraint over several rows is about.
 *
 * @param constraintOid the foreign key; or the index of a constraint that storage does not enforce
 * @param isReferenced whether the table is the one that a foreign key references
 * @param wholeOid for a partition that is referenced as a part of a partitioned table, the foreign
 *     key to that table; else 0
 * @param columns positions in the table's schema, in the constraint's order
 * @param types by which the columns' values are told apart
 */
public record WatchedKey(
    int constraintOid,
    boolean isReferenced,
    int wholeOid,
    List<Integer> columns,
    List<SqlType> types) {
  public WatchedKey {
    types = List.copyOf(types);
    columns = List.copyOf(columns);
  }
}

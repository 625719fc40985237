package org.orrery.sql.catalog;

import java.util.Collections;
import java.util.List;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * How the constraint of an index is checked that storage does not enforce: EXCLUDE, and keys that
 * are DEFERRABLE. Once a statement has written its rows, or the transaction ends, they are compared
 * with all others.
 *
 * @param operators for each key of the index the operator that compares two rows by it; two rows
 *     for which all hold are in each other's way
 * @param isDeferrable whether checks may wait for the transaction's end
 * @param isDeferred whether they do unless SET CONSTRAINTS says otherwise
 */
public record RowExclusion(List<String> operators, boolean isDeferrable, boolean isDeferred) {

  /** The operator by which rows are equal. */
  public static final String EQUALITY = "=";

  public RowExclusion {
    operators = List.copyOf(operators);
  }

  /** The exclusion that a deferrable key of some columns is. */
  public static RowExclusion ofKey(int columns, boolean isDeferred) {
    return new RowExclusion(Collections.nCopies(columns, EQUALITY), true, isDeferred);
  }

  /** Refuses with {@code 55000} to let a constraint whose check may wait decide ON CONFLICT. */
  public static void requireImmediate(Catalog catalog, TableEntry table, IndexEntry index) {
    RowExclusion exclusion = index.exclusion();
    if (exclusion != null && exclusion.isDeferrable()) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "ON CONFLICT does not support deferrable unique constraints/exclusion constraints as"
                  + " arbiters")
          .about(
              ErrorSubject.constraint(
                  catalog.storageSchema(table).schemaName(), table.name(), index.name()));
    }
  }
}

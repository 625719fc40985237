package org.orrery.sql.catalog;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * Records that {@code attach_tablespace} has named the one tablespace for a hypertable's chunks.
 * The chunks lie there in any case.
 *
 * @param oid the hypertable's OID
 */
public record AttachedTablespaceEntry(int oid) implements RelationFact {

  /** The tablespace. */
  public static final String TABLESPACE = "pg_default";

  private static final int KIND = 31;

  /** Whether the tablespace is attached to a hypertable. */
  public static boolean isAttached(Catalog catalog, TableEntry table) {
    return catalog.find(AttachedTablespaceEntry.class, table.oid()) != null;
  }

  @Override
  public String name() {
    return TABLESPACE;
  }

  @Override
  public int kind() {
    return KIND;
  }

  /** The error for a name that no tablespace has. */
  public static OrreryException undefined(String tablespace) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "tablespace \"%s\" does not exist", tablespace);
  }
}

package org.orrery.sql.table;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Tables whose columns or keys a transaction has changed before it writes to them. A chunk adopts a
 * writer's newer schema, and keeps it even if the writer rolls back. So such a writer's schema is
 * {@linkplain TableSchema#isTentative tentative}. Where that is not enough, the rows first move to
 * a storage of the transaction's own, which a rollback takes away.
 */
public final class AlteredTables {
  /**
   * A table with fewer rows is copied in a few milliseconds, and then a rollback leaves no column
   * behind.
   */
  private static final int WIDENED_ROWS_MIN = 4096;

  /** Once a new column has to skip so many numbers, rollbacks leave no further columns behind. */
  private static final int SKIPPED_NUMBERS_MAX = 16;

  private AlteredTables() {}

  /**
   * Makes a relation ready for the transaction's writes and row locks.
   *
   * @return whether its rows have moved, so that plans for it must be made anew
   */
  public static boolean settle(SessionAccess session, Relation relation) {
    TableEntry table = altered(session, relation);
    return table != null
        && (!CommittedSchemas.mayBeTentative(session, table)
            || isBetterCopied(session, table)
            || !session.tables().takesTentativeSchemas())
        && settleForChunks(session, relation);
  }

  /** Whether a table has new columns that should not stay in its chunks after a rollback. */
  private static boolean isBetterCopied(SessionAccess session, TableEntry table) {
    TableEntry committed = CommittedSchemas.committed(session, table);
    if (committed == null) {
      return false;
    }
    int last = committed.lastColumnNumber();
    int added = Each.kept(table.columns(), column -> column.number() > last).size();
    return added > 0
        && (table.lastColumnNumber() - last - added >= SKIPPED_NUMBERS_MAX
            || session.tables().rowsEstimate(table.storageId()) < WIDENED_ROWS_MIN);
  }

  /** As {@link #settle}, for a command that gives chunks their table's schema as it is. */
  public static boolean settleForChunks(SessionAccess session, Relation relation) {
    TableEntry table = altered(session, relation);
    if (table != null) {
      TableRewrite.keepingKeys(session).copy(table, new CatalogChange(session.catalog()));
    }
    return table != null;
  }

  /** A relation's table, if a rollback may take its columns or keys back. */
  private static @Nullable TableEntry altered(SessionAccess session, Relation relation) {
    int oid = relation instanceof ChunkRelation chunk ? chunk.table().oid() : relation.oid();
    return session.catalog().relation(oid) instanceof TableEntry table
            && CommittedSchemas.mayBeTakenBack(session, table)
        ? table
        : null;
  }

  /** What chunks are given for a schema. Fails if its table was not {@link #settle settled}. */
  public static TableSchema settled(SessionAccess session, TableSchema schema) {
    if (session.catalog().relation(schema.tableOid()) instanceof TableEntry table
        && table.storageId() == schema.storageId()
        && table.version() == schema.version()
        && CommittedSchemas.mayBeTakenBack(session, table)) {
      if (!CommittedSchemas.mayBeTentative(session, table)) {
        throw Invariant.broken("a rollback may take back the schema of " + schema.qualifiedName());
      }
      return schema.asTentative();
    }
    return schema;
  }
}

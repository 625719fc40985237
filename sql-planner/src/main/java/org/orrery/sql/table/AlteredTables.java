package org.orrery.sql.table;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Tables whose columns or keys a transaction has changed before it writes to them. A chunk has one
 * schema. It adopts a writer's newer schema, and keeps that schema even if the writer rolls back.
 * So the rows first move to a storage of the transaction's own, which a rollback takes away. New
 * keys alone move no rows: they are written as tentative keys, which no chunk adopts.
 */
public final class AlteredTables {

  private AlteredTables() {}

  /**
   * Makes a relation ready for the transaction's writes and row locks.
   *
   * @return whether its rows have moved, so that plans for it must be made anew
   */
  public static boolean settle(SessionAccess session, Relation relation) {
    TableEntry table = altered(session, relation);
    return table != null
        && CommittedSchemas.withTentativeKeys(session, table) == null
        && settleForChunks(session, relation);
  }

  /** As {@link #settle}, for a command that gives chunks their table's schema as it is. */
  public static boolean settleForChunks(SessionAccess session, Relation relation) {
    TableEntry table = altered(session, relation);
    if (table != null) {
      new TableRewrite(session).copy(table, new CatalogChange(session.catalog()));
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
      TableSchema tentative = CommittedSchemas.withTentativeKeys(session, table);
      if (tentative == null) {
        throw Invariant.broken("a rollback may take back the schema of " + schema.qualifiedName());
      }
      return tentative;
    }
    return schema;
  }
}

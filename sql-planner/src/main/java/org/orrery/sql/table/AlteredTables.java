package org.orrery.sql.table;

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
 * So the rows first move to a storage of the transaction's own, which a rollback takes away.
 */
public final class AlteredTables {

  private AlteredTables() {}

  /**
   * Makes a relation ready to be written to.
   *
   * @return whether its rows have moved, so that plans for it must be made anew
   */
  public static boolean settle(SessionAccess session, Relation relation) {
    int oid = relation instanceof ChunkRelation chunk ? chunk.table().oid() : relation.oid();
    if (!(session.catalog().relation(oid) instanceof TableEntry table)
        || !CommittedSchemas.mayBeTakenBack(session, table)) {
      return false;
    }
    new TableRewrite(session).copy(table, new CatalogChange(session.catalog()));
    return true;
  }

  /** Fails for a schema that reaches chunks although its table was not {@link #settle settled}. */
  public static void requireSettled(SessionAccess session, TableSchema schema) {
    if (session.catalog().relation(schema.tableOid()) instanceof TableEntry table
        && table.storageId() == schema.storageId()
        && table.version() == schema.version()
        && CommittedSchemas.mayBeTakenBack(session, table)) {
      throw Invariant.broken("a rollback may take back the schema of " + schema.qualifiedName());
    }
  }
}

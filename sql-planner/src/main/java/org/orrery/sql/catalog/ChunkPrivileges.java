package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.system.AclItem;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Privilege;

/**
 * Privileges on chunks. A chunk has its hypertable's privileges until a GRANT or REVOKE names the
 * chunk alone. From then on it has its own entry, which also follows later changes on the
 * hypertable.
 */
public final class ChunkPrivileges {

  private static final int CONNECTION_STRING = 11;

  /**
   * What the system itself gave on columns: everybody may read {@code pg_subscription}, which
   * pg_dump does, but for the connection strings.
   */
  public static final AclEntry OF_SYSTEM_COLUMNS =
      new AclEntry(
          SystemClasses.PG_CLASS,
          6100,
          IntStream.rangeClosed(1, 14)
              .filter(column -> column != CONNECTION_STRING)
              .boxed()
              .collect(
                  Collectors.toMap(
                      column -> column,
                      _ ->
                          new Acl(
                              List.of(
                                  new AclItem(
                                      Acl.PUBLIC,
                                      SystemSchemas.POSTGRES_ROLE,
                                      Privilege.SELECT.bit(),
                                      0))))));

  private ChunkPrivileges() {}

  /**
   * The privileges on an object and its columns where they differ from the defaults of its kind;
   * null for none.
   */
  public static @Nullable AclEntry lists(Catalog catalog, int classOid, int oid) {
    AclEntry own = catalog.authorizations().acl(classOid, oid);
    if (own != null || classOid != SystemClasses.PG_CLASS) {
      return own;
    }
    if (!catalog.isChunk(oid)) {
      return oid == OF_SYSTEM_COLUMNS.oid() ? OF_SYSTEM_COLUMNS : null;
    }
    ChunkRelation chunk = catalog.chunkOf(oid);
    AclEntry ofTable =
        chunk == null ? null : catalog.authorizations().acl(classOid, chunk.table().oid());
    return ofTable == null ? null : new AclEntry(classOid, oid, ofTable.lists());
  }

  /** The entries of a hypertable's chunks that have their own. */
  public static List<AclEntry> ofChunks(Catalog catalog, int tableOid) {
    Relation relation = catalog.relation(tableOid);
    if (relation != null && !(relation instanceof TableEntry table && table.hypertable() != null)) {
      return List.of();
    }
    var found = new ArrayList<AclEntry>();
    for (AclEntry entry : catalog.authorizations().acls()) {
      if (entry.classOid() == SystemClasses.PG_CLASS && catalog.isChunk(entry.oid())) {
        ChunkRelation chunk = catalog.chunkOf(entry.oid());
        if (chunk != null && chunk.table().oid() == tableOid) {
          found.add(entry);
        }
      }
    }
    return found;
  }
}

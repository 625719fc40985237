package org.orrery.sql.catalog;

import java.util.List;

/**
 * The OID of a chunk that had it before its rows came into their present storage: the chunk was
 * split, written anew or copied with its database, or it was a plain table. The OID of any other
 * chunk follows from its id.
 *
 * @param tableOid the chunk's hypertable
 * @param chunkId the chunk in storage
 */
public record KeptOidEntry(int oid, int tableOid, long chunkId) implements ObjectEntry {

  private static final int KIND = 33;

  /** The entries of a hypertable's chunks. */
  public static List<KeptOidEntry> ofTable(Catalog catalog, int tableOid) {
    return catalog.all(KeptOidEntry.class).stream()
        .filter(each -> each.tableOid == tableOid)
        .toList();
  }

  /** See {@link Catalog#chunkOid}. */
  static int oidOf(Catalog catalog, long chunkId) {
    KeptOidEntry kept = catalog.find(KeptOidEntry.class, 0, Long.toString(chunkId));
    return kept == null ? ChunkNames.oid(chunkId) : kept.oid;
  }

  /** The id of the chunk that has an OID if it exists; -1 when no chunk can have the OID. */
  static long chunkIdOf(Catalog catalog, int oid) {
    KeptOidEntry kept = catalog.find(KeptOidEntry.class, oid);
    if (kept != null) {
      return kept.chunkId;
    }
    // A detached chunk is a table with the OID that it had.
    boolean isUsual =
        ChunkNames.isDerived(oid)
            && catalog.find(TableEntry.class, oid) == null
            && oidOf(catalog, ChunkNames.chunkId(oid)) == oid;
    return isUsual ? ChunkNames.chunkId(oid) : -1;
  }

  @Override
  public String name() {
    return Long.toString(chunkId);
  }

  @Override
  public int classOid() {
    return 0;
  }

  @Override
  public int kind() {
    return KIND;
  }
}

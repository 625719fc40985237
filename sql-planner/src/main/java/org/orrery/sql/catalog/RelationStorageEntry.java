package org.orrery.sql.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How PostgreSQL would store a relation and its columns. Catalogs and dumps show it; storage logs
 * and encodes all relations alike.
 *
 * @param oid of the table, materialized view, sequence or index
 * @param columns by attribute number, where something was said of them
 * @param tablespaceOid 0 for the database's tablespace
 */
public record RelationStorageEntry(
    int oid, boolean isUnlogged, Map<Integer, Column> columns, int tablespaceOid)
    implements RelationFact {

  private static final int KIND = 40;

  public RelationStorageEntry {
    columns = Map.copyOf(columns);
  }

  /**
   * What was said of a column.
   *
   * @param statisticsTarget {@code attstattarget}; -1 for the default
   * @param storage {@code attstorage}; empty for the type's own
   * @param compression the method's letter; empty for the default
   * @param options {@code name=value}, as {@code attoptions} shows them
   */
  public record Column(
      int statisticsTarget, String storage, String compression, List<String> options) {

    /** A column of which nothing was said. */
    public static final Column PLAIN = new Column(-1, "", "", List.of());

    public Column {
      options = List.copyOf(options);
    }

    /** This column with its values stored in another way. */
    public Column stored(String newStorage, String newCompression) {
      return new Column(statisticsTarget, newStorage, newCompression, options);
    }
  }

  /** What was said of a relation; for a chunk, over what was said of its hypertable. */
  public static RelationStorageEntry of(Catalog catalog, int relationOid) {
    ChunkRelation chunk = catalog.isChunk(relationOid) ? catalog.chunkOf(relationOid) : null;
    RelationStorageEntry own =
        Objects.requireNonNullElse(
            catalog.find(RelationStorageEntry.class, relationOid),
            new RelationStorageEntry(relationOid, false, Map.of(), 0));
    if (chunk == null) {
      return own;
    }
    RelationStorageEntry ofTable = of(catalog, chunk.table().oid());
    var columns = new HashMap<>(ofTable.columns);
    columns.putAll(own.columns);
    int tablespace = own.tablespaceOid == 0 ? ofTable.tablespaceOid : own.tablespaceOid;
    return new RelationStorageEntry(
        relationOid,
        ofTable.isUnlogged,
        columns,
        tablespace == catalog.database().tablespaceOid() ? 0 : tablespace);
  }

  /** {@code pg_class.relpersistence} of a relation in a schema. */
  public static char persistence(Catalog catalog, int schemaOid, int relationOid) {
    if (TemporaryObjects.isTemporary(catalog, schemaOid)) {
      return 't';
    }
    return of(catalog, relationOid).isUnlogged ? 'u' : 'p';
  }

  /** What was said of a column. */
  public Column column(int number) {
    return columns.getOrDefault(number, Column.PLAIN);
  }

  /** A copy with other settings of a column. */
  public RelationStorageEntry with(int number, Column column) {
    var all = new HashMap<>(columns);
    all.put(number, column);
    all.values().removeIf(Column.PLAIN::equals);
    return new RelationStorageEntry(oid, isUnlogged, all, tablespaceOid);
  }

  /** A copy in another tablespace. */
  public RelationStorageEntry in(int newTablespaceOid) {
    return new RelationStorageEntry(oid, isUnlogged, columns, newTablespaceOid);
  }

  @Override
  public int kind() {
    return KIND;
  }

  /** {@code pg_class.relfilenode}: the relation's OID until its rows move; 0 where it has none. */
  public static int fileNode(Catalog catalog, Relation relation) {
    long storage =
        switch (relation) {
          case TableEntry table
              when catalog.partitionKey(table.oid()) == null
                  && !ForeignTableEntry.isOne(catalog, table) ->
              table.storageId();
          case SequenceEntry sequence -> sequence.storageId();
          default -> 0;
        };
    return storage == relation.oid() + 1L || catalog.isChunk(relation.oid())
        ? relation.oid()
        : (int) storage;
  }
}

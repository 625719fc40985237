package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ChunkLookup;

/**
 * The chunks of a catalog value as relations, by OID and by name. Storage keeps the chunks, so a
 * relation is made when it is asked for.
 *
 * @param hypertables the value's hypertables by the ids of their storages
 * @param pending what the value's transaction has done to chunks
 */
record ChunkRelations(
    Catalog catalog, Map<Long, TableEntry> hypertables, ChunkLookup chunks, PendingChunks pending) {
  /** The chunk of a name in a schema, or null. */
  @Nullable ChunkRelation named(int schemaOid, String name) {
    ChunkEntry renamed =
        hypertables.isEmpty() ? null : catalog.find(ChunkEntry.class, schemaOid, name);
    ChunkRelation chunk = renamed == null ? numbered(name) : byOid(renamed.oid());
    return chunk != null && chunk.schemaOid() == schemaOid && chunk.name().equals(name)
        ? chunk
        : null;
  }

  /** The chunk that has a name unless it was renamed. */
  private @Nullable ChunkRelation numbered(String name) {
    long number = ChunkNames.number(name);
    for (TableEntry table : number < 0 ? List.<TableEntry>of() : hypertables.values()) {
      TableEntry.Hypertable hypertable = Objects.requireNonNull(table.hypertable());
      if (name.startsWith(hypertable.chunkPrefix())
          && ChunkNames.name(hypertable, number).equals(name)) {
        return of(pending.numbered(chunks, table.storageId(), number));
      }
    }
    return null;
  }

  private @Nullable ChunkRelation byId(long chunkId) {
    return hypertables.isEmpty() ? null : of(pending.chunk(chunks, chunkId));
  }

  /** See {@link CatalogValue#chunkNumbered}. */
  @Nullable ChunkRelation byNumber(long number) {
    for (TableEntry table : number < 0 ? List.<TableEntry>of() : hypertables.values()) {
      ChunkInfo info = pending.numbered(chunks, table.storageId(), number);
      if (info != null) {
        return of(info);
      }
    }
    return null;
  }

  /** See {@link Catalog#chunkOf}. */
  @Nullable ChunkRelation byOid(int oid) {
    long chunkId = KeptOidEntry.chunkIdOf(catalog, oid);
    return chunkId < 0 ? ofIndex(oid) : byId(chunkId);
  }

  /** See {@link Catalog#chunkOfConstraint}. */
  @Nullable ChunkRelation ofConstraint(int oid) {
    return ChunkNames.isDerived(oid) ? byId(ChunkNames.chunkIdOfCheck(oid)) : ofIndex(oid);
  }

  private @Nullable ChunkRelation ofIndex(int oid) {
    if (ChunkIndexes.isOid(oid)) {
      return byId(ChunkIndexes.chunkId(oid));
    }
    IndexEntry own = catalog.find(IndexEntry.class, oid);
    return own != null && catalog.isChunk(own.tableOid()) ? byOid(own.tableOid()) : null;
  }

  /** The chunk that has an index of a name, or would have it. */
  @Nullable ChunkRelation ofIndex(String name) {
    return byNumber(ChunkIndexes.chunkNumber(name));
  }

  /** See {@link Catalog#chunksOf}. */
  List<ChunkRelation> inAnySchema(String name) {
    var found = new ArrayList<@Nullable ChunkRelation>();
    found.add(numbered(name));
    found.add(ofIndex(name));
    for (SchemaEntry schema :
        catalog.all(ChunkEntry.class).isEmpty() ? List.<SchemaEntry>of() : catalog.schemas()) {
      ChunkEntry renamed = catalog.find(ChunkEntry.class, schema.oid(), name);
      IndexEntry index = catalog.find(IndexEntry.class, schema.oid(), name);
      found.add(renamed == null ? null : byOid(renamed.oid()));
      found.add(index == null ? null : byOid(index.oid()));
    }
    return found.stream().filter(Objects::nonNull).distinct().toList();
  }

  /** Null without a chunk, or when its table is not in the catalog. */
  @Nullable ChunkRelation of(@Nullable ChunkInfo info) {
    TableEntry table = info == null ? null : hypertables.get(info.storageId());
    TableEntry.Hypertable hypertable = table == null ? null : table.hypertable();
    if (info == null || table == null || hypertable == null) {
      return null;
    }
    int oid = catalog.chunkOid(info.chunkId());
    ChunkEntry own = catalog.find(ChunkEntry.class, oid);
    String name = own == null ? null : own.ownName();
    SchemaEntry schema =
        own == null || name == null
            ? catalog.schema(hypertable.chunkSchema())
            : catalog.schema(own.schemaOid());
    return schema == null
        ? null
        : new ChunkRelation(
            oid,
            table,
            info,
            pending.slices(chunks, info.chunkId()),
            schema.oid(),
            schema.name(),
            name == null ? ChunkNames.name(hypertable, info) : name);
  }
}

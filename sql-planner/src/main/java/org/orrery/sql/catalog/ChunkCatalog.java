package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A catalog that lists chunks as the tables they look like, and nothing else, so that what
 * describes tables describes chunks. Looking other things up works as in the catalog behind it.
 */
public final class ChunkCatalog implements Catalog {

  private final Catalog catalog;
  private final @Nullable TableAccess tables;
  private final Map<Integer, Relation> chunks = new LinkedHashMap<>();
  private final Map<Integer, ChunkRelation> listedByOid = new HashMap<>();
  private final Map<Integer, StorageSettingsEntry> settings = new ConcurrentHashMap<>();
  private final List<IndexEntry> indexes = new ArrayList<>();
  private final List<ForeignKeyEntry> foreignKeys = new ArrayList<>();
  private final List<TriggerEntry> triggers = new ArrayList<>();

  /** Some chunks of a catalog. */
  public ChunkCatalog(Catalog catalog, List<ChunkRelation> listed) {
    this(catalog, listed, null);
  }

  /** Some chunks of a catalog, with their sizes if there is storage to ask. */
  public ChunkCatalog(Catalog catalog, List<ChunkRelation> listed, @Nullable TableAccess tables) {
    this.catalog = catalog;
    this.tables = tables;
    for (ChunkRelation chunk : listed) {
      listedByOid.put(chunk.oid(), chunk);
      indexes.addAll(catalog.indexes(chunk.oid()));
      // A dump needs the chunk's own checks. The inherited ones get the OIDs that are left.
      TableEntry whole = chunk.described();
      int inherited = chunk.table().checks().size();
      int left = addParts(chunk, ChunkNames.CHECKS_MAX - (whole.checks().size() - inherited));
      chunks.put(chunk.oid(), inherited <= left ? whole : chunk.described(Math.max(0, left)));
    }
  }

  /**
   * A chunk has its hypertable's foreign keys and row triggers, under their names.
   *
   * @param room how many OIDs there are for them
   * @return how many are left
   */
  private int addParts(ChunkRelation chunk, int room) {
    long chunkId = chunk.info().chunkId();
    int place = 0;
    for (ForeignKeyEntry key : catalog.foreignKeys(chunk.table().oid())) {
      // The part for one referenced partition would be dumped as a key that all rows must meet.
      if (place < room && catalog.inheritance(key.oid()) == null) {
        foreignKeys.add(key.on(ChunkNames.partOid(chunkId, place++), chunk.oid(), same -> same));
      }
    }
    for (TriggerEntry trigger : catalog.triggers(chunk.table().oid())) {
      if (place < room && trigger.isForEachRow()) {
        triggers.add(
            trigger.on(ChunkNames.partOid(chunkId, place++), chunk.oid(), trigger.columns()));
      }
    }
    return room - place;
  }

  @Override
  public Collection<ForeignKeyEntry> foreignKeys() {
    return List.copyOf(foreignKeys);
  }

  @Override
  public @Nullable ForeignKeyEntry foreignKey(int oid) {
    return foreignKeys.stream()
        .filter(each -> each.oid() == oid)
        .findFirst()
        .orElse(catalog.foreignKey(oid));
  }

  @Override
  public Collection<TriggerEntry> triggers() {
    return List.copyOf(triggers);
  }

  @Override
  public List<TriggerEntry> triggers(int tableOid) {
    return Stream.concat(
            triggers.stream().filter(each -> each.tableOid() == tableOid),
            catalog.triggers(tableOid).stream())
        .toList();
  }

  @Override
  public Collection<Relation> relations() {
    return chunks.values();
  }

  @Override
  public @Nullable Relation relation(int oid) {
    Relation chunk = chunks.get(oid);
    return chunk == null ? catalog.relation(oid) : chunk;
  }

  @Override
  public Collection<IndexEntry> indexes() {
    return List.copyOf(indexes);
  }

  @Override
  public <T extends CatalogEntry> @Nullable T find(Class<T> sort, int oid) {
    return catalog.find(sort, oid);
  }

  @Override
  public <T extends CatalogEntry> @Nullable T find(
      Class<T> sort, int namespace, String storedName) {
    return catalog.find(sort, namespace, storedName);
  }

  @Override
  public <T extends CatalogEntry> List<T> all(Class<T> sort, int namespace) {
    return catalog.all(sort, namespace);
  }

  @Override
  public FunctionRegistry functions() {
    return catalog.functions();
  }

  @Override
  public @Nullable SchemaEntry schema(int oid) {
    return catalog.schema(oid);
  }

  @Override
  public Collection<SchemaEntry> schemas() {
    return List.of();
  }

  @Override
  public @Nullable Relation relation(int schemaOid, String name) {
    return catalog.relation(schemaOid, name);
  }

  @Override
  public @Nullable IndexEntry index(int schemaOid, String name) {
    return catalog.index(schemaOid, name);
  }

  @Override
  public @Nullable IndexEntry index(int oid) {
    return catalog.index(oid);
  }

  @Override
  public List<IndexEntry> indexes(int tableOid) {
    return catalog.indexes(tableOid);
  }

  @Override
  public List<IndexEntry> invalidIndexes(int tableOid) {
    return catalog.invalidIndexes(tableOid);
  }

  @Override
  public List<ForeignKeyEntry> foreignKeys(int tableOid) {
    return chunks.containsKey(tableOid)
        ? foreignKeys.stream().filter(each -> each.tableOid() == tableOid).toList()
        : catalog.foreignKeys(tableOid);
  }

  @Override
  public List<ForeignKeyEntry> referencing(int tableOid) {
    return catalog.referencing(tableOid);
  }

  @Override
  public @Nullable SqlType type(String schema, String name) {
    return catalog.type(schema, name);
  }

  @Override
  public @Nullable SqlType type(int oid) {
    return catalog.type(oid);
  }

  @Override
  public @Nullable TypeEntry definedType(int oid) {
    return catalog.definedType(oid);
  }

  @Override
  public @Nullable ExtensionEntry extension(String name) {
    return catalog.extension(name);
  }

  @Override
  public Collection<ExtensionEntry> extensions() {
    return List.of();
  }

  @Override
  public DatabaseEntry database() {
    return catalog.database();
  }

  @Override
  public Collection<DatabaseEntry> databases() {
    return catalog.databases();
  }

  @Override
  public Authorizations authorizations() {
    return catalog.authorizations();
  }

  @Override
  public Collection<RoleEntry> roles() {
    return catalog.roles();
  }

  @Override
  public Collection<CommentEntry> comments() {
    return List.of();
  }

  @Override
  public @Nullable CommentEntry comment(int classOid, int oid) {
    return catalog.comment(classOid, oid);
  }

  @Override
  public Collection<CompressedChunkEntry> compressedChunks() {
    return catalog.compressedChunks();
  }

  @Override
  public @Nullable StorageSettingsEntry storageSettings(int tableOid) {
    ChunkRelation chunk = chunkOf(tableOid);
    return chunk == null
        ? catalog.storageSettings(tableOid)
        : settings.computeIfAbsent(
            chunk.oid(), _ -> ChunkObjects.settings(catalog, chunk).withAnalysis(analysis(chunk)));
  }

  /**
   * What VACUUM or ANALYZE has left about a chunk. A run on the hypertable keeps nothing per chunk:
   * the chunks that existed at the last run count that run, and show their present size.
   */
  private TableAnalysis analysis(ChunkRelation chunk) {
    StorageSettingsEntry own = catalog.storageSettings(chunk.oid());
    StorageSettingsEntry ofTable = catalog.storageSettings(chunk.table().oid());
    TableAnalysis alone = own == null ? TableAnalysis.NONE : own.analysis();
    TableAnalysis whole = ofTable == null ? TableAnalysis.NONE : ofTable.analysis();
    long created = chunk.info().createdMicros();
    long vacuumed = whole.vacuumedMicros() < created ? 0 : whole.vacuumedMicros();
    long analyzed = whole.analyzedMicros() < created ? 0 : whole.analyzedMicros();
    long rows = alone.rows();
    int pages = alone.pages();
    if (tables != null
        && Math.max(vacuumed, analyzed)
            > Math.max(alone.vacuumedMicros(), alone.analyzedMicros())) {
      TableAccess.ChunkSize size = tables.size(chunk.info().chunkId());
      rows = size.rowCount();
      pages = TableAnalysis.pagesOf(size.hotBytes() + size.segmentBytes());
    }
    return new TableAnalysis(
        rows,
        pages,
        alone.vacuums() + (vacuumed == 0 ? 0 : 1),
        Math.max(alone.vacuumedMicros(), vacuumed),
        alone.analyses() + (analyzed == 0 ? 0 : 1),
        Math.max(alone.analyzedMicros(), analyzed),
        alone.columns(),
        alone.treeColumns(),
        List.of());
  }

  @Override
  public @Nullable ContinuousAggregateEntry aggregateKeptIn(int tableOid) {
    return catalog.aggregateKeptIn(tableOid);
  }

  @Override
  public List<ContinuousAggregateEntry> aggregatesOver(int tableOid) {
    return catalog.aggregatesOver(tableOid);
  }

  @Override
  public @Nullable ChunkRelation chunk(ChunkInfo info) {
    return catalog.chunk(info);
  }

  @Override
  public @Nullable ChunkRelation chunkOf(int oid) {
    ChunkRelation listed = listedByOid.get(oid);
    return listed == null ? catalog.chunkOf(oid) : listed;
  }

  @Override
  public @Nullable ChunkRelation chunkOfConstraint(int oid) {
    return catalog.chunkOfConstraint(oid);
  }

  @Override
  public List<ChunkRelation> chunksOf(String name) {
    return catalog.chunksOf(name);
  }

  @Override
  public TableSchema storageSchema(TableEntry table) {
    return catalog.storageSchema(table);
  }
}

package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A catalog value over persistent maps: the next value shares all of them that a change does not
 * touch, so a change costs time and memory in proportion to itself. Only a change of types looks at
 * all objects, and one of extensions makes all maps anew.
 */
public final class CatalogValue extends CatalogMaps implements Catalog {

  /**
   * An entry as stored.
   *
   * @param version the catalog version that last committed it; 0 when none did
   */
  record Stored(CatalogEntry entry, long version) {

    Stored linkedTo(CatalogTypes types) {
      CatalogEntry linked = types.relinked(entry);
      return linked == null ? this : new Stored(linked, version);
    }
  }

  private final SharedCatalog.Fixed fixed;
  private final int number;
  private final PersistentMap<CatalogObject.Key, Stored> stored;
  private final CatalogTypes types;
  private final boolean hasTimescaledb;
  private final FunctionRegistry functions;

  private final PendingChunks pendingChunks;

  /** The schemas that were asked for, by the OIDs of their tables. */
  private final Map<Integer, TableSchema> storageSchemas = new ConcurrentHashMap<>();

  /** The graph that was asked for last, of this value or of one that it shares entries with. */
  private final AtomicReference<Dependencies> lastGraph;

  /**
   * A value made of all its objects.
   *
   * @param number its database's number
   * @param stored the database's objects and the objects that all databases share, linked to {@code
   *     types}
   */
  CatalogValue(
      SharedCatalog.Fixed fixed,
      int number,
      Map<CatalogObject.Key, Stored> stored,
      CatalogTypes types) {
    this(fixed, number, stored, types, PendingChunks.NONE);
  }

  private CatalogValue(
      SharedCatalog.Fixed fixed,
      int number,
      Map<CatalogObject.Key, Stored> stored,
      CatalogTypes types,
      PendingChunks pendingChunks) {
    super(number);
    this.pendingChunks = pendingChunks;
    this.fixed = fixed;
    this.number = number;
    this.types = types;
    this.lastGraph = new AtomicReference<>(Dependencies.NONE);
    this.stored = PersistentMap.of(KEYS, stored);
    fixed.systemRelations().stream()
        .filter(each -> !ExtensionViews.isOne(each))
        .forEach(this::addRelation);
    add(ExtensionEntry.PLPGSQL);
    StandardRoutines.all().forEach(each -> add(RoutinesOfRows.linked(each, this)));
    stored.values().stream().map(Stored::entry).sorted(BY_OID).forEach(this::add);
    for (ExtensionEntry extension : extensions.values()) {
      ExtensionViews.of(extension, fixed.systemRelations()).forEach(this::addRelation);
    }
    this.hasTimescaledb = extensions.containsKey(ExtensionEntry.TIMESCALEDB);
    replace(routinesOfRows.linkAll(this, relations::containsKey));
    this.functions = registry(fixed.functions());
  }

  /**
   * A value after another, at the cost of what differs.
   *
   * @param removed entries of the other value that are gone or replaced; no extensions
   * @param added entries that are new or replace others; no extensions
   */
  @SuppressWarnings("ReferenceEquality") // Versions share the objects that they leave alone.
  private CatalogValue(
      CatalogValue before,
      PersistentMap<CatalogObject.Key, Stored> stored,
      CatalogTypes types,
      List<CatalogEntry> removed,
      List<CatalogEntry> added,
      PendingChunks pendingChunks) {
    super(before);
    this.pendingChunks = pendingChunks;
    this.fixed = before.fixed;
    this.number = before.number;
    this.stored = stored;
    this.types = types;
    this.lastGraph = before.lastGraph;
    this.hasTimescaledb = before.hasTimescaledb;
    removed.forEach(this::remove);
    added.stream().sorted(BY_OID).forEach(this::add);
    List<CatalogEntry> changed = Stream.concat(removed.stream(), added.stream()).toList();
    replace(
        types != before.types || routinesOfRows.mayName(changed)
            ? routinesOfRows.linkAll(this, relations::containsKey)
            : routinesOfRows.link(added, this, relations::containsKey));
    boolean isSame =
        types == before.types
            && entries.byOid(RoutineEntry.class) == before.entries.byOid(RoutineEntry.class)
            && Each.none(changed, each -> concernsFunctions(each, before))
            && all(CastEntry.class).stream().noneMatch(c -> isOfRows(c.source(), c.target()))
            && all(OperatorEntry.class).stream().noneMatch(o -> isOfRows(o.left(), o.right()));
    this.functions = isSame ? before.functions : registry(before.functions);
  }

  private void replace(List<RoutineEntry> linked) {
    linked.forEach(routine -> entries = entries.with(routine));
  }

  private boolean concernsFunctions(CatalogEntry entry, CatalogValue before) {
    if (entry instanceof SchemaEntry) {
      // A user's schema that comes or goes counts by its routines; the standard ones precede
      // theirs.
      int oid = entry.oid();
      return Oids.isBuiltIn(oid) || (schema(oid) != null && before.schema(oid) != null);
    }
    return entry instanceof CastEntry || entry instanceof OperatorEntry;
  }

  private static boolean isOfRows(int oneType, int otherType) {
    return RowTypes.isOid(oneType) || RowTypes.isOid(otherType);
  }

  /** The registry of built-in functions and routines, which may share parts of another. */
  private FunctionRegistry registry(FunctionRegistry before) {
    List<CatalogEntry> uses = usesOfRoutines();
    return routines().isEmpty() && uses.isEmpty()
        ? fixed.functions()
        : fixed.linker().link(before, entries, uses, this::type);
  }

  /** The casts and operators that users made, and extensions with altered functions, by OID. */
  private List<CatalogEntry> usesOfRoutines() {
    var uses = new ArrayList<CatalogEntry>(all(CastEntry.class));
    uses.addAll(all(OperatorEntry.class));
    extensions.values().stream().filter(each -> !each.altered().isEmpty()).forEach(uses::add);
    uses.sort(BY_OID);
    return uses;
  }

  /** All built-in relations, also of extensions that are not created. */
  public List<SystemRelation> systemRelations() {
    return fixed.systemRelations();
  }

  /** This value with entries written and removed by a transaction that has not committed. */
  CatalogValue edited(
      List<CatalogEntry> upserts, List<CatalogObject.Key> removals, PendingChunks chunks) {
    Map<CatalogObject.Key, Stored> written = new LinkedHashMap<>();
    for (CatalogEntry entry : upserts) {
      CatalogObject.Key key = CatalogKeys.of(entry);
      written.put(key, new Stored(entry, versionOf(key)));
    }
    CatalogValue next =
        next(written, removals, typesAfter(written, removals), pendingChunks.and(chunks));
    if (next.types != types) {
      next.types.requireNoCycle();
    }
    return next;
  }

  /**
   * What a transaction has made of a catalog, on a newer one, at the cost of others' changes.
   *
   * @param base what this value was made of
   * @return null when the changes concern each other, so that all must be made anew
   */
  @SuppressWarnings("ReferenceEquality") // Versions share the objects that they leave alone.
  public @Nullable CatalogValue movedTo(CatalogValue base, CatalogValue current) {
    Map<CatalogObject.Key, Stored> written = new LinkedHashMap<>();
    var removals = new ArrayList<CatalogObject.Key>();
    for (CatalogObject.Key key : base.stored.differing(current.stored)) {
      Stored before = base.stored.get(key);
      Stored after = current.stored.get(key);
      CatalogEntry entry = (after == null ? Objects.requireNonNull(before) : after).entry();
      Relation named = entry instanceof Relation r ? relation(r.schemaOid(), r.name()) : null;
      if (stored.get(key) != before
          || (named != null && named.oid() != entry.oid())
          || entry instanceof TypeEntry
          || entry instanceof ExtensionEntry) {
        return null;
      }
      if (after == null) {
        removals.add(key);
      } else {
        written.put(key, after);
      }
    }
    return next(written, removals, types, pendingChunks);
  }

  /** The value after a committed change. */
  CatalogValue committed(List<CatalogObject> upserts, List<CatalogObject.Key> removals) {
    Map<CatalogObject.Key, Stored> written = new LinkedHashMap<>();
    // Types first: the others name them.
    for (CatalogObject object : upserts) {
      if (object.key().kind() == CatalogKeys.TYPE) {
        written.put(object.key(), new Stored(EntryCodec.decode(object, types), object.version()));
      }
    }
    CatalogTypes nextTypes = typesAfter(written, removals);
    for (CatalogObject object : upserts) {
      if (object.key().kind() != CatalogKeys.TYPE) {
        written.put(
            object.key(), new Stored(EntryCodec.decode(object, nextTypes), object.version()));
      }
    }
    return next(written, removals, nextTypes, PendingChunks.NONE);
  }

  /** The types after a change; the present types when it changes none. */
  private CatalogTypes typesAfter(
      Map<CatalogObject.Key, Stored> written, List<CatalogObject.Key> removals) {
    return types.after(written.values().stream().map(Stored::entry).toList(), removals);
  }

  private CatalogValue next(
      Map<CatalogObject.Key, Stored> written,
      List<CatalogObject.Key> removals,
      CatalogTypes defined,
      PendingChunks chunks) {
    CatalogTypes nextTypes =
        defined.withRows(
            written.values().stream().map(Stored::entry).toList(),
            oid -> {
              var key = new CatalogObject.Key(CatalogKeys.RELATION, oid);
              Stored now = written.get(key);
              return now != null
                  ? (Relation) now.entry()
                  : removals.contains(key) ? null : relations.get(oid);
            });
    Map<CatalogObject.Key, Stored> changed = new LinkedHashMap<>();
    if (nextTypes != types && !nextTypes.replacesNone(types)) {
      stored.forEach(
          (key, each) -> {
            Stored linked = each.linkedTo(nextTypes);
            if (!linked.equals(each)) {
              changed.put(key, linked);
            }
          });
    }
    removals.forEach(changed::remove);
    written.forEach((key, each) -> changed.put(key, each.linkedTo(nextTypes)));
    PersistentMap<CatalogObject.Key, Stored> next = stored;
    var removed = new ArrayList<CatalogEntry>();
    for (CatalogObject.Key key : removals) {
      addIfThere(removed, changed.containsKey(key) ? null : next.get(key));
      next = next.minus(key);
    }
    var added = new ArrayList<CatalogEntry>();
    for (Map.Entry<CatalogObject.Key, Stored> each : changed.entrySet()) {
      addIfThere(removed, stored.get(each.getKey()));
      added.add(each.getValue().entry());
      next = next.plus(each.getKey(), each.getValue());
    }
    // An extension brings relations of its own.
    return Stream.concat(removed.stream(), added.stream())
            .anyMatch(ExtensionEntry.class::isInstance)
        ? new CatalogValue(fixed, number, next, nextTypes, chunks)
        : new CatalogValue(this, next, nextTypes, removed, added, chunks);
  }

  private static void addIfThere(List<CatalogEntry> entries, @Nullable Stored object) {
    if (object != null) {
      entries.add(object.entry());
    }
  }

  /** What a new database of a number sees before it has anything of its own. */
  CatalogValue blank(int newNumber) {
    Map<CatalogObject.Key, Stored> shared = new HashMap<>(stored);
    shared.keySet().removeIf(key -> !DatabaseKeys.isShared(key.kind()));
    return new CatalogValue(fixed, newNumber, shared, CatalogTypes.BUILT_IN);
  }

  /** The objects that are this database's alone, by OID. */
  List<CatalogEntry> ownEntries() {
    return storedEntries(false);
  }

  /** The objects that all databases share, by OID. */
  List<CatalogEntry> sharedEntries() {
    return storedEntries(true);
  }

  private List<CatalogEntry> storedEntries(boolean isShared) {
    return stored.entrySet().stream()
        .filter(each -> DatabaseKeys.isShared(each.getKey().kind()) == isShared)
        .map(each -> each.getValue().entry())
        .sorted(BY_OID)
        .toList();
  }

  /** The version that last committed an object; 0 when none did. */
  long versionOf(CatalogObject.Key key) {
    Stored object = stored.get(key);
    return object == null ? 0 : object.version();
  }

  /** An object by key, or null. */
  public @Nullable CatalogEntry entry(CatalogObject.Key key) {
    Stored object = stored.get(key);
    return object == null ? null : object.entry();
  }

  @Override
  public EntryIndex entries() {
    return entries;
  }

  @Override
  public Dependencies dependencies() {
    return lastGraph.updateAndGet(last -> last.movedTo(this, stored));
  }

  /** A graph in which the edges of one entry may be outdated, and cost nothing then. */
  Dependencies dependenciesBeside(CatalogEntry entry) {
    return lastGraph.updateAndGet(last -> last.movedTo(this, stored, CatalogKeys.of(entry)));
  }

  /** The columns of tables that keep rows of a relation, also within arrays and other types. */
  public List<Dependencies.StoredColumn> columnsOfRowType(Relation relation) {
    int type = RowTypes.oid(relation);
    return types.mayHold(type) ? dependencies().columnsOfType(type) : List.of();
  }

  @Override
  public @Nullable CatalogEntry constraintHolder(int oid) {
    CatalogEntry holder = constraints.holder(oid);
    return holder == null ? SystemIndexes.ofConstraint(oid) : holder;
  }

  /** Whether a table of a schema has a check, a key or a foreign key of this name. */
  public boolean hasConstraint(int schemaOid, String name) {
    return constraints.tables(name).stream()
        .map(relations::get)
        .anyMatch(table -> table != null && table.schemaOid() == schemaOid);
  }

  @Override
  public List<TableEntry> hypertables() {
    return hypertables.values().stream().sorted(BY_OID).toList();
  }

  @Override
  public FunctionRegistry functions() {
    return functions;
  }

  @Override
  public Collection<SchemaEntry> schemas() {
    return hasTimescaledb
        ? all(SchemaEntry.class)
        : all(SchemaEntry.class).stream()
            .filter(each -> !SystemSchemas.isTimescaledb(each.oid()))
            .toList();
  }

  @Override
  public @Nullable Relation relation(int schemaOid, String name) {
    Relation relation = relationsByName.get(new Name(schemaOid, name));
    return relation != null ? relation : chunks().named(schemaOid, name);
  }

  /** Whether a schema has a relation other than a chunk whose name begins with a prefix. */
  boolean hasRelationLike(int schemaOid, String prefix) {
    Name next = relationsByName.ceilingKey(new Name(schemaOid, prefix));
    return next != null && next.schemaOid() == schemaOid && next.name().startsWith(prefix);
  }

  /** The chunk that has a number among those of all hypertables, or null. */
  public @Nullable ChunkRelation chunkNumbered(long number) {
    return chunks().byNumber(number);
  }

  private ChunkRelations chunks() {
    return new ChunkRelations(this, hypertables, fixed.chunks(), pendingChunks);
  }

  @Override
  public @Nullable Relation relation(int oid) {
    Relation listed = relations.get(oid);
    return listed == null && isChunk(oid) ? chunkOf(oid) : listed;
  }

  @Override
  public @Nullable ChunkRelation chunkOf(int oid) {
    return chunks().byOid(oid);
  }

  @Override
  public @Nullable ChunkRelation chunkOfConstraint(int oid) {
    return chunks().ofConstraint(oid);
  }

  @Override
  public List<ChunkRelation> chunksOf(String name) {
    return chunks().inAnySchema(name);
  }

  @Override
  public @Nullable ChunkRelation chunk(ChunkInfo info) {
    return chunks().of(info);
  }

  @Override
  public Collection<Relation> relations() {
    return hasTimescaledb
        ? Collections.unmodifiableCollection(relations.values())
        : relations.values().stream()
            .filter(each -> !SystemSchemas.isTimescaledb(each.schemaOid()))
            .toList();
  }

  @Override
  public @Nullable IndexEntry index(int schemaOid, String name) {
    IndexEntry system = SystemIndexes.find(schemaOid, name);
    IndexEntry index = system != null ? system : find(IndexEntry.class, schemaOid, name);
    ChunkRelation chunk = index == null ? chunks().ofIndex(name) : null;
    if (chunk != null && chunk.schemaOid() == schemaOid) {
      for (IndexEntry each : indexes(chunk.oid())) {
        index = each.name().equals(name) ? each : index;
      }
    }
    return index;
  }

  @Override
  public @Nullable IndexEntry index(int oid) {
    return ChunkIndexes.isOid(oid)
        ? ChunkIndexes.find(indexes(chunkOid(ChunkIndexes.chunkId(oid))), oid)
        : SystemIndexes.find(oid) != null ? SystemIndexes.find(oid) : find(IndexEntry.class, oid);
  }

  @Override
  public Collection<IndexEntry> listedIndexes() {
    return Stream.concat(SystemIndexes.ALL.stream(), indexes().stream()).toList();
  }

  @Override
  public List<IndexEntry> indexes(int tableOid) {
    List<IndexEntry> own = indexesByTable.getOrDefault(tableOid, List.of());
    ChunkRelation chunk = isChunk(tableOid) ? chunkOf(tableOid) : null;
    return chunk == null
        ? Collections.unmodifiableList(own)
        : Stream.concat(ChunkIndexes.of(this, chunk).stream(), own.stream()).toList();
  }

  @Override
  public List<SequenceEntry> ownedSequences(int tableOid) {
    return Collections.unmodifiableList(sequencesByTable.getOrDefault(tableOid, List.of()));
  }

  @Override
  public List<ForeignKeyEntry> foreignKeys(int tableOid) {
    return Collections.unmodifiableList(foreignKeysByTable.getOrDefault(tableOid, List.of()));
  }

  @Override
  public List<ForeignKeyEntry> referencing(int tableOid) {
    return Collections.unmodifiableList(foreignKeysByReferenced.getOrDefault(tableOid, List.of()));
  }

  /** Whether an extension has a type and was created, or would be, in a schema. */
  private boolean isOfExtensionIn(SqlType type, @Nullable SchemaEntry schema) {
    AvailableExtension of = AvailableExtension.ofType(type.oid());
    ExtensionEntry created = of == null ? null : extension(of.sqlName());
    return of != null
        && schema != null
        && schema.oid()
            == of.typeSchema(created == null ? SystemSchemas.PUBLIC : created.schemaOid());
  }

  @Override
  public @Nullable SqlType type(String schema, String name) {
    SqlType builtIn = BuiltinTypes.byName(name);
    if (builtIn != null && schema.equals("pg_catalog")) {
      return builtIn;
    }
    SchemaEntry found = schema(schema);
    SqlType own = usersType(found, name);
    return own == null && builtIn != null && isOfExtensionIn(builtIn, found) ? builtIn : own;
  }

  private @Nullable SqlType usersType(@Nullable SchemaEntry found, String name) {
    SqlType defined = found == null ? null : types.find(found.oid(), name);
    if (found == null || defined != null) {
      return defined;
    }
    Relation relation = relationsByName.get(new Name(found.oid(), name));
    if (relation != null) {
      return RowTypes.oid(relation) == 0 ? null : type(RowTypes.oid(relation));
    }
    Relation ofArray =
        name.startsWith("_") ? relationsByName.get(new Name(found.oid(), name.substring(1))) : null;
    ofArray = ofArray != null ? ofArray : RowTypes.ofCutArrayName(this, found.oid(), name);
    return ofArray == null ? null : type(RowTypes.arrayOid(RowTypes.oid(ofArray)));
  }

  @Override
  public @Nullable SqlType type(int oid) {
    SqlType known = types.find(oid);
    if (known != null || !RowTypes.isOid(oid)) {
      return known;
    }
    int relation = RowTypes.relationOid(oid);
    return rowTypes.getOrDefault(relation, fixed.rowTypes()).find(oid, relation(relation));
  }

  @Override
  public @Nullable TypeEntry definedType(int oid) {
    return types.defined(oid);
  }

  @Override
  public Collection<TypeEntry> definedTypes() {
    return types.entries();
  }

  @Override
  public @Nullable ExtensionEntry extension(String name) {
    return extensions.get(name);
  }

  @Override
  public Collection<ExtensionEntry> extensions() {
    return Collections.unmodifiableCollection(extensions.values());
  }

  @Override
  public @Nullable RoleEntry role(int oid) {
    return find(RoleEntry.class, oid);
  }

  @Override
  public DatabaseEntry database() {
    return database;
  }

  @Override
  public Collection<DatabaseEntry> databases() {
    return all(DatabaseEntry.class);
  }

  @Override
  public Authorizations authorizations() {
    return authorizations;
  }

  @Override
  public Collection<CommentEntry> comments() {
    return comments.all();
  }

  @Override
  public @Nullable CommentEntry comment(int classOid, int oid) {
    return comments.find(classOid, oid);
  }

  @Override
  public List<InheritanceEntry> children(int oid) {
    return Collections.unmodifiableList(children.getOrDefault(oid, List.of()));
  }

  @Override
  public @Nullable ContinuousAggregateEntry aggregateKeptIn(int tableOid) {
    return aggregatesByTable.get(tableOid);
  }

  @Override
  public List<ContinuousAggregateEntry> aggregatesOver(int tableOid) {
    return Collections.unmodifiableList(aggregatesBySource.getOrDefault(tableOid, List.of()));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A command may ask about an entry that it has changed.
  public TableSchema storageSchema(TableEntry table) {
    if (relations.get(table.oid()) != table) {
      return newStorageSchema(table);
    }
    TableSchema known = storageSchemas.get(table.oid());
    if (known == null) {
      known = newStorageSchema(table);
      storageSchemas.put(table.oid(), known);
    }
    return known;
  }

  private TableSchema newStorageSchema(TableEntry table) {
    SchemaEntry schema = schema(table.schemaOid());
    if (schema == null) {
      throw Invariant.broken("table without schema: " + table.name());
    }
    long numbers =
        relation(ObjectNumbers.CHUNK) instanceof SequenceEntry chunks ? chunks.storageId() : 0;
    return StorageSchemas.of(table, schema.name(), indexes(table.oid()), numbers);
  }
}

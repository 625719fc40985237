package org.orrery.sql.catalog;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.TableSchema;

/** One version of the catalog. Immutable. */
public interface Catalog {

  /**
   * The version itself, for whoever keeps it or tells it from others. A plan that asks for it
   * serves no other version.
   */
  default Catalog whole() {
    return this;
  }

  /**
   * The test whether a version is known to give the answers that this one gives to a planning. For
   * use when the planning has ended, by any thread.
   */
  default Predicate<Catalog> likeness() {
    return whole()::equals;
  }

  /** The functions, operators and casts. */
  FunctionRegistry functions();

  /** The entries of all sorts; {@link #find} and {@link #all} ask it. */
  default EntryIndex entries() {
    return EntryIndex.EMPTY;
  }

  /** The entry of a sort with an OID, or null. */
  default <T extends CatalogEntry> @Nullable T find(Class<T> sort, int oid) {
    return entries().byOid(sort).get(oid);
  }

  /**
   * The entry of a sort with a name, or null.
   *
   * @param namespace as in {@link ObjectEntry#namespace}
   * @param storedName as in {@link ObjectEntry#storedName}
   */
  default <T extends CatalogEntry> @Nullable T find(
      Class<T> sort, int namespace, String storedName) {
    return entries().find(sort, namespace, storedName);
  }

  /** All entries of a sort, by OID. */
  default <T extends CatalogEntry> Collection<T> all(Class<T> sort) {
    return entries().all(sort);
  }

  /** The entries of a sort in a schema, relation or other namespace, by name. */
  default <T extends CatalogEntry> List<T> all(Class<T> sort, int namespace) {
    return entries().in(sort, namespace);
  }

  /** The graph of dependencies between objects. */
  default Dependencies dependencies() {
    return Dependencies.NONE;
  }

  /** A schema by name, or null. */
  default @Nullable SchemaEntry schema(String name) {
    return find(SchemaEntry.class, 0, name);
  }

  /** A schema by OID, or null. */
  default @Nullable SchemaEntry schema(int oid) {
    return find(SchemaEntry.class, oid);
  }

  /**
   * All schemas, by OID. TimescaleDB's schemas are listed once the extension was created, though
   * they can be named before.
   */
  Collection<SchemaEntry> schemas();

  /** A table, chunk, view or built-in relation by schema and name, or null. */
  @Nullable Relation relation(int schemaOid, String name);

  /** A table, chunk, view or built-in relation by OID, or null. */
  @Nullable Relation relation(int oid);

  /**
   * All tables, views and built-in relations, by OID; an extension's relations once it was created.
   * Chunks are left out, as they may be many.
   */
  Collection<Relation> relations();

  /** An index by schema and name, or null. */
  @Nullable IndexEntry index(int schemaOid, String name);

  /** An index by OID, or null. */
  @Nullable IndexEntry index(int oid);

  /** A table's indexes but the invalid ones, by OID. */
  List<IndexEntry> indexes(int tableOid);

  /** A table's invalid indexes, by OID. Only commands and system catalogs know of them. */
  default List<IndexEntry> invalidIndexes(int tableOid) {
    return List.of();
  }

  /** A table's indexes, and then its invalid ones. */
  default List<IndexEntry> allIndexes(int tableOid) {
    return Stream.concat(indexes(tableOid).stream(), invalidIndexes(tableOid).stream()).toList();
  }

  /** All indexes but the indexes of chunks, by OID. */
  default Collection<IndexEntry> indexes() {
    return all(IndexEntry.class).stream().filter(each -> !isChunk(each.tableOid())).toList();
  }

  /** All hypertables, by OID. */
  default List<TableEntry> hypertables() {
    return all(TableEntry.class).stream().filter(table -> table.hypertable() != null).toList();
  }

  /** The table that has a check, the index of a key, or a foreign key by its OID; else null. */
  default @Nullable CatalogEntry constraintHolder(int oid) {
    return Stream.<CatalogEntry>concat(
            relations().stream().filter(TableEntry.class::isInstance).map(TableEntry.class::cast),
            indexes().stream())
        .filter(entry -> ConstraintIndex.holds(entry, oid))
        .findFirst()
        .orElse(foreignKey(oid));
  }

  /** The sequences that columns of a table own. */
  default List<SequenceEntry> ownedSequences(int tableOid) {
    return List.of();
  }

  /** The sequence of an identity column, or null. */
  default @Nullable SequenceEntry identity(int tableOid, int column) {
    for (SequenceEntry sequence : ownedSequences(tableOid)) {
      if (sequence.column() == column && sequence.isIdentity()) {
        return sequence;
      }
    }
    return null;
  }

  /** The foreign keys of a table, by OID. */
  List<ForeignKeyEntry> foreignKeys(int tableOid);

  /** The foreign keys that reference a table, by OID. */
  List<ForeignKeyEntry> referencing(int tableOid);

  /** All foreign keys, by OID. */
  default Collection<ForeignKeyEntry> foreignKeys() {
    return all(ForeignKeyEntry.class);
  }

  /** A foreign key by OID, or null. */
  default @Nullable ForeignKeyEntry foreignKey(int oid) {
    return find(ForeignKeyEntry.class, oid);
  }

  /** A type by schema and name, or null; tables have row types that are not types here. */
  @Nullable SqlType type(String schema, String name);

  /** A type by OID, or null. */
  @Nullable SqlType type(int oid);

  /** The types that users defined, by OID. */
  default Collection<TypeEntry> definedTypes() {
    return List.of();
  }

  /** A type that a user defined, by its OID or its array type's; null for others. */
  default @Nullable TypeEntry definedType(int oid) {
    return null;
  }

  /**
   * The functions that a user may mean by a name, in any schema. Once users have a function of the
   * name, it no longer means the functions of extensions that were not created.
   */
  default List<FunctionDef> functionsNamed(String name) {
    List<FunctionDef> all = functions().functions(name);
    return all.stream().allMatch(each -> Oids.isBuiltIn(each.oid()))
        ? all
        : all.stream().filter(each -> AvailableExtension.isCreated(this, each)).toList();
  }

  /** An extension by name, or null. */
  @Nullable ExtensionEntry extension(String name);

  /** All created extensions. */
  Collection<ExtensionEntry> extensions();

  /** A role by name, or null. */
  default @Nullable RoleEntry role(String name) {
    return find(RoleEntry.class, 0, name);
  }

  /**
   * A role and all that it is a member of, directly or indirectly, the nearest first.
   *
   * @param isInheriting whether the way leads only through roles that inherit
   */
  default Set<Integer> rolesHeldBy(int role, boolean isInheriting) {
    var found = new LinkedHashSet<>(List.of(role));
    var open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      int member = open.remove();
      RoleEntry entry = role(member);
      if (isInheriting && (entry == null || !entry.is(RoleEntry.Attribute.INHERIT))) {
        continue;
      }
      for (MembershipEntry each : authorizations().membershipsOf(member)) {
        if (found.add(each.roleOid())) {
          open.add(each.roleOid());
        }
      }
      if (member == database().ownerOid() && found.add(PredefinedRoles.DATABASE_OWNER)) {
        open.add(PredefinedRoles.DATABASE_OWNER);
      }
    }
    return Collections.unmodifiableSet(found);
  }

  /** A role by OID, or null. */
  default @Nullable RoleEntry role(int oid) {
    for (RoleEntry role : roles()) {
      if (role.oid() == oid) {
        return role;
      }
    }
    return null;
  }

  /** Memberships of roles, their settings, and privileges. */
  default Authorizations authorizations() {
    return Authorizations.NONE;
  }

  /** The database whose catalog this is. */
  default DatabaseEntry database() {
    return DatabaseEntry.POSTGRES;
  }

  /** All databases of the server, by OID. */
  default Collection<DatabaseEntry> databases() {
    return List.of(database());
  }

  /** A database by name, or null. */
  default @Nullable DatabaseEntry database(String name) {
    for (DatabaseEntry each : databases()) {
      if (each.name().equals(name)) {
        return each;
      }
    }
    return null;
  }

  /** A database by OID, or null. */
  default @Nullable DatabaseEntry database(int oid) {
    for (DatabaseEntry each : databases()) {
      if (each.oid() == oid) {
        return each;
      }
    }
    return null;
  }

  /** All roles, by OID. */
  default Collection<RoleEntry> roles() {
    return all(RoleEntry.class);
  }

  /** All objects that have comments. */
  Collection<CommentEntry> comments();

  /** The comments on an object and its columns, or null; {@link SystemClasses} has the classes. */
  @Nullable CommentEntry comment(int classOid, int oid);

  /** The chunks that are in the columnstore. */
  default Collection<CompressedChunkEntry> compressedChunks() {
    return all(CompressedChunkEntry.class);
  }

  /** The columnstore's entry of a chunk by its OID; null when the chunk is not converted. */
  default @Nullable CompressedChunkEntry compressedChunk(int oid) {
    return find(CompressedChunkEntry.class, oid);
  }

  /** The entry that makes a table a materialized view; null for other tables. */
  default @Nullable MaterializedViewEntry materializedView(int tableOid) {
    return find(MaterializedViewEntry.class, tableOid);
  }

  /** How a table, index or foreign key takes part in inheritance; null when it does not. */
  default @Nullable InheritanceEntry inheritance(int oid) {
    return find(InheritanceEntry.class, oid);
  }

  /** How a table is partitioned; null when it is not. */
  default @Nullable PartitionKey partitionKey(int tableOid) {
    InheritanceEntry inheritance = inheritance(tableOid);
    PartitionKey key = inheritance == null ? null : inheritance.key();
    return key == null ? null : key.linked(this);
  }

  /** The row policies of a table; null when it never had any and row security was never set. */
  default @Nullable RowSecurityEntry rowSecurity(int tableOid) {
    return find(RowSecurityEntry.class, tableOid);
  }

  /** The policies of all tables, by OID of the tables. */
  default Collection<RowSecurityEntry> rowSecurities() {
    return all(RowSecurityEntry.class);
  }

  /** A table's storage parameters; null when it has none. */
  default @Nullable StorageSettingsEntry storageSettings(int tableOid) {
    return find(StorageSettingsEntry.class, tableOid);
  }

  /** The direct children of a table, index or foreign key, by OID. */
  default List<InheritanceEntry> children(int oid) {
    return List.of();
  }

  /** All continuous aggregates, by OID of their views. */
  default Collection<ContinuousAggregateEntry> continuousAggregates() {
    return all(ContinuousAggregateEntry.class);
  }

  /** The entry that makes a view a continuous aggregate; null for other views. */
  default @Nullable ContinuousAggregateEntry continuousAggregate(int viewOid) {
    return find(ContinuousAggregateEntry.class, viewOid);
  }

  /** The continuous aggregate whose rows a hypertable keeps, or null. */
  @Nullable ContinuousAggregateEntry aggregateKeptIn(int tableOid);

  /** The continuous aggregates whose queries read a hypertable, by OID of their views. */
  List<ContinuousAggregateEntry> aggregatesOver(int tableOid);

  /** All functions and procedures of users, by OID. */
  default Collection<RoutineEntry> routines() {
    return all(RoutineEntry.class);
  }

  /** The types that a function's signature lists: its inputs as declared, which may be domains. */
  default List<SqlType> signature(FunctionDef function) {
    RoutineEntry routine = routine(function.oid());
    return routine == null ? function.argumentTypes() : routine.inputTypes();
  }

  /** The routine of a schema with a name and these inputs, or null. */
  default @Nullable RoutineEntry routine(int schemaOid, String name, List<SqlType> inputs) {
    return find(RoutineEntry.class, schemaOid, CatalogKeys.routineName(name, inputs));
  }

  /** A function or procedure of a user by OID, or null. */
  default @Nullable RoutineEntry routine(int oid) {
    return find(RoutineEntry.class, oid);
  }

  /** All triggers, by OID. */
  default Collection<TriggerEntry> triggers() {
    return all(TriggerEntry.class);
  }

  /** The triggers of a table or view, in the order in which they fire. */
  default List<TriggerEntry> triggers(int tableOid) {
    return all(TriggerEntry.class, tableOid);
  }

  /** A chunk as a relation, or null when its table is not in this catalog. */
  @Nullable ChunkRelation chunk(ChunkInfo info);

  /** The OID that a chunk of storage has as a relation. */
  default int chunkOid(long chunkId) {
    return KeptOidEntry.oidOf(this, chunkId);
  }

  /** Whether an OID is that of a chunk, which may be gone. */
  default boolean isChunk(int oid) {
    return KeptOidEntry.chunkIdOf(this, oid) >= 0;
  }

  /** The chunk that has this OID, or that has an index with it; else null. */
  @Nullable ChunkRelation chunkOf(int oid);

  /** The chunk that has the constraint with an OID, or null. */
  @Nullable ChunkRelation chunkOfConstraint(int oid);

  /** The chunks that have this name, or that may have an index of this name. */
  List<ChunkRelation> chunksOf(String name);

  /** A table as storage knows it: columns, enforced keys, partitioning, sort order. */
  TableSchema storageSchema(TableEntry table);

  /** A chunk's table as storage knows it, under the chunk's name, for reading and for messages. */
  default TableSchema storageSchema(ChunkRelation chunk) {
    TableSchema table = storageSchema(chunk.table());
    return new TableSchema(
        chunk.oid(),
        table.storageId(),
        table.version(),
        chunk.hypertable().chunkSchema(),
        chunk.name(),
        table.columns(),
        table.uniqueKeys(),
        table.partitioning(),
        table.sortColumnIds(),
        table.indexes());
  }

  /**
   * The indexes that system relations list: also those of the system catalogs among the relations.
   */
  default Collection<IndexEntry> listedIndexes() {
    return indexes();
  }
}

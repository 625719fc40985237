package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogValue.Stored;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.CatalogStore;
import org.orrery.storage.api.ChunkLookup;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The newest committed catalogs of a node's databases, kept up to date by the store. Readers take
 * one value and use it throughout. Thread-safe.
 */
public final class SharedCatalog {

  private final Fixed fixed;
  private volatile Map<Integer, Database> databases = Map.of();

  /** What running transactions have made of their databases. */
  private final Map<Object, CatalogValue> uncommitted = new ConcurrentHashMap<>();

  private SharedCatalog(
      FunctionRegistry functions,
      RoutineLinker linker,
      SystemRelationProvider system,
      ChunkLookup chunks) {
    this.fixed =
        new Fixed(functions, linker, List.copyOf(system.relations()), chunks, new RowTypes());
  }

  /** A database: a value and what has changed since. The next value is made on demand. */
  private static final class Database {
    private final CatalogValue base;
    private final Map<CatalogObject.Key, CatalogObject> upserts;
    private final Set<CatalogObject.Key> removals;
    private volatile @Nullable CatalogValue value;
    private volatile @Nullable Map<Long, ChunkPlacement.Rule> rules;

    Database(
        CatalogValue base,
        Map<CatalogObject.Key, CatalogObject> upserts,
        Set<CatalogObject.Key> removals) {
      this.base = base;
      this.upserts = upserts;
      this.removals = removals;
    }

    CatalogValue value() {
      CatalogValue made = value;
      if (made == null) {
        synchronized (this) {
          made = value;
          if (made == null) {
            made = base.committed(List.copyOf(upserts.values()), List.copyOf(removals));
            value = made;
          }
        }
      }
      return made;
    }

    /** The rules of all hypertables, by their storages. */
    Map<Long, ChunkPlacement.Rule> rules() {
      Map<Long, ChunkPlacement.Rule> made = rules;
      if (made == null) {
        CatalogValue catalog = value();
        made =
            catalog.all(TableEntry.class).stream()
                .filter(table -> table.hypertable() != null)
                .collect(
                    Collectors.toUnmodifiableMap(
                        TableEntry::storageId,
                        table -> DistributionEntry.of(catalog, table).rule()));
        rules = made;
      }
      return made;
    }

    /** The database after one more change, of which only its own part counts. */
    Database after(
        int number, List<CatalogObject> newUpserts, List<CatalogObject.Key> newRemovals) {
      CatalogValue made = value;
      var nextUpserts = new LinkedHashMap<>(made == null ? upserts : Map.of());
      var nextRemovals = new LinkedHashSet<>(made == null ? removals : Set.of());
      for (CatalogObject.Key key : newRemovals) {
        if (DatabaseKeys.concerns(key, number)) {
          nextUpserts.remove(DatabaseKeys.plain(key));
          nextRemovals.add(DatabaseKeys.plain(key));
        }
      }
      for (CatalogObject object : newUpserts) {
        if (DatabaseKeys.concerns(object.key(), number)) {
          nextUpserts.put(DatabaseKeys.plain(object.key()), DatabaseKeys.plain(object));
        }
      }
      return new Database(made == null ? base : made, nextUpserts, nextRemovals);
    }
  }

  /**
   * Follows the store of {@code access}. At the first start it creates what every database begins
   * with, the superuser, and the templates of databases.
   */
  public static SharedCatalog open(
      TableAccess access,
      FunctionRegistry functions,
      RoutineLinker linker,
      SystemRelationProvider system) {
    var catalog = new SharedCatalog(functions, linker, system, access);
    CatalogStore store = access.catalog();
    store.subscribe((_, upserts, removals) -> catalog.apply(upserts, removals));
    if (catalog.current().role(SystemSchemas.POSTGRES) == null) {
      bootstrap(access, SystemSchemas.INITIAL, List.of());
    }
    // What follows is also made in a data directory that is older than it.
    if (catalog.current().role(PredefinedRoles.DATABASE_OWNER) == null) {
      bootstrap(access, PredefinedRoles.ALL, List.of());
    }
    if (!(catalog.current().relation(AggregateTables.WATERMARK) instanceof TableEntry)) {
      bootstrap(
          access,
          AggregateTables.ALL,
          AggregateTables.ALL.stream().map(TableEntry::storageId).toList());
    }
    if (!(catalog.current().relation(JobTables.JOB) instanceof TableEntry)) {
      bootstrap(access, JobTables.ALL, JobTables.STORAGES);
    }
    if (catalog.current().database(DatabaseEntry.POSTGRES.oid()) == null) {
      // Together: a start that was stopped must not leave a server without templates.
      var edits = new ArrayList<CatalogEdit>();
      edits.add(creation(List.of(DatabaseEntry.POSTGRES), List.of()));
      for (DatabaseEntry template : List.of(DatabaseEntry.TEMPLATE1, DatabaseEntry.TEMPLATE0)) {
        var copy = DatabaseCopy.of(catalog.initial(), template, () -> store.allocateOids(1));
        edits.add(copy.edit());
      }
      commit(access, edits);
    }
    catalog.addLargeObjects(access);
    catalog.addNumbers(access);
    catalog.addToolkitSchema(access);
    catalog.dropTemporary(access);
    return catalog;
  }

  /** Makes the tables of large objects in databases that are older than these. */
  private void addLargeObjects(TableAccess access) {
    for (Database database : databases.values()) {
      CatalogValue value = database.value();
      if (!(value.relation(LargeObjectTables.PAGE) instanceof TableEntry)) {
        var change = new CatalogChange(value);
        for (CatalogEntry entry : LargeObjectTables.ALL) {
          if (entry instanceof TableEntry table) {
            long storage = access.catalog().allocateOids(1);
            change.put(table.withStorage(storage)).createStorage(storage);
          } else {
            change.put(entry);
          }
        }
        commit(access, List.of(change.edit()));
      }
    }
  }

  /** Makes the sequences of numbers in databases that are older than these. */
  private void addNumbers(TableAccess access) {
    for (Database database : databases.values()) {
      CatalogValue value = database.value();
      if (!(value.relation(ObjectNumbers.CHUNK) instanceof SequenceEntry)) {
        var change = new CatalogChange(value);
        for (SequenceEntry sequence : ObjectNumbers.ALL) {
          long storage = access.catalog().allocateOids(1);
          long last = ObjectNumbers.last(value, sequence.oid(), access.lastChunkId());
          if (last > 0) {
            access.sequences().set(storage, new SequenceStore.State(last, true));
          }
          change.put(sequence.withStorage(storage)).createStorage(storage);
        }
        commit(access, List.of(change.edit()));
      }
    }
  }

  /** Makes the toolkit's schema in databases whose toolkit is older than it. */
  private void addToolkitSchema(TableAccess access) {
    for (Database database : databases.values()) {
      CatalogValue value = database.value();
      if (value.extension(AvailableExtension.TIMESCALEDB_TOOLKIT.sqlName()) != null
          && value.schema(SystemSchemas.TOOLKIT_SCHEMA) == null) {
        commit(access, List.of(new CatalogChange(value).put(SystemSchemas.TOOLKIT).edit()));
      }
    }
  }

  /** Drops what sessions left behind that did not end in order, unless stored rows need it. */
  private void dropTemporary(TableAccess access) {
    for (Database database : databases.values()) {
      CatalogValue value = database.value();
      List<SchemaEntry> left =
          value.schemas().stream()
              .filter(TemporaryObjects::isTemporary)
              .filter(each -> !TemporaryObjects.isNeededByRows(value, each))
              .toList();
      if (!left.isEmpty()) {
        commit(access, List.of(TemporaryObjects.dropping(value, left).edit()));
      }
    }
  }

  /** A database in which nobody has made anything. */
  private CatalogValue initial() {
    var stored = new HashMap<CatalogObject.Key, Stored>();
    var entries = new ArrayList<CatalogEntry>(SystemSchemas.INITIAL);
    entries.addAll(AggregateTables.ALL);
    entries.addAll(JobTables.ALL);
    entries.addAll(ObjectNumbers.ALL);
    entries.addAll(LargeObjectTables.ALL);
    entries.forEach(entry -> stored.put(CatalogKeys.of(entry), new Stored(entry, 0)));
    return new CatalogValue(fixed, 0, stored, CatalogTypes.BUILT_IN);
  }

  /** Called by the store, one change at a time. */
  private void apply(List<CatalogObject> upserts, List<CatalogObject.Key> removals) {
    var keys = new ArrayList<>(removals);
    upserts.forEach(object -> keys.add(object.key()));
    Set<Integer> numbers = new HashSet<>();
    for (CatalogObject.Key key : keys) {
      numbers.add(DatabaseKeys.database(key));
      if (DatabaseKeys.isShared(key.kind())) {
        numbers.addAll(databases.keySet());
      }
    }
    var next = new HashMap<>(databases);
    for (int number : numbers) {
      Database known = databases.get(number);
      Database before = known == null ? new Database(blank(number), Map.of(), Set.of()) : known;
      next.put(number, before.after(number, upserts, removals));
    }
    for (CatalogObject.Key key : removals) {
      DatabaseEntry gone =
          key.kind() == CatalogKeys.DATABASE ? current().database(key.oid()) : null;
      if (gone != null) {
        next.remove(gone.number());
      }
    }
    databases = Map.copyOf(next);
  }

  private CatalogValue blank(int number) {
    return databases.isEmpty()
        ? new CatalogValue(fixed, number, Map.of(), CatalogTypes.BUILT_IN)
        : current().blank(number);
  }

  private static void bootstrap(
      TableAccess access, List<? extends CatalogEntry> entries, List<Long> storages) {
    commit(access, List.of(creation(entries, storages)));
  }

  private static CatalogEdit creation(List<? extends CatalogEntry> entries, List<Long> storages) {
    return new CatalogEdit(
        entries.stream().map(EntryCodec::encode).toList(),
        List.of(),
        Map.of(),
        storages,
        List.of(),
        List.of());
  }

  private static void commit(TableAccess access, List<CatalogEdit> edits) {
    try (Transaction transaction = access.begin(Transaction.Isolation.READ_COMMITTED)) {
      edits.forEach(transaction::change);
      transaction.commit();
    }
  }

  /** Commits a role with another password verifier. */
  public void setPassword(TableAccess access, RoleEntry role, String verifier) {
    bootstrap(access, List.of(role.withPassword(verifier)), List.of());
  }

  /** The newest committed value of the first database, for what all databases share. */
  public CatalogValue current() {
    Database first = databases.get(0);
    return first == null ? blank(0) : first.value();
  }

  /**
   * The newest committed value of a database.
   *
   * @throws org.orrery.base.error.OrreryException {@code 3D000} when it has been dropped
   */
  public CatalogValue current(DatabaseEntry database) {
    Database found = databases.get(database.number());
    if (found == null) {
      throw DatabaseEntry.undefined(database.name());
    }
    return found.value();
  }

  /**
   * The committed rule of the hypertable that keeps its rows in a storage; null for no hypertable.
   */
  public ChunkPlacement.@Nullable Rule placementRule(long storageId) {
    for (Database database : databases.values()) {
      ChunkPlacement.Rule rule = database.rules().get(storageId);
      if (rule != null) {
        return rule;
      }
    }
    return null;
  }

  /** Another object whenever any database has changed. */
  public Object version() {
    return databases;
  }

  /** Takes what a running transaction has made of its database; null when it has ended. */
  public void setUncommitted(Object transaction, @Nullable CatalogValue value) {
    if (value == null) {
      uncommitted.remove(transaction);
    } else {
      uncommitted.put(transaction, value);
    }
  }

  /**
   * The database that has a schema's table in its storage, as committed or else as a running
   * transaction made it; null when there is none. Only its writer has a tentative schema.
   */
  public @Nullable CatalogValue holding(TableSchema schema) {
    return Stream.concat(
            databases.values().stream().map(Database::value), uncommitted.values().stream())
        .filter(
            value ->
                value.relation(schema.tableOid()) instanceof TableEntry table
                    && table.storageId() == schema.storageId()
                    && (!schema.isTentative() || table.version() == -schema.version()))
        .findFirst()
        .orElse(null);
  }

  /**
   * What all values of a node share.
   *
   * @param chunks finds chunks, which are no part of any value
   * @param rowTypes the row types of the built-in relations
   */
  record Fixed(
      FunctionRegistry functions,
      RoutineLinker linker,
      List<SystemRelation> systemRelations,
      ChunkLookup chunks,
      RowTypes rowTypes) {}

  /** The functions that no user has made. */
  public FunctionRegistry builtins() {
    return fixed.functions();
  }
}

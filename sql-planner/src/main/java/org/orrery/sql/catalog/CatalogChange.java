package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockMode;

/**
 * The changes that one DDL statement makes to the catalog. It collects writes, then gives the edit
 * for the transaction and the transaction's next value. Thread: the session's.
 */
public final class CatalogChange {

  private final CatalogValue base;
  private final Map<CatalogObject.Key, CatalogEntry> upserts = new HashMap<>();
  private final Set<CatalogObject.Key> removals = new LinkedHashSet<>();
  private final Map<CatalogObject.Key, Long> readVersions = new HashMap<>();
  private final List<Long> createdStorages = new ArrayList<>();
  private final List<Long> droppedStorages = new ArrayList<>();
  private final List<Long> droppedChunks = new ArrayList<>();
  private final List<PlacedChunk> placedChunks = new ArrayList<>();

  /** A change derived from {@code base}. */
  public CatalogChange(CatalogValue base) {
    this.base = base;
  }

  /** The catalog that the change was derived from. */
  public CatalogValue base() {
    return base;
  }

  /** Creates or replaces an entry. */
  public CatalogChange put(CatalogEntry entry) {
    CatalogObject.Key key = CatalogKeys.of(entry);
    dependOn(key);
    boolean isNew = base.entry(key) == null && !upserts.containsKey(key);
    removals.remove(key);
    upserts.put(key, entry);
    AclEntry privileges = isNew ? DefaultAcls.of(base.authorizations(), entry) : null;
    if (privileges != null) {
      put(privileges);
    }
    TypeEntry former = entry instanceof TypeEntry ? base.definedType(entry.oid()) : null;
    if (former != null && entry instanceof TypeEntry after) {
      Comments.ofLostChecks(base, Comments.checks(former), Comments.checks(after))
          .forEach(this::remove);
    }
    if (entry instanceof TableEntry after
        && base.relation(after.oid()) instanceof TableEntry before) {
      if (before.storageId() != after.storageId()) {
        removeOfChunks(before);
      }
      Comments.ofLostChecks(base, before.checks(), after.checks()).forEach(this::remove);
      CommentEntry kept = Comments.withoutLostColumns(base, after);
      if (kept != null) {
        put(kept);
      }
      putWithoutLostColumns(after);
      StorageSettingsEntry settings = base.storageSettings(after.oid());
      if (settings != null && !settings.of(after).equals(settings)) {
        put(settings.of(after));
      }
    }
    return this;
  }

  /** Removes an entry, and what was said about it. */
  public CatalogChange remove(CatalogEntry entry) {
    CatalogObject.Key key = CatalogKeys.of(entry);
    dependOn(key);
    upserts.remove(key);
    removals.add(key);
    Comments.ofRemoved(base, entry).forEach(this::remove);
    if (ObjectAddress.ofEntry(entry) != null) {
      base.all(ExtensionLinkEntry.class, entry.oid()).forEach(this::remove);
    }
    removeIfThere(base.authorizations().acl(SystemClasses.of(entry), entry.oid()));
    if (entry instanceof TableEntry
        || entry instanceof IndexEntry
        || entry instanceof ForeignKeyEntry) {
      removeIfThere(base.inheritance(entry.oid()));
    }
    if (entry instanceof SchemaEntry) {
      base.authorizations().defaults().stream()
          .filter(each -> each.schemaOid() == entry.oid())
          .forEach(this::remove);
    }
    if (entry instanceof Relation relation) {
      base.triggers(relation.oid()).forEach(this::remove);
      base.entries().objectsIn(relation.oid()).forEach(this::remove);
    }
    if (entry instanceof IndexEntry) {
      removeIfThere(base.find(RelationStorageEntry.class, entry.oid()));
    }
    if (entry instanceof TableEntry table) {
      removeOfChunks(table);
      removeIfThere(base.materializedView(table.oid()));
      removeIfThere(base.rowSecurity(table.oid()));
      removeIfThere(base.storageSettings(table.oid()));
    }
    if (entry instanceof ViewEntry view) {
      removeIfThere(base.continuousAggregate(view.oid()));
    }
    return this;
  }

  /** Privileges on columns go with them. */
  private void putWithoutLostColumns(TableEntry after) {
    AclEntry lists = base.authorizations().acl(SystemClasses.PG_CLASS, after.oid());
    if (lists == null) {
      return;
    }
    AclEntry kept = lists;
    for (int part : lists.lists().keySet()) {
      if (part > 0 && after.columnNumbered(part) == null) {
        kept = kept.with(part, null);
      }
    }
    if (!kept.equals(lists)) {
      put(kept);
    }
  }

  private void removeIfThere(@Nullable CatalogEntry entry) {
    if (entry != null) {
      remove(entry);
    }
  }

  private void removeOfChunks(TableEntry table) {
    if (table.hypertable() != null) {
      ChunkObjects.ofTable(base, table.oid()).forEach(this::remove);
    }
  }

  /** What a transaction locks before it applies this change; see {@link DefinitionLocks}. */
  public List<HeldLock> locks() {
    var locks = new DefinitionLocks(base);
    for (CatalogObject.Key key : readVersions.keySet()) {
      LockMode kept = upserts.containsKey(key) ? LockMode.EXCLUSIVE : LockMode.ROW_SHARE;
      locks.add(key, removals.contains(key) ? LockMode.ACCESS_EXCLUSIVE : kept);
    }
    newNames().forEach(locks::add);
    return locks.inOrder();
  }

  /**
   * Whether another transaction has changed an entry that this change was derived from.
   *
   * @param own {@code committed} with the transaction's earlier changes
   */
  public boolean isOutdatedIn(CatalogValue committed, CatalogValue own) {
    return readVersions.entrySet().stream()
        .anyMatch(
            read ->
                read.getValue() != committed.versionOf(read.getKey())
                    && read.getValue() != own.versionOf(read.getKey()));
  }

  /** Whether an object that is removed has got dependents between two catalogs. */
  public boolean removesWhatIsNeededAnew(CatalogValue before, CatalogValue after) {
    for (CatalogObject.Key key : removals) {
      CatalogEntry entry = before.entry(key);
      ObjectAddress object = entry == null ? null : ObjectAddress.ofEntry(entry);
      if (object != null
          && !Set.copyOf(before.dependencies().dependents(object))
              .containsAll(after.dependencies().dependents(object))) {
        return true;
      }
    }
    return false;
  }

  /** The keys of the entries that it creates or replaces. */
  public Set<CatalogObject.Key> writtenKeys() {
    return Set.copyOf(upserts.keySet());
  }

  /** The names that objects get by this change. */
  public List<UniqueName> newNames() {
    var names = new ArrayList<UniqueName>();
    upserts.forEach(
        (key, entry) -> {
          UniqueName name = UniqueName.of(entry);
          CatalogEntry before = base.entry(key);
          if (!name.name().isEmpty() && (before == null || !name.equals(UniqueName.of(before)))) {
            names.add(name);
          }
        });
    return names;
  }

  /** Whether an entry is removed. */
  public boolean removes(CatalogEntry entry) {
    return removals.contains(CatalogKeys.of(entry));
  }

  /** Makes the commit fail when the entry changes or goes away until then. */
  public CatalogChange dependOn(CatalogEntry entry) {
    dependOn(CatalogKeys.of(entry));
    return this;
  }

  private void dependOn(CatalogObject.Key key) {
    readVersions.putIfAbsent(key, base.versionOf(key));
  }

  /** A storage that exists from this transaction on. */
  public CatalogChange createStorage(long storageId) {
    createdStorages.add(storageId);
    return this;
  }

  /** A storage whose rows go away on commit. */
  public CatalogChange dropStorage(long storageId) {
    droppedStorages.add(storageId);
    return this;
  }

  /** A chunk that goes away on commit. */
  public CatalogChange dropChunk(long chunkId) {
    droppedChunks.add(chunkId);
    ChunkObjects.of(base, base.chunkOid(chunkId)).forEach(this::remove);
    return this;
  }

  /** Says that the transaction has widened a chunk, or given it the number of a dropped one. */
  public CatalogChange placed(PlacedChunk chunk) {
    placedChunks.add(chunk);
    return this;
  }

  /** Gives tables that are other versions of known ones numbers of their own. */
  public void renumber(IntSupplier numbers) {
    upserts.replaceAll(
        (_, entry) ->
            entry instanceof TableEntry after
                    && base.relation(after.oid()) instanceof TableEntry before
                    && before.version() != after.version()
                ? after.withVersion(numbers.getAsInt())
                : entry);
  }

  /** The edit for the transaction. */
  public CatalogEdit edit() {
    return DatabaseKeys.stored(
        base.database().number(),
        new CatalogEdit(
            upserts.values().stream().map(EntryCodec::encode).toList(),
            List.copyOf(removals),
            readVersions,
            createdStorages,
            droppedStorages,
            droppedChunks));
  }

  /** A catalog after this change. */
  public CatalogValue appliedTo(CatalogValue catalog) {
    return entries().appliedTo(catalog);
  }

  /** OIDs of the tables, views and indexes that this change adds to a catalog. */
  public List<Integer> newRelations(CatalogValue catalog) {
    return upserts.keySet().stream()
        .filter(key -> key.kind() == CatalogKeys.RELATION && catalog.entry(key) == null)
        .map(CatalogObject.Key::oid)
        .toList();
  }

  /** What this change writes and removes, for a transaction to keep. */
  public Entries entries() {
    return new Entries(
        List.copyOf(upserts.values()),
        List.copyOf(removals),
        new PendingChunks(Set.copyOf(droppedChunks), placedChunks));
  }

  /** The entries that a change writes and removes, without the catalog that it was made for. */
  public record Entries(
      List<CatalogEntry> upserts, List<CatalogObject.Key> removals, PendingChunks chunks) {

    /** A catalog after the change. */
    public CatalogValue appliedTo(CatalogValue catalog) {
      return catalog.edited(upserts, removals, chunks);
    }

    /** OIDs of the schemas that it creates or changes objects of. */
    public IntStream namespaces() {
      return upserts.stream().mapToInt(entry -> EntryCodec.encode(entry).namespace());
    }

    /** OIDs of the tables, views and indexes that are removed. */
    public List<Integer> removedRelations() {
      return removals.stream()
          .filter(key -> key.kind() == CatalogKeys.RELATION)
          .map(CatalogObject.Key::oid)
          .toList();
    }
  }
}

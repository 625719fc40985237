package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of the catalog that belong to one chunk. They are kept under the chunk's OID. */
public final class ChunkObjects {

  private ChunkObjects() {}

  /** The entries of a chunk, or the entries of the same sorts that a plain table has. */
  public static List<CatalogEntry> of(Catalog catalog, int oid) {
    var found = new ArrayList<@Nullable CatalogEntry>();
    found.add(catalog.find(ChunkEntry.class, oid));
    found.add(catalog.find(KeptOidEntry.class, oid));
    found.add(catalog.compressedChunk(oid));
    found.add(catalog.storageSettings(oid));
    found.add(catalog.find(RelationStorageEntry.class, oid));
    found.add(catalog.authorizations().acl(SystemClasses.PG_CLASS, oid));
    found.add(catalog.comment(SystemClasses.PG_CLASS, oid));
    for (IndexEntry index : catalog.indexes(oid)) {
      if (!ChunkIndexes.isOid(index.oid())) {
        found.add(index);
        found.add(catalog.comment(SystemClasses.PG_CLASS, index.oid()));
      }
    }
    for (TriggerEntry trigger : catalog.triggers(oid)) {
      found.add(trigger);
      found.add(catalog.comment(SystemClasses.PG_TRIGGER, trigger.oid()));
    }
    found.addAll(catalog.all(PublishedTableEntry.class, oid));
    return found.stream().filter(Objects::nonNull).toList();
  }

  /** The entries of a chunk whose rows go to another chunk of storage. It keeps its OID. */
  public static List<CatalogEntry> continuedIn(Catalog catalog, ChunkRelation chunk, long chunkId) {
    var entries = new ArrayList<>(of(catalog, chunk.oid()));
    entries.removeIf(KeptOidEntry.class::isInstance);
    entries.add(new KeptOidEntry(chunk.oid(), chunk.table().oid(), chunkId));
    return entries;
  }

  /** Copies for another chunk of a chunk's privileges, comments and settings. */
  public static List<CatalogEntry> copiedTo(Catalog catalog, int from, int to) {
    var copies = new ArrayList<CatalogEntry>();
    for (CatalogEntry entry : of(catalog, from)) {
      switch (entry) {
        case AclEntry acl -> copies.add(new AclEntry(acl.classOid(), to, acl.lists()));
        case CommentEntry comment when comment.oid() == from ->
            copies.add(new CommentEntry(comment.classOid(), to, comment.texts()));
        case StorageSettingsEntry settings ->
            copies.add(
                StorageSettingsEntry.none(to)
                    .withParameters(settings.parameters())
                    .withToast(settings.toastParameters()));
        case RelationStorageEntry(var _, var isUnlogged, var columns, var tablespaceOid) ->
            copies.add(new RelationStorageEntry(to, isUnlogged, columns, tablespaceOid));

        default -> {
          // The others name the chunk, tell of its rows, or need names of their own.
        }
      }
    }
    return copies;
  }

  /** The entries of all chunks of a hypertable. */
  static List<CatalogEntry> ofTable(Catalog catalog, int tableOid) {
    Set<Integer> oids = new LinkedHashSet<>();
    ChunkEntry.ofTable(catalog, tableOid).forEach(each -> oids.add(each.oid()));
    KeptOidEntry.ofTable(catalog, tableOid).forEach(each -> oids.add(each.oid()));
    ChunkPrivileges.ofChunks(catalog, tableOid).forEach(each -> oids.add(each.oid()));
    catalog.compressedChunks().stream()
        .filter(each -> each.tableOid() == tableOid)
        .forEach(each -> oids.add(each.oid()));
    for (PublishedTableEntry published : catalog.all(PublishedTableEntry.class)) {
      ChunkRelation chunk = catalog.chunkOf(published.tableOid());
      if (chunk != null && chunk.table().oid() == tableOid) {
        oids.add(chunk.oid());
      }
    }
    return oids.stream().flatMap(oid -> of(catalog, oid).stream()).toList();
  }

  /** What holds for a chunk: what was said of the chunk, over what was said of its hypertable. */
  public static StorageSettingsEntry settings(Catalog catalog, ChunkRelation chunk) {
    StorageSettingsEntry none = StorageSettingsEntry.none(chunk.oid());
    StorageSettingsEntry ofTable =
        Objects.requireNonNullElse(catalog.storageSettings(chunk.table().oid()), none);
    StorageSettingsEntry own =
        Objects.requireNonNullElse(catalog.storageSettings(chunk.oid()), none);
    Map<String, String> parameters = new LinkedHashMap<>();
    Stream.concat(ofTable.parameters().stream(), own.parameters().stream())
        .forEach(each -> parameters.put(each.substring(0, each.indexOf('=')), each));
    return own.withParameters(List.copyOf(parameters.values()))
        .withIdentity(ofTable.replicaIdentity(), partOid(catalog, chunk, ofTable.identityIndex()))
        .withCluster(
            own.clusterIndex() == 0
                ? partOid(catalog, chunk, ofTable.clusterIndex())
                : own.clusterIndex());
  }

  private static int partOid(Catalog catalog, ChunkRelation chunk, int tableIndexOid) {
    IndexEntry part = ChunkIndexes.part(catalog, chunk, tableIndexOid);
    return part == null ? 0 : part.oid();
  }
}

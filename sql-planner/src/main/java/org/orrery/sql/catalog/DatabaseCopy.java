package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.CatalogObject;

/**
 * The objects of a new database: a template's objects under the same OIDs, with rows of their own.
 *
 * @param edit what makes them and the database
 * @param kept the template as it will be once its sessions have ended, without temporary objects
 * @param tables tables whose rows are to be copied
 * @param sequences storages of sequences, each with its copy's
 */
public record DatabaseCopy(
    CatalogEdit edit, CatalogValue kept, List<Table> tables, Map<Long, Long> sequences) {

  public DatabaseCopy {
    tables = List.copyOf(tables);
    sequences = Map.copyOf(sequences);
  }

  /** A table of the template and its copy. */
  public record Table(TableEntry from, TableEntry to) {}

  /**
   * Plans a copy.
   *
   * @param storages gives new storage ids
   */
  public static DatabaseCopy of(
      CatalogValue template, DatabaseEntry database, LongSupplier storages) {
    CatalogValue kept = withoutTemporary(template);
    var entries = new ArrayList<CatalogEntry>();
    var created = new ArrayList<Long>();
    var tables = new ArrayList<Table>();
    var sequences = new HashMap<Long, Long>();
    Set<CatalogObject.Key> ofChunks =
        kept.all(TableEntry.class).stream()
            .filter(table -> table.hypertable() != null)
            .flatMap(table -> ChunkObjects.ofTable(kept, table.oid()).stream())
            .map(CatalogKeys::of)
            .collect(Collectors.toSet());
    for (CatalogEntry entry : kept.ownEntries()) {
      switch (entry) {
        case TableEntry table -> {
          long storage = storages.getAsLong();
          created.add(storage);
          TableEntry copy = table.withStorage(storage);
          tables.add(
              new Table(
                  Objects.requireNonNull(template.find(TableEntry.class, table.oid())), copy));
          entries.add(copy);
        }
        case SequenceEntry sequence -> {
          long storage = storages.getAsLong();
          created.add(storage);
          sequences.put(sequence.storageId(), storage);
          entries.add(sequence.withStorage(storage));
        }
        case CatalogEntry ofChunk when ofChunks.contains(CatalogKeys.of(ofChunk)) -> {
          // The copy's chunks get their entries when they are made.
        }
        case SubscriptionEntry _ -> {
          // A subscription belongs to one database.
        }
        default -> entries.add(entry);
      }
    }
    var edit =
        new CatalogEdit(
            entries.stream().map(EntryCodec::encode).toList(),
            List.of(),
            absent(entries),
            created,
            List.of(),
            List.of());
    return new DatabaseCopy(
        with(DatabaseKeys.stored(database.number(), edit), database), kept, tables, sequences);
  }

  private static CatalogValue withoutTemporary(CatalogValue template) {
    List<SchemaEntry> schemas =
        template.schemas().stream().filter(TemporaryObjects::isTemporary).toList();
    for (SchemaEntry schema : schemas) {
      if (TemporaryObjects.isNeededByRows(template, schema)) {
        throw OrreryException.notSupported(
            "cannot copy a database whose stored rows need objects in schema \"%s\"",
            schema.name());
      }
    }
    return schemas.isEmpty()
        ? template
        : TemporaryObjects.dropping(template, schemas).appliedTo(template);
  }

  /** What writes further entries into the new database. */
  public static CatalogEdit addition(DatabaseEntry database, List<CatalogEntry> entries) {
    return DatabaseKeys.stored(
        database.number(),
        new CatalogEdit(
            entries.stream().map(EntryCodec::encode).toList(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of()));
  }

  /** Somebody else must not have taken the number meanwhile. */
  private static Map<CatalogObject.Key, Long> absent(List<CatalogEntry> entries) {
    var versions = new HashMap<CatalogObject.Key, Long>();
    entries.forEach(entry -> versions.put(CatalogKeys.of(entry), 0L));
    return versions;
  }

  private static CatalogEdit with(CatalogEdit edit, DatabaseEntry database) {
    var upserts = new ArrayList<>(edit.upserts());
    upserts.add(EntryCodec.encode(database));
    return new CatalogEdit(
        upserts,
        edit.removals(),
        edit.readVersions(),
        edit.createdStorages(),
        edit.droppedStorages(),
        edit.droppedChunks());
  }

  /** What removes a database with all that is in it and said of it. */
  public static CatalogEdit removal(CatalogValue dropped) {
    DatabaseEntry database = dropped.database();
    var removals = new ArrayList<CatalogObject.Key>();
    var storages = new ArrayList<Long>();
    for (CatalogEntry entry : dropped.ownEntries()) {
      removals.add(DatabaseKeys.stored(database.number(), CatalogKeys.of(entry)));
      if (entry instanceof TableEntry table) {
        storages.add(table.storageId());
      } else if (entry instanceof SequenceEntry sequence) {
        storages.add(sequence.storageId());
      }
    }
    removals.add(CatalogKeys.of(database));
    for (CatalogEntry entry : dropped.sharedEntries()) {
      boolean isAbout =
          switch (entry) {
            case RoleSettingsEntry settings -> settings.databaseOid() == database.oid();
            case AclEntry acl -> acl.oid() == database.oid();
            case CommentEntry comment ->
                comment.classOid() == SystemClasses.PG_DATABASE && comment.oid() == database.oid();
            default -> false;
          };
      if (isAbout) {
        removals.add(CatalogKeys.of(entry));
      }
    }
    return new CatalogEdit(
        List.of(),
        removals,
        Map.of(CatalogKeys.of(database), dropped.versionOf(CatalogKeys.of(database))),
        List.of(),
        storages,
        List.of());
  }
}

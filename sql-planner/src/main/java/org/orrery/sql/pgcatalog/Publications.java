package org.orrery.sql.pgcatalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.PublicationEntry;
import org.orrery.sql.catalog.PublishedSchemaEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.role.SecuredObject;

/** Which tables a publication has, and what that demands of their replica identity. */
public final class Publications {

  private Publications() {}

  /** The tables that were added to a publication by name. */
  public static List<PublishedTableEntry> members(Catalog catalog, PublicationEntry publication) {
    return catalog.all(PublishedTableEntry.class).stream()
        .filter(each -> each.publicationOid() == publication.oid())
        .toList();
  }

  /** The sort of a relation that cannot be published, in the plural; null for one that can. */
  public static @Nullable String unfit(Catalog catalog, Relation relation) {
    if (relation instanceof SystemRelation system) {
      return system.isView() ? "views" : "system tables";
    }
    String noun = SecuredObject.of(catalog, relation).noun();
    if (!noun.equals("table")) {
      return noun + "s";
    }
    if (Oids.isBuiltIn(relation.oid())) {
      return "system tables";
    }
    char persistence =
        RelationStorageEntry.persistence(catalog, relation.schemaOid(), relation.oid());
    return persistence == 't' ? "temporary tables" : persistence == 'u' ? "unlogged tables" : null;
  }

  /** The entry by which a table was added to a publication, or null. */
  public static @Nullable PublishedTableEntry member(
      Catalog catalog, PublicationEntry publication, TableEntry table) {
    return catalog.find(
        PublishedTableEntry.class, table.oid(), Integer.toUnsignedString(publication.oid()));
  }

  /**
   * The entry whose columns and filter count for a table: none if its whole schema is published.
   */
  public static @Nullable PublishedTableEntry narrowing(
      Catalog catalog, PublicationEntry publication, TableEntry table) {
    boolean isWhole =
        catalog.all(PublishedSchemaEntry.class, publication.oid()).stream()
            .anyMatch(each -> each.schemaOid() == table.schemaOid());
    return isWhole ? null : member(catalog, publication, table);
  }

  /**
   * The highest table that brings a table into a publication: the table itself or one that it is a
   * partition of. Null when the table is not published.
   */
  private static @Nullable TableEntry highest(
      Catalog catalog, PublicationEntry publication, TableEntry table) {
    TableEntry above =
        TableTree.isPartition(catalog, table)
            ? highest(catalog, publication, TableTree.parents(catalog, table).getFirst())
            : null;
    boolean isIn =
        publication.isForAllTables()
            || member(catalog, publication, table) != null
            || catalog.find(
                    PublishedSchemaEntry.class,
                    publication.oid(),
                    Integer.toUnsignedString(table.schemaOid()))
                != null;
    return above != null ? above : isIn && unfit(catalog, table) == null ? table : null;
  }

  /**
   * The tables under whose names a publication's changes would be sent.
   *
   * @param chunks the database's chunks, which are published as tables of their own
   */
  public static List<TableEntry> tables(
      Catalog catalog, PublicationEntry publication, List<ChunkRelation> chunks) {
    var tables = new ArrayList<TableEntry>();
    var relations = new ArrayList<Relation>(catalog.relations());
    chunks.stream()
        .filter(chunk -> unfit(catalog, chunk.table()) == null)
        .forEach(chunk -> relations.add(chunk.described()));
    for (Relation relation : relations) {
      if (relation instanceof TableEntry table) {
        TableEntry highest = highest(catalog, publication, table);
        if (highest != null
            && (publication.isViaRoot()
                ? highest.oid() == table.oid()
                : !TableTree.isPartitioned(catalog, table))) {
          tables.add(table);
        }
      }
    }
    return tables;
  }

  /**
   * Refuses to change rows of a table that a subscriber could not find.
   *
   * @param event UPDATE or DELETE
   * @throws OrreryException {@code 55000} without a replica identity, {@code 42P10} when a row
   *     filter or a column list does not fit it
   */
  public static void checkIdentity(Catalog catalog, TableEntry table, Event event) {
    if (catalog.all(PublicationEntry.class).isEmpty()) {
      return;
    }
    String refusal =
        "cannot %s table \"%s\""
            .formatted(event == Event.UPDATE ? "update" : "delete from", table.name());
    Set<String> identity = identity(catalog, table);
    boolean isPublished = false;
    for (PublicationEntry publication : catalog.all(PublicationEntry.class)) {
      TableEntry highest =
          publication.events().contains(event) && !TableTree.isPartitioned(catalog, table)
              ? highest(catalog, publication, table)
              : null;
      if (highest == null) {
        continue;
      }
      isPublished = true;
      TableEntry sent = publication.isViaRoot() ? highest : table;
      PublishedTableEntry member = member(catalog, publication, sent);
      String flaw =
          member == null ? null : flaw(catalog, member, sent, identity, isFull(catalog, table));
      if (flaw != null) {
        throw OrreryException.of(SqlState.INVALID_COLUMN_REFERENCE, "%s", refusal).withDetail(flaw);
      }
    }
    if (isPublished && identity.isEmpty() && !isFull(catalog, table)) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "%s because it does not have a replica identity and publishes %s",
              refusal,
              event == Event.UPDATE ? "updates" : "deletes")
          .withHint(
              "To enable %s the table, set REPLICA IDENTITY using ALTER TABLE."
                  .formatted(event == Event.UPDATE ? "updating" : "deleting from"));
    }
  }

  private static @Nullable String flaw(
      Catalog catalog,
      PublishedTableEntry member,
      TableEntry table,
      Set<String> identity,
      boolean isFull) {
    if (!isFull && !identity.containsAll(names(table, member.filterColumns(catalog)))) {
      return "Column used in the publication WHERE expression is not part of the replica identity.";
    }
    return !member.columns().isEmpty()
            && (isFull || !names(table, member.columns()).containsAll(identity))
        ? "Column list used by the publication does not cover the replica identity."
        : null;
  }

  private static boolean isFull(Catalog catalog, TableEntry table) {
    StorageSettingsEntry settings = catalog.storageSettings(table.oid());
    return settings != null && settings.replicaIdentity() == 'f';
  }

  /** The names of the columns of the index that is the replica identity; none without one. */
  private static Set<String> identity(Catalog catalog, TableEntry table) {
    StorageSettingsEntry settings =
        Objects.requireNonNullElse(
            catalog.storageSettings(table.oid()), StorageSettingsEntry.none(table.oid()));
    for (IndexEntry index : catalog.indexes(table.oid())) {
      boolean isIdentity =
          settings.replicaIdentity() == StorageSettingsEntry.BY_PRIMARY_KEY
              ? index.isPrimary() && index.exclusion() == null
              : settings.replicaIdentity() == StorageSettingsEntry.BY_INDEX
                  && settings.identityIndex() == index.oid();
      if (isIdentity) {
        return names(table, index.columns());
      }
    }
    return Set.of();
  }

  private static Set<String> names(TableEntry table, Collection<Integer> numbers) {
    return numbers.stream().map(number -> table.column(number).name()).collect(Collectors.toSet());
  }
}

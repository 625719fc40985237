package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogObject;

/** The comments of a catalog value: users' comments, over the built-in comments. */
final class Comments {

  /** As PostgreSQL's initdb makes them. */
  private static final List<CommentEntry> INITIAL =
      List.of(
          schema(SystemSchemas.PG_CATALOG, "system catalog schema"),
          schema(SystemSchemas.PG_TOAST, "reserved schema for TOAST tables"),
          schema(SystemSchemas.PUBLIC, "standard public schema"),
          new CommentEntry(
              SystemClasses.PG_DATABASE,
              SystemSchemas.POSTGRES_DATABASE,
              Map.of(0, "default administrative connection database")),
          database(DatabaseEntry.TEMPLATE1, "default template for new databases"),
          database(DatabaseEntry.TEMPLATE0, "unmodifiable empty database"),
          new CommentEntry(
              SystemClasses.PG_EXTENSION,
              ExtensionEntry.PLPGSQL.oid(),
              Map.of(0, AvailableExtension.PLPGSQL.comment())));

  /** Nobody has made a comment. */
  static final Comments OF_SYSTEM = ofSystem();

  private final PersistentMap<CatalogObject.Key, CommentEntry> entries;

  private Comments(PersistentMap<CatalogObject.Key, CommentEntry> entries) {
    this.entries = entries;
  }

  private static Comments ofSystem() {
    var comments = new Comments(PersistentMap.empty(CatalogMaps.KEYS));
    for (CommentEntry each : INITIAL) {
      comments = comments.with(each);
    }
    return comments;
  }

  private static CommentEntry schema(int oid, String text) {
    return new CommentEntry(SystemClasses.PG_NAMESPACE, oid, Map.of(0, text));
  }

  private static CommentEntry database(DatabaseEntry database, String text) {
    return new CommentEntry(SystemClasses.PG_DATABASE, database.oid(), Map.of(0, text));
  }

  /** The comments with one more, in place of the object's former one. */
  Comments with(CommentEntry entry) {
    return new Comments(entries.plus(CatalogKeys.of(entry), entry));
  }

  /** The comments without one that was made; what the system begins with is seen again. */
  Comments without(CommentEntry entry) {
    CatalogObject.Key key = CatalogKeys.of(entry);
    for (CommentEntry each : INITIAL) {
      if (CatalogKeys.of(each).equals(key)) {
        return with(each);
      }
    }
    return new Comments(entries.minus(key));
  }

  List<CommentEntry> all() {
    return List.copyOf(entries.values());
  }

  @Nullable CommentEntry find(int classOid, int oid) {
    return entries.get(new CatalogObject.Key(classOid, oid));
  }

  /** The comments to remove or rewrite when {@code entry} goes away. */
  static List<CommentEntry> ofRemoved(CatalogValue base, CatalogEntry entry) {
    var found = new ArrayList<@Nullable CommentEntry>();
    switch (entry) {
      case TableEntry table -> {
        found.add(base.comment(SystemClasses.PG_CLASS, table.oid()));
        table.checks().forEach(check -> found.add(ofConstraint(base, check.oid())));
      }
      case SequenceEntry sequence ->
          found.add(base.comment(SystemClasses.PG_CLASS, sequence.oid()));
      case ViewEntry view -> found.add(base.comment(SystemClasses.PG_CLASS, view.oid()));
      case IndexEntry index -> {
        found.add(base.comment(SystemClasses.PG_CLASS, index.oid()));
        found.add(ofConstraint(base, index.constraintOid()));
      }
      case SchemaEntry schema -> found.add(base.comment(SystemClasses.PG_NAMESPACE, schema.oid()));
      case ExtensionEntry extension ->
          found.add(base.comment(SystemClasses.PG_EXTENSION, extension.oid()));
      case RoleEntry role -> found.add(base.comment(SystemClasses.PG_AUTHID, role.oid()));
      case ForeignKeyEntry key -> found.add(ofConstraint(base, key.oid()));
      case RoutineEntry routine -> found.add(base.comment(SystemClasses.PG_PROC, routine.oid()));
      case ObjectEntry object -> found.add(base.comment(object.classOid(), object.oid()));
      case TriggerEntry trigger -> found.add(base.comment(SystemClasses.PG_TRIGGER, trigger.oid()));
      case TypeEntry type -> {
        found.add(base.comment(SystemClasses.PG_TYPE, type.oid()));
        checks(type).forEach(check -> found.add(ofConstraint(base, check.oid())));
        if (type.definition() instanceof TypeEntry.Composite composite) {
          found.add(base.comment(SystemClasses.PG_CLASS, composite.relationOid()));
        }
      }
      case DatabaseEntry database ->
          found.add(base.comment(SystemClasses.PG_DATABASE, database.oid()));
      case RowSecurityEntry security ->
          security
              .policies()
              .forEach(each -> found.add(base.comment(SystemClasses.PG_POLICY, each.oid())));
      case StorageSettingsEntry settings ->
          settings
              .statistics()
              .forEach(each -> found.add(base.comment(SystemClasses.PG_STATISTIC_EXT, each.oid())));
      case CommentEntry _,
          AuthorizationEntry _,
          CompressedChunkEntry _,
          MaterializedViewEntry _,
          InheritanceEntry _,
          ContinuousAggregateEntry _ -> {
        // Nothing is said about these.
      }
    }
    found.removeIf(each -> each == null);
    return List.copyOf(found);
  }

  private static @Nullable CommentEntry ofConstraint(CatalogValue base, int oid) {
    return base.comment(SystemClasses.PG_CONSTRAINT, oid);
  }

  /** The constraints of a domain; none for other types. */
  static List<TableEntry.CheckEntry> checks(TypeEntry type) {
    return type.definition() instanceof TypeEntry.Domain domain ? domain.checks() : List.of();
  }

  /** Comments on CHECK constraints that a table or domain loses. */
  static List<CommentEntry> ofLostChecks(
      CatalogValue base, List<TableEntry.CheckEntry> before, List<TableEntry.CheckEntry> after) {
    Set<Integer> kept = after.stream().map(TableEntry.CheckEntry::oid).collect(Collectors.toSet());
    var found = new ArrayList<CommentEntry>();
    for (TableEntry.CheckEntry check : before) {
      CommentEntry comment = kept.contains(check.oid()) ? null : ofConstraint(base, check.oid());
      if (comment != null) {
        found.add(comment);
      }
    }
    return found;
  }

  /** The comments on a table without those on columns that it no longer has, or null when equal. */
  static @Nullable CommentEntry withoutLostColumns(CatalogValue base, TableEntry after) {
    CommentEntry comments = base.comment(SystemClasses.PG_CLASS, after.oid());
    if (comments == null) {
      return null;
    }
    CommentEntry kept = comments;
    for (int part : comments.texts().keySet()) {
      if (part != 0 && after.columnNumbered(part) == null) {
        kept = kept.with(part, null);
      }
    }
    return kept.equals(comments) ? null : kept;
  }
}

package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.storage.api.CatalogObject;

/**
 * What dropping objects does to the entries of a catalog. An entry goes with the object that it
 * stands for; an entry that holds a dropped object beside others is written without it.
 */
public final class Removal {

  private final CatalogValue catalog;
  private final Dependencies graph;
  private final List<ObjectAddress> dropped;

  /** The dropped objects but for the members of extensions that stay. */
  private final List<ObjectAddress> objects;

  private final Map<CatalogObject.Key, CatalogEntry> removed = new LinkedHashMap<>();
  private final Set<Integer> relations = new LinkedHashSet<>();

  /** For objects that nothing else needs, as a {@link Cascade} lists them. */
  public Removal(CatalogValue catalog, List<ObjectAddress> objects) {
    this.catalog = catalog;
    this.graph = catalog.dependencies();
    this.dropped = objects;
    this.objects = Each.kept(objects, each -> !isBuiltIn(each));
    for (ObjectAddress object : this.objects.reversed()) {
      CatalogEntry holder = graph.holder(object);
      if (holder != null) {
        relations.addAll(relationsOf(holder));
        if (object.equals(ObjectAddress.ofEntry(holder))) {
          removed.put(CatalogKeys.of(holder), holder);
        }
      }
    }
  }

  /**
   * An extension's members stay, unseen, when the extension goes; only routines in PL/pgSQL,
   * domains and the toolkit's schema are entries that go.
   */
  private boolean isBuiltIn(ObjectAddress object) {
    boolean isRowType = object.classOid() == SystemClasses.PG_TYPE && RowTypes.isOid(object.oid());
    int oid = isRowType ? RowTypes.relationOid(object.oid()) : object.oid();
    return oid != SystemSchemas.PUBLIC
        && !object.equals(ObjectAddress.of(SystemSchemas.TOOLKIT))
        && Oids.isBuiltIn(oid)
        && !(graph.holder(object) instanceof RoutineEntry
            || graph.holder(object) instanceof TypeEntry);
  }

  private static List<Integer> relationsOf(CatalogEntry entry) {
    return switch (entry) {
      case Relation _, RowSecurityEntry _, StorageSettingsEntry _ -> List.of(entry.oid());
      case IndexEntry index -> List.of(index.tableOid());
      case TriggerEntry trigger -> List.of(trigger.tableOid());
      case ForeignKeyEntry key -> List.of(key.tableOid(), key.referencedOid());
      case ObjectEntry object -> List.of(object.namespace());
      default -> List.of();
    };
  }

  /** The entries that go altogether. */
  public Collection<CatalogEntry> removed() {
    return removed.values();
  }

  /** The relations that go or lose something. */
  public List<Relation> relations() {
    return relations.stream().map(catalog::relation).filter(Objects::nonNull).toList();
  }

  /** Whether the entry that holds an object stays, without the object. */
  public boolean leavesHolder(ObjectAddress object) {
    CatalogEntry holder = graph.holder(object);
    return holder != null && !isBuiltIn(object) && !removed.containsKey(CatalogKeys.of(holder));
  }

  /** The change that drops the objects with their rows, comments and privileges. */
  public CatalogChange change() {
    Map<CatalogObject.Key, CatalogEntry> edited = new LinkedHashMap<>();
    for (Relation relation : relations()) {
      if (relation instanceof TableEntry table && !removed.containsKey(CatalogKeys.of(table))) {
        edited.put(CatalogKeys.of(table), table.nextVersion());
      }
    }
    for (ObjectAddress object : objects) {
      CatalogEntry holder = graph.holder(object);
      if (holder != null && leavesHolder(object)) {
        CatalogObject.Key key = CatalogKeys.of(holder);
        edited.put(key, without(edited.getOrDefault(key, holder), object));
      }
    }
    var change = new CatalogChange(catalog);
    edited.values().forEach(change::put);
    for (CatalogEntry entry : removed.values()) {
      change.remove(entry);
      if (entry instanceof TableEntry table) {
        change.dropStorage(table.storageId());
      } else if (entry instanceof SequenceEntry sequence) {
        change.dropStorage(sequence.storageId());
      }
    }
    for (ObjectAddress object : dropped) {
      CommentEntry comment = catalog.comment(object.classOid(), object.oid());
      if (comment != null && object.part() == 0) {
        change.remove(comment);
      }
      // An extension's member has no entry that could take its privileges along.
      AclEntry lists = catalog.authorizations().acl(object.classOid(), object.oid());
      if (lists != null && object.part() == 0 && isBuiltIn(object)) {
        change.remove(lists);
      }
    }
    return change;
  }

  private static CatalogEntry without(CatalogEntry entry, ObjectAddress object) {
    return switch (entry) {
      case TableEntry table ->
          table.with(
              without(table.columns(), object),
              table.lastColumnNumber(),
              withoutCheck(table.checks(), object));
      case ViewEntry view -> view.with(without(view.columns(), object), view.sql());
      case RowSecurityEntry security -> security.without(object.oid());
      case StorageSettingsEntry settings ->
          settings.withStatistics(
              settings.statistics().stream().filter(each -> each.oid() != object.oid()).toList());
      case TypeEntry type when type.definition() instanceof TypeEntry.Domain domain ->
          type.with(domain.withChecks(withoutCheck(domain.checks(), object)));
      case TypeEntry type when type.definition() instanceof TypeEntry.Composite composite ->
          type.with(
              new TypeEntry.Composite(
                  composite.relationOid(),
                  composite.fields().stream().filter(f -> f.number() != object.part()).toList(),
                  composite.lastNumber()));
      case ObjectEntry holder -> holder.without(object);
      default -> throw Invariant.broken(entry.name() + " cannot be without " + object);
    };
  }

  /** Columns without one of them, or without the default of one. */
  private static List<ColumnEntry> without(List<ColumnEntry> columns, ObjectAddress object) {
    var kept = new ArrayList<ColumnEntry>();
    for (ColumnEntry column : columns) {
      if (column.number() != object.part()) {
        kept.add(column);
      } else if (!object.isColumn()) {
        kept.add(column.isGenerated() ? column.asGenerated(null) : column.withDefault(null));
      }
    }
    return kept;
  }

  private static List<TableEntry.CheckEntry> withoutCheck(
      List<TableEntry.CheckEntry> checks, ObjectAddress object) {
    return checks.stream()
        .filter(each -> !object.equals(ObjectAddress.constraint(each.oid())))
        .toList();
  }
}

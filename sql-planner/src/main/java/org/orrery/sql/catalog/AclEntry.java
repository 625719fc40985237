package org.orrery.sql.catalog;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.privilege.Acl;

/**
 * The privileges on one object and its columns, where they are not those it began with.
 *
 * @param classOid the catalog that the object is a row of, one of {@link SystemClasses}
 * @param oid the object's OID
 * @param lists by attribute number; 0 is the object itself
 */
public record AclEntry(int classOid, int oid, Map<Integer, Acl> lists)
    implements AuthorizationEntry {

  public AclEntry {
    lists = Map.copyOf(lists);
  }

  @Override
  public String name() {
    return Integer.toUnsignedString(oid);
  }

  @Override
  public int kind() {
    return classOid == SystemClasses.PG_TABLESPACE && !TablespaceEntry.isBuiltIn(oid)
        ? CatalogKeys.TABLESPACE_ACL
        : CatalogKeys.ACL | classOid;
  }

  @Override
  public int namespace() {
    return 0;
  }

  /** With another list for a part; null for the one it began with, which for a column is empty. */
  public AclEntry with(int part, @Nullable Acl list) {
    var next = new TreeMap<>(lists);
    if (list == null || (part != 0 && list.items().isEmpty())) {
      next.remove(part);
    } else {
      next.put(part, list);
    }
    return new AclEntry(classOid, oid, next);
  }

  /**
   * Adds to a change that the privileges on an object come from its new owner.
   *
   * @return whether there were any
   */
  public static boolean give(
      CatalogValue catalog, CatalogChange change, int classOid, int oid, int from, int to) {
    AclEntry lists = catalog.authorizations().acl(classOid, oid);
    if (lists == null) {
      return false;
    }
    AclEntry changed = lists;
    for (var list : lists.lists().entrySet()) {
      changed = changed.with(list.getKey(), list.getValue().withOwner(from, to));
    }
    change.put(changed);
    return true;
  }

  private int givenTo(Catalog catalog) {
    int owner = ExtensionEntry.ownerOfBuiltIn(catalog, classOid, oid);
    return owner == SystemSchemas.POSTGRES_ROLE ? 0 : owner;
  }

  /** The owner of the object; 0 where the catalog does not know it. */
  public int ownerOid(Catalog catalog) {
    Object object =
        switch (classOid) {
          case SystemClasses.PG_NAMESPACE -> catalog.schema(oid);
          case SystemClasses.PG_PROC -> catalog.routine(oid);
          case SystemClasses.PG_TYPE -> catalog.definedType(oid);
          case SystemClasses.PG_DATABASE -> catalog.database(oid);
          case SystemClasses.PG_CLASS -> catalog.relation(oid);
          case SystemClasses.PG_PARAMETER_ACL -> catalog.find(ParameterEntry.class, oid);
          case SystemClasses.PG_TABLESPACE -> TablespaceEntry.find(catalog, oid);
          default -> null;
        };
    return switch (object) {
      case ParameterEntry _ -> SystemSchemas.POSTGRES_ROLE;
      case TablespaceEntry tablespace -> tablespace.ownerOid();
      case SchemaEntry schema -> schema.ownerOid();
      case RoutineEntry routine -> routine.ownerOid();
      case TypeEntry type -> type.ownerOid();
      case DatabaseEntry database -> database.ownerOid();
      case TableEntry table -> table.ownerOid();
      case ChunkRelation chunk -> chunk.table().ownerOid();
      case ViewEntry view -> view.ownerOid();
      case SequenceEntry sequence -> sequence.ownerOid();
      case null, default -> givenTo(catalog);
    };
  }
}

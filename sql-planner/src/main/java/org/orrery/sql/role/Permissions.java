package org.orrery.sql.role;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.ParameterEntry;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RelationAccess;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.privilege.RowReader;

/** What one role may do with the objects of a catalog. Thread-safe. */
public final class Permissions {

  private static final int ANY_WRITE =
      Privilege.set(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE);

  /** Commands that need one of these lock tables of others. */
  private static final int ANY_LOCK =
      Privilege.set(
          Privilege.UPDATE,
          Privilege.DELETE,
          Privilege.TRUNCATE,
          Privilege.REFERENCES,
          Privilege.TRIGGER);

  private final Catalog catalog;
  private final RoleEntry role;
  private final String temporarySchema;
  private volatile @Nullable Set<Integer> inherited;

  /** The permissions of a role outside of any session. */
  public Permissions(Catalog catalog, RoleEntry role) {
    this(catalog, role, "");
  }

  /**
   * The permissions of a role in a session.
   *
   * @param temporarySchema name of the schema of the session's temporary tables
   */
  public Permissions(Catalog catalog, RoleEntry role, String temporarySchema) {
    this.catalog = catalog;
    this.role = role;
    this.temporarySchema = temporarySchema;
  }

  /** The permissions of whom a statement is planned for; null for the server itself. */
  public static @Nullable Permissions of(Catalog catalog, SearchPath path, RowReader reader) {
    RoleEntry role = catalog.role(reader.roleOid());
    SchemaEntry temporary = path.temporary();
    return role == null
        ? null
        : new Permissions(catalog, role, temporary == null ? "" : temporary.name());
  }

  /** The role that has these permissions. */
  public RoleEntry role() {
    return role;
  }

  private Set<Integer> inherited() {
    Set<Integer> known = inherited;
    if (known == null) {
      known = new RoleGraph(catalog).inherited(role.oid());
      inherited = known;
    }
    return known;
  }

  /** Whether it has all that another role may do. */
  public boolean hasPrivilegesOf(int other) {
    return role.isSuperuser() || inherited().contains(other);
  }

  /** Whether it owns an object, itself or as a member of the owner. */
  public boolean owns(SecuredObject object) {
    return hasPrivilegesOf(object.owner());
  }

  /** All it may do with an object. */
  public int privileges(SecuredObject object) {
    if (role.isSuperuser()) {
      return object.kind().all();
    }
    if (object.kind() == Grantable.SCHEMA && object.name().equals(temporarySchema)) {
      int ofDatabase = privileges(SecuredObject.of(catalog.database()));
      return Privilege.TEMPORARY.isIn(ofDatabase) ? object.kind().all() : Privilege.USAGE.bit();
    }
    int found = object.list(catalog).privileges(inherited());
    if (inherited().contains(PredefinedRoles.READ_ALL_DATA)) {
      found |= ofAllData(object.kind(), Privilege.SELECT.bit());
    }
    if (inherited().contains(PredefinedRoles.WRITE_ALL_DATA)) {
      found |= ofAllData(object.kind(), ANY_WRITE);
    }
    return found;
  }

  private static int ofAllData(Grantable kind, int ofTables) {
    return switch (kind) {
      case SCHEMA -> Privilege.USAGE.bit();
      case TABLE, SEQUENCE -> ofTables;
      default -> 0;
    };
  }

  /** The privileges on an object that the role may grant. */
  public int options(SecuredObject object) {
    return owns(object) ? object.kind().all() : object.list(catalog).options(inherited());
  }

  /** What it may do with a column by privileges on the column alone. */
  public int ofColumn(int relationOid, int column) {
    Acl list = columnList(relationOid, column);
    return list == null ? 0 : list.privileges(inherited());
  }

  /** What it may grant on a column by privileges on the column alone. */
  public int optionsOfColumn(int relationOid, int column) {
    Acl list = columnList(relationOid, column);
    return list == null ? 0 : list.options(inherited());
  }

  private @Nullable Acl columnList(int relationOid, int column) {
    AclEntry lists = ChunkPrivileges.lists(catalog, SystemClasses.PG_CLASS, relationOid);
    return lists == null ? null : lists.lists().get(column);
  }

  /** Whether the information schema shows it an object: it owns it or may do something with it. */
  public boolean sees(SecuredObject object) {
    return role.isSuperuser() || owns(object) || privileges(object) != 0;
  }

  /** Whether the role sees a relation, for which privileges on one column are enough. */
  public boolean sees(Relation relation) {
    return hasAny(relation, ~0);
  }

  /** Whether the role sees one column, which a privilege such as DELETE does not show. */
  public boolean sees(Relation relation, int column) {
    return seesAllColumns(relation) || ofColumn(relation.oid(), column) != 0;
  }

  /** Whether the information schema shows it every column of a relation. */
  public boolean seesAllColumns(Relation relation) {
    SecuredObject whole = SecuredObject.of(catalog, relation);
    return role.isSuperuser() || owns(whole) || (privileges(whole) & Grantable.COLUMN.all()) != 0;
  }

  /** Whether the information schema shows it what only matters for changes of a relation. */
  public boolean changes(Relation relation) {
    return hasAny(relation, ~Privilege.SELECT.bit());
  }

  /** Whether it owns a relation or has one of some privileges on it or on one of its columns. */
  private boolean hasAny(Relation relation, int privileges) {
    SecuredObject object = SecuredObject.of(catalog, relation);
    if (owns(object) || (privileges(object) & privileges) != 0) {
      return true;
    }
    for (ColumnEntry column : relation.columns()) {
      if ((ofColumn(relation.oid(), column.number()) & privileges) != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a command may wait for a lock that keeps others from a relation. Any command that needs
   * such a lock is refused to the roles that this method says no to; they must not stop others by
   * waiting first.
   */
  public boolean mayLock(Relation relation) {
    SecuredObject object = SecuredObject.of(catalog, relation);
    SchemaEntry schema = catalog.schema(relation.schemaOid());
    return owns(object)
        || (privileges(object) & ANY_LOCK) != 0
        || (schema != null && owns(SecuredObject.of(schema)))
        || owns(SecuredObject.of(catalog.database()));
  }

  /** Refuses a language that the role may not write in. */
  public void requireUse(LanguageEntry language) {
    if (!language.isTrusted() && !role.isSuperuser()) {
      throw denied(SecuredObject.of(language));
    }
    require(SecuredObject.of(language), Privilege.USAGE.bit());
  }

  /** Refuses with {@code 42501} what it has not all these privileges for. */
  public void require(SecuredObject object, int privileges) {
    if ((privileges & ~privileges(object)) != 0) {
      throw denied(object);
    }
  }

  /** Refuses with {@code 42501} what only the owner may do. */
  public void requireOwner(SecuredObject object) {
    if (!owns(object)) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of %s %s", object.noun(), object.name());
    }
  }

  /** Requires the current role to own a relation. */
  public void requireOwner(Relation relation) {
    requireOwner(SecuredObject.of(catalog, relation));
  }

  /** Refuses to drop with {@code 42501} what belongs neither to the role nor is in its schema. */
  public void requireDropper(SecuredObject object, int schemaOid) {
    SchemaEntry schema = catalog.schema(schemaOid);
    if (schema == null || !owns(SecuredObject.of(schema))) {
      requireOwner(object);
    }
  }

  /**
   * Refuses with {@code 42501} a new name in a schema in which the role may create nothing.
   * Creating, renaming and moving ask this, and giving an object away asks it for the new owner.
   */
  public void requireCreate(int schemaOid) {
    SchemaEntry schema = catalog.schema(schemaOid);
    if (schema != null) {
      require(SecuredObject.of(schema), Privilege.CREATE.bit());
    }
  }

  /** Refuses with {@code 42501} foreign keys to columns that the role may not refer to. */
  public void requireReferences(Relation table, List<Integer> columns) {
    boolean isAllowed =
        !columns.isEmpty()
            && columns.stream()
                .allMatch(each -> Privilege.REFERENCES.isIn(ofColumn(table.oid(), each)));
    if (!isAllowed) {
      require(SecuredObject.of(catalog, table), Privilege.REFERENCES.bit());
    }
  }

  /** Refuses with {@code 42501} a function that the role may not call. */
  public void requireExecute(FunctionDef function) {
    require(SecuredObject.of(catalog, function), Privilege.EXECUTE.bit());
  }

  /** {@code 42501 permission denied for table t}. */
  public static OrreryException denied(SecuredObject object) {
    return OrreryException.of(
        SqlState.INSUFFICIENT_PRIVILEGE,
        "permission denied for %s %s",
        object.noun(),
        object.name());
  }

  /** Refuses with {@code 42501} a statement for which a privilege is missing. */
  public void check(RequiredPrivileges required) {
    for (RequiredPrivileges.SchemaUse use : required.schemas()) {
      SchemaEntry schema = role.isSuperuser() ? null : catalog.schema(use.schemaOid());
      if (schema != null && !Privilege.USAGE.isIn(privileges(SecuredObject.of(schema)))) {
        throw denied(SecuredObject.of(schema)).at(use.position());
      }
    }
    checkFunctions(required.functions());
    for (RelationAccess access : required.relations()) {
      RoleEntry other = access.roleOid() == 0 ? role : catalog.role(access.roleOid());
      if (other == null || !other.isSuperuser()) {
        Permissions whose =
            other == null || other.oid() == role.oid() ? this : new Permissions(catalog, other);
        whose.check(access);
      }
    }
  }

  /** Everybody may call most functions as long as nobody has said otherwise. */
  private void checkFunctions(Set<Integer> functions) {
    for (int oid : functions) {
      RoutineEntry routine = catalog.routine(oid);
      if (routine != null && routine.aggregate() != null) {
        checkParts(routine.ownerOid(), routine.aggregate());
      }
    }
    for (int oid : role.isSuperuser() ? Set.<Integer>of() : functions) {
      FunctionDef function = catalog.functions().function(oid);
      if (function != null
          && (catalog.authorizations().acl(SystemClasses.PG_PROC, oid) != null
              || SecuredObject.isPrivate(function))) {
        requireExecute(function);
      }
    }
  }

  /** What an aggregate is made of is called in the name of the aggregate's owner. */
  private void checkParts(int ownerOid, AggregateParts aggregate) {
    RoleEntry owner = catalog.role(ownerOid);
    if (owner != null && !owner.isSuperuser()) {
      new Permissions(catalog, owner)
          .checkFunctions(Set.of(aggregate.transitionOid(), aggregate.finalOid()));
    }
  }

  private void check(RelationAccess access) {
    Relation relation = catalog.relation(access.relationOid());
    if (relation == null || role.isSuperuser()) {
      return;
    }
    SecuredObject object = SecuredObject.of(catalog, relation);
    int missing = access.privileges() & ~privileges(object);
    boolean isAllowed =
        (missing & ~Grantable.COLUMN.all()) == 0
            && has(missing, Privilege.REFERENCES, relation, Set.of())
            && has(missing, Privilege.SELECT, relation, access.selected())
            && has(missing, Privilege.INSERT, relation, access.inserted())
            && has(missing, Privilege.UPDATE, relation, access.updated());
    if (!isAllowed) {
      throw denied(object);
    }
  }

  /** Whether columns make up for a privilege on their table: any where none is named. */
  private boolean has(int missing, Privilege privilege, Relation relation, Set<Integer> columns) {
    if (!privilege.isIn(missing)) {
      return true;
    }
    int oid = SecuredObject.of(catalog, relation).oid();
    return columns.isEmpty()
        ? relation.columns().stream()
            .map(ColumnEntry::number)
            .anyMatch(column -> privilege.isIn(ofColumn(oid, column)))
        : columns.stream().allMatch(column -> privilege.isIn(ofColumn(oid, column)));
  }

  /**
   * Refuses what only the owner of a hypertable or continuous aggregate may do, as the extension's
   * functions say it. The owner of the database administers hypertables of others.
   *
   * @throws OrreryException {@code 42501 must be owner of hypertable "t"}
   */
  public void requireHypertable(TableEntry table) {
    ContinuousAggregateEntry aggregate = catalog.aggregateKeptIn(table.oid());
    Relation shown = aggregate == null ? null : catalog.relation(aggregate.oid());
    boolean isAdministrator = aggregate == null && owns(SecuredObject.of(catalog.database()));
    if (!isAdministrator && !hasPrivilegesOf(table.ownerOid())) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "must be owner of %s \"%s\"",
          shown == null ? "hypertable" : "continuous aggregate",
          shown == null ? table.name() : shown.name());
    }
  }

  /** Whether the role has a privilege on a setting: a superuser has, and so has a grantee. */
  public boolean mayOnParameter(String name, Privilege privilege) {
    return privilege.isIn(
        privileges(SecuredObject.ofParameter(name, ParameterEntry.of(catalog, name))));
  }

  /** Refuses with {@code 42501} unless the role could become another one. */
  public void requireMember(RoleEntry other) {
    if (!new RoleGraph(catalog).isMember(role, other.oid())) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be member of role \"%s\"", other.name());
    }
  }
}

package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemColumn;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.parser.ast.RoleStatement.GrantPrivileges;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.RoleGraph;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** GRANT and REVOKE of privileges. */
final class GrantCommand {

  /** A privilege that old dumps name; it grants nothing. */
  private static final String FORMER_PRIVILEGE = "rule";

  private final SessionAccess session;

  GrantCommand(SessionAccess session) {
    this.session = session;
  }

  /** The role that grants on an object, and what it may grant. */
  private record Grantor(int role, int options) {}

  String run(GrantPrivileges grant) {
    RoleName by = grant.grantedBy();
    if (by != null && Roles.find(session, by).oid() != session.currentRole().oid()) {
      throw OrreryException.notSupported("grantor must be current user");
    }
    List<Integer> grantees = grantees(session, grant);
    List<SecuredObject> objects = new GrantTargets(session).find(grant);
    Grantable kind = GrantTargets.grantable(grant.kind());
    int privileges = privileges(grant, kind);
    for (SecuredObject object : objects) {
      onObject(grant, object, privileges, grantees);
      withChunks(object).forEach(part -> onColumns(grant, part, privileges, grantees));
    }
    return grant.grant() ? "GRANT" : "REVOKE";
  }

  /** OIDs of the grantees, {@link Acl#PUBLIC} for everybody. */
  static List<Integer> grantees(SessionAccess session, GrantPrivileges grant) {
    var oids = new ArrayList<Integer>();
    for (RoleName name : grant.grantees()) {
      boolean isPublic = name.kind() == RoleName.Kind.PUBLIC;
      if (isPublic && grant.grant() && grant.grantOption()) {
        throw OrreryException.of(
            SqlState.INVALID_GRANT_OPERATION, "grant options can only be granted to roles");
      }
      oids.add(isPublic ? Acl.PUBLIC : Roles.find(session, name).oid());
    }
    return oids;
  }

  /** The privileges on whole objects that a statement names. */
  static int privileges(GrantPrivileges grant, Grantable kind) {
    if (grant.privileges().isEmpty()) {
      return kind.all();
    }
    int set = 0;
    for (RoleStatement.Privilege named : grant.privileges()) {
      if (!named.columns().isEmpty()) {
        if (kind != Grantable.TABLE) {
          throw OrreryException.of(
              SqlState.INVALID_GRANT_OPERATION, "column privileges are only valid for relations");
        }
        int _ = ofColumns(named);
        continue;
      }
      if (named.name().equals(FORMER_PRIVILEGE)) {
        continue;
      }
      Privilege privilege = named(named);
      boolean isOfSequence = kind == Grantable.TABLE && privilege == Privilege.USAGE;
      if (!isOfSequence) {
        requireOf(
            kind,
            kind == Grantable.FUNCTION || kind == Grantable.TYPE
                ? grant.kind().display()
                : kind.noun(),
            privilege);
      }
      set |= privilege.bit();
    }
    return set;
  }

  private static Privilege named(RoleStatement.Privilege written) {
    Privilege privilege = Privilege.named(written.name());
    if (privilege == null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "unrecognized privilege type \"%s\"", written.name());
    }
    return privilege;
  }

  /** The privileges that a name with a list of columns stands for. */
  private static int ofColumns(RoleStatement.Privilege written) {
    if (written.name().equals(RoleStatement.Privilege.ALL)) {
      return Grantable.COLUMN.all();
    }
    Privilege privilege = named(written);
    requireOf(Grantable.COLUMN, Grantable.COLUMN.noun(), privilege);
    return privilege.bit();
  }

  private static void requireOf(Grantable kind, String noun, Privilege privilege) {
    if (!privilege.isIn(kind.all())) {
      throw OrreryException.of(
          SqlState.INVALID_GRANT_OPERATION,
          "invalid privilege type %s for %s",
          privilege == Privilege.TEMPORARY ? "TEMP" : privilege.sql(),
          noun);
    }
  }

  private void onObject(
      GrantPrivileges grant, SecuredObject object, int wanted, List<Integer> grantees) {
    int privileges = grant.privileges().isEmpty() ? object.kind().all() : wanted;
    if ((privileges & ~object.kind().all()) != 0) {
      if (object.kind() != Grantable.SEQUENCE) {
        throw OrreryException.of(
            SqlState.INVALID_GRANT_OPERATION, "invalid privilege type USAGE for table");
      } else {
        session.notice(
            Notice.warning(
                SqlState.INVALID_GRANT_OPERATION,
                "sequence \""
                    + object.name()
                    + "\" only supports USAGE, SELECT, and UPDATE privileges"));
      }
      privileges &= object.kind().all();
    }
    if (privileges == 0) {
      return;
    }
    CatalogValue catalog = session.catalog();
    Grantor grantor = grantor(object, null, privileges);
    int allowed = allowed(grant, object, null, 0, privileges, grantor.options());
    for (SecuredObject part : parts(object)) {
      Acl before = part.list(catalog);
      put(part, Map.of(0, changed(grant, part, before, grantor, allowed, grantees)));
    }
  }

  /** An object with its chunks, and of a continuous aggregate the relations behind it. */
  private List<SecuredObject> parts(SecuredObject object) {
    CatalogValue catalog = session.catalog();
    ContinuousAggregateEntry aggregate =
        object.classOid() == SystemClasses.PG_CLASS
            ? catalog.continuousAggregate(object.oid())
            : null;
    return aggregate == null
        ? withChunks(object)
        : aggregate.parts(catalog).stream()
            .map(Relation.class::cast)
            .flatMap(part -> withChunks(SecuredObject.of(catalog, part)).stream())
            .toList();
  }

  /** An object, and the chunks of a hypertable that have privileges of their own. */
  private List<SecuredObject> withChunks(SecuredObject object) {
    CatalogValue catalog = session.catalog();
    var found = new ArrayList<SecuredObject>();
    found.add(object);
    if (object.classOid() == SystemClasses.PG_CLASS) {
      for (AclEntry entry : ChunkPrivileges.ofChunks(catalog, object.oid())) {
        found.add(SecuredObject.of(catalog, Objects.requireNonNull(catalog.relation(entry.oid()))));
      }
    }
    return found;
  }

  private Acl changed(
      GrantPrivileges grant,
      SecuredObject object,
      Acl before,
      Grantor grantor,
      int privileges,
      List<Integer> grantees) {
    Acl list = before;
    for (int grantee : grantees) {
      list =
          grant.grant()
              ? list.grant(
                  object.owner(),
                  grantee,
                  grantor.role(),
                  privileges,
                  grant.grantOption() ? privileges : 0)
              : list.revoke(
                  object.owner(),
                  grantee,
                  grantor.role(),
                  privileges,
                  grant.grantOption(),
                  grant.cascade());
    }
    return list;
  }

  /**
   * The owner where one has the owner's rights; else the first of one's roles that may grant most
   * of what is wanted.
   */
  private Grantor grantor(SecuredObject object, @Nullable Acl ofColumn, int wanted) {
    Permissions permissions = session.permissions();
    if (permissions.owns(object)) {
      return new Grantor(object.owner(), ~0);
    }
    CatalogValue catalog = session.catalog();
    Grantor best = new Grantor(permissions.role().oid(), 0);
    for (int role : new RoleGraph(catalog).inherited(permissions.role().oid())) {
      var alone = Set.of(role);
      int options =
          wanted
              & (object.list(catalog).options(alone)
                  | (ofColumn == null ? 0 : ofColumn.options(alone)));
      if (Integer.bitCount(options) > Integer.bitCount(best.options())) {
        best = new Grantor(role, options);
      }
    }
    return best;
  }

  /**
   * The privileges that the grantor may grant, with a warning when some are missing.
   *
   * @param held the session's privileges on the column
   */
  private int allowed(
      GrantPrivileges grant,
      SecuredObject object,
      @Nullable String column,
      int held,
      int wanted,
      int options) {
    String part =
        column == null ? null : "column \"%s\" of relation \"%s\"".formatted(column, object.name());
    int allowed = wanted & options;
    if (allowed == 0 && (held | session.permissions().privileges(object)) == 0) {
      throw Roles.denied(
          "permission denied for "
              + (part == null ? noun(object.kind()) + " " + object.name() : part));
    }
    String name = part == null ? "\"" + object.name() + "\"" : part;
    boolean isAll =
        column == null ? grant.privileges().isEmpty() : wanted == Grantable.COLUMN.all();
    if (allowed == 0 || (!isAll && allowed != wanted)) {
      String what = allowed == 0 ? "no privileges" : "not all privileges";
      session.notice(
          grant.grant()
              ? Notice.warning(SqlState.PRIVILEGE_NOT_GRANTED, what + " were granted for " + name)
              : Notice.warning(
                  SqlState.PRIVILEGE_NOT_REVOKED, what + " could be revoked for " + name));
    }
    return allowed;
  }

  /** GRANT names no kinds of relations but sequences. */
  private static String noun(Grantable kind) {
    return kind == Grantable.TABLE ? "table" : kind.noun();
  }

  /**
   * Privileges on columns: the named columns, and all columns when a table's privileges are
   * revoked.
   */
  private void onColumns(
      GrantPrivileges grant, SecuredObject object, int ofTable, List<Integer> grantees) {
    Relation relation =
        object.classOid() == SystemClasses.PG_CLASS
            ? session.catalog().relation(object.oid())
            : null;
    if (relation == null) {
      return;
    }
    var wanted = new TreeMap<Integer, Integer>();
    for (RoleStatement.Privilege named : grant.privileges()) {
      for (String column : named.columns()) {
        wanted.merge(number(relation, column), ofColumns(named), (a, b) -> a | b);
      }
    }
    AclEntry present = ChunkPrivileges.lists(session.catalog(), object.classOid(), object.oid());
    if (!grant.grant() && present != null) {
      int ofColumns = ofTable & Grantable.COLUMN.all();
      present.lists().keySet().stream()
          .filter(part -> part != 0 && ofColumns != 0)
          .forEach(part -> wanted.merge(part, ofColumns, (a, b) -> a | b));
    }
    var lists = new HashMap<Integer, Acl>();
    wanted.forEach(
        (column, privileges) -> {
          Acl before = present == null ? null : present.lists().get(column);
          Grantor grantor = grantor(object, before, privileges);
          boolean isNamed = (privileges & ~ofTable) != 0;
          int allowed =
              isNamed
                  ? allowed(
                      grant,
                      object,
                      name(relation, column),
                      session.permissions().ofColumn(relation.oid(), column),
                      privileges,
                      grantor.options())
                  : privileges & grantor.options();
          Acl list = before == null ? Acl.NONE : before;
          lists.put(column, changed(grant, object, list, grantor, allowed, grantees));
        });
    if (!lists.isEmpty()) {
      put(object, lists);
    }
  }

  private static String name(Relation relation, int number) {
    ColumnEntry column = relation.columnNumbered(number);
    SystemColumn system = SystemColumn.numbered(number);
    return column != null ? column.name() : system != null ? system.sqlName() : relation.name();
  }

  private static int number(Relation relation, String name) {
    for (ColumnEntry column : relation.columns()) {
      if (column.name().equals(name)) {
        return column.number();
      }
    }
    SystemColumn system = relation instanceof TableEntry ? SystemColumn.named(name) : null;
    if (system == null) {
      throw ColumnErrors.undefined(name, relation.name());
    }
    return system.number();
  }

  private void put(SecuredObject object, Map<Integer, Acl> lists) {
    CatalogValue catalog = session.catalog();
    AclEntry present = ChunkPrivileges.lists(catalog, object.classOid(), object.oid());
    AclEntry changed =
        present == null ? new AclEntry(object.classOid(), object.oid(), Map.of()) : present;
    for (Map.Entry<Integer, Acl> list : lists.entrySet()) {
      changed = changed.with(list.getKey(), list.getValue());
    }
    if (changed.equals(present)) {
      return;
    }
    var change = new CatalogChange(catalog);
    CatalogEntry entry =
        catalog.dependencies().holder(ObjectAddress.of(changed.classOid(), changed.oid()));
    if (entry != null) {
      change.dependOn(entry);
    }
    session.apply(change.put(changed));
  }

  /** The role whose objects to come are meant: the one named, or who runs the statement. */
  static List<RoleEntry> rolesOf(SessionAccess session, List<RoleName> names) {
    return names.isEmpty()
        ? List.of(session.currentRole())
        : names.stream().map(name -> Roles.find(session, name)).toList();
  }
}

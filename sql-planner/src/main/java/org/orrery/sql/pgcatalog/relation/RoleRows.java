package org.orrery.sql.pgcatalog.relation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.DefaultAclEntry;
import org.orrery.sql.catalog.MembershipEntry;
import org.orrery.sql.catalog.ParameterEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleEntry.Attribute;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.role.SecuredObject;

/** Roles: {@code pg_authid} and the views of it. */
final class RoleRows {

  private static final String HIDDEN_PASSWORD = "********";

  private RoleRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_authid", RoleRows::authIds);
    to.pg("pg_roles", RoleRows::roles);
    to.pg("pg_user", (catalog, rows) -> users(catalog, rows, true));
    to.pg("pg_shadow", (catalog, rows) -> users(catalog, rows, false));
    to.pg("pg_group", RoleRows::groups);
    to.pg("pg_auth_members", RoleRows::members);
    to.pg("pg_db_role_setting", RoleRows::settings);
    to.pg("pg_default_acl", RoleRows::defaults);
    to.pg("pg_parameter_acl", RoleRows::parameters);
    to.pg("pg_init_privs", RoleRows::initial);
  }

  private static void authIds(Catalog catalog, RowWriter rows) {
    for (RoleEntry role : catalog.roles()) {
      role(role, rows.row()).set("rolpassword", role.passwordVerifier());
    }
  }

  private static void roles(Catalog catalog, RowWriter rows) {
    for (RoleEntry role : catalog.roles()) {
      role(role, rows.row())
          .set("rolpassword", HIDDEN_PASSWORD)
          .set("rolconfig", configuration(catalog, role));
    }
  }

  private static RowWriter role(RoleEntry role, RowWriter row) {
    return row.set("oid", role.oid())
        .set("rolname", role.name())
        .set("rolsuper", role.isSuperuser())
        .set("rolinherit", role.is(Attribute.INHERIT))
        .set("rolcreaterole", role.is(Attribute.CREATEROLE))
        .set("rolcreatedb", role.is(Attribute.CREATEDB))
        .set("rolcanlogin", role.canLogin())
        .set("rolreplication", role.is(Attribute.REPLICATION))
        .set("rolbypassrls", role.is(Attribute.BYPASSRLS))
        .set("rolconnlimit", role.connectionLimit())
        .set("rolvaliduntil", role.validUntilMicros());
  }

  private static @Nullable List<String> configuration(Catalog catalog, RoleEntry role) {
    RoleSettingsEntry entry = catalog.authorizations().settings(0, role.oid());
    return entry == null ? null : lines(entry);
  }

  private static List<String> lines(RoleSettingsEntry entry) {
    return entry.values().entrySet().stream()
        .map(value -> value.getKey() + "=" + value.getValue())
        .toList();
  }

  private static void settings(Catalog catalog, RowWriter rows) {
    for (RoleSettingsEntry entry : catalog.authorizations().settings()) {
      rows.row()
          .set("setdatabase", entry.databaseOid())
          .set("setrole", entry.roleOid())
          .set("setconfig", lines(entry));
    }
  }

  private static void members(Catalog catalog, RowWriter rows) {
    for (MembershipEntry entry : catalog.authorizations().memberships()) {
      rows.row()
          .set("roleid", entry.roleOid())
          .set("member", entry.memberOid())
          .set("grantor", entry.grantorOid())
          .set("admin_option", entry.hasAdminOption());
    }
  }

  private static void groups(Catalog catalog, RowWriter rows) {
    Map<Integer, List<Integer>> members = new HashMap<>();
    for (MembershipEntry each : catalog.authorizations().memberships()) {
      members.computeIfAbsent(each.roleOid(), _ -> new ArrayList<>()).add(each.memberOid());
    }
    for (RoleEntry role : catalog.roles()) {
      if (!role.canLogin()) {
        rows.row()
            .set("groname", role.name())
            .set("grosysid", role.oid())
            .set("grolist", members.getOrDefault(role.oid(), List.of()));
      }
    }
  }

  private static void defaults(Catalog catalog, RowWriter rows) {
    for (DefaultAclEntry entry : catalog.authorizations().defaults()) {
      rows.row()
          .set("oid", entry.oid())
          .set("defaclrole", entry.roleOid())
          .set("defaclnamespace", entry.schemaOid())
          .set("defaclobjtype", entry.objectType())
          .set("defaclacl", AclColumns.of(entry.list()));
    }
  }

  /** Settings on which anybody but the superuser has a privilege. */
  private static void parameters(Catalog catalog, RowWriter rows) {
    for (ParameterEntry entry : catalog.all(ParameterEntry.class)) {
      SecuredObject setting = SecuredObject.ofParameter(entry.name(), entry);
      Acl list = setting.list(catalog);
      if (!list.equals(Acl.byDefault(setting.kind(), setting.owner()))) {
        rows.row()
            .set("oid", entry.oid())
            .set("parname", entry.name())
            .set("paracl", AclColumns.of(list));
      }
    }
  }

  private static void initial(Catalog catalog, RowWriter rows) {
    for (SchemaEntry schema : catalog.schemas()) {
      initial(SecuredObject.of(schema), rows);
    }
    for (Relation relation : catalog.relations()) {
      initial(SecuredObject.of(catalog, relation), rows);
    }
    AclEntry columns = ChunkPrivileges.OF_SYSTEM_COLUMNS;
    columns
        .lists()
        .forEach((column, list) -> initial(columns.classOid(), columns.oid(), column, list, rows));
    for (FunctionDef function : AvailableExtension.existing(catalog)) {
      initial(SecuredObject.of(catalog, function), rows);
    }
  }

  private static void initial(SecuredObject object, RowWriter rows) {
    Acl list = object.initial();
    if (list != null) {
      initial(object.classOid(), object.oid(), 0, list, rows);
    }
  }

  private static void initial(int classOid, int oid, int column, Acl list, RowWriter rows) {
    rows.row()
        .set("objoid", oid)
        .set("classoid", classOid)
        .set("objsubid", column)
        .set("privtype", 'i')
        .set("initprivs", AclColumns.of(list));
  }

  private static void users(Catalog catalog, RowWriter rows, boolean isHidden) {
    for (RoleEntry role : catalog.roles()) {
      if (role.canLogin()) {
        rows.row()
            .set("usename", role.name())
            .set("usesysid", role.oid())
            .set("usecreatedb", role.is(Attribute.CREATEDB))
            .set("usesuper", role.isSuperuser())
            .set("userepl", role.is(Attribute.REPLICATION))
            .set("usebypassrls", role.is(Attribute.BYPASSRLS))
            .set("valuntil", role.validUntilMicros())
            .set("useconfig", configuration(catalog, role))
            .set("passwd", isHidden ? HIDDEN_PASSWORD : role.passwordVerifier());
      }
    }
  }
}

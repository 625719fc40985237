package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.DefaultAclEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.parser.ast.RoleStatement.GrantPrivileges;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.session.SessionAccess;

/** ALTER DEFAULT PRIVILEGES. */
final class DefaultPrivilegesCommand {

  private final SessionAccess session;

  DefaultPrivilegesCommand(SessionAccess session) {
    this.session = session;
  }

  String run(RoleStatement.AlterDefaultPrivileges alter) {
    Grantable kind = GrantTargets.grantable(alter.grant().kind());
    if (kind == Grantable.SCHEMA && !alter.schemas().isEmpty()) {
      throw OrreryException.of(
          SqlState.INVALID_GRANT_OPERATION,
          "cannot use IN SCHEMA clause when using GRANT/REVOKE ON SCHEMAS");
    }
    if (alter.grant().privileges().stream().anyMatch(each -> !each.columns().isEmpty())) {
      throw OrreryException.of(
          SqlState.INVALID_GRANT_OPERATION, "default privileges cannot be set for columns");
    }
    int privileges = GrantCommand.privileges(alter.grant(), kind);
    if (kind == Grantable.TABLE && Privilege.USAGE.isIn(privileges)) {
      throw OrreryException.of(
          SqlState.INVALID_GRANT_OPERATION, "invalid privilege type USAGE for relation");
    }
    List<Integer> grantees = GrantCommand.grantees(session, alter.grant());
    List<Integer> schemas = schemas(alter.schemas());
    for (RoleEntry role : GrantCommand.rolesOf(session, alter.roles())) {
      session.permissions().requireMember(role);
      for (int schema : schemas) {
        change(role.oid(), schema, kind, alter.grant(), privileges, grantees);
      }
    }
    return "ALTER DEFAULT PRIVILEGES";
  }

  /** OIDs of the schemas named; 0 for all. */
  private List<Integer> schemas(List<String> names) {
    var oids = new ArrayList<Integer>();
    for (String name : names) {
      SchemaEntry schema = session.catalog().schema(name);
      if (schema == null) {
        throw SchemaEntry.undefined(name);
      }
      oids.add(schema.oid());
    }
    return oids.isEmpty() ? List.of(0) : oids;
  }

  private void change(
      int role,
      int schema,
      Grantable kind,
      GrantPrivileges grant,
      int privileges,
      List<Integer> grantees) {
    char type =
        switch (kind) {
          case TABLE -> 'r';
          case SEQUENCE -> 'S';
          case FUNCTION -> 'f';
          case TYPE -> 'T';
          default -> 'n';
        };
    Acl builtIn = DefaultAclEntry.builtIn(role, schema, type);
    DefaultAclEntry present = session.catalog().authorizations().defaults(role, schema, type);
    Acl list = present == null ? builtIn : present.list();
    for (int grantee : grantees) {
      list =
          grant.grant()
              ? list.grant(role, grantee, role, privileges, grant.grantOption() ? privileges : 0)
              : list.revoke(role, grantee, role, privileges, grant.grantOption(), grant.cascade());
    }
    list = list.sorted();
    var change = new CatalogChange(session.catalog());
    if (present == null) {
      if (!list.equals(builtIn)) {
        int oid = (int) session.tables().catalog().allocateOids(1);
        session.apply(change.put(new DefaultAclEntry(oid, role, schema, type, list)));
      }
    } else {
      present.replaceList(change, list);
      session.apply(change);
    }
  }
}

package org.orrery.sql.pgcatalog.information;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.orrery.data.system.AclItem;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.MembershipEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.RoleGraph;
import org.orrery.sql.role.SecuredObject;

/**
 * The views of roles and privileges. They show what concerns the current role: a role that has
 * nothing to do with a grant does not see it.
 */
final class PrivilegeViews {

  private final SessionInfo session;
  private final Catalog catalog;
  private final RoleGraph roles;
  private final boolean withPublic;

  private PrivilegeViews(EvaluationContext context, boolean withPublic) {
    this.session = SessionInfo.of(context);
    this.catalog = session.catalog();
    this.roles = new RoleGraph(catalog);
    this.withPublic = withPublic;
  }

  /** Writes the rows of a view. */
  @FunctionalInterface
  private interface View {
    void fill(PrivilegeViews views, RowWriter rows);
  }

  static void addTo(Fillers to) {
    add(to, "table_privileges", true, PrivilegeViews::tables);
    add(to, "role_table_grants", false, PrivilegeViews::tables);
    add(to, "column_privileges", true, PrivilegeViews::columns);
    add(to, "role_column_grants", false, PrivilegeViews::columns);

    add(to, "enabled_roles", false, PrivilegeViews::enabled);
    add(to, "applicable_roles", false, PrivilegeViews::applicable);
    add(to, "administrable_role_authorizations", false, PrivilegeViews::administrable);
  }

  private static void add(Fillers to, String name, boolean withPublic, View view) {
    to.session(
        "information_schema." + name,
        (context, rows) -> view.fill(new PrivilegeViews(context, withPublic), rows));
  }

  private boolean isEnabled(int role) {
    return roles.hasPrivilegesOf(session.currentRole(), role);
  }

  private boolean isShown(AclItem item) {
    return isEnabled(item.grantor())
        || (item.grantee() == Acl.PUBLIC ? withPublic : isEnabled(item.grantee()));
  }

  private void grant(RowWriter row, AclItem item, Privilege privilege, int owner) {
    RoleEntry grantee = catalog.role(item.grantee());
    boolean isOwner = grantee != null && roles.hasPrivilegesOf(grantee, owner);
    row.set("grantor", SqlNames.role(catalog, item.grantor()))
        .set(
            "grantee",
            item.grantee() == Acl.PUBLIC ? "PUBLIC" : SqlNames.role(catalog, item.grantee()))
        .set("privilege_type", privilege.sql())
        .set("is_grantable", InformationSchema.yesOrNo(isOwner || privilege.isIn(item.options())));
  }

  private void tables(RowWriter rows) {
    for (Relation relation : InformationSchema.asked(catalog, rows).toList()) {
      SecuredObject table = SecuredObject.of(catalog, relation);
      for (AclItem item : table.list(catalog).items()) {
        for (Privilege privilege : Privilege.values()) {
          if (isShown(item) && privilege.isIn(item.privileges())) {
            InformationSchema.table(rows.row(), session.databaseName(), catalog, relation);
            grant(rows, item, privilege, table.owner());
            rows.set("with_hierarchy", InformationSchema.yesOrNo(privilege == Privilege.SELECT));
          }
        }
      }
    }
  }

  private void columns(RowWriter rows) {
    for (Relation relation : InformationSchema.asked(catalog, rows).toList()) {
      SecuredObject table = SecuredObject.of(catalog, relation);
      AclEntry entry = ChunkPrivileges.lists(catalog, SystemClasses.PG_CLASS, table.oid());
      Map<Integer, Acl> ofColumns = entry == null ? Map.of() : entry.lists();
      for (ColumnEntry column : relation.columns()) {
        // What is granted alike on the table and on the column is one row.
        var listed = new HashSet<AclItem>();
        for (Acl list :
            List.of(table.list(catalog), ofColumns.getOrDefault(column.number(), Acl.NONE))) {
          columns(rows, relation, table, column, list, listed);
        }
      }
    }
  }

  private void columns(
      RowWriter rows,
      Relation relation,
      SecuredObject table,
      ColumnEntry column,
      Acl list,
      Set<AclItem> listed) {
    for (AclItem item : list.items()) {
      for (Privilege privilege : Privilege.values()) {
        if (isShown(item)
            && privilege.isIn(item.privileges())
            && privilege.isIn(Grantable.COLUMN.all())
            && listed.add(
                new AclItem(
                    item.grantee(),
                    item.grantor(),
                    privilege.bit(),
                    item.options() & privilege.bit()))) {
          InformationSchema.table(rows.row(), session.databaseName(), catalog, relation)
              .set("column_name", column.name());
          grant(rows, item, privilege, table.owner());
        }
      }
    }
  }

  private void enabled(RowWriter rows) {
    for (RoleEntry role : catalog.roles()) {
      if (isEnabled(role.oid())) {
        rows.row().set("role_name", role.name());
      }
    }
  }

  private void applicable(RowWriter rows) {
    memberships(rows, false);
    int owner = catalog.database().ownerOid();
    if (isEnabled(owner)) {
      rows.row()
          .set("grantee", SqlNames.role(catalog, owner))
          .set("role_name", "pg_database_owner")
          .set("is_grantable", "NO");
    }
  }

  private void administrable(RowWriter rows) {
    memberships(rows, true);
  }

  private void memberships(RowWriter rows, boolean isAdministrable) {
    Set<Integer> own = roles.inherited(session.currentRole().oid());
    List<MembershipEntry> all = catalog.authorizations().memberships();
    for (MembershipEntry each : all) {
      boolean isOwn = own.contains(each.memberOid()) || session.currentRole().isSuperuser();
      if (isOwn && (each.hasAdminOption() || !isAdministrable)) {
        rows.row()
            .set("grantee", SqlNames.role(catalog, each.memberOid()))
            .set("role_name", SqlNames.role(catalog, each.roleOid()))
            .set("is_grantable", InformationSchema.yesOrNo(each.hasAdminOption()));
      }
    }
  }
}

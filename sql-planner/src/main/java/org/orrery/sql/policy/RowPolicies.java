package org.orrery.sql.policy;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleEntry.Attribute;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.catalog.RowSecurityEntry.Policy;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.RoleGraph;

/** The policies of a table that hold for one role. */
public final class RowPolicies {

  private final RowSecurityEntry security;
  private final Set<Integer> roles;

  private RowPolicies(RowSecurityEntry security, Set<Integer> roles) {
    this.security = security;
    this.roles = roles;
  }

  /**
   * The policies for a reader; null when all rows are open to it.
   *
   * @throws OrreryException {@code 42501} when it would rather fail than be shown some rows only
   */
  public static @Nullable RowPolicies of(Catalog catalog, TableEntry table, RowReader reader) {
    RowSecurityEntry security = catalog.rowSecurity(table.oid());
    if (security == null || !security.isEnabled() || reader.roleOid() == 0) {
      return null;
    }
    RoleEntry role = catalog.role(reader.roleOid());
    if (role != null && (role.isSuperuser() || role.is(Attribute.BYPASSRLS))) {
      return null;
    }
    Set<Integer> roles = new RoleGraph(catalog).inherited(reader.roleOid());
    boolean isOwner = roles.contains(table.ownerOid());
    if (isOwner && (!security.isForced() || reader.isUnforced())) {
      return null;
    }
    if (reader.isRefusing()) {
      OrreryException refused =
          OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "query would be affected by row-level security policy for table \"%s\"",
              table.name());
      throw isOwner
          ? refused.withHint(
              "To disable the policy for the table's owner, use ALTER TABLE NO FORCE ROW LEVEL"
                  + " SECURITY.")
          : refused;
    }
    return new RowPolicies(security, roles);
  }

  /** The policies for a command, by name. */
  public List<Policy> of(Command command, boolean isPermissive) {
    return security.policies().stream()
        .filter(each -> each.isPermissive() == isPermissive)
        .filter(each -> each.command() == Command.ALL || each.command() == command)
        .filter(each -> each.isForAll() || each.roles().stream().anyMatch(roles::contains))
        .toList();
  }
}

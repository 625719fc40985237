package org.orrery.sql.role;

import java.util.Set;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.MembershipEntry;
import org.orrery.sql.catalog.RoleEntry;

/** Which roles are members of which, in a catalog. */
public final class RoleGraph {

  private final Catalog catalog;

  /** The roles of a catalog. */
  public RoleGraph(Catalog catalog) {
    this.catalog = catalog;
  }

  /** A role and all roles that it is a member of, directly or indirectly. */
  public Set<Integer> memberships(int role) {
    return catalog.rolesHeldBy(role, false);
  }

  /** A role and those whose privileges it has: the way there is of roles that inherit. */
  public Set<Integer> inherited(int role) {
    return catalog.rolesHeldBy(role, true);
  }

  /** Whether a role has all that another may do, as superusers have. */
  public boolean hasPrivilegesOf(RoleEntry role, int other) {
    return role.isSuperuser() || role.oid() == other || inherited(role.oid()).contains(other);
  }

  /** Whether a role may become another by SET ROLE. */
  public boolean isMember(RoleEntry role, int other) {
    return role.isSuperuser() || role.oid() == other || memberships(role.oid()).contains(other);
  }

  /** Whether a role may grant membership in another: by ADMIN OPTION at first or second hand. */
  public boolean isAdmin(RoleEntry role, int other) {
    if (role.isSuperuser()) {
      return true;
    }
    for (int held : memberships(role.oid())) {
      MembershipEntry membership = catalog.authorizations().membership(other, held);
      if (membership != null && membership.hasAdminOption()) {
        return true;
      }
    }
    return false;
  }
}

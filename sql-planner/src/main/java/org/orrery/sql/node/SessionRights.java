package org.orrery.sql.node;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.role.Permissions;

/**
 * What one role may do in one version of the catalog, and which plans were found to be within that.
 * Every grant, revocation and change of a role makes another version.
 */
final class SessionRights {
  private final Catalog catalog;
  private final Permissions permissions;

  /** Used by the session's thread alone. */
  private final Set<RequiredPrivileges> granted =
      Collections.newSetFromMap(new IdentityHashMap<>());

  SessionRights(Catalog catalog, Permissions permissions) {
    this.catalog = catalog;
    this.permissions = permissions;
  }

  /** Whether these are the rights of a role in a catalog. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  boolean areOf(int roleOid, Catalog version) {
    return catalog == version && permissions.role().oid() == roleOid;
  }

  Permissions permissions() {
    return permissions;
  }

  /** Refuses with {@code 42501} a statement for which a privilege is missing. */
  void check(RequiredPrivileges required) {
    if (!granted.contains(required)) {
      permissions.check(required);
      if (granted.size() >= Statements.PLANS_MAX) {
        granted.clear();
      }
      granted.add(required);
    }
  }
}

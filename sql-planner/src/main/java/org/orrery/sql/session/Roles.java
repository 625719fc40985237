package org.orrery.sql.session;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.DefinitionLocks;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/** Looks up the roles that commands name, with PostgreSQL's errors. */
public final class Roles {

  private Roles() {}

  /** The role of a name; {@code 42704} when there is none. */
  public static RoleEntry find(SessionInfo session, RoleName name) {
    RoleEntry role = findOrNull(session, name);
    if (role == null) {
      throw undefined(name.kind() == RoleName.Kind.PUBLIC ? "public" : name.name());
    }
    return role;
  }

  /** The role of a name, or null. */
  private static @Nullable RoleEntry findOrNull(SessionInfo session, RoleName name) {
    return switch (name.kind()) {
      case NAMED -> session.catalog().role(name.name());
      case PUBLIC -> null;
      case CURRENT_ROLE, CURRENT_USER -> session.currentRole();
      case SESSION_USER -> session.sessionRole();
    };
  }

  /**
   * Makes DROP ROLE wait for the transaction, which gives the role something outside the catalog.
   *
   * @throws OrreryException {@code 42704} when the role went while the lock was waited for
   */
  public static void keep(SessionAccess session, int oid) {
    if (Oids.isBuiltIn(oid)) {
      return;
    }
    var key = new CatalogObject.Key(CatalogKeys.ROLE, oid);
    LockTag tag = DefinitionLocks.tag(session.catalog(), key);
    session.locks().acquire(tag, LockMode.ACCESS_SHARE, Scope.TRANSACTION, true);
    if (session.catalog().role(oid) == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "role %d was concurrently dropped", oid);
    }
  }

  /** {@code 42704 role "x" does not exist}. */
  public static OrreryException undefined(String name) {
    return OrreryException.of(SqlState.UNDEFINED_OBJECT, "role \"%s\" does not exist", name);
  }

  /** Refuses names that are not for users' roles. */
  public static void checkNotReserved(String name, String detail) {
    if (PredefinedRoles.isReserved(name)) {
      throw OrreryException.of(SqlState.RESERVED_NAME, "role name \"%s\" is reserved", name)
          .withDetail(detail);
    }
  }

  /** {@code 42501} with a message. */
  public static OrreryException denied(String message) {
    return OrreryException.of(SqlState.INSUFFICIENT_PRIVILEGE, "%s", message);
  }
}

package org.orrery.sql.node;

import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;

/**
 * Gives a session's {@link org.orrery.sql.session.SessionAccess#planBasis}: the same object until
 * the role or a declared setting changes. An application's own settings do not count, since plans
 * read them only when they run, and many applications set them in every transaction. Thread: the
 * session's.
 */
final class PlanBases {

  private record Basis(Object settings, Object serverSettings, int roleOid) {
    /** Reads no settings: there are many, and few bases of one role. */
    @Override
    public int hashCode() {
      return roleOid;
    }
  }

  private final SessionSettings settings;
  private @Nullable Basis known;

  /** The version of the settings that {@link #known} was last compared with. */
  private @Nullable Object knownVersion;

  PlanBases(SessionSettings settings) {
    this.settings = settings;
  }

  /** The basis of plans that are made now for a role. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  Object current(int roleOid) {
    Object version = settings.version();
    Object server = settings.server().version();
    if (known == null || known.serverSettings != server || known.roleOid != roleOid) {
      known = new Basis(settings.declaredChanges(), server, roleOid);
    } else if (knownVersion != version) {
      Object changes = settings.declaredChanges();
      known = changes.equals(known.settings) ? known : new Basis(changes, server, roleOid);
    }
    knownVersion = version;
    return known;
  }
}

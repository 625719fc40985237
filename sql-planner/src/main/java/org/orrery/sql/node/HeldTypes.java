package org.orrery.sql.node;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.exec.write.TypeVersions;
import org.orrery.sql.session.SessionAccess;

/**
 * Values outlast a change of their type in variables, cursors, parameters and deferred triggers. So
 * types are compared with what they were when the session last held none. Thread: the session's.
 */
final class HeldTypes implements TypeVersions {

  private final SessionAccess session;

  /** The catalog when the session last held no values; null when any type may have changed. */
  private @Nullable Catalog settled;

  HeldTypes(SessionAccess session) {
    this.session = session;
  }

  /** The session holds no values. */
  void settle() {
    settled = session.catalog();
  }

  /** A routine changes the catalog. It may take that back and keep the values it made meanwhile. */
  void unsettle() {
    settled = null;
  }

  @Override
  public @Nullable SqlType changed(SqlType type) {
    SqlType now = RowTypes.current(session.catalog(), type);
    return settled != null && now.equals(settled.type(type.oid())) ? null : now;
  }
}

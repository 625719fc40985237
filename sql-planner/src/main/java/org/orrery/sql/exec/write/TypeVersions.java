package org.orrery.sql.exec.write;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;

/** Tells of which types a session may hold values in another form than the type has now. */
public interface TypeVersions {

  /** A type as it is now; null if all its values that the session holds were made for that. */
  @Nullable SqlType changed(SqlType type);
}

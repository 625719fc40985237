package org.orrery.sql.exec.write;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.ExecutionContext;

/**
 * Keeps values out of tables that were made for another version of their type, and that no query
 * could read. Rows are looked at only while {@link TypeVersions} says that there may be any.
 */
final class FormerValues {

  private FormerValues() {}

  /** The first such value in the selected rows; null when there is none. */
  static @Nullable Violation first(ExecutionContext context, List<SqlType> types, Batch rows) {
    Violation first = null;
    for (int column = 0; column < types.size(); column++) {
      SqlType planned = types.get(column).base();
      if (!RecordShapes.holdsFieldsOrBounds(planned)) {
        continue;
      }
      SqlType type = context.session(TypeVersions.class).changed(planned);
      if (type == null) {
        continue;
      }
      for (int i = 0; i < (first == null ? rows.size() : first.index()); i++) {
        try {
          RecordShapes.requireReadable(type, rows.column(column), rows.position(i));
        } catch (OrreryException e) {
          first = new Violation(i, refusal(type, e));
        }
      }
    }
    return first;
  }

  private static OrreryException refusal(SqlType type, OrreryException reason) {
    return OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "cannot store a value that was made before type %s was changed",
            TypeNames.format(type, -1))
        .withDetail("It cannot be read: " + reason.getMessage() + ".");
  }
}

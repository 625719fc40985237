package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/** {@code has_column_privilege}: role by name or OID or none, table and column by either. */
final class ColumnPrivileges {

  private ColumnPrivileges() {}

  static void addTo(Contributions to) {
    for (String role : List.of("", "name,", "oid,")) {
      for (String table : List.of("text", "oid")) {
        for (String column : List.of("text", "int2")) {
          to.answer(
              "has_column_privilege(" + role + table + "," + column + ",text)",
              ColumnPrivileges::answer);
        }
      }
    }
  }

  private static @Nullable Boolean answer(EvaluationContext context, Vector[] arguments, int row) {
    int first = arguments.length - 3;
    Permissions permissions =
        Privileges.permissions(context, first == 0 ? null : arguments[0], row);
    int oid =
        Privileges.isName(arguments[first])
            ? Lookups.relation(context, textAt(arguments, first, row))
            : (int) longAt(arguments, first, row);
    Catalog catalog = SessionInfo.of(context).catalog();
    Relation relation = catalog.relation(oid);
    Privileges.Wanted wanted =
        Privileges.wanted(textAt(arguments, first + 2, row), Grantable.COLUMN, Set.of());
    ColumnEntry column = relation == null ? null : column(relation, arguments[first + 1], row);
    if (relation == null || column == null) {
      return null;
    }
    SecuredObject table = SecuredObject.of(catalog, relation);
    return Privileges.may(permissions, table, wanted)
        || Privileges.mayOnColumn(permissions, table, column.number(), wanted);
  }

  private static @Nullable ColumnEntry column(Relation relation, Vector argument, int row) {
    Vector[] arguments = {argument};
    boolean isName = Privileges.isName(argument);
    for (ColumnEntry column : relation.columns()) {
      if (isName
          ? column.name().equals(textAt(arguments, 0, row))
          : column.number() == intAt(arguments, 0, row)) {
        return column;
      }
    }
    if (isName) {
      throw ColumnErrors.undefined(textAt(arguments, 0, row), relation.name());
    }
    return null;
  }
}

package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/** {@code has_column_privilege}: role by name or OID or none, table and column by either. */
final class ColumnPrivileges {

  private static final Map<String, Integer> SYSTEM_COLUMNS =
      Map.of("ctid", -1, "xmin", -2, "cmin", -3, "xmax", -4, "cmax", -5, "tableoid", -6);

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
    SecuredObject table = PrivilegeTarget.relation(catalog, oid);
    Privileges.Wanted wanted =
        Privileges.wanted(textAt(arguments, first + 2, row), Grantable.COLUMN.all(), Set.of());
    if (table == null) {
      return null;
    }
    Map<String, Integer> columns = columns(catalog, oid);
    int column;
    if (Privileges.isName(arguments[first + 1])) {
      String name = textAt(arguments, first + 1, row);
      Integer number = columns.get(name);
      if (number == null) {
        throw ColumnErrors.undefined(name, table.name());
      }
      column = number;
    } else {
      column = intAt(arguments, first + 1, row);
      if (!columns.containsValue(column)) {
        return null;
      }
    }
    return Privileges.may(permissions, table, wanted)
        || Privileges.mayOnColumn(permissions, table, column, wanted);
  }

  /** The numbers of columns by name, as {@code pg_attribute} has them. */
  private static Map<String, Integer> columns(Catalog catalog, int oid) {
    var numbers = new HashMap<String, Integer>();
    Relation relation = catalog.relation(oid);
    IndexEntry index = catalog.index(oid);
    if (relation != null) {
      if (relation instanceof TableEntry || relation instanceof SequenceEntry) {
        numbers.putAll(SYSTEM_COLUMNS);
      }
      relation.columns().forEach(each -> numbers.put(each.name(), each.number()));
    } else if (index != null) {
      IndexColumns.names(catalog, index).forEach(name -> numbers.put(name, numbers.size() + 1));
    } else if (Objects.requireNonNull(RowTypes.composite(catalog, oid)).definition()
        instanceof TypeEntry.Composite type) {
      type.fields().forEach(each -> numbers.put(each.name(), each.number()));
    }
    return numbers;
  }
}

package org.orrery.sql.command.drop;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRewrite;
import org.orrery.storage.api.LockMode;

/**
 * Stored values of composite types hold their fields by position. So when an attribute goes, or a
 * column of a table whose row type others use, the tables that keep such values are written anew.
 */
final class DroppedFields {
  /** The function has no row in {@code pg_proc}. */
  private static final int FUNCTION_OID = Integer.MIN_VALUE + 2_000;

  private final SessionAccess session;

  /** The tables as they are before the drop, by OID. */
  private final Map<Integer, TableEntry> tables = new LinkedHashMap<>();

  /** Finds and locks the tables that keep values with one of the dropped objects as a field. */
  DroppedFields(SessionAccess session, Collection<ObjectAddress> dropped) {
    this.session = session;
    Dependencies graph = session.catalog().dependencies();
    for (ObjectAddress object : dropped) {
      CatalogEntry holder = object.isColumn() ? graph.holder(object) : null;
      int type =
          holder instanceof Relation relation
              ? RowTypes.oid(relation)
              : holder == null ? 0 : holder.oid();
      for (Dependencies.StoredColumn use :
          type == 0 ? List.<Dependencies.StoredColumn>of() : graph.columnsOfType(type)) {
        var column = ObjectAddress.column(use.table().oid(), use.column().number());
        if (!dropped.contains(column) && !dropped.contains(column.whole())) {
          requireNoText(use);
          session.lock(use.table(), LockMode.ACCESS_EXCLUSIVE);
          tables.put(use.table().oid(), use.table());
        }
      }
    }
  }

  /** Defaults are kept as texts, which have the fields of their time. */
  private static void requireNoText(Dependencies.StoredColumn use) {
    if (use.column().missingText() != null || use.column().defaultSql() != null) {
      throw OrreryException.notSupported(
          "cannot drop a field of column \"%s.%s\", which has a default",
          use.table().name(), use.column().name());
    }
  }

  /** Writes the tables anew, once the catalog has the types without the fields. */
  void rewrite() {
    for (TableEntry before : tables.values()) {
      if (session.catalog().relation(before.oid()) instanceof TableEntry now) {
        new TableRewrite(session)
            .run(
                now,
                now,
                new CatalogChange(session.catalog()),
                (column, value) ->
                    reshaped(before.column(column.number()).type(), column.type(), value));
      }
    }
  }

  private static Expr reshaped(SqlType before, SqlType after, Expr value) {
    if (!RecordShapes.losesFields(before, after)) {
      return value;
    }
    ScalarKernel kernel =
        Kernels.rows(
            (_, a, row, result) -> RecordShapes.reshape(before, after, a[0], row, result, row));
    var function =
        FunctionDef.internal(
            FUNCTION_OID,
            "without_dropped_fields",
            List.of(after),
            after,
            true,
            FunctionDef.Volatility.IMMUTABLE,
            kernel);
    return new Expr.Call(function, List.of(value), after);
  }
}

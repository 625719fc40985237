package org.orrery.sql.pgcatalog.admin;

import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * {@code pg_orrery_update}, which an UPDATE of {@code pg_database} or {@code pg_constraint} calls
 * for each row and column. A truth value comes as 0 or 1.
 */
public final class CatalogUpdates {

  private static final int OID = 14_954;
  private static final String NAME = ClusterNames.PREFIX + "update";

  private CatalogUpdates() {}

  public static void addTo(Contributions to) {
    var list = new FunctionList("pg_catalog", OID);
    list.scalar(
        NAME,
        List.of(
            required("object", BuiltinTypes.OID),
            required("column_name", BuiltinTypes.TEXT),
            required("value", BuiltinTypes.INT4)),
        BuiltinTypes.BOOL,
        Volatility.VOLATILE,
        (context, a, _) -> {
          ClusterFunctions.checkAllowed(context, NAME);
          update(
              SessionAccess.of(context),
              (int) given(a[0]),
              a[1] == null ? "" : Kernels.text(a[1]),
              given(a[2]));
          return 1L;
        });
    to.add(list.functions().getFirst());
  }

  private static long given(@Nullable Object value) {
    if (value instanceof Long number) {
      return number;
    }
    throw OrreryException.of(SqlState.NOT_NULL_VIOLATION, "null value in a system catalog");
  }

  private static void update(SessionAccess session, int oid, String column, long value) {
    switch (column) {
      case "datistemplate" -> alterDatabase(session, oid, "IS_TEMPLATE " + value);
      case "datallowconn" -> alterDatabase(session, oid, "ALLOW_CONNECTIONS " + value);
      case "datconnlimit" -> alterDatabase(session, oid, "CONNECTION LIMIT " + value);
      case "convalidated" -> {
        if (value != 0) {
          throw OrreryException.notSupported("a constraint cannot be marked as validated")
              .withHint("Use ALTER TABLE ... VALIDATE CONSTRAINT.");
        }
        unvalidate(session, oid);
      }
      default -> throw OrreryException.notSupported("column \"%s\" cannot be updated", column);
    }
  }

  private static void alterDatabase(SessionAccess session, int oid, String option) {
    for (DatabaseEntry database : session.catalog().databases()) {
      if (database.oid() == oid) {
        String sql = "ALTER DATABASE " + Deparser.identifier(database.name()) + " " + option;
        session.run(PgParser.parse(sql).getFirst().statement());
      }
    }
  }

  /** Has the next VALIDATE CONSTRAINT check all rows, such as those written without triggers. */
  private static void unvalidate(SessionAccess session, int oid) {
    ForeignKeyEntry named = session.catalog().foreignKey(oid);
    if (named == null) {
      throw OrreryException.notSupported("only a foreign key can be marked as not validated");
    }
    session.lock(
        TableTree.table(session.catalog(), named.tableOid()), LockMode.SHARE_UPDATE_EXCLUSIVE);
    // It may have changed or gone while the lock was waited for.
    ForeignKeyEntry key = session.catalog().foreignKey(oid);
    if (key != null) {
      session.put(key.withValidated(false));
    }
  }
}

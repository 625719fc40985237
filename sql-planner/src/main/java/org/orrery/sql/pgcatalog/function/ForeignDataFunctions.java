package org.orrery.sql.pgcatalog.function;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;

/** The validator that PostgreSQL has for wrappers of connections to other PostgreSQL servers. */
final class ForeignDataFunctions {

  private static final Map<Integer, List<String>> OPTIONS =
      Map.of(
          SystemClasses.PG_FOREIGN_SERVER,
          List.of(
              "authtype",
              "service",
              "connect_timeout",
              "dbname",
              "host",
              "hostaddr",
              "port",
              "tty",
              "options",
              "requiressl",
              "sslmode",
              "gsslib"),
          SystemClasses.PG_USER_MAPPING,
          List.of("user", "password"));

  private ForeignDataFunctions() {}

  static void addTo(Contributions to) {
    to.answer(
        "postgresql_fdw_validator(_text,oid)",
        (_, a, row) ->
            validate(
                (byte[]) Objects.requireNonNull(a[0].get(row)), (int) Kernels.longAt(a, 1, row)));
  }

  private static boolean validate(byte[] options, int classOid) {
    List<String> valid = OPTIONS.getOrDefault(classOid, List.of());
    ArrayValue array = ArrayValue.read(BuiltinTypes.TEXT, options, 0, options.length);
    for (int i = 0; i < array.count(); i++) {
      String name =
          array.elements().isNull(i)
              ? ""
              : ((BytesVector) array.elements()).getString(i).split("=", -1)[0];
      if (!valid.contains(name)) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid option \"%s\"", name)
            .withHint(
                valid.isEmpty()
                    ? "There are no valid options in this context."
                    : "Valid options in this context are: " + String.join(", ", valid));
      }
    }
    return true;
  }
}

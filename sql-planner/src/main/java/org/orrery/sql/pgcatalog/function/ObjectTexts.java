package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.information.CatalogQueries;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;

/** {@code pg_describe_object}: what an object is, in words. */
final class ObjectTexts {

  private static final CatalogQueries QUERIES = new CatalogQueries("descriptions.sql");

  private ObjectTexts() {}

  static void addTo(Contributions to) {
    ObjectIdentities.addTo(to);
    ObjectAddresses.addTo(to);
    QueriedFunctions.addTo(to);
    to.text(
        "pg_describe_object(oid,oid,int4)",
        (context, a, row) ->
            describe(
                context,
                new ObjectAddress(
                    (int) longAt(a, 0, row), (int) longAt(a, 1, row), intAt(a, 2, row))));
  }

  private static @Nullable String describe(EvaluationContext context, ObjectAddress object) {
    String found = new ObjectDescriptions(SessionInfo.of(context)).find(object.meant());
    return found != null ? found : ofSystem(context, object);
  }

  /** Describes one of the system's own objects that have no entry, only a row in their catalog. */
  private static @Nullable String ofSystem(EvaluationContext context, ObjectAddress object) {
    Relation holder = SessionInfo.of(context).catalog().relation(object.classOid());
    String sql = holder == null ? null : QUERIES.text(holder.name());
    if (sql == null) {
      return null;
    }
    List<@Nullable Object> oid = List.of(Integer.toUnsignedLong(object.oid()));
    List<@Nullable Object[]> rows =
        CatalogQueries.run(context, sql, List.of(BuiltinTypes.OID), oid).rows();
    return !rows.isEmpty() && rows.getFirst()[0] instanceof byte[] text
        ? new String(text, StandardCharsets.UTF_8)
        : null;
  }
}

package org.orrery.sql.pgcatalog.function;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.information.CatalogQueries;

/** {@code pg_identify_object} and {@code pg_identify_object_as_address}. */
final class ObjectIdentities {

  private static final CatalogQueries QUERIES = new CatalogQueries("identities.sql");
  private static final List<SqlType> PARAMETERS = List.of(BuiltinTypes.OID, BuiltinTypes.INT4);
  private static final SqlType TEXT = BuiltinTypes.TEXT;

  // The results of a query of identities.sql.
  private static final int KIND = 0;
  private static final int SCHEMA = 1;
  private static final int NAME = 2;
  private static final int IDENTITY = 3;
  private static final int NAMES = 4;
  private static final int ARGUMENTS = 5;

  private ObjectIdentities() {}

  static void addTo(Contributions to) {
    to.set(
        "pg_identify_object(oid,oid,int4)",
        (context, a, _) -> {
          @Nullable Object[] found = find(context, a);
          return new RowsOf(List.of(TEXT, TEXT, TEXT, TEXT))
              .add(found[KIND], quoted(found[SCHEMA]), quoted(found[NAME]), found[IDENTITY])
              .rows();
        });
    to.set(
        "pg_identify_object_as_address(oid,oid,int4)",
        (context, a, _) -> {
          @Nullable Object[] found = find(context, a);
          return new RowsOf(List.of(TEXT, BuiltinTypes.TEXT_ARRAY, BuiltinTypes.TEXT_ARRAY))
              .add(found[KIND], found[NAMES], found[ARGUMENTS])
              .rows();
        });
  }

  private static @Nullable String quoted(@Nullable Object name) {
    return name instanceof byte[] bytes
        ? Deparser.identifier(new String(bytes, StandardCharsets.UTF_8))
        : null;
  }

  /** The identity of an object; only the kind when the object is gone. */
  private static @Nullable Object[] find(EvaluationContext context, @Nullable Object[] address) {
    Catalog catalog = SessionInfo.of(context).catalog();
    ObjectClass of =
        ObjectClass.of(catalog, ((Long) Objects.requireNonNull(address[0])).intValue());
    String sql = of.nameColumn() == null ? QUERIES.text(of.catalog()) : byName(of);
    List<@Nullable Object[]> rows =
        sql == null
            ? List.of()
            : CatalogQueries.run(context, sql, PARAMETERS, Arrays.asList(address[1], address[2]))
                .rows();
    if (!rows.isEmpty()) {
      return rows.getFirst();
    }
    var gone = new @Nullable Object[ARGUMENTS + 1];
    gone[KIND] = of.kind();
    return gone;
  }

  /** The query for objects that have a name, and maybe a schema. */
  private static String byName(ObjectClass of) {
    return """
    SELECT '%s', schema, name, concat_ws('.', quote_ident(schema), quote_ident(name)),
      array_remove(ARRAY[schema, name], NULL), '{}'::text[]
    FROM (SELECT %s::text, (SELECT nspname::text FROM pg_namespace n WHERE n.oid = %s)
      FROM %s o WHERE o.oid = $1) s(name, schema)
    """
        .formatted(
            of.kind(),
            of.nameColumn(),
            Objects.requireNonNullElse(of.schemaColumn(), "0"),
            of.readable());
  }
}

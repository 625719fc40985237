package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.longAt;

import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TextObjectEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.OperatorText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StatisticsObjects;

/**
 * The family of {@code pg_table_is_visible}: whether a name without a schema means the object. NULL
 * for an object that does not exist.
 */
final class Visibility {

  private Visibility() {}

  @FunctionalInterface
  private interface Rule {
    @Nullable Boolean apply(Catalog catalog, SearchPath path, int oid);
  }

  static void addTo(Contributions to) {
    add(to, "table", Visibility::table);
    add(
        to,
        "type",
        (catalog, path, oid) -> {
          SqlType type = catalog.type(oid);
          return type == null
              ? null
              : SqlNames.isVisible(catalog, path, type, SqlNames.schemaOf(catalog, type));
        });
    add(to, "function", Visibility::function);
    add(
        to,
        "operator",
        (catalog, path, oid) -> {
          OperatorDef operator = catalog.functions().operator(oid);
          return operator == null
              ? null
              : operator.isUsers()
                  ? new OperatorText(catalog, path).isVisible(operator)
                  : isSystemVisible(path);
        });
    var fixed = new FixedObjects();
    add(
        to,
        "opclass",
        (catalog, path, oid) ->
            fixed.isClass(oid)
                ? Boolean.valueOf(isSystemVisible(path))
                : object(catalog, path, SystemClasses.PG_OPCLASS, oid));
    add(
        to,
        "opfamily",
        (catalog, path, oid) ->
            fixed.isFamily(oid)
                ? Boolean.valueOf(isSystemVisible(path))
                : object(catalog, path, SystemClasses.PG_OPFAMILY, oid));
    add(to, "collation", rule(TextObjects.COLLATIONS));
    add(to, "ts_config", rule(TextObjects.CONFIGURATIONS));
    add(to, "ts_dict", rule(TextObjects.DICTIONARIES));
    add(to, "ts_parser", rule(TextObjects.PARSERS));
    add(to, "ts_template", rule(TextObjects.TEMPLATES));
    add(to, "conversion", rule(TextObjects.CONVERSIONS));
    add(
        to,
        "statistics_obj",
        (catalog, path, oid) -> {
          Integer schema = StatisticsObjects.schema(catalog, oid);
          return schema == null ? null : path.schemaOids().contains(schema);
        });
  }

  private static void add(Contributions to, String kind, Rule rule) {
    to.answer(
        "pg_" + kind + "_is_visible(oid)",
        (context, a, row) -> {
          SessionInfo session = SessionInfo.of(context);
          return rule.apply(session.catalog(), session.searchPath(), (int) longAt(a, 0, row));
        });
  }

  private static Rule rule(TextObjects<?> sort) {
    return (catalog, path, oid) -> {
      TextObjectEntry object = sort.find(catalog, oid);
      return object == null ? null : sort.isVisible(catalog, path, object);
    };
  }

  private static boolean isSystemVisible(SearchPath path) {
    return path.schemaOids().contains(SystemSchemas.PG_CATALOG);
  }

  private static @Nullable Boolean table(Catalog catalog, SearchPath path, int oid) {
    Relation relation = catalog.relation(oid);
    if (relation != null) {
      return isFirst(catalog, path, relation.name(), relation.schemaOid());
    }
    IndexEntry index = catalog.index(oid);
    if (index != null) {
      return isFirst(catalog, path, index.name(), index.schemaOid());
    }
    TypeEntry type = RowTypes.composite(catalog, oid);
    return type == null ? null : isFirst(catalog, path, type.name(), type.schemaOid());
  }

  /** Whether no schema before it on the path has a relation or index of the name. */
  private static boolean isFirst(Catalog catalog, SearchPath path, String name, int schema) {
    for (int candidate : path.schemaOids()) {
      if (candidate == schema) {
        return true;
      }
      if (catalog.relation(candidate, name) != null || catalog.index(candidate, name) != null) {
        return false;
      }
    }
    return false;
  }

  private static @Nullable Boolean function(Catalog catalog, SearchPath path, int oid) {
    FunctionDef function = catalog.functions().function(oid);
    return function == null ? null : SqlNames.isVisible(catalog, path, function);
  }

  /** Whether the path finds an object before any other of its sort and name. */
  private static @Nullable Boolean object(Catalog catalog, SearchPath path, int classOid, int oid) {
    ObjectEntry object = catalog.entries().object(classOid, oid);
    if (object == null) {
      return null;
    }
    for (int schemaOid : path.schemaOids()) {
      if (catalog.find(object.getClass(), schemaOid, object.storedName()) != null) {
        return schemaOid == object.namespace();
      }
    }
    return false;
  }
}

package org.orrery.sql.pgcatalog.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.form.Typmods;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;

/** Names of objects as SQL text writes them. */
public final class SqlNames {

  private SqlNames() {}

  /** Name of a schema that must exist. */
  public static String schema(Catalog catalog, int oid) {
    SchemaEntry schema = catalog.schema(oid);
    if (schema == null) {
      throw Invariant.broken("no schema " + oid);
    }
    return schema.name();
  }

  /** Name of a role, or {@code unknown (OID=n)}. */
  public static String role(Catalog catalog, int oid) {
    RoleEntry role = catalog.role(oid);
    return role != null ? role.name() : "unknown (OID=" + Integer.toUnsignedString(oid) + ")";
  }

  /** {@code schema.name}, each quoted as needed. */
  public static String qualified(Catalog catalog, int schemaOid, String name) {
    return Deparser.identifier(schema(catalog, schemaOid)) + "." + Deparser.identifier(name);
  }

  /** What stands before a name in a schema. */
  static String qualifier(String schema) {
    return Deparser.identifier(schema) + ".";
  }

  /** A relation's name, with its schema when the search path does not lead to it. */
  public static String relation(Catalog catalog, SearchPath path, Relation relation) {
    Relation found = path.relation(catalog, relation.name());
    return found != null && found.oid() == relation.oid()
        ? Deparser.identifier(relation.name())
        : qualified(catalog, relation.schemaOid(), relation.name());
  }

  /** The name of a relation, index or composite type by its OID in pg_class; null for none. */
  static @Nullable String ofClass(Catalog catalog, SearchPath path, int oid) {
    Relation relation = catalog.relation(oid);
    if (relation != null) {
      return relation(catalog, path, relation);
    }
    IndexEntry index = catalog.index(oid);
    if (index != null) {
      return inSchema(catalog, path, index.schemaOid(), index.name());
    }
    TypeEntry type = RowTypes.composite(catalog, oid);
    return type == null ? null : inSchema(catalog, path, type.schemaOid(), type.name());
  }

  private static String inSchema(Catalog catalog, SearchPath path, int schemaOid, String name) {
    return path.schemaOids().contains(schemaOid)
        ? Deparser.identifier(name)
        : qualified(catalog, schemaOid, name);
  }

  /** A type's name without modifier, with its schema when the search path does not lead to it. */
  public static String type(Catalog catalog, SearchPath path, SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null && schemaOf(catalog, element) != SystemSchemas.PG_CATALOG) {
      return type(catalog, path, element) + "[]";
    }
    int schemaOid = schemaOf(catalog, type);
    return schemaOid == SystemSchemas.PG_CATALOG || isVisible(catalog, path, type, schemaOid)
        ? TypeNames.format(type, Typmods.NONE)
        : qualified(catalog, schemaOid, type.name());
  }

  /** {@code name_oid}, cut to the length of a name before the OID: {@code nameconcatoid}. */
  public static String withOid(String name, int oid) {
    String suffix = "_" + Integer.toUnsignedString(oid);
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    int most = Typmods.NAME_BYTES_MAX - suffix.length();
    int length = CharacterTypes.clip(text, 0, text.length, most);
    return new String(text, 0, length, StandardCharsets.UTF_8) + suffix;
  }

  /** A function's name, with its schema when the search path does not lead to it. */
  static List<String> function(Catalog catalog, SearchPath path, FunctionDef function) {
    return isVisible(catalog, path, function)
        ? List.of(function.name())
        : List.of(AvailableExtension.schemaOf(catalog, function), function.name());
  }

  /**
   * The name of a function that is built in, as a search path needs it: with its schema where the
   * path leads to users' functions of the name.
   *
   * @param stored as the catalog keeps it: functions of extensions have their schema
   */
  static List<String> builtIn(Catalog catalog, SearchPath path, List<String> stored) {
    String name = stored.getLast();
    String schema = stored.size() < 2 ? "pg_catalog" : stored.get(stored.size() - 2);
    List<FunctionDef> there =
        catalog.functionsNamed(name).stream().filter(each -> each.schema().equals(schema)).toList();
    if (there.isEmpty()) {
      // Part of SQL's syntax, or a user's function in a text of a former version.
      return stored;
    }
    boolean isFound =
        !isTaken(catalog, path, name)
            && (schema.equals("pg_catalog")
                || there.stream().anyMatch(each -> isVisible(catalog, path, each)));
    return isFound
        ? List.of(name)
        : List.of(AvailableExtension.schemaOf(catalog, there.getFirst()), name);
  }

  private static boolean isTaken(Catalog catalog, SearchPath path, String function) {
    return catalog.functions().functions(function).stream()
        .anyMatch(
            each ->
                !Oids.isBuiltIn(each.oid()) && isVisible(catalog, path.withoutTemporary(), each));
  }

  /**
   * The functions that a command can mean by a name: in the given schema, else along the search
   * path. An extension's functions answer to {@code public} too, unless a user's own is there.
   */
  public static List<FunctionDef> functions(
      Catalog catalog, SearchPath path, @Nullable String schemaName, String name) {
    List<@Nullable SchemaEntry> schemas = new ArrayList<>();
    if (schemaName == null) {
      path.withoutTemporary().schemaOids().forEach(oid -> schemas.add(catalog.schema(oid)));
    } else {
      schemas.add(path.schema(catalog, schemaName));
    }
    var bySignature = new LinkedHashMap<List<SqlType>, FunctionDef>();
    List<FunctionDef> named = catalog.functionsNamed(name);
    // Where a function is counts before the schema that it was declared in.
    for (Function<FunctionDef, String> home :
        List.<Function<FunctionDef, String>>of(
            each -> AvailableExtension.schemaOf(catalog, each), FunctionDef::schema)) {
      for (SchemaEntry schema : schemas) {
        named.stream()
            .filter(each -> schema != null && home.apply(each).equals(schema.name()))
            .forEach(each -> bySignature.putIfAbsent(catalog.signature(each), each));
      }
    }
    return List.copyOf(bySignature.values());
  }

  /** Whether a function's name without schema means it. */
  public static boolean isVisible(Catalog catalog, SearchPath path, FunctionDef function) {
    SchemaEntry home = catalog.schema(AvailableExtension.schemaOf(catalog, function));
    int place = home == null ? -1 : path.schemaOids().indexOf(home.oid());
    if (place <= 0) {
      return place == 0;
    }
    List<String> earlier =
        path.schemaOids().subList(0, place).stream()
            .flatMap(oid -> Stream.ofNullable(catalog.schema(oid)))
            .map(SchemaEntry::name)
            .toList();
    return catalog.functionsNamed(function.name()).stream()
        .noneMatch(
            other ->
                earlier.contains(AvailableExtension.schemaOf(catalog, other))
                    && catalog.signature(other).equals(catalog.signature(function)));
  }

  /** OID of a type's schema. */
  public static int schemaOf(Catalog catalog, SqlType type) {
    if (!type.isDefined()) {
      SqlType element = type.element();
      AvailableExtension of =
          AvailableExtension.ofType(element == null ? type.oid() : element.oid());
      ExtensionEntry extension = of == null ? null : catalog.extension(of.sqlName());
      return of == null || extension == null
          ? SystemSchemas.PG_CATALOG
          : of.typeSchema(extension.schemaOid());
    }
    TypeEntry defined = catalog.definedType(type.oid());
    Relation relation = defined == null ? RowTypes.relation(catalog, type) : null;
    return defined != null
        ? defined.schemaOid()
        : relation == null ? SystemSchemas.PG_CATALOG : relation.schemaOid();
  }

  /** Whether a type's name without schema means it. */
  public static boolean isVisible(Catalog catalog, SearchPath path, SqlType type, int schemaOid) {
    for (int candidate : path.schemaOids()) {
      SchemaEntry schema = catalog.schema(candidate);
      SqlType found = schema == null ? null : catalog.type(schema.name(), type.name());
      // A type of an extension that was not created hides no other.
      boolean hides =
          found != null
              && schemaOf(catalog, found) == candidate
              && AvailableExtension.isCreated(catalog, AvailableExtension.ofType(found.oid()));
      if (candidate == schemaOid || hides) {
        return candidate == schemaOid;
      }
    }
    return false;
  }
}

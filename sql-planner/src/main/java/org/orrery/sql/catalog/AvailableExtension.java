package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.LabelTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.storage.api.CatalogStore;

/**
 * An extension that CREATE EXTENSION knows. Its objects are built in, whether or not it was
 * created.
 */
public enum AvailableExtension {
  /** The last release line for PostgreSQL 15. */
  TIMESCALEDB(
      "timescaledb",
      "2.28.3",
      "Hypertables and functions for time series, built into the server",
      0),
  /** Summaries and what reads them. */
  TIMESCALEDB_TOOLKIT(
      "timescaledb_toolkit",
      "1.23.0",
      "Hyperfunctions for time series, built into the server",
      13_700,
      300),
  /** The language, which needs no functions of its own here. */
  PLPGSQL("plpgsql", "1.0", "PL/pgSQL procedural language", 13_560),
  /** UUIDs of all versions; TypeORM and others create it before their tables. */
  UUID_OSSP("uuid-ossp", "1.1", "generate universally unique identifiers (UUIDs)", 14_200),
  /** Digests and random bytes. */
  PGCRYPTO("pgcrypto", "1.3", "cryptographic functions", 14_300),
  /** Scalars in GiST indexes, which exclusion constraints compare with {@code =}; distances. */
  BTREE_GIST("btree_gist", "1.7", "support for indexing common datatypes in GiST", 14_400),
  /** Scalars in GIN indexes. */
  BTREE_GIN("btree_gin", "1.3", "support for indexing common datatypes in GIN", 14_500),
  /** Likeness of texts. */
  PG_TRGM(
      "pg_trgm",
      "1.6",
      "text similarity measurement and index searching based on trigrams",
      14_600),
  /** Distance and sound of words, without the double metaphone. */
  FUZZYSTRMATCH(
      "fuzzystrmatch", "1.1", "determine similarities and distance between strings", 14_700),
  /** Texts without accents. */
  UNACCENT("unaccent", "1.1", "text search dictionary that removes accents", 14_800),
  /** Texts that are equal whatever their case. */
  CITEXT("citext", "1.6", "data type for case-insensitive character strings", 16_000),
  /** Texts by keys. */
  HSTORE("hstore", "1.8", "data type for storing sets of (key, value) pairs", 16_100),
  /** Counts of statements, which begin when it is created. */
  PG_STAT_STATEMENTS(
      "pg_stat_statements",
      "1.10",
      "track planning and execution statistics of all SQL statements executed",
      16_200),
  /** Pivot tables, and walks through trees. */
  TABLEFUNC(
      "tablefunc", "1.0", "functions that manipulate whole tables, including crosstab", 16_300, 20),
  /** Paths in trees. */
  LTREE("ltree", "1.2", "data type for hierarchical tree-like structures", 11_500, 200),
  /** Arrays of integers as lists and sets. */
  INTARRAY(
      "intarray",
      "1.5",
      "functions, operators, and index support for 1-D arrays of integers",
      11_700),
  /** A trigger that notes when a row was updated. */
  MODDATETIME("moddatetime", "1.0", "functions for tracking last modification time", 11_800, 10),
  /** Boxes and points in many dimensions. */
  CUBE("cube", "1.5", "data type for multidimensional cubes", 11_200),
  /** Distances between places on the earth. */
  EARTHDISTANCE(
      "earthdistance",
      "1.1",
      "calculate great-circle distances on the surface of the Earth",
      11_300,
      30),
  /** Samples of a number of rows. */
  TSM_SYSTEM_ROWS(
      "tsm_system_rows",
      "1.0",
      "TABLESAMPLE method which accepts number of rows as a limit",
      11_330,
      10),
  /** A trigger that notes who wrote a row. */
  INSERT_USERNAME(
      "insert_username", "1.0", "functions for tracking who changed a table", 11_810, 10),
  /** A trigger that numbers rows. */
  AUTOINC("autoinc", "1.0", "functions for autoincrementing fields", 11_820, 10),
  /** A trigger that notifies of changed rows. */
  TCN("tcn", "1.0", "Triggered change notifications", 11_830, 10),
  /** A domain for references to large objects, and a trigger that removes them with their rows. */
  LO("lo", "1.1", "Large Object maintenance", 11_840, 10),
  /** What {@code pg_stat_ssl} says of the session's connection. */
  SSLINFO("sslinfo", "1.2", "information about SSL certificates", 11_850, 20),
  /** An access method for equality on many columns; storage answers by its own means. */
  BLOOM("bloom", "1.0", "bloom access method - signature file based index", 11_870, 10);

  private static final int OBJECTS_MAX = 100;

  private final String name;
  private final String version;
  private final String comment;
  private final int oidFirst;
  private final int objectsMax;

  AvailableExtension(String name, String version, String comment, int oidFirst) {
    this(name, version, comment, oidFirst, OBJECTS_MAX);
  }

  AvailableExtension(String name, String version, String comment, int oidFirst, int objectsMax) {
    this.objectsMax = objectsMax;
    this.name = name;
    this.version = version;
    this.comment = comment;
    this.oidFirst = oidFirst;
  }

  /** Its name in SQL. */
  public String sqlName() {
    return name;
  }

  /** Its only version. */
  public String version() {
    return version;
  }

  /** What it is for. */
  public String comment() {
    return comment;
  }

  /**
   * Where the OIDs of its functions and other objects begin, of which there are fewer than 100; 0
   * for {@link #TIMESCALEDB}.
   */
  public int oidFirst() {
    return oidFirst;
  }

  /** Whether who may create in the database may create it, too; superusers create the others. */
  public boolean isTrusted() {
    return switch (this) {
      case PG_STAT_STATEMENTS,
          MODDATETIME,
          EARTHDISTANCE,
          INSERT_USERNAME,
          AUTOINC,
          SSLINFO,
          BLOOM ->
          false;
      default -> true;
    };
  }

  /** The extension that must be created before this one, or null. */
  public @Nullable AvailableExtension required() {
    return this == EARTHDISTANCE ? CUBE : null;
  }

  /** Whether ALTER EXTENSION may move it to another schema. */
  public boolean isRelocatable() {
    return this != TIMESCALEDB && this != TIMESCALEDB_TOOLKIT && this != PLPGSQL;
  }

  /** The extension of a name, or null. */
  public static @Nullable AvailableExtension find(String name) {
    for (AvailableExtension each : values()) {
      if (each.name.equals(name)) {
        return each;
      }
    }
    return null;
  }

  /** The extension that a function belongs to; null for PostgreSQL's own and users'. */
  public static @Nullable AvailableExtension of(FunctionDef function) {
    boolean isUsers = Integer.compareUnsigned(function.oid(), CatalogStore.OID_FIRST) >= 0;
    if (isUsers
        || function.schema().equals("pg_catalog")
        || function.schema().equals("information_schema")) {
      return null;
    }
    if (function.schema().equals(SystemSchemas.TOOLKIT_SCHEMA)) {
      return TIMESCALEDB_TOOLKIT;
    }
    AvailableExtension found = ofBuiltIn(function.oid());
    return found == null ? TIMESCALEDB : found;
  }

  /**
   * The schema that the catalogs show a function in. An extension's function that is declared in
   * {@code public} is where the extension is.
   */
  public static String schemaOf(Catalog catalog, FunctionDef function) {
    AvailableExtension of = function.schema().equals("public") ? of(function) : null;
    ExtensionEntry extension = of == null ? null : catalog.extension(of.sqlName());
    SchemaEntry schema = extension == null ? null : catalog.schema(extension.schemaOid());
    return schema == null ? function.schema() : schema.name();
  }

  /**
   * Whether a schema's name leads to a function: that of {@link #schemaOf}, or the declared one.
   */
  public static boolean isIn(Catalog catalog, FunctionDef function, String schema) {
    return function.schema().equals(schema) || schemaOf(catalog, function).equals(schema);
  }

  /** Whether a function is PostgreSQL's or a user's, or of an extension that was created. */
  public static boolean isCreated(Catalog catalog, FunctionDef function) {
    return isCreated(catalog, of(function));
  }

  /** Whether an extension was created; true for null, which stands for no extension's objects. */
  public static boolean isCreated(Catalog catalog, @Nullable AvailableExtension extension) {
    return extension == null || catalog.extension(extension.sqlName()) != null;
  }

  /**
   * Whether a built-in function's columns are declared by {@code RETURNS TABLE}, as TimescaleDB and
   * its toolkit do; PostgreSQL and its extensions have OUT parameters.
   */
  public static boolean returnsTable(FunctionDef function) {
    AvailableExtension extension = of(function);
    return (extension == TIMESCALEDB || extension == TIMESCALEDB_TOOLKIT)
        && function.returnsSet()
        && !function.outputs().isEmpty();
  }

  /** The extension among whose OIDs a built-in object's is; null for none. */
  public static @Nullable AvailableExtension ofBuiltIn(int oid) {
    for (AvailableExtension each : values()) {
      int index = oid - each.oidFirst;
      if (each != TIMESCALEDB && index >= 0 && index < each.objectsMax) {
        return each;
      }
    }
    return null;
  }

  /** The extension that has a type, or null. */
  public static @Nullable AvailableExtension ofType(int oid) {
    return Types.EXTENSIONS.get(oid);
  }

  /** The extension of each type by the type's OID; made on first use. */
  private static final class Types {
    static final Map<Integer, AvailableExtension> EXTENSIONS =
        Arrays.stream(values())
            .flatMap(each -> each.typeOids().stream().map(oid -> Map.entry(oid, each)))
            .collect(
                Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, (a, _) -> a));
  }

  /**
   * The schema of its types; TimescaleDB's has one of its own.
   *
   * @param schemaOid where the extension is
   */
  public int typeSchema(int schemaOid) {
    return this == TIMESCALEDB ? SystemSchemas.TIMESCALEDB_INTERNAL : schemaOid;
  }

  /** Its domains, which are entries of the catalog while the extension is. */
  public List<TypeEntry> domains(int schemaOid) {
    return switch (this) {
      case EARTHDISTANCE -> List.of(StandardDomains.earth(schemaOid));
      case LO -> List.of(StandardDomains.largeObject(schemaOid));
      default -> List.of();
    };
  }

  /** Its routines in SQL and PL/pgSQL, which are entries of the catalog while the extension is. */
  public List<RoutineEntry> routines(int schemaOid) {
    return ExtensionRoutines.of(this, schemaOid);
  }

  /**
   * Whether a built-in operator can be used. The operators of {@code cube}, {@code earthdistance},
   * {@code ltree}, {@code intarray} and {@code btree_gist} wait for their extension, since they
   * would give other expressions a meaning or make them ambiguous.
   */
  public static boolean isUsable(Catalog catalog, OperatorDef operator) {
    int oid = operator.oid();
    boolean waits =
        (oid >= CUBE.oidFirst && oid < MODDATETIME.oidFirst)
            || (oid >= BTREE_GIST.oidFirst && oid < BTREE_GIN.oidFirst);
    return !waits || isCreated(catalog, ofBuiltIn(operator.oid()));
  }

  /**
   * Whether a built-in operator class can be used. Those of {@code btree_gist} and {@code
   * btree_gin} wait for their extension, since they are for PostgreSQL's own types.
   */
  public static boolean isClassUsable(Catalog catalog, int classOid) {
    AvailableExtension extension = ofBuiltIn(classOid);
    return (extension != BTREE_GIST && extension != BTREE_GIN) || isCreated(catalog, extension);
  }

  /** OIDs of its types. */
  public List<Integer> typeOids() {
    return switch (this) {
      case TIMESCALEDB ->
          List.of(
              BuiltinTypes.DIMENSION_INFO.oid(),
              BuiltinTypes.COMPRESSED_DATA.oid(),
              BuiltinTypes.BLOOM1.oid());
      case TIMESCALEDB_TOOLKIT -> summaryOids();
      case CITEXT -> List.of(BuiltinTypes.CITEXT.oid(), BuiltinTypes.CITEXT_ARRAY.oid());
      case HSTORE -> List.of(BuiltinTypes.HSTORE.oid(), BuiltinTypes.HSTORE_ARRAY.oid());
      case LTREE ->
          Stream.of(
                  LabelTypes.LTREE,
                  LabelTypes.LTREE_ARRAY,
                  LabelTypes.LQUERY,
                  LabelTypes.LQUERY_ARRAY,
                  LabelTypes.LTXTQUERY,
                  LabelTypes.LTXTQUERY_ARRAY)
              .map(SqlType::oid)
              .toList();
      case INTARRAY -> List.of(LabelTypes.QUERY_INT.oid(), LabelTypes.QUERY_INT_ARRAY.oid());
      case CUBE -> List.of(GeometricTypes.CUBE.oid(), GeometricTypes.CUBE_ARRAY.oid());
      case EARTHDISTANCE -> List.of(StandardDomains.EARTH_OID, StandardDomains.EARTH_OID - 1);
      case LO -> List.of(StandardDomains.LO_OID, StandardDomains.LO_OID - 1);
      case PLPGSQL,
          INSERT_USERNAME,
          AUTOINC,
          TCN,
          SSLINFO,
          BLOOM,
          MODDATETIME,
          TSM_SYSTEM_ROWS,
          UUID_OSSP,
          PGCRYPTO,
          BTREE_GIST,
          BTREE_GIN,
          PG_TRGM,
          FUZZYSTRMATCH,
          UNACCENT,
          TABLEFUNC,
          PG_STAT_STATEMENTS ->
          List.of();
    };
  }

  private static List<Integer> summaryOids() {
    var oids = new ArrayList<Integer>();
    oids.add(BuiltinTypes.TIMEWEIGHTSUMMARY.oid());
    oids.add(BuiltinTypes.TIMEWEIGHTSUMMARY_ARRAY.oid());
    for (SqlType type : SummaryTypes.all()) {
      oids.add(type.oid());
      oids.add(type.oid() + 1);
    }
    return oids;
  }

  /** The functions that catalogs list: not those of extensions that were not created. */
  public static List<FunctionDef> existing(Catalog catalog) {
    return catalog.functions().allFunctions().stream()
        .filter(function -> isCreated(catalog, function))
        .toList();
  }

  /** The schema of the created extension that has a built-in operator, class or family, or null. */
  public static @Nullable SchemaEntry schemaOfMember(Catalog catalog, int oid) {
    AvailableExtension of = ofBuiltIn(oid);
    ExtensionEntry extension = of == null ? null : catalog.extension(of.sqlName());
    return extension == null ? null : catalog.schema(extension.schemaOid());
  }
}

package org.orrery.sql.pgcatalog.text;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.DefaultAclEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.ObjectEntry;
import org.orrery.sql.catalog.ObjectNaming;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemColumn;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.TransformEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.role.SecuredObject;

/** Objects in words, as {@code pg_describe_object} and messages about dependencies name them. */
public final class ObjectDescriptions implements ObjectNaming {

  private final Catalog catalog;
  private final SearchPath path;

  /** For a reader with a search path. */
  private ObjectDescriptions(Catalog catalog, SearchPath path) {
    this.catalog = catalog;
    this.path = path;
  }

  /** For a session, with the catalog as the session sees it now. */
  public ObjectDescriptions(SessionInfo session) {
    this(session.catalog(), session.searchPath());
  }

  @Override
  public String of(ObjectAddress object) {
    String text = find(object);
    return text == null ? "object " + Integer.toUnsignedString(object.oid()) : text;
  }

  @Override
  public String qualified(int schemaOid, String name) {
    return path.schemaOids().contains(schemaOid)
        ? Deparser.identifier(name)
        : SqlNames.qualified(catalog, schemaOid, name);
  }

  /** An object in words; null when there is no such object. */
  public @Nullable String find(ObjectAddress object) {
    CatalogEntry holder =
        object.classOid() == SystemClasses.PG_CONSTRAINT && Oids.isBuiltIn(object.oid())
            ? catalog.constraintHolder(object.oid())
            : catalog.dependencies().holder(object);
    int oid = object.oid();
    return switch (object.classOid()) {
      case SystemClasses.PG_CLASS -> relation(object, holder);
      case SystemClasses.PG_PROC -> function(oid);
      case SystemClasses.PG_TRIGGER ->
          holder == null
              ? words(
                  KeyTrigger.find(catalog, oid),
                  each -> on("trigger " + each.name(), each.tableOid()))
              : held(object, holder);
      case SystemClasses.PG_TYPE -> words(catalog.type(oid), type -> "type " + type(type));
      case SystemClasses.PG_NAMESPACE -> named("schema", catalog.schema(oid));
      case SystemClasses.PG_AUTHID -> named("role", catalog.role(oid));
      case SystemClasses.PG_DATABASE -> named("database", catalog.database(oid));
      case SystemClasses.PG_EXTENSION -> named("extension", holder);
      case SystemClasses.PG_LARGEOBJECT -> "large object " + Integer.toUnsignedString(oid);
      case SystemClasses.PG_LANGUAGE -> named("language", LanguageEntry.find(catalog, oid));
      case SystemClasses.PG_OPERATOR ->
          words(
              catalog.functions().operator(oid),
              operator -> "operator " + new OperatorText(catalog, path).signature(operator));
      case SystemClasses.PG_OPCLASS, SystemClasses.PG_OPFAMILY ->
          holder instanceof ObjectEntry made
              ? made.describe(object, this)
              : new OperatorClasses().describe(object);
      case SearchDictionaryEntry.CLASS_OID ->
          words(TextObjects.DICTIONARIES.find(catalog, oid), entry -> entry.describe(object, this));
      default -> words(holder, entry -> held(object, entry));
    };
  }

  private static <T> @Nullable String words(@Nullable T found, Function<T, String> text) {
    return found == null ? null : text.apply(found);
  }

  private static @Nullable String named(String noun, @Nullable CatalogEntry entry) {
    return entry == null ? null : noun + " " + entry.name();
  }

  /** An object that only its entry knows. */
  private String held(ObjectAddress object, CatalogEntry holder) {
    return switch (holder) {
      case CatalogEntry _ when object.classOid() == SystemClasses.PG_ATTRDEF ->
          "default value for " + of(ObjectAddress.column(object.oid(), object.part()));
      case ViewEntry _, MaterializedViewEntry _ -> on("rule _RETURN", holder.oid());
      case TableEntry table when object.classOid() == SystemClasses.PG_CONSTRAINT ->
          on(check(table.checks(), object), table.oid());
      case TableEntry table -> "partitioning of " + of(ObjectAddress.of(table));
      case TypeEntry type when type.definition() instanceof TypeEntry.Domain domain ->
          check(domain.checks(), object);
      case IndexEntry index -> on("constraint " + index.name(), index.tableOid());
      case ForeignKeyEntry key -> on("constraint " + key.name(), key.tableOid());
      case TriggerEntry trigger when object.classOid() == SystemClasses.PG_CONSTRAINT ->
          on("constraint " + trigger.constraintName(), trigger.tableOid());
      case TriggerEntry trigger -> on("trigger " + trigger.name(), trigger.tableOid());
      case RowSecurityEntry security ->
          security.policies().stream()
              .filter(each -> each.oid() == object.oid())
              .map(each -> on("policy " + each.name(), security.oid()))
              .collect(Collectors.joining());
      case StorageSettingsEntry settings -> statistics(settings, object.oid());
      case CastEntry cast ->
          "cast from "
              + type(catalog.type(cast.source()))
              + " to "
              + type(catalog.type(cast.target()));
      case TransformEntry transform ->
          "transform for "
              + type(catalog.type(transform.typeOid()))
              + " "
              + of(ObjectAddress.of(SystemClasses.PG_LANGUAGE, transform.languageOid()));
      case DefaultAclEntry defaults -> defaults(defaults);
      case ObjectEntry entry -> entry.describe(object, this);
      default -> holder.name();
    };
  }

  private String on(String member, int relationOid) {
    return member + " on " + of(ObjectAddress.relation(relationOid));
  }

  private static String check(List<TableEntry.CheckEntry> checks, ObjectAddress object) {
    return checks.stream()
        .filter(each -> each.oid() == object.oid())
        .map(each -> "constraint " + each.name())
        .collect(Collectors.joining());
  }

  private String statistics(StorageSettingsEntry settings, int oid) {
    return settings.statistics().stream()
        .filter(each -> each.oid() == oid)
        .map(
            each ->
                "statistics object "
                    + qualified(each.schemaOid(catalog, settings.oid()), each.name()))
        .collect(Collectors.joining());
  }

  private String defaults(DefaultAclEntry entry) {
    String objects =
        switch (entry.objectType()) {
          case 'r' -> "relations";
          case 'S' -> "sequences";
          case 'f' -> "functions";
          case 'T' -> "types";
          default -> "schemas";
        };
    SchemaEntry schema = catalog.schema(entry.schemaOid());
    return "default privileges on new %s belonging to role %s%s"
        .formatted(
            objects,
            SqlNames.role(catalog, entry.roleOid()),
            schema == null ? "" : " in schema " + schema.name());
  }

  private String type(@Nullable SqlType type) {
    return type == null ? "???" : SqlNames.type(catalog, path, type);
  }

  /** PostgreSQL calls procedures and aggregates functions, too. */
  private @Nullable String function(int oid) {
    FunctionDef function = catalog.functions().function(oid);
    if (function != null) {
      String name = Deparser.qualifiedName(SqlNames.function(catalog, path, function));
      return function(name, catalog.signature(function));
    }
    List<SqlType> types =
        UncallableFunctions.argumentTypes(oid).stream().map(catalog::type).toList();
    return types.stream().anyMatch(Objects::isNull)
        ? null
        : words(UncallableFunctions.name(oid), name -> function(Deparser.identifier(name), types));
  }

  private String function(String name, List<SqlType> types) {
    return types.stream()
        .map(this::type)
        .collect(Collectors.joining(",", "function " + name + "(", ")"));
  }

  private @Nullable String relation(ObjectAddress object, @Nullable CatalogEntry holder) {
    Relation relation = catalog.relation(object.oid());
    if (object.isColumn()) {
      String name =
          words(
              relation == null ? null : relation.columnNumbered(object.part()), ColumnEntry::name);
      if (object.part() < 0) {
        name = words(SystemColumn.numbered(object.part()), SystemColumn::sqlName);
      } else if (holder instanceof TypeEntry type
          && type.definition() instanceof TypeEntry.Composite composite) {
        for (TypeEntry.Field field : composite.fields()) {
          name = field.number() == object.part() ? field.name() : name;
        }
      }
      return name == null ? null : "column " + name + " of " + of(object.whole());
    }
    if (holder instanceof TypeEntry type) {
      return "composite type " + qualified(type.schemaOid(), type.name());
    }
    if (relation == null) {
      return words(
          catalog.index(object.oid()),
          index -> "index " + qualified(index.schemaOid(), index.name()));
    }
    return SecuredObject.of(catalog, relation).noun()
        + " "
        + SqlNames.relation(catalog, path, relation);
  }
}

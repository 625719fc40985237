package org.orrery.sql.pgcatalog.function;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.NamedEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.WrapperEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.role.SecuredObject;

/** Kinds of objects that functions such as {@code has_table_privilege} ask about. */
enum PrivilegeTarget {
  TABLE(Grantable.TABLE),
  ANY_COLUMN(Grantable.COLUMN),
  SEQUENCE(Grantable.SEQUENCE),
  SCHEMA(Grantable.SCHEMA),
  DATABASE(Grantable.DATABASE),
  FUNCTION(Grantable.FUNCTION),
  TYPE(Grantable.TYPE),
  LANGUAGE(Grantable.LANGUAGE),
  SERVER(Grantable.FOREIGN_SERVER),
  FOREIGN_DATA_WRAPPER(Grantable.FOREIGN_DATA_WRAPPER),
  TABLESPACE(Grantable.TABLESPACE);

  private final Grantable kind;

  PrivilegeTarget(Grantable kind) {
    this.kind = kind;
  }

  /** The middle of the function's name. */
  String functionName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The names that a function takes, besides the names of the privileges. */
  Set<String> oldNames() {
    return this == TABLE ? Set.of("RULE") : Set.of();
  }

  /** What there are privileges for. */
  Grantable kind() {
    return kind;
  }

  /** The named object. Throws when there is none. */
  SecuredObject find(EvaluationContext context, String name) {
    SessionInfo session = SessionInfo.of(context);
    return switch (this) {
      case TABLE, ANY_COLUMN, SEQUENCE -> {
        SecuredObject relation = relation(session.catalog(), Lookups.relation(context, name));
        if (this == SEQUENCE && (relation == null || relation.kind() != Grantable.SEQUENCE)) {
          throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a sequence", name);
        }
        yield known(relation, SqlState.UNDEFINED_TABLE, name);
      }
      case SCHEMA -> {
        SchemaEntry schema = session.catalog().schema(name);
        if (schema == null) {
          throw SchemaEntry.undefined(name);
        }
        yield SecuredObject.of(schema);
      }
      case DATABASE -> session.database(name);
      case SERVER, FOREIGN_DATA_WRAPPER ->
          known(secured(session.catalog().find(sort(), 0, name)), SqlState.UNDEFINED_OBJECT, name);
      case FUNCTION -> {
        long oid = context.format().names().oidOf(BuiltinTypes.REGPROCEDURE, name);
        yield known(find(context, (int) oid), SqlState.UNDEFINED_FUNCTION, name);
      }
      case TYPE -> {
        long oid = context.format().names().oidOf(BuiltinTypes.REGTYPE, name);
        yield known(find(context, (int) oid), SqlState.UNDEFINED_OBJECT, name);
      }
      case LANGUAGE ->
          SecuredObject.of(LanguageEntry.require(SessionInfo.of(context).catalog(), name));
      case TABLESPACE ->
          SecuredObject.of(TablespaceEntry.require(SessionInfo.of(context).catalog(), name));
    };
  }

  private SecuredObject known(@Nullable SecuredObject object, SqlState state, String name) {
    if (object == null) {
      throw OrreryException.of(
          state,
          "%s \"%s\" does not exist",
          this == FOREIGN_DATA_WRAPPER ? kind.noun() : functionName(),
          name);
    }
    return object;
  }

  /** The numbered object; null when there is none. */
  @Nullable SecuredObject find(EvaluationContext context, int oid) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    return switch (this) {
      case TABLE, ANY_COLUMN, SEQUENCE -> relation(catalog, oid);
      case SCHEMA -> {
        SchemaEntry schema = catalog.schema(oid);
        yield schema == null ? null : SecuredObject.of(schema);
      }
      case DATABASE -> session.database(oid);
      case SERVER, FOREIGN_DATA_WRAPPER -> secured(catalog.find(sort(), oid));
      case FUNCTION -> {
        var function = catalog.functions().function(oid);
        yield function == null ? null : SecuredObject.of(catalog, function);
      }
      case TYPE -> {
        SqlType type = catalog.type(oid);
        // An array has the privileges of its element.
        TypeEntry own = catalog.definedType(oid);
        boolean isArray = type != null && type.isArray() && (own == null || own.oid() != oid);
        SqlType element = type != null && isArray ? type.element() : type;
        if (element == null) {
          yield null;
        }
        TypeEntry entry = catalog.definedType(element.oid());
        yield entry == null
            ? SecuredObject.ofBuiltInType(catalog, element.oid(), element.name())
            : SecuredObject.of(entry);
      }
      case LANGUAGE -> {
        LanguageEntry entry = LanguageEntry.find(session.catalog(), oid);
        yield entry == null ? null : SecuredObject.of(entry);
      }
      case TABLESPACE -> {
        TablespaceEntry entry = TablespaceEntry.find(session.catalog(), oid);
        yield entry == null ? null : SecuredObject.of(entry);
      }
    };
  }

  private Class<? extends NamedEntry> sort() {
    return this == SERVER ? ServerEntry.class : WrapperEntry.class;
  }

  private static @Nullable SecuredObject secured(@Nullable NamedEntry entry) {
    return entry == null ? null : SecuredObject.of(entry);
  }

  /** What has a row in {@code pg_class}: also an index or a composite type. */
  static @Nullable SecuredObject relation(Catalog catalog, int oid) {
    Relation relation = catalog.relation(oid);
    if (relation != null) {
      return SecuredObject.of(catalog, relation);
    }
    IndexEntry index = catalog.index(oid);
    if (index != null) {
      return SecuredObject.of(catalog, index);
    }
    TypeEntry type = RowTypes.composite(catalog, oid);
    return type == null
        ? null
        : new SecuredObject(
            Grantable.TABLE, SystemClasses.PG_CLASS, oid, type.ownerOid(), "table", type.name());
  }
}

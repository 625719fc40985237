package org.orrery.sql.session;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.storage.api.lock.LockMode;

/** Looks up what commands name, with PostgreSQL's errors. */
public final class Names {

  private Names() {}

  /** The schema a new object goes to, where the role may create objects. */
  public static SchemaEntry creationSchema(SessionAccess session, QualifiedName name) {
    SchemaEntry found = schemaOfNew(session, name);
    session.permissions().requireCreate(found.oid());
    // Dumps have chunks and the parts of continuous aggregates as tables and views of their own.
    if (SystemSchemas.isSystem(found.oid()) && !SystemSchemas.isTimescaledb(found.oid())) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for schema %s", found.name());
    }
    return found;
  }

  /** The schema that a new object's name means, whatever the role may do there. */
  public static SchemaEntry schemaOfNew(SessionAccess session, QualifiedName name) {
    checkDatabase(session, name);
    Catalog catalog = session.catalog();
    String schemaName = name.schema() == null ? session.searchPath().creation() : name.schema();
    if (schemaName == null) {
      throw OrreryException.of(
              SqlState.INVALID_SCHEMA_NAME_3F000, "no schema has been selected to create in")
          .at(name.position());
    }
    return schemaName.equals(TemporaryObjects.ALIAS)
        ? session.temporaryTables().required()
        : schema(catalog, schemaName, name.position());
  }

  /** Refuses with {@code 42501} names in a schema that the role may not use; null for none. */
  public static void requireUsage(PlanningAccess session, @Nullable String schemaName) {
    SchemaEntry schema =
        schemaName == null ? null : session.searchPath().schema(session.catalog(), schemaName);
    if (schema != null) {
      session.permissions().require(SecuredObject.of(schema), Privilege.USAGE.bit());
    }
  }

  /**
   * The schemas in which to look for a name: the search path, or its own if the role may use it.
   */
  public static List<Integer> searched(SessionAccess session, QualifiedName name) {
    String schemaName = name.schema();
    if (schemaName == null) {
      return session.searchPath().schemaOids();
    }
    requireUsage(session, schemaName);
    SchemaEntry schema = session.searchPath().schema(session.catalog(), schemaName);
    if (schema == null) {
      throw SchemaEntry.undefined(schemaName);
    }
    return List.of(schema.oid());
  }

  private static void checkDatabase(SessionAccess session, QualifiedName name) {
    if (name.parts().size() == 3 && !name.parts().getFirst().equals(session.databaseName())) {
      throw OrreryException.notSupported(
              "cross-database references are not implemented: \"%s\"", name.display())
          .at(name.position());
    }
  }

  /** A schema by name. */
  public static SchemaEntry schema(Catalog catalog, String name, int position) {
    SchemaEntry schema = catalog.schema(name);
    if (schema == null) {
      throw SchemaEntry.undefined(name).at(position);
    }
    return schema;
  }

  /** A relation by name, or null. */
  public static @Nullable Relation find(SessionAccess session, QualifiedName name) {
    checkDatabase(session, name);
    String schemaName = name.schema();
    if (schemaName == null) {
      return session.searchPath().relation(session.catalog(), name.name());
    }
    SchemaEntry schema = session.searchPath().schema(session.catalog(), schemaName);
    if (schema == null) {
      return null;
    }
    session.permissions().require(SecuredObject.of(schema), Privilege.USAGE.bit());
    return session.catalog().relation(schema.oid(), name.name());
  }

  /**
   * A relation by name; {@code 42P01} when there is none, {@code 3F000} when there is no such
   * schema. As PostgreSQL's, the errors of commands have no position.
   */
  public static Relation relation(SessionAccess session, QualifiedName name) {
    Relation relation = find(session, name);
    if (relation == null) {
      throw missing(session, name);
    }
    return relation;
  }

  /** The error of {@link #relation}. */
  public static OrreryException missing(SessionAccess session, QualifiedName name) {
    NamedRelation other = NamedRelation.find(session, name);
    if (other != null && other.relation() == null) {
      return OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is %s",
          other.name(),
          other.index() == null ? "a composite type" : "an index");
    }
    String schemaName = name.schema();
    return schemaName != null && session.searchPath().schema(session.catalog(), schemaName) == null
        ? SchemaEntry.undefined(schemaName)
        : missing("relation", name);
  }

  /**
   * A relation by name, locked for the rest of the transaction; null when there is none. What the
   * name means is looked up again once the lock is held. A relation that the role may not lock so
   * is returned without a lock, for the command to refuse.
   */
  public static @Nullable Relation findLocked(
      SessionAccess session, QualifiedName name, LockMode mode) {
    Relation relation = find(session, name);
    while (relation != null && !(relation instanceof SystemRelation)) {
      if (mode.compareTo(LockMode.ROW_EXCLUSIVE) > 0 && !session.permissions().mayLock(relation)) {
        return relation;
      }
      session.lock(relation, mode);
      Relation now = find(session, name);
      if (now == null || now.oid() == relation.oid()) {
        return now;
      }
      relation = now;
    }
    return relation;
  }

  /** A relation by name, locked; {@code 42P01} when there is none. */
  public static Relation relation(SessionAccess session, QualifiedName name, LockMode mode) {
    findLocked(session, name, mode);
    return relation(session, name);
  }

  /** A table by name, locked; {@code 42809} for another sort of relation. */
  public static TableEntry table(SessionAccess session, QualifiedName name, LockMode mode) {
    findLocked(session, name, mode);
    return table(session, name);
  }

  /** {@code 42P01 relation "x" does not exist}. */
  private static OrreryException missing(String noun, QualifiedName name) {
    return OrreryException.of(
        SqlState.UNDEFINED_TABLE, "%s \"%s\" does not exist", noun, name.display());
  }

  /** A table by name; {@code 42809} for another sort of relation. */
  public static TableEntry table(SessionAccess session, QualifiedName name) {
    Relation relation = relation(session, name);
    return switch (relation) {
      case TableEntry table when session.catalog().materializedView(table.oid()) != null ->
          throw wrongType(relation, "a table");
      case TableEntry table -> table;
      case ChunkRelation _ -> throw notOnChunks();
      case ViewEntry _, SequenceEntry _ -> throw wrongType(relation, "a table");
      case SystemRelation system -> {
        session.permissions().requireOwner(system);
        throw ofSystem(system);
      }
    };
  }

  /** {@code 42501 permission denied: "pg_class" is a system catalog}, for superusers too. */
  public static OrreryException ofSystem(SystemRelation relation) {
    return ofSystem(relation.name());
  }

  /** The same for a system catalog or an index of one, by its name. */
  public static OrreryException ofSystem(String name) {
    return OrreryException.of(
        SqlState.INSUFFICIENT_PRIVILEGE, "permission denied: \"%s\" is a system catalog", name);
  }

  /**
   * The table or materialized view that ALTER names, locked. {@code 42809} for other relations, and
   * for a table when {@code kind} asks for a materialized view.
   */
  public static TableEntry table(
      SessionAccess session, QualifiedName name, ObjectKind kind, LockMode mode) {
    Relation relation = relation(session, name, mode);
    if (relation instanceof TableEntry table
        && session.catalog().materializedView(table.oid()) != null) {
      return table;
    }
    if (kind == ObjectKind.MATERIALIZED_VIEW) {
      throw wrongType(relation, "a materialized view");
    }
    return table(session, name);
  }

  /**
   * What keeps the rows of a table or materialized view, locked; {@code 42809} for another sort of
   * relation.
   */
  public static TableEntry withRows(SessionAccess session, QualifiedName name, LockMode mode) {
    return switch (relation(session, name, mode)) {
      case TableEntry table -> table;
      case ViewEntry view when session.catalog().continuousAggregate(view.oid()) != null -> {
        var aggregate = Objects.requireNonNull(session.catalog().continuousAggregate(view.oid()));
        session.lock(aggregate.table(session.catalog()), mode);
        yield aggregate.table(session.catalog());
      }
      default -> table(session, name);
    };
  }

  /** {@code 0A000 operation not supported on chunk tables}. */
  public static OrreryException notOnChunks() {
    return OrreryException.notSupported("operation not supported on chunk tables");
  }

  /** {@code 42809 "x" is not a table}. */
  public static OrreryException wrongType(Relation relation, String wanted) {
    return OrreryException.of(
        SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not %s", relation.name(), wanted);
  }

  /** An index by name, or null. */
  public static @Nullable IndexEntry findIndex(SessionAccess session, QualifiedName name) {

    Catalog catalog = session.catalog();
    if (name.schema() != null) {
      SchemaEntry schema = session.searchPath().schema(catalog, name.schema());
      return schema == null ? null : catalog.index(schema.oid(), name.name());
    }
    for (int oid : session.searchPath().schemaOids()) {
      IndexEntry index = catalog.index(oid, name.name());
      if (index != null) {
        return index;
      }
    }
    return null;
  }

  /** Whether a name means an index. */
  public static boolean isIndex(SessionAccess session, QualifiedName name) {
    return findIndex(session, name) != null;
  }

  /** Whether a relation or index of that name is in the schema. */
  public static boolean isTaken(Catalog catalog, int schemaOid, String name) {
    return catalog.relation(schemaOid, name) != null
        || catalog.index(schemaOid, name) != null
        || NamedRelation.composite(catalog, schemaOid, name) != null;
  }

  /** Refuses with {@code 42710} a relation's name that a type of the schema has. */
  public static void requireNoType(Catalog catalog, int schemaOid, String name) {
    if (catalog.find(TypeEntry.class, schemaOid, name) != null) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" already exists", name);
    }
  }

  /**
   * Whether a relation to be created is there already and IF NOT EXISTS says to leave it, which the
   * client is told.
   *
   * @throws OrreryException {@code 42P07} when it is there and must not be
   */
  public static boolean isThere(
      SessionAccess session, int schemaOid, String name, boolean ifNotExists) {
    if (isIndexThere(session, schemaOid, name, ifNotExists)) {
      return true;
    }
    try {
      requireNoType(session.catalog(), schemaOid, name);
    } catch (OrreryException e) {
      throw e.withHint(
          "A relation has an associated type of the same name, so you must use a name that"
              + " doesn't conflict with any existing type.");
    }
    return false;
  }

  /** Whether the name of a new index is taken; unlike a table, an index has no type. */
  public static boolean isIndexThere(
      SessionAccess session, int schemaOid, String name, boolean ifNotExists) {
    if (!isTaken(session.catalog(), schemaOid, name)) {
      session.reserve(UniqueName.ofRelation(schemaOid, name));
    }
    if (!isTaken(session.catalog(), schemaOid, name)) {
      return false;
    }
    if (!ifNotExists) {
      throw duplicate(name);
    }
    session.notice(
        Notice.notice(
            SqlState.DUPLICATE_TABLE, "relation \"" + name + "\" already exists, skipping"));
    return true;
  }

  /** {@code 42P07 relation "x" already exists}. */
  public static OrreryException duplicate(String name) {
    return OrreryException.of(SqlState.DUPLICATE_TABLE, "relation \"%s\" already exists", name);
  }

  /**
   * A name for an index or constraint made of parts, as PostgreSQL chooses it: cut to fit, numbered
   * when taken.
   *
   * @param isTaken whether a candidate is in use
   */
  public static String choose(
      String table, @Nullable String column, String label, Predicate<String> isTaken) {
    for (int pass = 0; ; pass++) {
      String candidate = join(table, column, pass == 0 ? label : label + pass);
      if (!isTaken.test(candidate)) {
        return candidate;
      }
    }
  }

  private static String join(String table, @Nullable String column, String label) {
    int overhead = label.length() + 1 + (column == null ? 0 : 1);
    int available = 63 - overhead;
    String second = Objects.requireNonNullElse(column, "");
    int firstBytes = bytes(table);
    int secondBytes = bytes(second);
    while (firstBytes + secondBytes > available) {
      if (firstBytes > secondBytes) {
        firstBytes--;
      } else {
        secondBytes--;
      }
    }
    String first = clipped(table, firstBytes);
    second = clipped(second, secondBytes);
    return column == null ? first + "_" + label : first + "_" + second + "_" + label;
  }

  /** The whole characters within a number of bytes. */
  private static String clipped(String text, int limit) {
    String rest = text;
    while (bytes(rest) > limit) {
      rest = rest.substring(0, rest.offsetByCodePoints(rest.length(), -1));
    }
    return rest;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** The columns of a constraint as names joined by underscores. */
  public static String joined(List<String> columns) {
    return String.join("_", columns);
  }
}

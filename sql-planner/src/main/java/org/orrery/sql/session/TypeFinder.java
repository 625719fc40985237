package org.orrery.sql.session;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks;

/** Finds the types that commands name. */
public final class TypeFinder {

  private TypeFinder() {}

  /** The type of a name, or null; {@code 42501} in a schema that the role may not use. */
  public static @Nullable SqlType find(PlanningAccess session, QualifiedName name) {
    String schemaName = name.schema();
    Names.requireUsage(session, schemaName);
    Catalog catalog = session.catalog();
    SearchPath path = session.searchPath();
    if (schemaName != null) {
      SchemaEntry schema = path.schema(catalog, schemaName);
      if (schema == null) {
        throw SchemaEntry.undefined(schemaName);
      }
      return catalog.type(schema.name(), name.name());
    }
    return path.type(catalog, name.name());
  }

  /**
   * A type that a user defined, locked for the rest of the transaction, or null. A type that the
   * role may neither change nor drop is returned without a lock, for the command to refuse.
   */
  public static @Nullable TypeEntry findDefined(
      SessionAccess session, QualifiedName name, LockMode mode) {
    while (true) {
      SqlType type = find(session, name);
      if (type == null) {
        return null;
      }
      if (Oids.isBuiltIn(type.oid())) {
        session.permissions().requireOwner(secured(session, type));
        throw OrreryException.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot change type %s because it is required by the database system",
            TypeNames.format(type, -1));
      }
      TypeEntry entry = session.catalog().definedType(type.oid());
      if (entry != null && mode != LockMode.ACCESS_SHARE && !mayLock(session, entry)) {
        return entry;
      }
      boolean _ = tryLock(session, type, mode);
      if (type.equals(find(session, name))) {
        return session.catalog().definedType(type.oid());
      }
    }
  }

  private static boolean mayLock(SessionAccess session, TypeEntry type) {
    SchemaEntry schema = session.catalog().schema(type.schemaOid());
    return session.permissions().owns(SecuredObject.of(type))
        || (schema != null && session.permissions().owns(SecuredObject.of(schema)));
  }

  /** A type that a user defined; {@code 42704} when there is none. */
  public static TypeEntry defined(SessionAccess session, QualifiedName name, LockMode mode) {
    TypeEntry type = findDefined(session, name, mode);
    if (type == null) {
      throw missing(name);
    }
    return type;
  }

  /** Finds a type that the current role may change. */
  public static TypeEntry owned(SessionAccess session, QualifiedName name, LockMode mode) {
    TypeEntry type = defined(session, name, mode);
    requireOwner(session, type);
    return type;
  }

  /** Refuses a type that another role owns with {@code 42501}. */
  public static void requireOwner(SessionAccess session, TypeEntry type) {
    session.permissions().requireOwner(secured(session, type));
  }

  /** A type under the name that messages give it. */
  public static SecuredObject secured(SessionAccess session, TypeEntry type) {
    SqlType named = session.catalog().type(type.oid());
    String name =
        named == null ? type.name() : SqlNames.type(session.catalog(), session.searchPath(), named);
    return SecuredObject.of(type).withName(name);
  }

  private static OrreryException missing(QualifiedName name) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "type \"%s\" does not exist", name.display());
  }

  /**
   * Keeps a defined type, or an array's element type, from going away until the end.
   *
   * @throws OrreryException {@code 42704} when it went while the lock was waited for
   */
  public static void lock(SessionAccess session, SqlType type, LockMode mode) {
    if (!tryLock(session, type, mode)) {
      SqlType gone = type.isArray() ? Objects.requireNonNullElse(type.element(), type) : type;
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "type \"%s\" does not exist", gone.name());
    }
  }

  /** Locks a type; false when it went while the lock was waited for. */
  private static boolean tryLock(SessionAccess session, SqlType type, LockMode mode) {
    SqlType element = type.isArray() ? type.element() : null;
    SqlType locked = element == null ? type : element;
    Relation relation = RowTypes.relation(session.catalog(), locked);
    if (relation != null) {
      session.lock(relation, LockMode.ACCESS_SHARE);
    } else if (locked.isDefined()) {
      session
          .locks()
          .acquire(session.lockTag(locked.oid()), mode, SessionLocks.Scope.TRANSACTION, true);
      return session.catalog().type(locked.oid()) != null;
    }
    return true;
  }

  /**
   * Takes a type for a column, a parameter or another object that needs it from now on.
   *
   * @throws OrreryException {@code 42501} when the role may not use the type
   */
  public static void use(SessionAccess session, SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    session
        .permissions()
        .require(secured(session, element == null ? type : element), Privilege.USAGE.bit());
    lock(session, type, LockMode.ACCESS_SHARE);
  }

  /** A built-in or defined type under the name that messages give it. */
  public static SecuredObject secured(SessionAccess session, SqlType type) {
    TypeEntry entry = session.catalog().definedType(type.oid());
    return entry != null
        ? secured(session, entry)
        : SecuredObject.ofBuiltInType(
            session.catalog(), type.oid(), TypeNames.format(type, Typmods.NONE));
  }

  /** The type of an argument or result of a routine, which may be a shell. */
  public static SqlType ofRoutine(SessionAccess session, TypeName name) {
    try {
      return session.planner().type(name, session.planning()).type();
    } catch (OrreryException e) {
      SqlType shell =
          e.state() == SqlState.UNDEFINED_OBJECT && name.arrayBounds().isEmpty()
              ? find(session, new QualifiedName(name.names(), name.position()))
              : null;
      if (shell == null || !shell.isShell()) {
        throw e;
      }
      return shell;
    }
  }
}

package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.NamedEntry;
import org.orrery.sql.catalog.ParameterEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.WrapperEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleStatement.GrantPrivileges;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.storage.api.lock.LockMode;

/** Finds the objects that GRANT and REVOKE name. */
final class GrantTargets {

  /** A procedure's kind in {@code pg_proc}. */
  private static final char PROCEDURE = 'p';

  private final SessionAccess session;

  GrantTargets(SessionAccess session) {
    this.session = session;
  }

  /** What privileges there are on the objects of a statement. */
  static Grantable grantable(ObjectKind kind) {
    return switch (kind) {
      case TABLE -> Grantable.TABLE;
      case SEQUENCE -> Grantable.SEQUENCE;
      case DATABASE -> Grantable.DATABASE;
      case SCHEMA -> Grantable.SCHEMA;
      case FUNCTION, PROCEDURE, ROUTINE -> Grantable.FUNCTION;
      case LANGUAGE -> Grantable.LANGUAGE;
      case TYPE, DOMAIN -> Grantable.TYPE;
      case TABLESPACE -> Grantable.TABLESPACE;
      case LARGE_OBJECT -> Grantable.LARGE_OBJECT;
      case SERVER -> Grantable.FOREIGN_SERVER;
      case FOREIGN_DATA_WRAPPER -> Grantable.FOREIGN_DATA_WRAPPER;
      case PARAMETER -> Grantable.PARAMETER;
      default -> throw OrreryException.notSupported("GRANT ON %s is not supported", kind.sql());
    };
  }

  List<SecuredObject> find(GrantPrivileges grant) {
    var found = new ArrayList<SecuredObject>();
    for (ObjectReference reference : grant.objects()) {
      if (grant.allInSchema()) {
        addAll(grant.kind(), reference.name(), found);
      } else if (grant.kind() == ObjectKind.SERVER
          && DataNodes.isMeant(session, reference.name().name())) {
        session.notice(ofNode(grant.grant(), reference.name().name()));
      } else if (grant.kind() == ObjectKind.FOREIGN_DATA_WRAPPER
          && DataNodes.isWrapperMeant(session, reference.name().name())) {
        session.notice(ofNodeWrapper(grant.grant(), reference.name().name()));
      } else {
        found.add(find(grant.kind(), reference));
      }
    }
    return found;
  }

  /** Any hypertable may lie on any node, so the right to use a node cannot be taken away. */
  private static Notice ofNode(boolean isGrant, String name) {
    return isGrant
        ? Notice.notice("every role may use data node \"" + name + "\"")
        : Notice.warning(
                SqlState.PRIVILEGE_NOT_REVOKED,
                "no privileges could be revoked for \"" + name + "\"")
            .withDetail("Every role may use every data node.");
  }

  /** The right to add nodes cannot be given away, for a new node gets the data of all roles. */
  private static Notice ofNodeWrapper(boolean isGrant, String name) {
    Notice notice =
        isGrant
            ? Notice.warning(
                SqlState.PRIVILEGE_NOT_GRANTED, "no privileges were granted for \"" + name + "\"")
            : Notice.notice("no role has privileges for \"" + name + "\"");
    return notice.withDetail("Only superusers add data nodes.");
  }

  private void addAll(ObjectKind kind, QualifiedName name, List<SecuredObject> found) {
    SchemaEntry schema = schema(name.name());
    Names.requireUsage(session, schema.name());
    for (Relation relation : session.catalog().relations()) {
      boolean isWanted =
          kind == ObjectKind.SEQUENCE
              ? relation instanceof SequenceEntry
              : kind == ObjectKind.TABLE && !(relation instanceof SequenceEntry);
      if (isWanted && relation.schemaOid() == schema.oid()) {
        found.add(SecuredObject.of(session.catalog(), relation));
      }
    }
    if (grantable(kind) == Grantable.FUNCTION) {
      Catalog catalog = session.catalog();
      for (FunctionDef function : catalog.functions().allFunctions()) {
        if (AvailableExtension.schemaOf(catalog, function).equals(schema.name())
            && isWanted(kind, function)) {
          SecuredObject object = SecuredObject.of(catalog, function);
          // An extension's function counts before CREATE EXTENSION only if its rights were changed.
          if (AvailableExtension.isCreated(catalog, function) || object.changed(catalog) != null) {
            found.add(object);
          }
        }
      }
    }
  }

  /** ALL FUNCTIONS are not procedures; ALL ROUTINES are both. */
  private static boolean isWanted(ObjectKind kind, FunctionDef function) {
    boolean isProcedure = function.kind() == PROCEDURE;
    return kind == ObjectKind.ROUTINE || isProcedure == (kind == ObjectKind.PROCEDURE);
  }

  private SchemaEntry schema(String name) {
    SchemaEntry schema = session.catalog().schema(name);
    if (schema == null) {
      throw SchemaEntry.undefined(name);
    }
    return schema;
  }

  private SecuredObject find(ObjectKind kind, ObjectReference reference) {
    QualifiedName name = reference.name();
    return switch (grantable(kind)) {
      case TABLE, SEQUENCE -> relation(kind, name);
      case SCHEMA -> SecuredObject.of(schema(name.name()));
      case DATABASE -> session.database(name.name());
      case FUNCTION -> SecuredObject.of(session.catalog(), function(kind, reference));
      case TYPE -> type(kind, name);
      case LANGUAGE -> {
        LanguageEntry language = LanguageEntry.require(session.catalog(), name.name());
        if (!language.isTrusted()) {
          throw OrreryException.of(
                  SqlState.WRONG_OBJECT_TYPE, "language \"%s\" is not trusted", name.name())
              .withDetail(
                  "GRANT and REVOKE are not allowed on untrusted languages, because only superusers"
                      + " can use untrusted languages.");
        }
        yield SecuredObject.of(language);
      }
      case TABLESPACE -> SecuredObject.of(TablespaceEntry.require(session.catalog(), name.name()));
      case LARGE_OBJECT -> {
        SecuredObject object = new LargeObjectCommands(session).secured(reference);
        // Messages of GRANT say the noun twice.
        yield object.withName(object.noun() + " " + object.name());
      }
      case FOREIGN_SERVER -> named(ServerEntry.class, "server", name);
      case FOREIGN_DATA_WRAPPER -> named(WrapperEntry.class, "foreign-data wrapper", name);
      case PARAMETER -> parameter(name.display());
      case COLUMN -> throw OrreryException.notSupported("GRANT ON %s", kind.sql());
    };
  }

  /** A setting, which gets its entry when it is first named. */
  private SecuredObject parameter(String written) {
    String name = written.toLowerCase(Locale.ROOT);
    ParameterEntry entry = ParameterEntry.of(session.catalog(), name);
    if (entry == null) {
      // A name with a dot may be of an extension or an application.
      if (session.settings().registry().find(name) == null && !name.contains(".")) {
        throw OrreryException.of(SqlState.INVALID_NAME, "invalid parameter name \"%s\"", written);
      }
      entry = new ParameterEntry((int) session.tables().catalog().allocateOids(1), name);
      session.put(entry);
    }
    return SecuredObject.ofParameter(name, entry);
  }

  private SecuredObject relation(ObjectKind kind, QualifiedName name) {
    if (Names.find(session, name) == null && Names.isIndex(session, name)) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is an index", name.name());
    }
    Relation relation = Names.relation(session, name);
    if (kind == ObjectKind.SEQUENCE && !(relation instanceof SequenceEntry)) {
      throw Names.wrongType(relation, "a sequence");
    }
    return SecuredObject.of(session.catalog(), relation);
  }

  private SecuredObject type(ObjectKind kind, QualifiedName name) {
    SqlType type = TypeFinder.find(session, name);
    if (type == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "%s \"%s\" does not exist", kind.display(), name.display());
    }
    TypeEntry entry = session.catalog().definedType(type.oid());
    if (type.isArray() && (entry == null || entry.oid() != type.oid())) {
      throw OrreryException.of(
              SqlState.INVALID_GRANT_OPERATION, "cannot set privileges of array types")
          .withHint("Set the privileges of the element type instead.");
    }

    if (kind == ObjectKind.DOMAIN
        && (entry == null || !(entry.definition() instanceof TypeEntry.Domain))) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a domain", type.name());
    }
    if (type.isDefined()) {
      TypeFinder.lock(session, type, LockMode.ACCESS_SHARE);
    }
    return TypeFinder.secured(session, type).withName(type.name());
  }

  private SecuredObject named(Class<? extends NamedEntry> sort, String noun, QualifiedName name) {
    NamedEntry entry = session.catalog().find(sort, 0, name.name());
    if (entry == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "%s \"%s\" does not exist", noun, name.name());
    }
    return SecuredObject.of(entry);
  }

  private FunctionDef function(ObjectKind kind, ObjectReference reference) {
    QualifiedName name = reference.name();
    Names.requireUsage(session, name.schema());
    var named =
        new ArrayList<>(
            SqlNames.functions(
                session.catalog(), session.searchPath(), name.schema(), name.name()));
    List<TypeName> written = reference.argumentTypes();
    var types = new ArrayList<SqlType>();
    if (written != null) {
      for (TypeName each : written) {
        types.add(session.planner().type(each, session.planning()).type());
      }
      named.removeIf(each -> !takes(each, types));
    }
    String signature =
        types.stream()
            .map(each -> TypeNames.format(each, Typmods.NONE))
            .collect(Collectors.joining(", ", name.display() + "(", ")"));
    if (written == null) {
      named.removeIf(each -> !isWanted(kind, each));
    } else if (named.size() == 1 && !isWanted(kind, named.getFirst())) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "%s is not a %s", signature, kind.display());
    }
    if (named.size() == 1) {
      return named.getFirst();
    }
    if (named.size() > 1) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_FUNCTION,
              "%s name \"%s\" is not unique",
              kind.display(),
              name.display())
          .withHint(
              "Specify the argument list to select the " + kind.display() + " unambiguously.");
    }
    throw written == null
        ? OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "could not find a %s named \"%s\"",
            kind.display(),
            name.display())
        : OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "%s %s does not exist",
            kind == ObjectKind.ROUTINE ? "function" : kind.display(),
            signature);
  }

  /** Whether types are a function's inputs as declared, or all parameters of a procedure. */
  private boolean takes(FunctionDef function, List<SqlType> types) {
    RoutineEntry routine = session.catalog().routine(function.oid());
    return session.catalog().signature(function).equals(types)
        || (routine != null && routine.argumentTypes().equals(types));
  }
}

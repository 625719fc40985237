package org.orrery.sql.command.object;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.TransformEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.drop.MissingParts;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/** CREATE and DROP TRANSFORM. A reference has the language's name, and the type as its argument. */
final class TransformCommands {

  private final SessionAccess session;
  private final NamedObjects named;

  TransformCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  private static TypeName typeName(ObjectReference transform) {
    return Objects.requireNonNull(transform.argumentTypes()).getFirst();
  }

  private SqlType type(ObjectReference transform) {
    return session.planner().type(typeName(transform), session.planning()).type();
  }

  void create(ObjectStatement.CreateTransform create) {
    SqlType type = type(create.transform());
    if (type.variety() == SqlType.Variety.PSEUDO || type.variety() == SqlType.Variety.DOMAIN) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "data type %s is a %s",
          named.typeName(type),
          type.variety() == SqlType.Variety.PSEUDO ? "pseudo-type" : "domain");
    }
    session.permissions().requireOwner(TypeFinder.secured(session, type));
    LanguageEntry language =
        LanguageEntry.require(session.catalog(), create.transform().name().name());
    session.permissions().requireUse(language);
    int fromSql =
        function(create.fromSql(), BuiltinTypes.INTERNAL, "FROM SQL function must be internal");
    int toSql = function(create.toSql(), type, "TO SQL function must be the transform data type");
    TransformEntry old = TransformEntry.find(session.catalog(), type.oid(), language.oid());
    if (old != null && !create.orReplace()) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "transform for type %s language \"%s\" already exists",
          named.typeName(type),
          language.name());
    }
    int oid = old == null ? named.newOid() : old.oid();
    named.put(new TransformEntry(oid, type.oid(), language.oid(), fromSql, toSql));
  }

  /** The OID of one of a transform's functions; 0 when none is named. */
  private int function(@Nullable ObjectReference written, SqlType result, String rule) {
    if (written == null) {
      return 0;
    }
    List<TypeName> arguments = written.argumentTypes();
    List<SqlType> types =
        arguments == null
            ? List.of(BuiltinTypes.INTERNAL)
            : arguments.stream()
                .map(each -> session.planner().type(each, session.planning()).type())
                .toList();
    ServerCalledFunction function = ServerCalledFunction.find(session, written.name(), types);
    RoutineEntry routine = session.catalog().routine(function.oid());
    if (routine != null) {
      session.permissions().requireOwner(SecuredObject.of(routine));
    } else if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of function %s", written.name().name());
    }
    String fault = null;
    if (function.resultOid() != result.oid()) {
      fault = "return data type of " + rule;
    } else if (function.isVolatile()) {
      fault = "transform function must not be volatile";
    } else if (routine != null && routine.returnsSet()) {
      fault = "transform function must not return a set";
    } else if (types.size() != 1) {
      fault = "transform function must take one argument";
    } else if (types.getFirst() != BuiltinTypes.INTERNAL) {
      fault = "first argument of transform function must be type internal";
    }
    if (fault != null) {
      throw OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", fault);
    }
    return function.oid();
  }

  /** A transform, which belongs to the owner of its type. */
  TransformEntry owned(ObjectReference transform) {
    SqlType type = type(transform);
    LanguageEntry language = LanguageEntry.require(session.catalog(), transform.name().name());
    TransformEntry found = TransformEntry.require(session.catalog(), type, language);
    session.permissions().requireOwner(TypeFinder.secured(session, type));
    return found;
  }

  void drop(DdlStatement.Drop drop) {
    for (ObjectReference transform : drop.objects()) {
      if (!drop.ifExists() || !isSkipped(transform)) {
        new Drops(session).dropEntries(List.of(owned(transform)), drop.cascade());
      }
    }
  }

  private boolean isSkipped(ObjectReference transform) {
    if (new MissingParts(session).lacks(typeName(transform))) {
      return true;
    }
    SqlType type = type(transform);
    String name = transform.name().name();
    LanguageEntry language = LanguageEntry.find(session.catalog(), name);
    if (language != null
        && TransformEntry.find(session.catalog(), type.oid(), language.oid()) != null) {
      return false;
    }
    session.notice(
        Notice.notice(
            "transform for type %s language \"%s\" does not exist, skipping"
                .formatted(String.join(".", typeName(transform).names()), name)));
    return true;
  }
}

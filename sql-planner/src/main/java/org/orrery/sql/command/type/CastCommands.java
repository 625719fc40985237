package org.orrery.sql.command.type;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.drop.MissingParts;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.CastDef.Method;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.DdlStatement.CreateCast;
import org.orrery.sql.parser.ast.DdlStatement.DropCast;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/** CREATE and DROP CAST. */
public final class CastCommands {

  /** What a cast's function may take: the value, its modifier, whether the cast is written. */
  private static final int ARGUMENTS_MAX = 3;

  private final SessionAccess session;

  public CastCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE CAST; its tag. */
  public String create(CreateCast create) {
    SqlType source = type(create.source());
    SqlType target = type(create.target());
    refusePseudo("source", source);
    refusePseudo("target", target);
    requireOwner(source, target);
    TypeFinder.use(session, source);
    TypeFinder.use(session, target);
    if (source.variety() == SqlType.Variety.DOMAIN || target.variety() == SqlType.Variety.DOMAIN) {
      String side = source.variety() == SqlType.Variety.DOMAIN ? "source" : "target";
      session.notice(
          Notice.warning(
              SqlState.WRONG_OBJECT_TYPE,
              "cast will be ignored because the " + side + " data type is a domain"));
    }
    ObjectReference called = create.function();
    FunctionDef function = called == null ? null : function(called, source, target);
    if (create.method() == Method.BINARY) {
      if (!session.currentRole().isSuperuser()) {
        throw OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to create a cast WITHOUT FUNCTION");
      }
      checkBinary(source, target);
    }
    if (source == target && (function == null || function.argumentTypes().size() < 2)) {
      throw invalid("source data type and target data type are the same");
    }
    if (session.catalog().functions().cast(source, target) != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT, "%s already exists", shown(source, target));
    }
    session.put(
        new CastEntry(
            (int) session.tables().catalog().allocateOids(1),
            source.oid(),
            target.oid(),
            function == null ? 0 : function.oid(),
            create.context(),
            create.method()));
    return "CREATE CAST";
  }

  private static void refusePseudo(String side, SqlType type) {
    if (type.variety() == SqlType.Variety.PSEUDO) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "%s data type %s is a pseudo-type",
          side,
          TypeNames.format(type, -1));
    }
  }

  private SqlType type(TypeName name) {
    // PostgreSQL has no places for what is wrong with a cast.
    return OrreryException.withoutPosition(
        () -> session.planner().type(name, session.planning()).type());
  }

  private void requireOwner(SqlType... types) {
    for (SqlType type : types) {
      TypeEntry entry = session.catalog().definedType(type.oid());
      Relation relation = RowTypes.relation(session.catalog(), type);
      if ((entry != null && session.permissions().hasPrivilegesOf(entry.ownerOid()))
          || (relation != null
              && session.permissions().owns(SecuredObject.of(session.catalog(), relation)))) {
        return;
      }
    }
    if (!session.permissions().role().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "must be owner of type %s or type %s",
          SqlNames.type(session.catalog(), session.searchPath(), types[0]),
          SqlNames.type(session.catalog(), session.searchPath(), types[1]));
    }
  }

  private static void checkBinary(SqlType source, SqlType target) {
    for (SqlType type : List.of(source, target)) {
      String kind =
          switch (type.variety()) {
            case COMPOSITE -> "composite";
            case ENUM -> "enum";
            default -> type.isArray() ? "array" : null;
          };
      boolean isAlike = source.kind() == target.kind() && source.length() == target.length();
      if (!isAlike && type.variety() != SqlType.Variety.ENUM) {
        throw invalid("source and target data types are not physically compatible");
      }
      if (kind != null) {
        throw invalid(kind + " data types are not binary-compatible");
      }
    }
  }

  private FunctionDef function(ObjectReference called, SqlType source, SqlType target) {
    List<TypeName> written = called.argumentTypes();
    var types = new ArrayList<SqlType>();
    for (TypeName each : written == null ? List.<TypeName>of() : written) {
      types.add(type(each));
    }
    Names.requireUsage(session, called.name().schema());
    FunctionDef found = null;
    for (FunctionDef each :
        SqlNames.functions(
            session.catalog(),
            session.searchPath(),
            called.name().schema(),
            called.name().name())) {
      boolean isMeant = written == null || session.catalog().signature(each).equals(types);
      if (isMeant && written == null && found != null) {
        throw OrreryException.of(
                SqlState.AMBIGUOUS_FUNCTION,
                "function name \"%s\" is not unique",
                called.name().display())
            .withHint("Specify the argument list to select the function unambiguously.");
      }
      found = isMeant ? each : found;
    }
    if (found == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "function %s(%s) does not exist",
          called.name().display(),
          String.join(", ", types.stream().map(each -> TypeNames.format(each, -1)).toList()));
    }
    if (found.kind() == 'p') {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "%s(%s) is not a function",
          called.name().display(),
          String.join(
              ", ",
              found.argumentTypes().stream().map(each -> TypeNames.format(each, -1)).toList()));
    }
    if (found.argumentTypes().isEmpty() || found.argumentTypes().size() > ARGUMENTS_MAX) {
      throw invalid("cast function must take one to three arguments");
    }
    if (found.returnsSet()) {
      throw invalid("cast function must not return a set");
    }
    if (!isAlike(source, session.catalog().signature(found).getFirst())) {
      throw invalid(
          "argument of cast function must match or be binary-coercible from source data type");
    }
    RoutineEntry routine = session.catalog().routine(found.oid());
    if (!isAlike(routine == null ? found.returnType() : routine.returnType(), target)) {
      throw invalid(
          "return data type of cast function must match or be binary-coercible to target data"
              + " type");
    }
    return found;
  }

  private boolean isAlike(SqlType from, SqlType to) {
    CastDef cast = session.catalog().functions().cast(from, to);
    return from == to || (cast != null && cast.method() == Method.BINARY);
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  /** How messages call a cast. */
  private static String shown(SqlType source, SqlType target) {
    return "cast from type "
        + TypeNames.format(source, -1)
        + " to type "
        + TypeNames.format(target, -1);
  }

  /** DROP CAST; its tag. */
  public String drop(DropCast drop) {
    var parts = new MissingParts(session);
    if (drop.ifExists() && (parts.lacks(drop.source()) || parts.lacks(drop.target()))) {
      return "DROP CAST";
    }
    SqlType source = type(drop.source());
    SqlType target = type(drop.target());
    CastDef cast = session.catalog().functions().cast(source, target);
    if (cast == null || !(isUsers(cast) || (isCreated(source) && isCreated(target)))) {
      String missing = shown(source, target) + " does not exist";
      if (!drop.ifExists()) {
        throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", missing);
      }
      session.notice(Notice.notice(missing + ", skipping"));
      return "DROP CAST";
    }
    requireOwner(source, target);
    if (!isUsers(cast)) {
      throw Cascade.builtIn(shown(source, target).replace("type ", ""));
    }
    new Drops(session).dropEntries(List.of(CastEntry.of(cast)), drop.cascade());
    return "DROP CAST";
  }

  private boolean isCreated(SqlType type) {
    return AvailableExtension.isCreated(session.catalog(), AvailableExtension.ofType(type.oid()));
  }

  private static boolean isUsers(CastDef cast) {
    return !Oids.isBuiltIn(cast.oid());
  }
}

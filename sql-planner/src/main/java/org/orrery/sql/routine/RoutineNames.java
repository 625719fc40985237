package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/** Finds the routines that commands name, with PostgreSQL's errors. */
public final class RoutineNames {

  private final SessionAccess session;

  /** Routines of a session's catalog. */
  public RoutineNames(SessionAccess session) {
    this.session = session;
  }

  /** {@code f(integer,text)}. */
  public String signature(RoutineEntry routine) {
    return routine.name() + types(routine.inputTypes(), ",");
  }

  /** {@code f(integer, text)}, as PostgreSQL names a routine by its arguments. */
  public String call(String name, List<SqlType> types) {
    return name + types(types, ", ");
  }

  private String types(List<SqlType> types, String separator) {
    return types.stream()
        .map(type -> SqlNames.type(session.catalog(), session.searchPath(), type))
        .collect(Collectors.joining(separator, "(", ")"));
  }

  /**
   * The routine that a command changes or uses; {@code noun} is what messages call another owner's.
   */
  public RoutineEntry existing(ObjectKind kind, ObjectReference reference, ObjectKind noun) {
    return Objects.requireNonNull(find(kind, reference, false, noun, "change"));
  }

  /** The routine that DROP names; null when there is none and that is fine. */
  public @Nullable RoutineEntry toDrop(
      ObjectKind kind, ObjectReference reference, boolean isOptional) {
    RoutineEntry routine = find(kind, reference, isOptional, kind, "drop");
    if (routine != null && routine.schemaOid() == SystemSchemas.PG_CATALOG) {
      throw required("drop", routine.name(), routine.inputTypes());
    }
    return routine;
  }

  /**
   * The routine that a command names. Functions that every database has are refused: roles that are
   * no superusers hear that they are not the owner.
   *
   * @param noun what messages call a routine of another owner
   * @param isOptional whether a missing one is only told of
   * @return null when there is none and that is fine
   * @throws OrreryException {@code 42883} when there is none, {@code 42725} when its types must be
   *     said, {@code 42809} when it is of the other kind
   */
  private @Nullable RoutineEntry find(
      ObjectKind kind,
      ObjectReference reference,
      boolean isOptional,
      ObjectKind noun,
      String verb) {
    QualifiedName name = reference.name();
    List<SqlType> types = argumentTypes(reference, isOptional);
    if (types == null && reference.argumentTypes() != null) {
      return null;
    }
    var found = new ArrayList<RoutineEntry>();
    for (RoutineEntry routine : named(name)) {
      boolean isMeant =
          types == null
              ? kind == ObjectKind.ROUTINE || routine.isProcedure() == isProcedure(kind)
              : routine.inputTypes().equals(types) || allTypes(routine).equals(types);
      if (isMeant) {
        found.add(routine);
      }
    }
    String shownKind = kind.display();
    if (found.isEmpty()) {
      String schema = name.schema();
      if (!isOptional
          && schema != null
          && session.searchPath().schema(session.catalog(), schema) == null) {
        throw SchemaEntry.undefined(schema);
      }
      refuseBuiltin(name, types, noun, verb);
      String message =
          types == null
              ? "could not find a "
                  + (kind == ObjectKind.ROUTINE ? "function" : shownKind)
                  + " named \""
                  + name.display()
                  + "\""
              : (kind == ObjectKind.ROUTINE ? "function" : shownKind)
                  + " "
                  + (kind == ObjectKind.AGGREGATE && types.isEmpty()
                      ? name.display() + "(*)"
                      : call(reference.name().display(), types))
                  + " does not exist";
      if (isOptional) {
        String shown = name.display() + "(" + written(reference) + ")";
        session.notice(Notice.notice(shownKind + " " + shown + " does not exist, skipping"));
        return null;
      }
      throw OrreryException.of(SqlState.UNDEFINED_FUNCTION, "%s", message);
    }
    if (types == null && found.size() > 1) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_FUNCTION,
              "%s name \"%s\" is not unique",
              shownKind,
              name.display())
          .withHint("Specify the argument list to select the " + shownKind + " unambiguously.");
    }
    RoutineEntry routine = found.getFirst();
    requireKind(
        kind, reference, routine.inputTypes(), routine.aggregate() != null, routine.isProcedure());
    return routine;
  }

  /** Refuses with {@code 42809} a built-in function of another kind than a command says. */
  public void requireKind(ObjectKind kind, ObjectReference reference, FunctionDef function) {
    List<SqlType> types = session.catalog().signature(function);
    requireKind(kind, reference, types, function.kind() == 'a', function.kind() == 'p');
  }

  private void requireKind(
      ObjectKind kind,
      ObjectReference reference,
      List<SqlType> types,
      boolean isAggregate,
      boolean isProcedure) {
    if (kind == ObjectKind.AGGREGATE && !isAggregate) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "function %s is not an aggregate",
          call(reference.name().display(), types));
    }
    if (kind != ObjectKind.ROUTINE && isProcedure != isProcedure(kind)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "%s is not a %s",
          call(reference.name().display(), types),
          kind.display());
    }
  }

  /** The types as the parser has them. */
  private static String written(ObjectReference reference) {
    var types = reference.argumentTypes();
    return types == null
        ? ""
        : types.stream()
            .map(type -> String.join(".", type.names()) + "[]".repeat(type.arrayBounds().size()))
            .collect(Collectors.joining(","));
  }

  private static boolean isProcedure(ObjectKind kind) {
    return kind == ObjectKind.PROCEDURE;
  }

  private static List<SqlType> allTypes(RoutineEntry routine) {
    return routine.isProcedure()
        ? routine.parameters().stream().map(RoutineEntry.Parameter::type).toList()
        : routine.inputTypes();
  }

  /** The function of the system or of a created extension that a command names, or null. */
  public @Nullable FunctionDef builtIn(ObjectReference reference) {
    Names.requireUsage(session, reference.name().schema());
    return builtIn(reference.name(), argumentTypes(reference, false));
  }

  private @Nullable FunctionDef builtIn(QualifiedName name, @Nullable List<SqlType> types) {
    Catalog catalog = session.catalog();
    List<FunctionDef> found =
        SqlNames.functions(catalog, session.searchPath(), name.schema(), name.name()).stream()
            .filter(each -> AvailableExtension.isCreated(catalog, each))
            .filter(each -> types == null || catalog.signature(each).equals(types))
            .toList();
    return found.size() == 1 && Oids.isBuiltIn(found.getFirst().oid()) ? found.getFirst() : null;
  }

  private void refuseBuiltin(
      QualifiedName name, @Nullable List<SqlType> types, ObjectKind noun, String verb) {
    FunctionDef function = builtIn(name, types);
    if (function == null) {
      return;
    }
    session
        .permissions()
        .requireOwner(SecuredObject.of(session.catalog(), function).as(noun, function.name()));
    AvailableExtension extension = AvailableExtension.of(function);
    if (extension == null) {
      throw required(verb, function.name(), function.argumentTypes());
    }
    String piece = new ObjectDescriptions(session).of(ObjectAddress.function(function.oid()));
    String whole = "extension " + extension.sqlName();
    throw verb.equals("drop")
        ? Cascade.required(piece, whole)
        : OrreryException.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot change %s because %s requires it",
            piece,
            whole);
  }

  /** The error of a command that would drop or change a function that every database has. */
  private OrreryException required(String verb, String name, List<SqlType> types) {
    return OrreryException.of(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot %s function %s%s because it is required by the database system",
        verb,
        name,
        types(types, ","));
  }

  /**
   * The types in parentheses; null without them, or when one of them is missing and that is fine.
   */
  private @Nullable List<SqlType> argumentTypes(ObjectReference reference, boolean isOptional) {
    var written = reference.argumentTypes();
    if (written == null) {
      return null;
    }
    var types = new ArrayList<SqlType>();
    for (var type : written) {
      try {
        types.add(TypeFinder.ofRoutine(session, type));
      } catch (OrreryException e) {
        if (!isOptional || e.state() != SqlState.UNDEFINED_OBJECT) {
          throw e.at(OrreryException.NO_POSITION);
        }
        session.notice(Notice.notice(e.message() + ", skipping"));
        return null;
      }
    }
    return types;
  }

  /** Routines of a name: in its schema, or along the search path. */
  private List<RoutineEntry> named(QualifiedName name) {
    String schemaName = name.schema();
    Names.requireUsage(session, schemaName);
    List<Integer> schemas = session.searchPath().withoutTemporary().schemaOids();
    if (schemaName != null) {
      SchemaEntry schema = session.searchPath().schema(session.catalog(), schemaName);
      schemas = schema == null ? List.of() : List.of(schema.oid());
    }
    var found = new ArrayList<RoutineEntry>();
    List<FunctionDef> named = session.catalog().functions().functions(name.name());
    for (int schema : schemas) {
      for (FunctionDef function : named) {
        RoutineEntry routine = session.catalog().routine(function.oid());
        if (routine != null
            && routine.schemaOid() == schema
            && found.stream().noneMatch(each -> each.inputTypes().equals(routine.inputTypes()))) {
          found.add(routine);
        }
      }
    }
    return found;
  }
}

package org.orrery.sql.command.routine;

import static org.orrery.sql.command.routine.RoutineDeclaration.invalid;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.dump.DumpCleaning;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateFunction;
import org.orrery.sql.parser.ast.DdlStatement.Drop;
import org.orrery.sql.parser.ast.DdlStatement.FunctionBody;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.RoutineNames;
import org.orrery.sql.routine.SqlCheck;
import org.orrery.sql.routine.plpgsql.PlpgsqlBody;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;

/** CREATE, ALTER and DROP of functions and procedures. */
public final class RoutineCommands {

  private static final float COST = 100;
  private static final float ROWS = 1000;

  private final SessionAccess session;
  private final RoutineNames names;

  public RoutineCommands(SessionAccess session) {
    this.session = session;
    this.names = new RoutineNames(session);
  }

  /** CREATE [OR REPLACE] FUNCTION or PROCEDURE; its tag. */
  public String create(CreateFunction create) {
    SchemaEntry schema =
        TemporaryTables.creationSchema(session, create.name(), Persistence.PERMANENT);
    var options = new RoutineOptions(create.options(), create.procedure());
    LanguageEntry declared = language(create, options);
    String language = declared.runner();
    RoutineDeclaration declaration = RoutineDeclaration.of(create, language, session);
    List<SqlType> types =
        declaration.parameters().stream().filter(Parameter::isInput).map(Parameter::type).toList();
    session.reserve(UniqueName.ofRoutine(schema.oid(), create.name().name(), types));
    RoutineEntry existing = find(schema, create.name().name(), types);
    int oid = existing == null ? (int) session.tables().catalog().allocateOids(1) : existing.oid();
    var plain =
        new RoutineEntry(
            oid,
            schema.oid(),
            create.name().name(),
            existing == null ? session.currentRole().oid() : existing.ownerOid(),
            create.procedure(),
            language,
            Oids.isBuiltIn(declared.oid()) ? 0 : declared.oid(),
            declaration.parameters(),
            declaration.returnType(),
            declaration.returnsSet(),
            Volatility.VOLATILE,
            false,
            false,
            false,
            'u',
            RoutineEntry.isOfAliases(language) ? 1 : COST,
            declaration.returnsSet() ? ROWS : 0,
            List.of(),
            source(create, options, language),
            body(create.body()),
            null);
    RoutineEntry routine = options.appliedTo(plain, session);
    if (options.isWindow() != routine.isWindow()) {
      throw OrreryException.notSupported(
          "WINDOW is supported for other names of built-in window functions, which need it");
    }
    if (existing != null) {
      checkReplaces(create.orReplace(), existing, routine);
    }
    switch (language) {
      case RoutineEntry.PLPGSQL -> PlpgsqlBody.checkTypes(routine);
      case RoutineEntry.SQL -> SqlCheck.checkTypes(routine);
      case RoutineEntry.C -> checkLibrary(routine, options);
      default -> checkBuiltIn(routine);
    }
    if (create.body() != null) {
      routine = routine.withBody(SqlCheck.storedBody(session, routine, create.body()));
    }
    // The body may call the routine itself.
    var change = new CatalogChange(session.catalog()).dependOn(schema).put(routine);
    session.apply(routine.languageOid() == 0 ? change : change.dependOn(declared));
    if (declared.validatorOid() != 0 && session.settings().isOn("check_function_bodies")) {
      check(routine, create, options);
    }
    return create.procedure() ? "CREATE PROCEDURE" : "CREATE FUNCTION";
  }

  /** Refuses a function in C unless an extension that is built in has it. */
  private void checkLibrary(RoutineEntry routine, RoutineOptions options) {
    String file = text(Objects.requireNonNull(options.source()).getFirst());
    String library = BuiltInBodies.library(session.catalog().functions(), routine);
    if (!file.equals(library) && !("$libdir/" + file).equals(library)) {
      throw OrreryException.notSupported("functions in language c are not supported")
          .withHint("Only functions of the extensions that are built in can be given other names.");
    }
  }

  /** Refuses a function in LANGUAGE internal that no built-in function can run. */
  private void checkBuiltIn(RoutineEntry routine) {
    FunctionRegistry functions = session.catalog().functions();
    if (routine.inputTypes().contains(BuiltinTypes.INTERNAL)
        && UncallableFunctions.oid(routine.source()) != 0) {
      // SQL has no value to call it with; a type may name it as its receive function.
      return;
    }
    if (BuiltInBodies.named(functions, routine).isEmpty()) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "there is no built-in function named \"%s\"",
          routine.source());
    }
    if (BuiltInBodies.find(functions, routine) == null) {
      throw OrreryException.notSupported(
          "built-in function \"%s\" is not supported for other types than its own",
          routine.source());
    }
  }

  private LanguageEntry language(CreateFunction create, RoutineOptions options) {
    String name = options.language();
    if (name == null && create.body() == null) {
      throw invalid("no language specified");
    }
    LanguageEntry language =
        LanguageEntry.written(session.catalog(), name == null ? RoutineEntry.SQL : name);
    session.permissions().requireUse(language);
    return language;
  }

  private static String source(CreateFunction create, RoutineOptions options, String language) {
    List<Expression> strings = options.source();
    if (create.body() != null) {
      if (strings != null) {
        throw invalid("duplicate function body specified");
      }
      if (!language.equals(RoutineEntry.SQL)) {
        throw invalid("inline SQL function body only valid for language SQL");
      }
      return "";
    }
    if (strings == null) {
      throw invalid("no function body specified");
    }
    if (strings.size() > 1 && !RoutineEntry.C.equals(language)) {
      throw invalid("only one AS item needed for language \"" + language + "\"");
    }
    // Without a symbol, a function in C has its own name in the library.
    return strings.size() == 1 && RoutineEntry.C.equals(language)
        ? create.name().name()
        : text(strings.getLast());
  }

  private static String text(Expression string) {
    return string instanceof Expression.StringLiteral(String text, var _) ? text : "";
  }

  private static @Nullable String body(@Nullable FunctionBody body) {
    if (body == null) {
      return null;
    }
    Expression returned = body.returned();
    return returned != null && !body.sql().regionMatches(true, 0, "begin", 0, 5)
        ? "RETURN " + Deparser.expression(returned)
        : body.sql();
  }

  private void check(RoutineEntry routine, CreateFunction create, RoutineOptions options) {
    List<Expression> strings = options.source();
    int offset = strings == null ? create.position() : strings.getFirst().position();
    List<Runnable> undo = new ArrayList<>();
    try {
      for (RoutineEntry.Setting setting : routine.settings()) {
        undo.addFirst(session.settings().setWhile(setting.name(), setting.value()));
      }
      if (routine.language().equals(RoutineEntry.PLPGSQL)) {
        PlpgsqlBody.check(session, routine);
      } else if (routine.language().equals(RoutineEntry.SQL)) {
        SqlCheck.check(session, routine);
      }
    } catch (OrreryException e) {
      boolean hasPlace = e.position() != OrreryException.NO_POSITION && create.body() == null;
      throw hasPlace ? e.at(offset + e.position()) : e;
    } finally {
      undo.forEach(Runnable::run);
    }
  }

  /** The routine of a schema with these inputs, or null. */
  @Nullable RoutineEntry find(SchemaEntry schema, String name, List<SqlType> types) {
    return session.catalog().routine(schema.oid(), name, types);
  }

  /** What callers rely on must stay. */
  void checkReplaces(boolean orReplace, RoutineEntry old, RoutineEntry routine) {
    session.permissions().requireOwner(SecuredObject.of(old).as(ObjectKind.FUNCTION, old.name()));
    if (!orReplace) {
      throw OrreryException.of(
          SqlState.DUPLICATE_FUNCTION,
          "function \"%s\" already exists with same argument types",
          old.name());
    }
    if (old.kind() != routine.kind()) {
      String kind =
          switch (old.kind()) {
            case 'a' -> "an aggregate function";
            case 'p' -> "a procedure";
            default -> "a function";
          };
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot change routine kind")
          .withDetail("\"" + old.name() + "\" is " + kind + ".");
    }
    String drop =
        "Use DROP "
            + (old.isProcedure()
                ? "PROCEDURE "
                : old.aggregate() == null ? "FUNCTION " : "AGGREGATE ")
            + names.signature(old)
            + " first.";
    if (old.returnType() != routine.returnType() || old.returnsSet() != routine.returnsSet()) {
      throw invalid(
              old.isProcedure()
                  ? "cannot change whether a procedure has output parameters"
                  : "cannot change return type of existing function")
          .withHint(drop);
    }
    if (old.outputs().size() > 1
        && !old.outputs().stream()
            .map(each -> List.of(each.name(), each.type()))
            .toList()
            .equals(
                routine.outputs().stream()
                    .map(each -> List.of(each.name(), each.type()))
                    .toList())) {
      throw invalid("cannot change return type of existing function")
          .withDetail("Row type defined by OUT parameters is different.")
          .withHint(drop);
    }
    for (int i = 0; i < old.inputs().size(); i++) {
      Parameter before = old.inputs().get(i);
      Parameter after = routine.inputs().get(i);
      if (!before.name().isEmpty() && !before.name().equals(after.name())) {
        throw invalid("cannot change name of input parameter \"" + before.name() + "\"")
            .withHint(drop);
      }
      if (before.defaultSql() != null && after.defaultSql() == null) {
        throw invalid("cannot remove parameter defaults from existing function").withHint(drop);
      }
    }
  }

  /** DROP FUNCTION, PROCEDURE or ROUTINE; its tag. */
  public String drop(Drop drop) {
    var named = new LinkedHashSet<RoutineEntry>();
    for (ObjectReference reference : drop.objects()) {
      RoutineEntry routine = names.toDrop(drop.kind(), reference, drop.ifExists());
      if (routine == null) {
        continue;
      }
      session
          .permissions()
          .requireDropper(
              SecuredObject.of(routine).as(drop.kind(), reference.name()), routine.schemaOid());
      if (drop.kind() == ObjectKind.FUNCTION && routine.aggregate() != null) {
        throw isAggregate(routine).withHint("Use DROP AGGREGATE to drop aggregate functions.");
      }
      if (!drop.cascade() && reference.name().schema() != null) {
        checkJobs(routine);
      }
      named.add(routine);
    }
    new Drops(session, !drop.cascade()).dropEntries(named, drop.cascade());
    return "DROP " + drop.kind().sql();
  }

  private static OrreryException isAggregate(RoutineEntry routine) {
    return OrreryException.of(
        SqlState.WRONG_OBJECT_TYPE, "\"%s\" is an aggregate function", routine.name());
  }

  /**
   * Jobs know what they run by its schema and name. As in TimescaleDB, only a DROP that gives both
   * is refused; after another one the job waits for a new routine of that name. So it does after
   * the DROP of a dump, which brings that routine.
   */
  private void checkJobs(RoutineEntry routine) {
    if (new DumpCleaning(session).isOfDump()) {
      return;
    }
    var jobs = new JobStore(session);
    for (Job job : jobs.jobs()) {
      if (jobs.isUsedBy(job, routine)) {
        String about = new ObjectDescriptions(session).of(ObjectAddress.of(routine));
        throw OrreryException.of(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "cannot drop %s because other objects depend on it",
                about)
            .withDetail("job " + job.id() + " depends on " + about)
            .withHint("Use delete_job() to drop the job first.");
      }
    }
  }

  /** ALTER with clauses of CREATE FUNCTION; its tag. */
  public String alter(AlterStatement.AlterRoutine alter) {
    FunctionDef builtIn = names.builtIn(alter.object());
    AvailableExtension of =
        builtIn == null || builtIn.kind() != 'f' ? null : AvailableExtension.of(builtIn);
    if (builtIn != null && of != null && session.catalog().routine(builtIn.oid()) == null) {
      if (!session.currentRole().isSuperuser()) {
        throw Roles.denied("must be owner of function " + alter.object().name().display());
      }
      ExtensionEntry extension = Objects.requireNonNull(session.catalog().extension(of.sqlName()));
      session.put(
          extension.with(
              builtIn.oid(), new RoutineOptions(alter.options(), false).appliedTo(builtIn)));
      return alter.tag();
    }
    RoutineEntry routine = names.existing(alter.kind(), alter.object(), alter.kind());
    session
        .permissions()
        .requireOwner(SecuredObject.of(routine).as(alter.kind(), alter.object().name()));
    if (routine.aggregate() != null) {
      throw isAggregate(routine);
    }
    var options = new RoutineOptions(alter.options(), routine.isProcedure());
    session.put(options.appliedTo(routine, session));
    return "ALTER " + alter.kind().sql();
  }

  /** RENAME TO; its tag. */
  public String rename(AlterStatement.RenameObject rename) {
    RoutineEntry routine = existing(rename.kind(), rename.object());
    session.permissions().requireCreate(routine.schemaOid());
    SchemaEntry schema = session.catalog().schema(routine.schemaOid());
    move(routine, schema, rename.newName());
    return "ALTER " + rename.kind().sql();
  }

  /** SET SCHEMA; its tag. */
  public String setSchema(AlterStatement.SetSchema set) {
    RoutineEntry routine = existing(set.kind(), set.object());
    SchemaEntry schema = TemporaryTables.moveSchema(session, routine.schemaOid(), set.newSchema());
    if (schema.oid() != routine.schemaOid()) {
      move(routine, schema, routine.name());
    }
    return "ALTER " + set.kind().sql();
  }

  private void move(RoutineEntry routine, @Nullable SchemaEntry schema, String name) {
    if (schema != null) {
      RoutineEntry namesake = find(schema, name, routine.inputTypes());
      if (namesake != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_FUNCTION,
            "function %s already exists in schema \"%s\"",
            names.call(name, namesake.inputTypes()),
            schema.name());
      }
      new JobStore(session).move(routine, schema.name(), name);
    }
    session.put(
        routine.with(
            schema == null ? routine.schemaOid() : schema.oid(), name, routine.ownerOid()));
  }

  /** OWNER TO; its tag. */
  public String changeOwner(AlterStatement.ChangeOwner change) {
    FunctionDef builtIn = names.builtIn(change.object());
    if (builtIn != null) {
      names.requireKind(change.kind(), change.object(), builtIn);
      if (new Ownership(session).giveMember(builtIn, change.newOwner())) {
        return change.tag();
      }
    }
    RoutineEntry routine = existing(change.kind(), change.object());
    new Ownership(session).give(routine, change.newOwner());
    return "ALTER " + change.kind().sql();
  }

  /** A routine to rename, move or give away, which messages call a function whatever it is. */
  private RoutineEntry existing(ObjectKind kind, ObjectReference reference) {
    RoutineEntry routine = names.existing(kind, reference, ObjectKind.FUNCTION);
    session
        .permissions()
        .requireOwner(SecuredObject.of(routine).as(ObjectKind.FUNCTION, routine.name()));
    return routine;
  }
}

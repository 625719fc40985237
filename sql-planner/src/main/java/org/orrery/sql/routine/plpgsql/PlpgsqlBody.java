package org.orrery.sql.routine.plpgsql;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.RoutineBody;
import org.orrery.sql.routine.RoutineCall;
import org.orrery.sql.routine.RoutineNames;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.TriggerCall;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.SessionAccess;

/** A routine in PL/pgSQL. */
public final class PlpgsqlBody implements RoutineBody {

  private final Program program;

  /** The catalog that the variables' types were last compared with. */
  private @Nullable Catalog compared;

  private PlpgsqlBody(Program program) {
    this.program = program;
  }

  /** A routine for arguments of these types. */
  public static PlpgsqlBody of(
      SessionAccess session, RoutineEntry routine, List<SqlType> argumentTypes) {
    try {
      return new PlpgsqlBody(compiled(session, routine, argumentTypes, false));
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION
          ? e
          : e.within(routine.source(), e.position()).at(OrreryException.NO_POSITION);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Versions are told apart by identity.
  public boolean isCurrent(Catalog catalog) {
    if (catalog != compared
        && program.variables().stream()
            .anyMatch(each -> RowTypes.current(catalog, each.type()) != each.type())) {
      return false;
    }
    compared = catalog;
    return true;
  }

  /** Refuses pseudo-types that the language has no values of. */
  public static void checkTypes(RoutineEntry routine) {
    SqlType result = routine.returnType();
    if (isWithoutValues(result)
        && result != BuiltinTypes.VOID
        && !result.name().endsWith("trigger")) {
      throw OrreryException.notSupported(
          "PL/pgSQL functions cannot return type %s", TypeNames.format(result, -1));
    }
    for (RoutineEntry.Parameter parameter : routine.parameters()) {
      if (isWithoutValues(parameter.type())) {
        throw OrreryException.notSupported(
            "PL/pgSQL functions cannot accept type %s", TypeNames.format(parameter.type(), -1));
      }
    }
  }

  private static boolean isWithoutValues(SqlType type) {
    return type.variety() == SqlType.Variety.PSEUDO
        && type != BuiltinTypes.RECORD
        && !PolymorphicTypes.isPolymorphic(type);
  }

  /** Parses a routine; errors without a place in the source get a context instead. */
  private static Program compiled(
      SessionAccess session,
      RoutineEntry routine,
      List<SqlType> argumentTypes,
      boolean isChecking) {
    var parser = new PlpgsqlParser(routine.source(), session, isChecking);
    try {
      return routine.oid() == 0
          ? parser.anonymous()
          : parser.routine(routine, argumentTypes, name(session, routine));
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION || !isChecking
          ? Contexts.add(
              e,
              "compilation of PL/pgSQL function \""
                  + routine.name()
                  + "\" near line "
                  + parser.line())
          : e;
    }
  }

  /**
   * Looks at a routine when it is created.
   *
   * @throws OrreryException {@code 42601} and others, at their places in the source
   */
  public static void check(SessionAccess session, RoutineEntry routine) {
    Program _ = compiled(session, routine, routine.argumentTypes(), true);
  }

  /** Runs the text of DO. */
  public static void runAnonymous(
      SessionAccess session, UtilityStatement.Do block, boolean isAtomic) {
    String source = block.body();
    var routine = RoutineEntry.anonymous("inline_code_block", true, BuiltinTypes.VOID, source);
    Program program;
    try {
      program = compiled(session, routine, List.of(), true);
    } catch (OrreryException e) {
      boolean hasPlace = e.position() != OrreryException.NO_POSITION;
      throw hasPlace ? e.at(block.bodyPosition() + e.position()) : e;
    }
    var call =
        new RoutineCall(
            session,
            routine,
            List.of(),
            0,
            RoutineCall.Result.of(routine, List.of()),
            new @Nullable Object[0],
            null,
            isAtomic);
    Object _ =
        Routines.of(session).guarded(isAtomic, () -> new PlpgsqlBody(program).value(call) == null);
  }

  /** {@code f(integer,text)}, with its schema when the search path does not lead to it. */
  private static String name(SessionAccess session, RoutineEntry routine) {
    String signature = new RoutineNames(session).signature(routine);
    SchemaEntry schema = session.catalog().schema(routine.schemaOid());
    return schema == null || session.searchPath().schemaOids().contains(schema.oid())
        ? signature
        : Deparser.identifier(schema.name()) + "." + signature;
  }

  @Override
  public @Nullable Object value(RoutineCall call) {
    var frame = new Frame(program, call, null, null);
    if (call.routine().isEventTrigger()) {
      EventTriggers events = EventTriggers.of(call.session());
      program
          .special()
          .forEach(
              (name, variable) ->
                  frame.put(variable, events.variable(name).getBytes(StandardCharsets.UTF_8)));
      return run(frame, () -> null);
    }
    return run(frame, () -> Results.value(frame));
  }

  @Override
  public void addRows(RoutineCall call, RowStore rows) {
    var frame = new Frame(program, call, null, rows);
    Object _ = run(frame, () -> null);
  }

  @Override
  public @Nullable Row trigger(RoutineCall call, TriggerCall trigger) {
    trigger.makeChunk();
    var frame = new Frame(program, call, trigger, null);
    SqlType type = call.session().catalog().type(RowTypes.oid(trigger.table()));
    if (type == null || type.attributes().size() != trigger.shape().names().size()) {
      type = BuiltinTypes.RECORD;
    }
    for (Map.Entry<String, Integer> each : program.special().entrySet()) {
      Object value = trigger.variable(each.getKey());
      frame.put(each.getValue(), value instanceof Row row ? row.as(type) : value);
      if (each.getKey().equals("new") || each.getKey().equals("old")) {
        frame.setShape(each.getValue(), trigger.shape().as(type));
      }
    }
    return (Row)
        run(
            frame,
            () -> {
              frame.place = "during function exit";
              return frame.returned == null || frame.returned instanceof Row
                  ? frame.returned
                  : Results.row(frame.returned, frame.returnedType);
            });
  }

  private @Nullable Object run(Frame frame, Supplier<@Nullable Object> result) {
    return Routines.of(frame.session())
        .at(() -> Results.context(frame), () -> runHere(frame, result));
  }

  private @Nullable Object runHere(Frame frame, Supplier<@Nullable Object> result) {
    RoutineCall call = frame.call();
    try {
      frame.place = "during function entry";
      for (int i = 0; i < program.arguments().size(); i++) {
        Object value = call.arguments()[i];
        int variable = program.arguments().get(i);
        Variable declared = frame.variable(variable);
        frame.put(
            variable,
            declared.isRow() && value != null
                ? Row.ofRecord((byte[]) value, declared.type().base(), call.session().catalog())
                : value);
      }
      frame.setFound(false);
      frame.place = null;
      Interpreter.End end = new Interpreter(frame).run(program.body());
      RoutineEntry routine = call.routine();
      boolean mustReturn =
          !routine.isProcedure()
              && !routine.isEventTrigger()
              && program.outputs().isEmpty()
              && call.result().type() != BuiltinTypes.VOID
              && frame.rows == null;
      if (end != Interpreter.End.RETURN && mustReturn) {
        throw OrreryException.of(
            SqlState.FUNCTION_EXECUTED_NO_RETURN_STATEMENT,
            "control reached end of %s without RETURN",
            routine.isTrigger() ? "trigger procedure" : "function");
      }
      return result.get();
    } catch (OrreryException e) {
      throw Results.withContext(e, frame);
    }
  }
}

package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.collation.InheritsCollation;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.Snapshot;

/** Users' routines as the binder and the executor know functions. */
public final class RoutineFunctions {

  private RoutineFunctions() {}

  /** A routine of a schema. */
  static FunctionDef of(RoutineEntry routine, String schema, FunctionRegistry builtIn) {
    boolean isInternal =
        RoutineEntry.isOfAliases(routine.language()) && routine.aggregate() == null;
    FunctionDef body = isInternal ? BuiltInBodies.find(builtIn, routine) : null;
    List<Parameter> inputs = routine.arguments();
    // Callers see what domains are over; calls check what they get and give.
    var outputs = new ArrayList<FunctionDef.OutputColumn>();
    for (SqlType.Attribute field : routine.returnType().base().attributes()) {
      outputs.add(new FunctionDef.OutputColumn(field.name(), field.type()));
    }
    // A single output of a composite type is the result itself.
    List<Parameter> declared = outputs.isEmpty() ? routine.outputs() : List.of();
    boolean isNameless =
        declared.size() == 1
            && !routine.isProcedure()
            && (declared.getFirst().name().isEmpty() || declared.getFirst().type().isRow());
    for (int i = 0; i < declared.size() && !isNameless; i++) {
      outputs.add(
          new FunctionDef.OutputColumn(
              routine.outputNames().get(i), declared.get(i).type().base()));
    }
    var defaults = new ArrayList<String>();
    inputs.stream()
        .filter(each -> each.defaultSql() != null)
        .forEach(each -> defaults.add(String.valueOf(each.defaultSql())));
    return new FunctionDef(
        routine.oid(),
        schema,
        routine.name(),
        inputs.stream().map(each -> each.type().base()).toList(),
        inputs.stream().map(Parameter::name).toList(),
        defaults,
        !inputs.isEmpty() && inputs.getLast().mode() == 'v',
        routine.returnType().base(),
        outputs,
        routine.isStrict() || (body != null && body.isStrict()),
        routine.volatility(),
        routine.isLeakproof(),
        isInternal
            ? BuiltInBodies.implementation(routine, body)
            : implementation(routine, builtIn));
  }

  private static Implementation implementation(RoutineEntry routine, FunctionRegistry builtIn) {
    if (routine.aggregate() != null) {
      FunctionDef same = builtIn.function(routine.aggregate().builtInOid());
      AggregateFunction runs =
          same != null && same.implementation() instanceof Implementation.Aggregate(var function)
              ? function
              : null;
      return new Implementation.Aggregate(
          new RoutineAggregate(routine, routine.aggregate(), runs, 0));
    }
    if (routine.isProcedure()) {
      return new Implementation.Procedure(new Kernel(routine, List.of(), null, 0));
    }
    if (routine.isTrigger() || routine.isEventTrigger()) {
      return new Implementation.Scalar(
          (_, _, _, _, _) -> {
            throw OrreryException.notSupported("trigger functions can only be called as triggers")
                .withContext(
                    "compilation of PL/pgSQL function \"" + routine.name() + "\" near line 1");
          });
    }
    return routine.returnsSet()
        ? new Implementation.SetReturning(new Rows(routine, null, 0))
        : new Implementation.Scalar(new Kernel(routine, List.of(), null, 0));
  }

  /**
   * What a call gives; {@code columns} are the columns that the query lists for a record, or null.
   */
  private static RoutineCall.Result result(
      RoutineEntry routine,
      List<SqlType> argumentTypes,
      @Nullable List<SqlType.Attribute> columns) {
    RoutineCall.Result declared = RoutineCall.Result.of(routine, argumentTypes);
    return columns != null && declared.isShapeless()
        ? RoutineCall.Result.of(BuiltinTypes.RECORD, columns)
        : declared;
  }

  /** What a user's aggregate is made of; null for other functions. */
  public static @Nullable AggregateParts partsOf(FunctionDef function) {
    return function.implementation() instanceof Implementation.Aggregate(RoutineAggregate own)
        ? own.parts()
        : null;
  }

  /** The routine behind a function, or null. */
  public static @Nullable RoutineEntry routineOf(FunctionDef function) {
    return switch (function.implementation()) {
      case Implementation.Procedure(Kernel(var routine, var _, var _, var _)) -> routine;
      case Implementation.Scalar(Kernel(var routine, var _, var _, var _)) -> routine;
      case Implementation.SetReturning(Rows(var routine, var _, var _)) -> routine;
      default -> null;
    };
  }

  /** The expression of a routine in SQL that is a SELECT of one and nothing else, or null. */
  public static @Nullable Expression onlyExpression(RoutineEntry routine) {
    SelectStatement query = onlyQuery(routine);
    return query != null
            && query.isBare()
            && query.body() instanceof QueryBody.Select select
            && select.isOnlyTargets()
            && select.targets().size() == 1
        ? select.targets().getFirst().expression()
        : null;
  }

  /** The query that is the whole body of a function in SQL; null when there is none. */
  public static @Nullable SelectStatement onlyQuery(RoutineEntry routine) {
    List<SqlStatements.Part> parts;
    try {
      parts = SqlStatements.of(routine);
    } catch (OrreryException _) {
      return null;
    }
    return parts.size() == 1 && parts.getFirst().statement() instanceof SelectStatement query
        ? query
        : null;
  }

  /** A routine's arguments by name, for a binder. */
  public static Variables argumentNames(RoutineEntry routine, List<SqlType> types) {
    return new ArgumentNames(routine, types);
  }

  /** What a routine sees that does not write: the same as the statement around it. */
  private static @Nullable Snapshot snapshot(RoutineEntry routine, EvaluationContext context) {
    return routine.volatility() == Volatility.VOLATILE
        ? null
        : context.session(ExecutionContext.class).snapshot();
  }

  private static boolean isShared(Vector values, int row, int other) {
    return values instanceof BytesVector strings
        && !strings.isNull(row)
        && !strings.isNull(other)
        && strings.isAt(row, other);
  }

  /** A function of one value, called for each row. */
  private record Kernel(
      RoutineEntry routine,
      List<SqlType> argumentTypes,
      @Nullable List<SqlType.Attribute> columns,
      int collationOid)
      implements ScalarKernel, InheritsCollation {

    @Override
    public Implementation under(int oid) {
      return new Implementation.Scalar(new Kernel(routine, argumentTypes, columns, oid));
    }

    @Override
    public boolean runsStatements() {
      return true;
    }

    @Override
    public ScalarKernel forTypes(List<SqlType> newArgumentTypes, SqlType newResultType) {
      return new Kernel(routine, newArgumentTypes, columns, collationOid);
    }

    @Override
    public ScalarKernel forRow(List<SqlType.Attribute> listed) {
      return new Kernel(routine, argumentTypes, listed, collationOid);
    }

    @Override
    public boolean evaluateTogether(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      if (count < BatchAllowance.CALLS_MIN || !routine.language().equals(RoutineEntry.SQL)) {
        return false;
      }
      SessionAccess session = SessionAccess.of(context);
      var call =
          new RoutineCall(
              session,
              routine,
              argumentTypes,
              collationOid,
              result(routine, argumentTypes, columns),
              new @Nullable Object[0],
              snapshot(routine, context),
              true);
      return Routines.of(session)
          .values(call, new RoutineCalls(arguments, selection, count, result));
    }

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      if (evaluateTogether(context, arguments, selection, count, result)) {
        return;
      }
      SessionAccess session = SessionAccess.of(context);
      RoutineCall.Result declared = result(routine, argumentTypes, columns);
      Snapshot snapshot = snapshot(routine, context);
      var values = new @Nullable Object[arguments.length];
      for (int i = 0, last = -1; i < count; i++) {
        int row = selection == null ? i : selection[i];
        for (int argument = 0; argument < values.length; argument++) {
          // A long value that rows share, such as an array to look up in, is copied once.
          if (last < 0 || !isShared(arguments[argument], row, last)) {
            values[argument] = arguments[argument].get(row);
          }
        }
        last = row;
        result.set(
            row,
            Routines.of(session)
                .value(
                    new RoutineCall(
                        session,
                        routine,
                        argumentTypes,
                        collationOid,
                        declared,
                        values.clone(),
                        snapshot,
                        true)));
      }
    }
  }

  /** A function of many rows. */
  private record Rows(
      RoutineEntry routine, @Nullable List<SqlType.Attribute> columns, int collationOid)
      implements SetFunction, InheritsCollation {
    @Override
    public Implementation under(int oid) {
      return new Implementation.SetReturning(new RoutineFunctions.Rows(routine, columns, oid));
    }

    @Override
    public SetFunction forRow(List<SqlType.Attribute> listed) {
      return new RoutineFunctions.Rows(routine, listed, collationOid);
    }

    @Override
    public SetFunction.Rows call(
        EvaluationContext context, @Nullable Object[] arguments, SqlType[] argumentTypes) {
      SessionAccess session = SessionAccess.of(context);
      RowStore rows =
          Routines.of(session)
              .rows(
                  new RoutineCall(
                      session,
                      routine,
                      List.of(argumentTypes),
                      collationOid,
                      result(routine, List.of(argumentTypes), columns),
                      arguments,
                      snapshot(routine, context),
                      true));
      RowStore.Reader reader = rows.reader();
      return new SetFunction.Rows() {
        @Override
        public @Nullable Batch next() {
          return reader.next();
        }

        @Override
        public void close() {
          rows.close();
        }
      };
    }
  }
}

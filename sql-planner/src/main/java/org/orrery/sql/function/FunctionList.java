package org.orrery.sql.function;

import static org.orrery.data.type.BuiltinTypes.RECORD;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionDef.Volatility.IMMUTABLE;
import static org.orrery.sql.function.FunctionDef.Volatility.STABLE;
import static org.orrery.sql.function.FunctionDef.Volatility.VOLATILE;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionDef.Implementation.Aggregate;
import org.orrery.sql.function.FunctionDef.Implementation.Procedure;
import org.orrery.sql.function.FunctionDef.Implementation.Scalar;
import org.orrery.sql.function.FunctionDef.Implementation.SetReturning;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;

/**
 * Declares the extension's functions, in schema {@code public} unless said otherwise. OIDs count
 * up, from 15500 unless said otherwise, in the order of declaration.
 */
public final class FunctionList {

  private static final int OID_FIRST = 15_500;

  private final List<FunctionContribution> functions;
  private final String schema;
  private final int firstOid;
  private final boolean allAreStrict;

  public FunctionList() {
    this("public", OID_FIRST);
  }

  /** Functions of a schema, whose OIDs count up from {@code firstOid}. */
  public FunctionList(String schema, int firstOid) {
    this(schema, firstOid, new ArrayList<>(), false);
  }

  private FunctionList(
      String schema, int firstOid, List<FunctionContribution> functions, boolean allAreStrict) {
    this.schema = schema;
    this.firstOid = firstOid;
    this.functions = functions;
    this.allAreStrict = allAreStrict;
  }

  /** This list, for functions that a NULL argument makes NULL or empty without a call. */
  public FunctionList strictly() {
    return new FunctionList(schema, firstOid, functions, true);
  }

  /**
   * A parameter.
   *
   * @param defaultSql its default; null when it must be given
   * @param isVariadic whether it takes the rest of the arguments, as elements of an array
   */
  public record Parameter(
      String name, SqlType type, @Nullable String defaultSql, boolean isVariadic) {}

  /** A parameter that must be given. */
  public static Parameter required(String name, SqlType type) {
    return new Parameter(name, type, null, false);
  }

  /** A parameter that may be left out. */
  public static Parameter optional(String name, SqlType type, String defaultSql) {
    return new Parameter(name, type, defaultSql, false);
  }

  /** A last parameter for any number of arguments; NULL for none. */
  public static Parameter variadic(String name, SqlType arrayType) {
    return new Parameter(name, arrayType, "NULL", true);
  }

  /** A function whose one value is computed for each row, arguments of which may be NULL. */
  @FunctionalInterface
  public interface RowFunction {
    /** Computes the value. */
    @Nullable Object call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types);
  }

  /** Declares a function that gives rows of several columns. */
  public void table(
      String name, List<Parameter> parameters, List<OutputColumn> outputs, SetFunction function) {
    add(name, parameters, RECORD, outputs, VOLATILE, new SetReturning(function));
  }

  /** Declares a function that gives rows of several columns and changes nothing. */
  public void report(
      String name, List<Parameter> parameters, List<OutputColumn> outputs, SetFunction function) {
    add(name, parameters, RECORD, outputs, STABLE, new SetReturning(function));
  }

  /** Declares a function that gives rows of several columns, made of its arguments alone. */
  public void expansion(
      String name, List<Parameter> parameters, List<OutputColumn> outputs, SetFunction function) {
    add(name, parameters, RECORD, outputs, Volatility.IMMUTABLE, new SetReturning(function));
  }

  /**
   * Declares a function with OUT parameters. It returns no set, so it may stand in any expression.
   *
   * @param function gives one row; none stands for NULL
   */
  public void row(
      String name,
      List<Parameter> parameters,
      List<OutputColumn> outputs,
      Volatility volatility,
      SetFunction function) {
    add(name, parameters, RECORD, outputs, volatility, onlyRow(function, outputs));
  }

  /** A function that gives one record, made of a function that gives its fields as a row. */
  static Scalar onlyRow(SetFunction function, List<OutputColumn> outputs) {
    RowFunction first =
        (context, arguments, types) -> {
          Batch batch = function.call(context, arguments, types).next();
          return batch == null || batch.size() == 0
              ? null
              : SetFunction.record(outputs, batch, batch.position(0));
        };
    return new Scalar(new RowKernel(first, List.of()));
  }

  /** Declares a function that gives rows of several columns from its arguments alone. */
  public void pureTable(
      String name, List<Parameter> parameters, List<OutputColumn> outputs, SetFunction function) {
    add(name, parameters, RECORD, outputs, IMMUTABLE, new SetReturning(function));
  }

  /** Declares a function that gives a set of plain values. */
  public void set(
      String name,
      List<Parameter> parameters,
      SqlType result,
      Volatility volatility,
      SetFunction function) {
    add(name, parameters, result, List.of(), volatility, new SetReturning(function));
  }

  /** Declares a plain function. */
  public void scalar(
      String name,
      List<Parameter> parameters,
      SqlType result,
      Volatility volatility,
      RowFunction function) {
    add(
        name,
        parameters,
        result,
        List.of(),
        volatility,
        new Scalar(new RowKernel(function, List.of())));
  }

  /** Declares a function that a kernel computes for rows without NULL; else it is NULL. */
  public void strict(
      String name,
      List<Parameter> parameters,
      SqlType result,
      Volatility volatility,
      ScalarKernel kernel) {
    strictly().kernel(name, parameters, result, volatility, kernel);
  }

  /** Declares a strict and immutable function whose parameters have no names. */
  public void pure(String name, SqlType result, ScalarKernel kernel, SqlType... types) {
    strict(
        name, Stream.of(types).map(type -> required("", type)).toList(), result, IMMUTABLE, kernel);
  }

  /** Declares an aggregate. */
  public void aggregate(
      String name, List<SqlType> types, SqlType result, AggregateFunction function) {
    add(
        name,
        types.stream().map(type -> required("", type)).toList(),
        result,
        List.of(),
        IMMUTABLE,
        new Aggregate(function));
  }

  /** Declares a function that a kernel computes. */
  public void kernel(
      String name,
      List<Parameter> parameters,
      SqlType result,
      Volatility volatility,
      ScalarKernel kernel) {
    add(name, parameters, result, List.of(), volatility, new Scalar(kernel));
  }

  /** Declares a procedure without results; the function's result is ignored. */
  public void procedure(String name, List<Parameter> parameters, RowFunction function) {
    add(
        name,
        parameters,
        VOID,
        List.of(),
        VOLATILE,
        new Procedure(
            new RowKernel(
                (context, arguments, types) -> {
                  Object _ = function.call(context, arguments, types);
                  return null;
                },
                List.of())));
  }

  /** Declares a function that answers {@code 0A000}. */
  public void refusedFunction(String name, List<Parameter> parameters) {
    add(name, parameters, VOID, List.of(), VOLATILE, new Scalar(new Refusal(name)));
  }

  /** What a function that is not supported does. */
  public record Refusal(String name) implements ScalarKernel {

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      throw OrreryException.notSupported("%s is not supported", name);
    }
  }

  private void add(
      String name,
      List<Parameter> parameters,
      SqlType result,
      List<OutputColumn> outputs,
      Volatility volatility,
      Implementation implementation) {
    var defaults = new ArrayList<String>();
    for (Parameter parameter : parameters) {
      if (parameter.defaultSql() != null) {
        defaults.add(parameter.defaultSql());
      }
    }
    functions.add(
        new FunctionContribution.Own(
            new FunctionDef(
                firstOid + functions.size(),
                schema,
                name,
                parameters.stream().map(Parameter::type).toList(),
                parameters.stream().map(Parameter::name).toList(),
                defaults,
                parameters.stream().anyMatch(Parameter::isVariadic),
                result,
                outputs,
                allAreStrict,
                volatility,
                false,
                implementation)));
  }

  /** What was declared. */
  public List<FunctionContribution> functions() {
    return List.copyOf(functions);
  }

  private record RowKernel(RowFunction function, List<SqlType> types)
      implements ScalarKernel.ByRow {

    @Override
    public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
      return new RowKernel(function, List.copyOf(argumentTypes));
    }

    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      var values = new @Nullable Object[arguments.length];
      for (int argument = 0; argument < values.length; argument++) {
        values[argument] = arguments[argument].get(row);
      }
      result.set(row, function.call(context, values, types.toArray(SqlType[]::new)));
    }
  }
}

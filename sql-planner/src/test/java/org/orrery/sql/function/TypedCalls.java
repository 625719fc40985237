package org.orrery.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.sql.function.Evaluation.ROW;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.contrib.ContribFunctions;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.timeseries.toolkit.ToolkitFunctions;

/**
 * Calls built-in functions and extensions' functions without a planner, for tests that make
 * thousands of calls. The arguments' types choose the function; nothing is cast, and no default is
 * filled in.
 */
public final class TypedCalls {
  static final FakeContext CONTEXT = new FakeContext("UTC");
  private static final FunctionRegistry REGISTRY = registry();

  private TypedCalls() {}

  private static FunctionRegistry registry() {
    var toolkit = new FunctionList("public", AvailableExtension.TIMESCALEDB_TOOLKIT.oidFirst());
    ToolkitFunctions.declare(toolkit);
    var experimental = new FunctionList(SystemSchemas.TOOLKIT_SCHEMA, 1_000_000);
    ToolkitFunctions.declareExperimental(experimental);
    return BuiltinFunctions.with(
        Stream.of(ContribFunctions.all(), toolkit.functions(), experimental.functions())
            .flatMap(List::stream)
            .toList());
  }

  /** The result of a scalar function. */
  public static Operand call(String name, Operand... arguments) {
    return call(choose(name, REGISTRY.functions(name), arguments), arguments);
  }

  /** The result of a scalar function that is not in the registry. */
  public static Operand call(FunctionDef function, Operand... arguments) {
    return call(CONTEXT, function, arguments);
  }

  /** The result of a scalar function in a session with another time zone than UTC. */
  public static Operand callIn(String zone, FunctionDef function, Operand... arguments) {
    return call(new FakeContext(zone), function, arguments);
  }

  private static Operand call(FakeContext context, FunctionDef function, Operand... arguments) {
    List<SqlType> types = types(arguments);
    SqlType type = actual(function.returnType(), types);
    if (function.isStrict() && Stream.of(arguments).anyMatch(Operand::isNull)) {
      return new Operand(type, null);
    }
    Vector result = Vector.allocate(type.kind(), ROW + 1);
    ((Implementation.Scalar) function.implementation())
        .kernel()
        .forTypes(types, type)
        .evaluate(context, vectors(arguments), new int[] {ROW}, 1, result);
    return new Operand(type, result.get(ROW));
  }

  /** The result of an operator. */
  public static Operand operate(Operand left, String symbol, Operand right) {
    List<FunctionDef> functions =
        REGISTRY.operators(symbol).stream().map(OperatorDef::function).toList();
    return call(choose(symbol, functions, left, right), left, right);
  }

  /** The rows of a set-returning function. */
  public static List<List<Operand>> rows(String name, Operand... arguments) {
    FunctionDef function = choose(name, REGISTRY.functions(name), arguments);
    List<SqlType> types = types(arguments);
    List<SqlType> columns =
        function.outputs().isEmpty()
            ? List.of(function.returnType())
            : function.outputs().stream().map(FunctionDef.OutputColumn::type).toList();
    var values = new @Nullable Object[arguments.length];
    Arrays.setAll(values, i -> arguments[i].value());
    SetFunction.Rows source =
        ((Implementation.SetReturning) function.implementation())
            .function()
            .call(CONTEXT, values, types.toArray(SqlType[]::new));
    var rows = new ArrayList<List<Operand>>();
    for (Batch batch = source.next(); batch != null; batch = source.next()) {
      for (int i = 0; i < batch.size(); i++) {
        var row = new ArrayList<Operand>();
        for (int column = 0; column < columns.size(); column++) {
          Object value = batch.column(column).get(batch.position(i));
          row.add(new Operand(actual(columns.get(column), types), value));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** An aggregate of rows that are shuffled and shared among accumulators, as threads would. */
  public static Operand aggregate(Draws draws, String name, List<List<Operand>> rows) {
    Operand[] first = rows.getFirst().toArray(Operand[]::new);
    FunctionDef function = choose(name, REGISTRY.functions(name), first);
    SqlType type = actual(function.returnType(), types(first));
    AggregateFunction maker = ((Implementation.Aggregate) function.implementation()).function();
    Accumulator all = maker.accumulator(CONTEXT, types(first), type);
    all.ensureGroups(1);
    for (List<List<Operand>> share : draws.runs(draws.shuffled(rows))) {
      Accumulator part = maker.accumulator(CONTEXT, types(first), type);
      part.ensureGroups(1);
      for (List<Operand> row : share) {
        part.addToGroup(vectors(row.toArray(Operand[]::new)), new int[] {ROW}, 1, 0);
      }
      all.merge(part, new int[] {0}, new int[] {0});
    }
    Vector result = Vector.allocate(type.kind(), 1);
    all.results(0, 1, result);
    return new Operand(type, result.get(0));
  }

  /** Asserts that a call fails with a SQLSTATE. */
  public static void assertRefused(String code, Supplier<?> call) {
    assertThatThrownBy(call::get)
        .isInstanceOfSatisfying(OrreryException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  private static List<SqlType> types(Operand[] arguments) {
    return Stream.of(arguments).map(Operand::type).toList();
  }

  private static Vector[] vectors(Operand[] arguments) {
    var vectors = new Vector[arguments.length];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.allocate(arguments[i].type().kind(), ROW + 1);
      vectors[i].set(ROW, arguments[i].value());
    }
    return vectors;
  }

  /** The function that fits the arguments with the fewest polymorphic parameters. */
  private static FunctionDef choose(
      String name, List<FunctionDef> functions, Operand... arguments) {
    FunctionDef best = null;
    int least = Integer.MAX_VALUE;
    for (FunctionDef each : functions) {
      List<SqlType> declared = each.argumentTypes();
      int cost = declared.size() == arguments.length ? 0 : Integer.MAX_VALUE;
      for (int i = 0; i < arguments.length && cost < least; i++) {
        int more = cost(declared.get(i), arguments[i].type());
        cost = more < 0 ? Integer.MAX_VALUE : cost + more;
      }
      if (cost < least) {
        best = each;
        least = cost;
      }
    }
    return Objects.requireNonNull(best, () -> "no " + name + types(arguments));
  }

  /** How loosely a declared type fits an actual one; -1 when it does not. */
  private static int cost(SqlType declared, SqlType actual) {
    if (!declared.name().startsWith("any")) {
      return declared.equals(actual) ? 0 : -1;
    }
    String sort = sort(declared);
    return sort.equals(sort(actual)) ? 1 : sort.isEmpty() ? 2 : -1;
  }

  /** Whether a type, or a polymorphic type, is an array, a range or a multirange. */
  private static String sort(SqlType type) {
    String name = type.name();
    if (type.isArray() || (name.endsWith("array") && !name.endsWith("nonarray"))) {
      return "array";
    }
    return name.endsWith("multirange") ? "multirange" : name.endsWith("range") ? "range" : "";
  }

  /** A result's type. Polymorphic functions are called for integers only. */
  private static SqlType actual(SqlType declared, List<SqlType> arguments) {
    if (!declared.name().startsWith("any")) {
      return declared;
    }
    String sort = sort(declared);
    return arguments.stream()
        .filter(each -> !sort.isEmpty() && sort(each).equals(sort))
        .findFirst()
        .orElseGet(() -> Evaluation.type(sort.equals("array") ? "_int4" : "int4" + sort));
  }
}

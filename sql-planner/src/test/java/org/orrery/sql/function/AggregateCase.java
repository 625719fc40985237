package org.orrery.sql.function;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.contrib.ContribFunctions;
import org.orrery.sql.timeseries.internal.InternalFunctions;

/** An aggregate with actual types, and rows that it accepts. */
record AggregateCase(FunctionDef function, List<SqlType> types, SqlType resultType) {

  private static final FakeContext CONTEXT = new FakeContext("UTC");
  private static final int SUMMARIZED = 3;

  static final BuiltinFunctions REGISTRY =
      BuiltinFunctions.with(
          Stream.of(InternalFunctions.all(), ContribFunctions.all())
              .flatMap(List::stream)
              .toList());

  /** All aggregates of the registry. */
  static final List<AggregateCase> ALL =
      REGISTRY.allFunctions().stream()
          .filter(each -> each.implementation() instanceof FunctionDef.Implementation.Aggregate)
          .flatMap(AggregateCase::of)
          .toList();

  /** Arguments that are the same in all rows, by aggregate; {@code _} stands for the others. */
  private static final Map<String, String> CONSTANTS =
      Map.ofEntries(
          entry("asap_smooth", "_|_|10"),
          entry("count_min_sketch", "_|0.1|0.1"),
          entry("counter_agg", "_|_|[2000-01-01,2100-01-01)"),
          entry("freq_agg", "0.01"),
          entry("gauge_agg", "_|_|[2000-01-01,2100-01-01)"),
          entry("gp_lttb", "_|_|10|10"),
          entry("heartbeat_agg", "_|2024-01-01|1 year|90 s"),
          entry("histogram", "_|-20|20|4"),
          entry("hyperloglog", "64"),
          entry("lttb", "_|_|10"),
          entry("max_n", "_|3"),
          entry("max_n_by", "_|_|3"),
          entry("min_n", "_|3"),
          entry("min_n_by", "_|_|3"),
          entry("tdigest", "200"),
          entry("time_weight", "linear"),
          entry("uddsketch", "20|0.01"));

  /** A case for each type that is tried in the place of {@code anyelement}. */
  private static Stream<AggregateCase> of(FunctionDef function) {
    return Stream.of("int4", "float8", "text", "numeric", "interval")
        .map(element -> of(function, element))
        .distinct();
  }

  private static AggregateCase of(FunctionDef function, String element) {
    List<SqlType> declared = function.argumentTypes();
    return new AggregateCase(
        function,
        declared.stream().map(type -> actual(type, element)).toList(),
        actual(function.returnType(), element));
  }

  private static SqlType actual(SqlType declared, String element) {
    return switch (declared.name()) {
      case "any", "anyelement", "anynonarray" -> Evaluation.type(element);
      case "anyarray" -> Evaluation.type("_" + element);
      case "anyrange" -> Evaluation.type("int4range");
      case "anymultirange" -> Evaluation.type("int4multirange");
      case "anyenum" -> Evaluation.type("int8");
      default -> declared;
    };
  }

  AggregateFunction aggregate() {
    return ((FunctionDef.Implementation.Aggregate) function.implementation()).function();
  }

  /** The form whose states are merged. */
  AggregateFunction exact() {
    return Objects.requireNonNullElse(aggregate().exact(), aggregate());
  }

  Accumulator accumulator(AggregateFunction form, int groups) {
    Accumulator accumulator = form.accumulator(CONTEXT, types, resultType);
    accumulator.ensureGroups(groups);
    return accumulator;
  }

  /** The results as texts. */
  List<String> results(Accumulator accumulator, int groups) {
    Vector target = Vector.allocate(resultType.kind(), groups);
    accumulator.results(0, groups, target);
    return IntStream.range(0, groups)
        .mapToObj(group -> Evaluation.text(CONTEXT, resultType, target, group))
        .toList();
  }

  /** Columns whose values differ within each, so that no tie decides. Some are NULL. */
  Vector[] draw(int rows, Draws draws) {
    return draw(0, rows, draws);
  }

  private Vector[] draw(int firstNumber, int rows, Draws draws) {
    var columns = new Vector[types.size()];
    for (int place = 0; place < columns.length; place++) {
      SqlType type = types.get(place);
      String constant = constant(place);
      columns[place] = Vector.allocate(type.kind(), rows);
      List<Integer> numbers =
          draws.shuffled(IntStream.range(firstNumber, firstNumber + rows).boxed().toList());
      for (int row = 0; row < rows; row++) {
        String text = constant == null ? value(type.name(), numbers.get(row), draws) : constant;
        if (constant == null && draws.oneIn(8)) {
          columns[place].setNull(row);
        } else if (text == null) {
          summarize(numbers.get(row), draws, columns[place], row);
        } else {
          Evaluation.parse(CONTEXT, type, text, columns[place], row);
        }
      }
    }
    return columns;
  }

  /** For a rollup: the summary of a few rows, all of which come after those of a lower number. */
  private void summarize(int n, Draws draws, Vector target, int row) {
    SqlType summary = types.getFirst();
    AggregateCase source =
        ALL.stream()
            .filter(each -> each.resultType == summary && !each.types.contains(summary))
            .findFirst()
            .orElseThrow();
    Accumulator accumulator = source.accumulator(source.aggregate(), 1);
    accumulator.addToGroup(source.draw(n * SUMMARIZED, SUMMARIZED, draws), null, SUMMARIZED, 0);
    Vector result = Vector.allocate(summary.kind(), 1);
    accumulator.results(0, 1, result);
    target.copyFrom(result, 0, row);
  }

  private @Nullable String constant(int place) {
    List<String> constants = List.of(CONSTANTS.getOrDefault(function.name(), "_").split("\\|", -1));
    if (function.name().equals("mcv_agg")) {
      return place == types.size() - 1 ? null : place == 0 ? "50" : "1.5";
    }
    return place < constants.size() && !constants.get(place).equals("_")
        ? constants.get(place)
        : null;
  }

  /** The text of the {@code n}th value of a type; null for the summaries of aggregates. */
  private static @Nullable String value(String type, int n, Draws draws) {
    return switch (type) {
      case "bool" -> draws.oneIn(6) ? "f" : "t";
      case "int2", "int4", "money" -> String.valueOf(n * 7 - 50);
      case "int8" -> String.valueOf((n * 7L - 50) << (n % 2 == 0 ? 0 : 40));
      case "oid", "xid8" -> String.valueOf(n);
      case "float4", "float8" -> (n - 10) + "." + draws.word("0123456789", 1, 3);
      case "numeric" -> (n - 10) + draws.oneOf("", ".5", ".125", "1234567890123456789012.25");
      case "text", "citext", "bpchar", "bytea" -> draws.word("abc", 0, 3) + n;
      case "bit" -> draws.word("01", 8, 8);
      case "date" -> (2000 + n) + "-02-28";
      case "time", "timetz" -> "10:%02d+0%d".formatted(n, n % 3);
      case "timestamp", "timestamptz" -> "2024-03-01 %02d:%02d".formatted(n / 60, n % 60);
      case "interval" -> "%d mons %d days %d s".formatted(n % 3, n - 5, n * 1001);
      case "tstzrange" -> "(,)";
      case "inet" -> "10.0.0." + n;
      case "pg_lsn" -> "1/" + n;
      case "tid" -> "(%d,1)".formatted(n);
      case "int4range" -> "[%d,%d)".formatted(n, n + draws.oneOf(1, 2, 100));
      case "int4multirange" -> "{[%d,%d),[90,%d)}".formatted(n, n + 2, 91 + n);
      default -> type.startsWith("_") ? "{\"" + value(type.substring(1), n, draws) + "\"}" : null;
    };
  }

  @Override
  public String toString() {
    return function.name() + types.stream().map(SqlType::name).toList();
  }
}

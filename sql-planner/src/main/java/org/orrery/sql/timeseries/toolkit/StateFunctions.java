package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.time.Dates;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.timeseries.toolkit.States.Period;

/**
 * The functions that read {@link States}. States are texts or whole numbers; the functions for
 * numbers have names of their own.
 */
final class StateFunctions {

  private static final SqlType TYPE = SummaryTypes.STATES;
  private static final Parameter SUMMARY = required("agg", TYPE);
  private static final Parameter START = required("start", TIMESTAMPTZ);
  private static final Parameter LENGTH = required("interval", INTERVAL);
  private static final Parameter PREVIOUS = optional("prev", TYPE, "NULL::stateagg");

  private final FunctionList list;
  private final SummaryFunctions<States> functions;

  private StateFunctions(FunctionList list) {
    this.list = list;
    this.functions = SummaryFunctions.ofSeries(list, TYPE, States::decode);
  }

  static void declare(FunctionList list) {
    new StateFunctions(list).declare();
  }

  private void declare() {
    functions.rollup();
    for (SqlType type : List.of(TEXT, INT8)) {
      declareSums("state_agg", type);
      timelines(type, infix(type));
      String suffix = type == TEXT ? "" : "_int";
      functions.reader(
          "state_at" + suffix,
          type,
          List.of(required("ts", TIMESTAMPTZ)),
          (states, _, a) -> at(states, (Long) a[1], type));
    }
  }

  /** {@code compact_state_agg}, of which only the time in each state is asked. */
  static void declareCompact(FunctionList list) {
    var compact = new StateFunctions(list);
    compact.functions.rollup();
    compact.declareSums("compact_state_agg", TEXT);
    compact.declareSums("compact_state_agg", INT8);
  }

  /** An aggregate, and what reads how long each state lasted. */
  private void declareSums(String aggregate, SqlType type) {
    functions.aggregate(
        aggregate,
        List.of(TIMESTAMPTZ, type),
        (_, _) -> new States(),
        (states, a, row) -> states.add(((LongVector) a[0]).getLong(row), a[1], row));
    durations(type);
    list.table(
        "into_" + infix(type) + "values",
        List.of(SUMMARY),
        List.of(new OutputColumn("state", type), new OutputColumn("duration", INTERVAL)),
        (_, a, _) -> sums(a[0] == null ? List.of() : functions.of(a[0]).timeline(), type));
  }

  private static String infix(SqlType type) {
    return type == TEXT ? "" : "int_";
  }

  /** A state as SQL has it; {@code 22023} when it is no number where one is asked for. */
  private static Object value(String state, SqlType type) {
    if (type == TEXT) {
      return state.getBytes(StandardCharsets.UTF_8);
    }
    try {
      return Long.valueOf(state);
    } catch (NumberFormatException e) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "state \"%s\" is not an integer", state)
          .causedBy(e);
    }
  }

  /** A state as rows take it. */
  private static Object shown(String state, SqlType type) {
    return type == TEXT ? state : value(state, type);
  }

  private static @Nullable Object at(States states, long time, SqlType type) {
    String found = null;
    for (Period period : states.timeline()) {
      found = period.start() <= time ? period.state() : found;
    }
    return found == null ? null : value(found, type);
  }

  private void durations(SqlType type) {
    list.scalar(
        "duration_in",
        List.of(
            SUMMARY,
            required("state", type),
            optional("start", TIMESTAMPTZ, "NULL::timestamptz"),
            optional("interval", INTERVAL, "NULL::interval")),
        INTERVAL,
        Volatility.STABLE,
        (context, a, _) -> {
          if (a[0] == null || a[1] == null) {
            return null;
          }
          long from = a[2] instanceof Long start ? start : Long.MIN_VALUE;
          long to = a[2] == null ? Long.MAX_VALUE : end(context, from, a[3]);
          return duration(functions.of(a[0]).timeline(), States.name(a[1]), from, to);
        });
    list.scalar(
        "interpolated_duration_in",
        List.of(SUMMARY, required("state", type), START, LENGTH, PREVIOUS),
        INTERVAL,
        Volatility.STABLE,
        (context, a, _) -> {
          if (a[1] == null || !(a[2] instanceof Long start) || a[3] == null) {
            return null;
          }
          List<Period> periods = interpolated(context, a[0], start, a[3], a[4]);
          long to = end(context, start, a[3]);
          return periods.isEmpty() ? null : duration(periods, States.name(a[1]), start, to);
        });
  }

  private static long end(EvaluationContext context, long start, @Nullable Object length) {
    return length instanceof Interval interval
        ? TimeArithmetic.plus(start, interval, context.format().timeZone())
        : Long.MAX_VALUE;
  }

  private static Interval duration(List<Period> periods, String state, long from, long to) {
    long micros = 0;
    for (Period period : periods) {
      micros += period.state().equals(state) ? period.within(from, to).length() : 0;
    }
    return interval(micros);
  }

  /** A length of time as days of 24 hours and the rest. */
  static Interval interval(long micros) {
    return new Interval(0, (int) (micros / Dates.MICROS_PER_DAY), micros % Dates.MICROS_PER_DAY);
  }

  private List<Period> interpolated(
      EvaluationContext context,
      @Nullable Object summary,
      long start,
      Object length,
      @Nullable Object previous) {
    if (summary == null) {
      return List.of();
    }
    List<Period> before = previous == null ? List.of() : functions.of(previous).timeline();
    return functions.of(summary).timeline(start, end(context, start, length), before);
  }

  private void timelines(SqlType type, String infix) {
    List<OutputColumn> times =
        List.of(
            new OutputColumn("state", type),
            new OutputColumn("start_time", TIMESTAMPTZ),
            new OutputColumn("end_time", TIMESTAMPTZ));
    list.table(
        "state_" + infix + "timeline",
        List.of(SUMMARY),
        times,
        (_, a, _) -> rows(a[0] == null ? List.of() : functions.of(a[0]).timeline(), null, type));
    list.table(
        "interpolated_state_" + infix + "timeline",
        List.of(SUMMARY, START, LENGTH, PREVIOUS),
        times,
        (context, a, _) -> rows(given(context, a, 1), null, type));
    list.table(
        "state_periods",
        List.of(SUMMARY, required("state", type)),
        times.subList(1, times.size()),
        (_, a, _) ->
            rows(
                a[0] == null ? List.of() : functions.of(a[0]).timeline(), States.name(a[1]), type));
    list.table(
        "interpolated_state_periods",
        List.of(SUMMARY, required("state", type), START, LENGTH, PREVIOUS),
        times.subList(1, times.size()),
        (context, a, _) -> rows(given(context, a, 2), States.name(a[1]), type));
  }

  /**
   * The timeline that start, length and the summary before ask for, the first of them at an index.
   */
  private List<Period> given(EvaluationContext context, @Nullable Object[] a, int index) {
    Object length = a[index + 1];
    return a[index] instanceof Long start && length != null
        ? interpolated(context, a[0], start, length, a[index + 2])
        : List.of();
  }

  private static SetFunction.Rows sums(List<Period> periods, SqlType type) {
    var lengths = new LinkedHashMap<String, Long>();
    periods.forEach(each -> lengths.merge(each.state(), each.length(), Long::sum));
    var rows = new RowsOf(List.of(type, INTERVAL));
    lengths.forEach((state, length) -> rows.add(shown(state, type), interval(length)));
    return rows.rows();
  }

  /** Periods as rows: all with their states, or the times of one state alone. */
  private static SetFunction.Rows rows(List<Period> periods, @Nullable String state, SqlType type) {
    var rows =
        new RowsOf(
            state == null
                ? List.of(type, TIMESTAMPTZ, TIMESTAMPTZ)
                : List.of(TIMESTAMPTZ, TIMESTAMPTZ));
    for (Period period : periods) {
      if (state == null) {
        rows.add(shown(period.state(), type), period.start(), period.end());
      } else if (state.equals(period.state())) {
        rows.add(period.start(), period.end());
      }
    }
    return rows.rows();
  }
}

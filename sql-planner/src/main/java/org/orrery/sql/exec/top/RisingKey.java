package org.orrery.sql.exec.top;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.InverseEdge.Unit;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A column of a plan that is computed from a hypertable's time and rises with it, such as a bucket,
 * a local date or {@code floor(extract(epoch FROM time) / 300) * 300}. It may fall between two
 * times that are closer than a {@link #margin}.
 */
final class RisingKey {

  /** More than a zone's clocks go back: of instants so far apart, local times are in order. */
  private static final long CLOCK_MICROS = 26 * Timestamps.HOUR;

  /** A quotient of numerics has 16 digits or more, so its first 40 bits are in order. */
  private static final int QUOTIENT_BITS = 40;

  private static final Pattern SCALING =
      Pattern.compile("(?:numeric_|float8|int[248]{1,2})(mul|div)");

  private static final Set<String> UNITS_OF_CLOCKS = Set.of("second", "minute", "hour");

  /** How a call keeps the order of its argument. */
  private enum Kind {
    /** It rounds a time down, to a time of the same type. */
    ROUNDING,
    /** The same, but to a local midnight, across which clocks may go back. */
    LOCAL_ROUNDING,
    EXACT,
    /** But for where clocks change. */
    LOCAL,
    /** But for the last digit. */
    QUOTIENT;

    boolean isLocal() {
      return this == LOCAL || this == LOCAL_ROUNDING;
    }
  }

  /** A call, of whose arguments only one differs from row to row. */
  private record Step(Expr.Call call, int argument, Kind kind) {
    Expr over(Expr value) {
      var arguments = new ArrayList<>(call.arguments());
      arguments.set(argument, value);
      return new Expr.Call(call.function(), arguments, call.type());
    }
  }

  /** A part of the plan, and the key as an expression of that part's output. */
  record Level(PhysicalPlan plan, Expr key) {}

  private final Operators factory;

  /** The last step comes first. */
  private final List<Step> steps = new ArrayList<>();

  private final PhysicalPlan.TableScan scan;
  private final int timeColumn;

  private Level lowest;

  private RisingKey(Operators factory, PhysicalPlan.TableScan scan, int timeColumn, Level top) {
    this.lowest = top;
    this.factory = factory;
    this.scan = scan;
    this.timeColumn = timeColumn;
  }

  /** Null when the column is something else. */
  static @Nullable RisingKey of(PhysicalPlan plan, int column, Operators factory) {
    PhysicalPlan.TableScan scan = scanOf(plan);
    TableSchema.Partitioning partitioning = scan == null ? null : scan.table().partitioning();
    if (scan == null || partitioning == null) {
      return null;
    }
    int time = scan.columns().indexOf(scan.table().indexOf(partitioning.timeColumnId()));
    var key =
        new RisingKey(
            factory, scan, time, new Level(plan, new Expr.Input(column, plan.types().get(column))));
    return time >= 0 && key.follow(plan, column) && !key.isLocalOfNumber() ? key : null;
  }

  /** Nothing says in what unit a number counts the hours by which clocks change. */
  private boolean isLocalOfNumber() {
    boolean isLocal = false;
    for (Step step : steps) {
      isLocal |= step.kind().isLocal();
      if (isLocal && Unit.of(step.call().arguments().get(step.argument()).type()) == Unit.NUMBER) {
        return true;
      }
    }
    return false;
  }

  /** The scan below filters, projections, groups and joins that look its rows up in one table. */
  private static PhysicalPlan.@Nullable TableScan scanOf(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> scan;
      case PhysicalPlan.Filter filter -> scanOf(filter.input());
      case PhysicalPlan.Project project -> scanOf(project.input());
      case PhysicalPlan.HashAggregate groups when groups.groupingSets().size() == 1 ->
          scanOf(groups.input());
      case PhysicalPlan.HashJoin join
          when !join.kind().keepsRight() && Pipelines.scan(join.right()) != null ->
          scanOf(join.left());
      default -> null;
    };
  }

  /** Notes the steps from a column down to the scan; false if they do not end at the time. */
  private boolean follow(PhysicalPlan plan, int column) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> follow(filter.input(), column);
      case PhysicalPlan.HashJoin join ->
          column < join.left().types().size() && follow(join.left(), column);
      case PhysicalPlan.HashAggregate groups -> {
        lowest = new Level(groups, over(new Expr.Input(column, groups.types().get(column))));
        yield column < groups.keys().size() && follow(groups.input(), groups.keys().get(column));
      }
      case PhysicalPlan.Project project -> {
        Expr value = project.expressions().get(column);
        for (Step step = step(value); step != null; step = step(value)) {
          steps.add(step);
          value = step.call().arguments().get(step.argument());
        }
        yield value instanceof Expr.Input(int index, var _) && follow(project.input(), index);
      }
      default -> column == timeColumn;
    };
  }

  /** The steps that are noted so far, taken on a value. */
  private Expr over(Expr value) {
    for (Step step : steps.reversed()) {
      value = step.over(value);
    }
    return value;
  }

  private @Nullable Step step(Expr value) {
    if (!(value instanceof Expr.Call call)
        || !Oids.isBuiltIn(call.function().oid())
        || !isCounted(call.type())) {
      return null;
    }
    int argument = -1;
    for (int i = 0; i < call.arguments().size(); i++) {
      Expr each = call.arguments().get(i);
      if (!Exprs.isSameForAllRows(each) || !Exprs.isFixed(each)) {
        if (argument >= 0 || !isCounted(each.type())) {
          return null;
        }
        argument = i;
      }
    }
    Kind kind = argument < 0 ? null : kind(call, argument);
    return kind == null ? null : new Step(call, argument, kind);
  }

  private static boolean isCounted(SqlType type) {
    Unit unit = Unit.of(type);
    return unit != null && unit.isCounted();
  }

  /** Null for a call that may not rise with its argument. */
  private @Nullable Kind kind(Expr.Call call, int argument) {
    List<Expr> arguments = call.arguments();
    String name = call.function().name();
    SqlType from = arguments.get(argument).type();
    boolean isOfInstant = from == BuiltinTypes.TIMESTAMPTZ;
    Kind ofZone = isZoneFixed() ? Kind.EXACT : Kind.LOCAL;
    Kind ofCalendar = isOfInstant ? ofZone : Kind.EXACT;
    if (arguments.size() == 1) {
      return switch (name) {
        case "date", "timestamp" -> ofCalendar;
        case "timestamptz" -> from == BuiltinTypes.DATE ? Kind.EXACT : ofZone;
        case "float8", "numeric", "int4", "int8", "to_timestamp" -> Kind.EXACT;
        case "floor", "ceil", "ceiling", "round", "trunc" -> Kind.EXACT;
        default -> null;
      };
    }
    Expr other = arguments.get(argument == 0 ? 1 : 0);
    Matcher scaling = SCALING.matcher(name);
    return switch (scaling.matches() ? scaling.group(1) : name) {
      case "date_trunc" ->
          isOfInstant
                  && (ofZone == Kind.LOCAL || arguments.size() > 2)
                  && !UNITS_OF_CLOCKS.contains(wordOf(other))
              ? Kind.LOCAL_ROUNDING
              : Kind.ROUNDING;
      case "date_bin", "time_bucket" ->
          argument == 1
                  && (arguments.size() == 2
                      || arguments.stream().skip(2).allMatch(this::hasNoMonths))
              ? Kind.ROUNDING
              : null;
      case "timezone" -> Kind.LOCAL;
      case "timestamp_pl_interval",
          "timestamp_mi_interval",
          "timestamptz_pl_interval",
          "timestamptz_mi_interval" ->
          valueOf(other) instanceof Interval shift && shift.months() == 0
              ? (shift.days() == 0 ? Kind.EXACT : ofCalendar)
              : null;
      case "extract", "date_part" -> wordOf(other).equals("epoch") ? Kind.EXACT : null;
      case "mul" -> isPositive(other) ? Kind.EXACT : null;
      case "div" ->
          argument == 0 && isPositive(other)
              ? (call.type() == BuiltinTypes.NUMERIC ? Kind.QUOTIENT : Kind.EXACT)
              : null;
      default -> null;
    };
  }

  /** Whether the session's clocks never change, as in UTC. */
  private boolean isZoneFixed() {
    return factory.context().format().timeZone().isFixed() && factory.keepsSettings();
  }

  /** An offset of months moves the last days of a month to one day, and so changes their order. */
  private boolean hasNoMonths(Expr argument) {
    return argument.type() != BuiltinTypes.INTERVAL
        || (isValue(argument)
            && !(valueOf(argument) instanceof Interval offset && offset.months() != 0));
  }

  private boolean isPositive(Expr factor) {
    Object value = Unit.of(factor.type()) == Unit.NUMBER ? valueOf(factor) : null;
    double number = value == null ? 0 : Unit.NUMBER.number(value);
    return number > 0 && Double.isFinite(number);
  }

  private String wordOf(Expr given) {
    return valueOf(given) instanceof byte[] text
        ? new String(text, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT)
        : "";
  }

  private static boolean isValue(Expr given) {
    return given instanceof Expr.Constant || given instanceof Expr.Parameter;
  }

  /** Null also for what would have to be computed, which may fail. */
  private @Nullable Object valueOf(Expr given) {
    return isValue(given) ? factory.expressions().valueOf(given) : null;
  }

  PhysicalPlan.TableScan scan() {
    return scan;
  }

  /** The first groups that are made of the scan's rows; the whole plan if it has no groups. */
  Level lowest() {
    return lowest;
  }

  /** The time's place in the scan's output. */
  int timeColumn() {
    return timeColumn;
  }

  /** Whether the key is the time itself. */
  boolean isTime() {
    return steps.isEmpty();
  }

  /** Whether the key never falls, so that it needs no {@link #margin}. */
  boolean neverFalls() {
    return steps.stream()
        .allMatch(step -> step.kind() == Kind.EXACT || step.kind() == Kind.ROUNDING);
  }

  /** The order of the time, as a column of some plan. */
  SortKey byTime(int column, boolean isDescending) {
    return new SortKey(column, earlier(), isDescending, isDescending);
  }

  /** Compares two times, which are longs whatever their type. */
  private FunctionDef earlier() {
    return factory.context().session(ScanSpread.class).builtins().functions("int8lt").getFirst();
  }

  /** The rows of a scan like {@link #scan} that come before a time, in one of its two orders. */
  PhysicalPlan.TableScan before(PhysicalPlan.TableScan scan, long edge, boolean isDescending) {
    Comparison side = isDescending ? Comparison.GREATER : Comparison.LESS;
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    Expr.Constant value = new Expr.Constant(edge, scan.columnTypes().get(timeColumn));
    bounds.add(new Bound(scan.columns().get(timeColumn), side, value));
    // A bound alone leaves out only whole blocks, and each device may have a block of that time.
    List<Expr> pair = List.of(new Expr.Input(timeColumn, value.type()), value);
    var conditions = new ArrayList<Expr>();
    conditions.add(
        new Expr.Call(earlier(), isDescending ? pair.reversed() : pair, BuiltinTypes.BOOL));
    conditions.addAll(scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter()));
    Expr filter = conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions);
    return scan.withBounds(bounds).withFilter(filter);
  }

  /** The key's plan over another scan, maybe with a condition on its {@link #lowest} level. */
  @SuppressWarnings("ReferenceEquality") // The level is a place in the plan.
  PhysicalPlan with(PhysicalPlan plan, PhysicalPlan.TableScan newScan, @Nullable Expr condition) {
    PhysicalPlan other =
        plan == scan
            ? newScan
            : Plans.withInput(plan, with(Plans.inputs(plan).getFirst(), newScan, condition));
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measures.join(other, plan);
    }
    return condition != null && plan == lowest.plan()
        ? new PhysicalPlan.Filter(other, condition)
        : other;
  }

  /** Whether the key is the time at which its group begins. */
  boolean isRoundedTime() {
    return steps.stream()
        .allMatch(step -> step.kind() == Kind.ROUNDING || step.kind() == Kind.LOCAL_ROUNDING);
  }

  private boolean isTimestamp() {
    return Unit.of(scan.columnTypes().get(timeColumn)) == Unit.TIME;
  }

  /** {@link #CLOCK_MICROS} in the column's unit. */
  private long clockMargin() {
    return isTimestamp() ? CLOCK_MICROS : Math.ceilDiv(CLOCK_MICROS, Timestamps.DAY);
  }

  /** How far apart two times in {@code [start, end]} must be for their keys to be in order. */
  long margin(long start, long end) {
    long margin = 0;
    boolean hasQuotient = false;
    for (Step step : steps) {
      margin += step.kind().isLocal() ? clockMargin() : 0;
      hasQuotient |= step.kind() == Kind.QUOTIENT;
    }
    if (hasQuotient) {
      margin += Math.max(Math.abs(start), Math.abs(end)) >> QUOTIENT_BITS;
      // An epoch counts from another year than a timestamp does.
      margin += isTimestamp() ? Timestamps.SECOND : 0;
    }
    return margin;
  }

  /**
   * The keys of some times; null if they are NULL or one has none, as at the end of a type's range.
   * The error comes again if a row has such a time.
   */
  @Nullable Vector keysOf(long... times) {
    try {
      Vector keys = of(times);
      for (int i = 0; i < times.length; i++) {
        if (keys.isNull(i)) {
          return null;
        }
      }
      return keys;
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      return null;
    }
  }

  /** The keys of some times; fails as a row of such a time would. */
  Vector of(long... times) {
    var values = new LongVector(times.length);
    System.arraycopy(times, 0, values.values(), 0, times.length);
    return factory
        .expressions()
        .compile(over(new Expr.Input(0, scan.columnTypes().get(timeColumn))))
        .evaluate(new Batch(new Vector[] {values}, times.length), null, times.length);
  }
}

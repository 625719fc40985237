package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.BucketFunction;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/** The buckets of a call of {@code time_bucket}, which is evaluated as SQL would. */
final class Buckets {

  private static final int MONTH_DAYS_MIN = 28;

  private static final double MONTH_MICROS_MEAN = 365.2425 / 12 * Timestamps.DAY;

  /** How many buckets are compared with others, when these are not all of one width. */
  private static final int SAMPLES = 24;

  /** More than the lengths of months and a change of clocks put between a time and its bucket. */
  private static final int STRAY_DAYS = 8;

  private static final String TIMEZONE = "timezone";

  /** Where {@code time_bucket} has the time; optional arguments come behind it. */
  private static final int TIME_PLACE = 1;

  private final SessionAccess session;
  private final SqlType time;
  private final Expr.Call call;
  private final Interval width;
  private final long widthNumber;

  private Buckets(
      SessionAccess session, SqlType time, Expr.Call call, Interval width, long widthNumber) {
    this.session = session;
    this.time = time;
    this.call = call;
    this.width = width;
    this.widthNumber = widthNumber;
  }

  /**
   * The buckets of a call.
   *
   * @param call the call as a query has it
   * @param timeArgument which of its arguments is the time
   * @param time the type of the time column
   */
  static Buckets of(
      SessionAccess session, Expression.FunctionCall call, int timeArgument, SqlType time) {
    var arguments = new ArrayList<>(call.arguments());
    Expression.Argument old = arguments.remove(timeArgument);
    if (arguments.stream()
        .anyMatch(
            each -> Operands.anyMatch(each.value(), Expression.ColumnRef.class::isInstance))) {
      throw notConstant();
    }
    arguments.add(
        timeArgument,
        new Expression.Argument(
            old.name(), new Expression.Parameter(1, old.position()), false, old.position()));
    Expr.Call bound = bound(session, call, arguments, time);
    List<Expression.Argument> given = given(arguments, bound);
    if (given.size() < arguments.size()) {
      bound = bound(session, call, given, time);
    }
    if (!(bound.arguments().getFirst() instanceof Expr.Constant(var width, var _))) {
      throw notConstant();
    }
    if (width == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid bucket width for time bucket function");
    }
    return new Buckets(
        session,
        time,
        bound,
        width instanceof Interval interval ? interval : new Interval(0, 0, 0),
        width instanceof Long number ? number : 0);
  }

  private static Expr.Call bound(
      SessionAccess session,
      Expression.FunctionCall call,
      List<Expression.Argument> arguments,
      SqlType time) {
    var ofParameter =
        new Expression.FunctionCall(
            call.name(), arguments, false, false, List.of(), false, null, null, call.position());
    PhysicalPlan plan =
        session
            .planner()
            .plan(SelectStatement.of(ofParameter), List.of(time), session.planning())
            .plan();
    return withConstants(session, bound(plan));
  }

  /**
   * The arguments but for an origin, offset or time zone of NULL: these buckets are as if it was
   * left out, although a query gets NULL of them.
   */
  private static List<Expression.Argument> given(
      List<Expression.Argument> arguments, Expr.Call bound) {
    List<String> names = bound.function().argumentNames();
    var given = new ArrayList<Expression.Argument>();
    for (int i = 0; i < arguments.size(); i++) {
      Expression.Argument each = arguments.get(i);
      int place = each.name() == null ? i : names.indexOf(each.name());
      boolean isOptional = place > TIME_PLACE;
      if (!isOptional) {
        given.add(each);
      } else if (!(bound.arguments().get(place) instanceof Expr.Constant(var value, var _))
          || value != null) {
        given.add(new Expression.Argument(names.get(place), each.value(), false, each.position()));
      }
    }
    return given;
  }

  private static OrreryException notConstant() {
    return OrreryException.notSupported(
            "only immutable expressions allowed in time bucket function")
        .withHint("Use an immutable expression as first argument to the time bucket function.");
  }

  /** The call with arguments computed that immutable functions make of constants. */
  private static Expr.Call withConstants(SessionAccess session, Expr.Call call) {
    var compiler = new OperatorFactory(session.execution(List.of(), session.snapshot()));
    List<Expr> arguments =
        call.arguments().stream()
            .map(
                each ->
                    isConstant(each)
                        ? new Expr.Constant(compiler.expressions().valueOf(each), each.type())
                        : each)
            .toList();
    return new Expr.Call(call.function(), arguments, call.type());
  }

  private static boolean isConstant(Expr expression) {
    return Exprs.all(
        expression,
        each ->
            each instanceof Expr.Constant
                || each instanceof Expr.Relabel
                || (each instanceof Expr.Call part
                    && part.function().volatility() == FunctionDef.Volatility.IMMUTABLE));
  }

  private static Expr.Call bound(PhysicalPlan plan) {
    List<Expr> roots =
        switch (plan) {
          case PhysicalPlan.Project project -> project.expressions();
          case PhysicalPlan.Values values -> values.row(0);
          default -> List.of();
        };
    var found = new ArrayList<Expr.Call>();
    for (Expr root : roots) {
      Exprs.visit(
          root,
          each -> {
            if (each instanceof Expr.Call bucket && isBucket(bucket.function())) {
              found.add(bucket);
            }
          });
    }
    if (found.isEmpty()) {
      throw AggregateQuery.noBucket();
    }
    return found.getFirst();
  }

  private static boolean isBucket(FunctionDef function) {
    return function.name().equals("time_bucket") && function.schema().equals("public");
  }

  /** Refuses buckets of converted times, and widths that no bucket can have. */
  void check() {
    if (call.type() != time && !time.isInteger()) {
      // Limits of buckets would not be limits of the source's times.
      throw AggregateQuery.notOfTime();
    }
    if (width.months() != 0 && (width.days() != 0 || width.micros() != 0)) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid interval specified")
          .withHint("Use either months or days and hours, but not months, days and hours together");
    }
    BucketFunction _ = function();
    var _ = start(0);
  }

  /**
   * How far a time may lie from the value that names its bucket, in whole days as µs; 0 where each
   * bucket is the range from its name to the next. It is not if an offset shifts dates by a part of
   * a day, or is in months, whose last days fall together. Windows, the aggregate's log and its
   * watermark are then ranges of names, and only the threshold is a time of the source.
   */
  static long stray(SqlType time, Interval width, Interval offset) {
    boolean isInMonths = width.months() != 0 && offset.days() == 0 && offset.micros() == 0;
    if ((offset.months() == 0 || isInMonths)
        && (time != BuiltinTypes.DATE || offset.micros() % Timestamps.DAY == 0)) {
      return 0;
    }
    // Months may be longer than they count.
    long days = width.clampedMicros() / Timestamps.DAY + width.months() + STRAY_DAYS;
    return Math.min(days, InternalTime.MAX / 4 / Timestamps.DAY) * Timestamps.DAY;
  }

  /** {@link #stray(SqlType, Interval, Interval)} of these buckets. */
  long stray() {
    return constant("offset") instanceof Expr.Constant(Interval offset, var _)
        ? stray(time, width, offset)
        : 0;
  }

  /** The times that the buckets of a window may hold, or the buckets that its times may be in. */
  Window around(Window window) {
    Range wide =
        new Range(window.start(), window.end()).widened(InternalTime.physical(time, stray()));
    return new Window(wide.low(), wide.high());
  }

  /** The last limit of a window that is not after a value. Between names, any value is one. */
  long floor(long value) {
    return stray() == 0 || value < earlyTime() ? start(value) : value;
  }

  /** Start of the bucket that a time is in; infinities stay, and what comes after the least. */
  long start(long value) {
    if (value <= InternalTime.MIN + 1 || value == InternalTime.MAX) {
      return value;
    }
    long least = AggregateSql.least(time);
    if (value > ~least) {
      return InternalTime.MAX;
    }
    long early = earlyTime();
    if (value < early) {
      // The first bucket of a type may begin before its least value.
      long second = evaluated(early);
      return value >= second ? second : InternalTime.MIN;
    }
    return evaluated(value);
  }

  /** A time near its type's least, but late enough that its bucket's start can be computed. */
  long earlyTime() {
    if (time.isInteger()) {
      long width = Math.max(1, widthNumber);
      // The time is moved by the offset before it is rounded down.
      long shift =
          constant("offset") instanceof Expr.Constant(Long offset, var _)
              ? Math.floorMod(offset, width)
              : 0;
      return AggregateSql.least(time) + width + shift;
    }
    // Months may be longer than they count, and a time zone shifts by less than two days.
    double reach = width.clampedMicros() + (width.months() + 2.0) * Timestamps.DAY;
    if (constant("offset") instanceof Expr.Constant(Interval offset, var _)) {
      reach += 2 * Math.abs((double) offset.clampedMicros());
    }
    return InternalTime.physical(time, Timestamps.MIN + (long) Math.max(0, reach));
  }

  /** A range without the integers at the low end of their type whose bucket begins below it. */
  Window computable(Window range) {
    if (range.hasStart() || !time.isInteger()) {
      return range;
    }
    long second = evaluated(earlyTime());
    boolean isFirstWhole =
        Long.compareUnsigned(second - AggregateSql.least(time), widthNumber) >= 0;
    return isFirstWhole ? range : new Window(second, range.end());
  }

  private long evaluated(long value) {
    ExecutionContext context = session.execution(List.of(value), session.snapshot());
    Object start = new OperatorFactory(context).expressions().valueOf(call);
    if (start instanceof Long number) {
      return number;
    }
    throw Invariant.broken("a bucket that starts nowhere");
  }

  /** The first limit of a window that is not before a value; infinities stay. */
  long ceiling(long value) {
    long start = floor(value);
    if (start == InternalTime.MIN && value > InternalTime.MIN + 1) {
      return start(earlyTime());
    }
    return start == value ? value : end(start);
  }

  /** Start of the bucket after the one that starts at {@code start}. */
  long end(long start) {
    if (start == InternalTime.MIN || start == InternalTime.MAX) {
      return start;
    }
    long probe = start;
    long step = leastWidth();
    do {
      if (probe > InternalTime.MAX - step) {
        return InternalTime.MAX;
      }
      probe += step;
      // Local time and months make buckets longer than the least by parts of a day or by days.
      step = Math.max(1, Math.min(leastWidth(), unit()));
    } while (start(probe) <= start);
    return start(probe);
  }

  /**
   * Start of the bucket that is {@code count} after the one that starts at {@code start}. Short
   * buckets of local time are counted as if clocks were never changed.
   */
  long after(long start, long count) {
    if (isFixed()) {
      return count > (InternalTime.MAX - Math.max(0, start)) / leastWidth()
          ? InternalTime.MAX
          : start + count * leastWidth();
    }
    double mean = isOfMonths() ? width.months() * MONTH_MICROS_MEAN : width.clampedMicros();
    // The middle of a bucket is in it, however long the months and days before it were.
    double middle = InternalTime.of(time, start) + (count + 0.5) * mean;
    return middle >= InternalTime.MAX - mean
        ? InternalTime.MAX
        : Math.max(end(start), start(InternalTime.physical(time, (long) middle)));
  }

  /**
   * Whether these buckets begin where others do, as far as some of them tell. Local time may go its
   * own ways above buckets of none.
   */
  boolean beginWith(Buckets others) {
    if (others.constant(TIMEZONE) == null && constant(TIMEZONE) != null) {
      return true;
    }

    long start = start(0);
    int samples = isFixed() && others.isFixed() ? 1 : SAMPLES;
    for (int i = 0; i < samples; i++) {
      if (others.start(start) != start) {
        return false;
      }
      start = end(start);
    }
    return true;
  }

  private long unit() {
    return InternalTime.of(time, 1) == 1 ? Timestamps.HOUR : 1;
  }

  /** The least width of a bucket, or nearly: in the physical unit. */
  long leastWidth() {
    if (widthNumber > 0) {
      return widthNumber;
    }
    long days = (long) width.months() * MONTH_DAYS_MIN + width.days();
    long micros = days * Timestamps.DAY + width.micros();
    return Math.max(1, InternalTime.physical(time, micros));
  }

  /** Whether all buckets have one width. */
  boolean isFixed() {
    return width.months() == 0 && constant(TIMEZONE) == null;
  }

  /** Whether buckets are months. */
  boolean isOfMonths() {
    return width.months() != 0;
  }

  /**
   * The width as one number, to compare: months, or the internal unit of fixed widths.
   *
   * @see #isOfMonths
   */
  long comparableWidth() {
    return isOfMonths()
        ? width.months()
        : widthNumber > 0 ? widthNumber : width.days() * Timestamps.DAY + width.micros();
  }

  /** The width as a constant. */
  String widthText() {
    return text((Expr.Constant) call.arguments().getFirst());
  }

  private Expr.@Nullable Constant constant(String name) {
    int index = call.function().argumentNames().indexOf(name);
    return index >= 0
            && call.arguments().get(index) instanceof Expr.Constant constant
            && constant.value() != null
        ? constant
        : null;
  }

  /** The call as the catalog keeps it. */
  BucketFunction function() {
    if (constant("origin") != null && constant("offset") != null) {
      throw OrreryException.notSupported(
          "using offset and origin in a time_bucket function at the same time is not supported");
    }
    var types = new ArrayList<String>();
    call.function()
        .argumentTypes()
        .forEach(each -> types.add(TypeNames.format(each, Typmods.NONE)));
    return new BucketFunction(
        "public.time_bucket(" + String.join(",", types) + ")",
        widthText(),
        textOf("origin"),
        textOf("offset"),
        textOf(TIMEZONE),
        isFixed());
  }

  private @Nullable String textOf(String argument) {
    int index = call.function().argumentNames().indexOf(argument);
    if (index < 0) {
      return null;
    }
    if (!(call.arguments().get(index) instanceof Expr.Constant)) {
      throw OrreryException.of(
          SqlState.FEATURE_NOT_SUPPORTED,
          "only immutable expressions allowed in time bucket function");
    }
    Expr.Constant constant = constant(argument);
    return constant == null ? null : text(constant);
  }

  private static String text(Expr.Constant constant) {
    Vector value = Vector.of(constant.type().kind(), constant.value());
    var sink = new ByteSink(32);
    constant.type().codec().formatText(value, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }
}

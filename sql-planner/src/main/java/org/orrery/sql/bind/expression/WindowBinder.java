package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.WindowDefinition;

/** Binds WINDOW and OVER clauses of one SELECT. */
public final class WindowBinder {

  private final Scope scope;
  private final Analysis analysis;
  private final WindowCalls calls;
  private final SetCalls sets;
  private final @Nullable AggregateCalls aggregates;
  private final Map<String, Window> named = new HashMap<>();

  public WindowBinder(
      Scope scope, @Nullable AggregateCalls aggregates, SetCalls sets, WindowCalls calls) {
    this.sets = sets;
    this.scope = scope;
    this.analysis = scope.analysis;
    this.aggregates = aggregates;
    this.calls = calls;
  }

  /**
   * A bound window.
   *
   * @param frame null when none is written
   * @param limits what a frame in RANGE mode with offsets reads, else nothing
   */
  record Window(WindowCalls.Spec spec, @Nullable WindowFrame<RexNode> frame, List<Integer> limits) {

    WindowFrame<RexNode> frameOrDefault() {
      return frame == null ? WindowFrame.byDefault() : frame;
    }
  }

  WindowCalls calls() {
    return calls;
  }

  /** Binds the entries of WINDOW, which may build on earlier ones. */
  public void define(List<WindowDefinition> definitions) {
    for (WindowDefinition definition : definitions) {
      String name = definition.name();
      if (name != null && named.containsKey(name)) {
        throw error(definition.position(), "window \"" + name + "\" is already defined");
      }
      Window window = window(definition);
      if (name != null) {
        named.put(name, window);
      }
    }
  }

  /** The window of an OVER clause. */
  Window over(WindowDefinition definition) {
    String name = definition.name();
    return name == null ? window(definition) : find(name, definition.position());
  }

  private Window find(String name, int position) {
    Window window = named.get(name);
    if (window == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "window \"%s\" does not exist", name)
          .at(position);
    }
    return window;
  }

  private Window window(WindowDefinition definition) {
    String reference = definition.reference();
    Window base = reference == null ? null : find(reference, definition.position());
    if (base != null && reference != null) {
      checkCopy(definition, reference, base);
    }
    var partition = new ArrayList<Integer>();
    for (Expression expression : definition.partitionBy()) {
      Bound.Value value = key(expression);
      var operators = new OperatorResolver(analysis);
      operators.requireEquality(value.type(), value.position());
      operators.requireOrdering(value.type(), value.position());
      partition.add(calls.key(analysis.collations.grouped(value.rex())));
    }
    var order = new ArrayList<WindowCalls.Order>();
    for (SortItem item : definition.orderBy()) {
      Bound.Value value = key(item.expression());
      SortDirections.Direction direction = SortDirections.of(analysis, item, value.type());
      RexNode key = direction.key(analysis, value.rex());
      RexNode sorted = SortDirections.isBytewise(item) ? key : analysis.collations.ordered(key);
      var by = new WindowCalls.Order(calls.key(sorted), direction);
      if (!order.contains(by)) {
        order.add(by);
      }
    }
    var spec =
        new WindowCalls.Spec(
            base == null ? partition : base.spec().partition(),
            base == null || base.spec().order().isEmpty() ? order : base.spec().order());
    WindowDefinition.Frame frame = definition.frame();
    return frame == null ? new Window(spec, null, List.of()) : framed(definition, frame, spec);
  }

  private static void checkCopy(WindowDefinition definition, String reference, Window base) {
    if (!definition.partitionBy().isEmpty()) {
      throw error(
          definition.position(),
          "cannot override PARTITION BY clause of window \"" + reference + "\"");
    }
    if (!definition.orderBy().isEmpty() && !base.spec().order().isEmpty()) {
      throw error(
          definition.position(), "cannot override ORDER BY clause of window \"" + reference + "\"");
    }
    if (base.frame() != null) {
      OrreryException error =
          error(
              definition.position(),
              "cannot copy window \"" + reference + "\" because it has a frame clause");
      boolean isOver = definition.name() == null;
      throw isOver && definition.orderBy().isEmpty() && definition.frame() == null
          ? error.withHint("Omit the parentheses in this OVER clause.")
          : error;
    }
  }

  private static OrreryException error(int position, String message) {
    return OrreryException.of(SqlState.WINDOWING_ERROR, "%s", message).at(position);
  }

  private Bound.Value key(Expression expression) {
    var binder = new ExpressionBinder(scope, Clause.WINDOW, aggregates, sets);
    return analysis.coercion.value(binder.bind(expression));
  }

  private Window framed(
      WindowDefinition definition, WindowDefinition.Frame frame, WindowCalls.Spec spec) {
    Expression offset =
        frame.start().offset() == null ? frame.end().offset() : frame.start().offset();
    RangeOffsets range =
        frame.unit() == WindowDefinition.FrameUnit.RANGE && offset != null
            ? RangeOffsets.of(analysis, calls, spec, definition.position(), offset.position())
            : null;
    if (frame.unit() == WindowDefinition.FrameUnit.GROUPS && spec.order().isEmpty()) {
      throw error(definition.position(), "GROUPS mode requires an ORDER BY clause");
    }
    String unit = frame.unit().name();
    var start = bound(frame.start(), unit, range);
    var end = bound(frame.end(), unit, range);
    return new Window(
        spec,
        new WindowFrame<>(
            WindowFrame.Unit.valueOf(unit),
            start,
            end,
            WindowFrame.Exclusion.valueOf(frame.exclusion().name())),
        range == null ? List.of() : range.limits(start, end));
  }

  private WindowFrame.Bound<RexNode> bound(
      WindowDefinition.FrameBound bound, String unit, @Nullable RangeOffsets range) {
    Expression written = bound.offset();
    RexNode offset = null;
    if (written != null) {
      Bound value = offset(written, unit);
      offset =
          analysis.fold(
              range == null
                  ? analysis.coercion.required(value, BuiltinTypes.INT8, unit)
                  : range.distance(value));
    }
    return new WindowFrame.Bound<>(WindowFrame.BoundKind.valueOf(bound.kind().name()), offset);
  }

  private Bound offset(Expression expression, String unit) {
    Clause clause = Clause.valueOf("WINDOW_" + unit);
    return scope.withoutRows(unit, () -> ExpressionBinder.plain(scope, clause).bind(expression));
  }
}

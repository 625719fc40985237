package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.ResolvedCall;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.WindowDefinition;

/** Calls with OVER. */
final class WindowCallBinder {

  private final ExpressionBinder binder;
  private final CallBinder calls;

  WindowCallBinder(ExpressionBinder binder, CallBinder calls) {
    this.binder = binder;
    this.calls = calls;
  }

  Bound bind(FunctionCall call) {
    WindowDefinition over = call.over();
    if (over == null) {
      throw Invariant.broken("not a window call");
    }
    List<Bound> arguments = calls.arguments(call);
    ResolvedCall resolved = calls.resolve(call, arguments, true);
    if (resolved == null) {
      throw notAWindowFunction(call);
    }
    switch (resolved.function().implementation()) {
      case Implementation.Aggregate _ -> checkAggregate(call, resolved);
      case Implementation.Window _ -> checkWindowFunction(call);
      case Implementation.Scalar _,
          Implementation.Procedure _,
          Implementation.SetReturning _,
          Implementation.Planned _ ->
          throw notAWindowFunction(call);
    }
    WindowBinder windows = binder.windows;
    if (windows == null) {
      throw OrreryException.of(
              SqlState.WINDOWING_ERROR,
              "window functions are not allowed in %s",
              binder.clause.label())
          .at(call.position());
    }
    RexNode filter = AggregateBinder.filterOf(binder, call);
    var inputs = new ArrayList<Integer>();
    for (RexNode argument :
        binder.analysis.collations.keyedArguments(resolved.function(), resolved.arguments())) {
      checkArgument(argument);
      inputs.add(windows.calls().input(AggregateCalls.guarded(binder.analysis, argument, filter)));
    }
    WindowBinder.Window window = windows.over(over);
    var bound =
        new WindowCalls.Call(
            binder.analysis.collations.function(resolved.function(), resolved.arguments()),
            resolved.type(),
            inputs,
            filter == null ? -1 : windows.calls().input(filter),
            window.spec(),
            window.limits(),
            window.frameOrDefault());
    return new Bound.Value(
            binder.analysis.collations.result(
                windows.calls().add(bound, call.position()), resolved),
            resolved.type(),
            -1,
            call.position())
        .as(resolved.domain());
  }

  private static OrreryException notAWindowFunction(FunctionCall call) {
    return OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE,
            "OVER specified, but %s is not a window function nor an aggregate function",
            CallBinder.name(call))
        .at(call.position());
  }

  private static void checkAggregate(FunctionCall call, ResolvedCall resolved) {
    OrderedSets.check(call, resolved.function());
    if (call.withinGroup()) {
      throw OrreryException.notSupported(
              "OVER is not supported for ordered-set aggregate %s", CallBinder.name(call))
          .at(call.position());
    }
    AggregateBinder.requireStar(call, resolved);
    refuseDistinctAndOrder(call);
  }

  private static void refuseDistinctAndOrder(FunctionCall call) {
    if (call.distinct()) {
      throw OrreryException.notSupported("DISTINCT is not implemented for window functions")
          .at(call.position());
    }
    if (!call.orderBy().isEmpty()) {
      throw OrreryException.notSupported(
              "aggregate ORDER BY is not implemented for window functions")
          .at(call.position());
    }
  }

  private static void checkWindowFunction(FunctionCall call) {
    if (call.withinGroup()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "window function %s cannot have WITHIN GROUP",
              CallBinder.name(call))
          .at(call.position());
    }
    refuseDistinctAndOrder(call);
    if (call.filter() != null) {
      throw OrreryException.notSupported(
              "FILTER is not implemented for non-aggregate window functions")
          .at(call.position());
    }
  }

  private static void checkArgument(RexNode argument) {
    Placeholder window = Placeholder.findWindowIn(argument);
    if (window != null) {
      throw OrreryException.of(SqlState.WINDOWING_ERROR, "window function calls cannot be nested")
          .at(window.position());
    }
    AggregateBinder.refuseSets(argument, "window");
  }
}

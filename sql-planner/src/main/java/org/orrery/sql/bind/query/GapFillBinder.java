package org.orrery.sql.bind.query;

import static org.orrery.sql.timeseries.bucket.GapFillFunctions.BUCKET;
import static org.orrery.sql.timeseries.bucket.GapFillFunctions.INTERPOLATE;
import static org.orrery.sql.timeseries.bucket.GapFillFunctions.LOCF;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.sql.algebra.FillGapsRel;
import org.orrery.sql.algebra.FillGapsRel.Role;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.timeseries.bucket.GapFillFunctions;

/**
 * Gap filling: a grouped query by {@code time_bucket_gapfill} gets a filling node on its groups,
 * below which the key is a {@code time_bucket}. Columns that are {@code locf} or {@code
 * interpolate} calls are made by that node; all others are computed above it.
 */
final class GapFillBinder {

  private final Scope scope;
  private final Analysis analysis;
  private final GroupBinder groups;
  private final int key;
  private final RexNode width;
  private final @Nullable RexNode zone;
  private final String schema;
  private final RexNode start;
  private final RexNode finish;

  /** What the filling node reads, with what becomes of each column in a gap. */
  private final List<RexNode> columns = new ArrayList<>();

  private final List<Role> roles = new ArrayList<>();

  private GapFillBinder(Scope scope, GroupBinder groups, int key, GapFillRange range) {
    this.scope = scope;
    this.analysis = scope.analysis;
    this.groups = groups;
    this.key = key;
    RexCall call = (RexCall) groups.keys().get(key);
    FunctionDef function = function(call);
    this.schema = function.schema();
    this.width = call.getOperands().getFirst();
    int zoneAt = function.argumentNames().indexOf("timezone");
    this.zone = zoneAt < 0 ? null : call.getOperands().get(zoneAt);
    if (zone != null && !GapFillRange.isFree(zone)) {
      throw OrreryException.notSupported(
          "time_bucket_gapfill with a time zone that depends on rows is not supported");
    }
    GapFillRange.requireSimple(width, "bucket_width");
    if (Folding.isConstant(width) && isEmpty(Folding.value(width))) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid time_bucket_gapfill argument: bucket_width must be greater than 0");
    }
    RexNode first = range.start(argument(call, "start"));
    GapFillRange.requireSimple(first, "start");
    if (zone != null && Folding.isConstant(zone) && Folding.value(zone) instanceof byte[] name) {
      // A start in the place of the zone is reported as that, not as a missing finish.
      var _ = analysis.format.zone(new String(name, StandardCharsets.UTF_8));
    }
    this.start = bucket(first);
    this.finish = range.finish(argument(call, "finish"));
    GapFillRange.requireSimple(finish, "finish");
    groups.compute(key, bucket(call.getOperands().get(1)));
  }

  private static boolean isEmpty(@Nullable Object width) {
    return (width instanceof Long number && number <= 0)
        || (width instanceof Interval interval && interval.compareTo(new Interval(0, 0, 0)) <= 0);
  }

  private static RexNode argument(RexCall call, String name) {
    return call.getOperands().get(function(call).argumentNames().indexOf(name));
  }

  /** The gap filling of a grouped query, or null when it has none. */
  static @Nullable GapFillBinder find(Scope scope, List<RexNode> conditions, GroupBinder groups) {
    int found = -1;
    for (int i = 0; i < groups.keys().size(); i++) {
      RexNode key = groups.keys().get(i);
      int calls = count(key, BUCKET);
      if (calls == 0) {
        continue;
      }
      if (found >= 0 || calls > 1) {
        throw OrreryException.notSupported("multiple time_bucket_gapfill calls not allowed");
      }
      if (!isCall(key, BUCKET)) {
        throw OrreryException.notSupported("no top level time_bucket_gapfill in group by clause");
      }
      found = i;
    }
    if (found < 0) {
      return null;
    }
    var range = new GapFillRange(scope, (RexCall) groups.keys().get(found), conditions);
    return new GapFillBinder(scope, groups, found, range);
  }

  private static FunctionDef function(RexCall call) {
    return ((PgOperator) call.getOperator()).function();
  }

  private static boolean isCall(RexNode rex, String name) {
    return rex instanceof RexCall call
        && call.getOperator() instanceof PgOperator operator
        && operator.function().name().equals(name)
        && GapFillFunctions.isOne(operator.function());
  }

  private static int count(RexNode expression, String name) {
    var calls = new int[1];
    expression.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public @Nullable Void visitCall(RexCall call) {
            calls[0] += isCall(call, name) ? 1 : 0;
            return super.visitCall(call);
          }
        });
    return calls[0];
  }

  private RexNode bucket(RexNode time) {
    return bucket(scope, schema, width, time, zone);
  }

  /** The {@code time_bucket} of a time, from the schema of the function it stands for. */
  private static RexNode bucket(
      Scope scope, String schema, RexNode width, RexNode time, @Nullable RexNode zone) {
    var arguments = new ArrayList<Bound>();
    arguments.add(Bound.Value.of(width));
    arguments.add(Bound.Value.of(time));
    if (zone != null) {
      arguments.add(Bound.Value.of(zone));
    }
    return ExpressionBinder.plain(scope, Clause.SELECT)
        .calls()
        .invoke(List.of(schema, "time_bucket"), arguments, OrreryException.NO_POSITION)
        .rex();
  }

  /** An expression of a query without filling, in the form that the planner knows more of. */
  static RexNode plain(Scope scope, RexNode expression) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            if (isCall(call, LOCF) || isCall(call, INTERPOLATE)) {
              return call.getOperands().getFirst().accept(this);
            }
            if (isCall(call, BUCKET)) {
              int zoneAt = function(call).argumentNames().indexOf("timezone");
              return bucket(
                  scope,
                  function(call).schema(),
                  call.getOperands().getFirst(),
                  call.getOperands().get(1),
                  zoneAt < 0 ? null : call.getOperands().get(zoneAt));
            }
            return super.visitCall(call);
          }
        });
  }

  /**
   * Puts the filling node on the groups.
   *
   * @param targets columns over the groups; the columns that the node makes become references to it
   * @param windowInputs what window functions read, which see the filled rows; treated alike
   */
  RelNode fill(
      RelNode input,
      List<Target> targets,
      List<RexNode> windowInputs,
      Set<CorrelationId> correlations) {
    int groupWidth = input.getRowType().getFieldCount();
    for (int i = 0; i < groupWidth; i++) {
      columns.add(analysis.rex.makeInputRef(input, i));
      Role.Kind kind =
          i == key
              ? Role.Kind.BUCKET
              : i < groups.keys().size() ? Role.Kind.GROUP_KEY : Role.Kind.MISSING;
      roles.add(new Role(kind, null, null, false));
    }
    for (int i = 0; i < groups.keys().size(); i++) {
      groupByCollation(i);
    }
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i).value() instanceof Bound.Value value) {
        RexNode filled = filled(value.rex());
        targets.set(
            i,
            targets
                .get(i)
                .withValue(
                    new Bound.Value(filled, value.type(), value.typmod(), value.position())));
      }
    }
    windowInputs.replaceAll(this::filled);
    var names = new ArrayList<String>();
    for (int i = 0; i < columns.size(); i++) {
      names.add("$f" + i);
    }
    RelNode project = Relations.project(input, columns, names, correlations);
    return new FillGapsRel(project, key, roles, width, zone, start, finish, correlations);
  }

  /**
   * Has a key's sort key tell the groups apart, if its collation takes several spellings as equal.
   * A gap then shows the spelling before it, or the group's first.
   */
  private void groupByCollation(int column) {
    RexNode value = columns.get(column);
    RexNode compared =
        analysis.collations.compared(
            value, analysis.collations.of(groups.keys().get(column)), SqlKind.EQUALS);
    if (!compared.equals(value)) {
      columns.add(compared);
      roles.add(roles.set(column, new Role(Role.Kind.LOCF, value, null, false)));
    }
  }

  /** An expression over the filling node, which gets a column for a call that it computes. */
  private RexNode filled(RexNode rex) {
    if (count(rex, BUCKET) > 0) {
      throw OrreryException.notSupported("multiple time_bucket_gapfill calls not allowed");
    }
    checkCalls(rex);
    if (!isCall(rex, LOCF) && !isCall(rex, INTERPOLATE)) {
      return rex;
    }
    RexCall call = (RexCall) rex;
    RexNode argument = call.getOperands().getFirst();
    checkOperands(call);
    roles.add(role(call));
    columns.add(argument);
    return analysis.rex.makeInputRef(argument.getType(), columns.size() - 1);
  }

  /** Windows and sets are made of the filled rows. */
  private static void checkOperands(RexCall call) {
    Placeholder window = Placeholder.findWindowIn(call);
    Placeholder set = Placeholder.findIn(call, false);
    Placeholder later = window == null ? set : window;
    if (later != null) {
      throw OrreryException.notSupported(
              "%s functions must not be below %s",
              later.isWindow() ? "window" : "set-returning", function(call).name())
          .at(later.position());
    }
  }

  private static void checkCalls(RexNode rex) {
    int calls = count(rex, LOCF) + count(rex, INTERPOLATE);
    boolean isTop = isCall(rex, LOCF) || isCall(rex, INTERPOLATE);
    if (calls > 1) {
      throw OrreryException.notSupported(
          "multiple interpolate/locf function calls per resultset column not supported");
    }
    if (calls == 1 && !isTop) {
      throw OrreryException.notSupported(
          "%s must be toplevel function call", count(rex, LOCF) > 0 ? LOCF : INTERPOLATE);
    }
  }

  private static Role role(RexCall call) {
    RexNode previous = orNull(call.getOperands().get(1));
    if (isCall(call, INTERPOLATE)) {
      return new Role(Role.Kind.INTERPOLATE, previous, orNull(call.getOperands().get(2)), false);
    }
    RexNode treat = call.getOperands().get(2);
    if (!Folding.isConstant(treat)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid locf argument: treat_null_as_missing must be a BOOL literal");
    }
    boolean treatsNullAsMissing = Long.valueOf(1).equals(Folding.value(treat));
    return new Role(Role.Kind.LOCF, previous, null, treatsNullAsMissing);
  }

  private static @Nullable RexNode orNull(RexNode argument) {
    return Folding.isConstant(argument) && Folding.value(argument) == null ? null : argument;
  }
}

package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.function.FunctionDef;

/** The aggregate and GROUPING calls of one SELECT, over the rows that are grouped. */
public final class AggregateCalls {

  private final Analysis analysis;
  private final List<Call> calls = new ArrayList<>();
  private final List<Grouping> groupings = new ArrayList<>();
  private final List<RexNode> direct = new ArrayList<>();
  private int firstPosition = OrreryException.NO_POSITION;

  public AggregateCalls(Analysis analysis) {
    this.analysis = analysis;
  }

  /** What rows are sorted by. */
  public record Order(RexNode rex, boolean isDescending, boolean nullsFirst) {}

  /** An aggregate call. */
  public record Call(
      FunctionDef function,
      SqlType type,
      List<RexNode> arguments,
      @Nullable RexNode filter,
      boolean isDistinct,
      List<Order> order) {

    private boolean isRepeatable() {
      return function.volatility() != FunctionDef.Volatility.VOLATILE
          && Each.none(arguments, Volatility::isVolatile);
    }
  }

  /** A call of GROUPING; {@code position} is the position of its first argument, for errors. */
  public record Grouping(List<RexNode> arguments, int position) {}

  /** Adds a call; equal ones are computed once. */
  public Placeholder add(Call call, int position) {
    return add(call, false, position);
  }

  /** Adds a call that, if {@code isShared}, means an equal one even when that is volatile. */
  public Placeholder add(Call call, boolean isShared, int position) {
    int index = isShared || call.isRepeatable() ? calls.indexOf(call) : -1;
    if (index < 0) {
      firstPosition = calls.isEmpty() ? position : firstPosition;
      index = calls.size();
      calls.add(call);
    }
    return new Placeholder(Placeholder.AGGREGATES + index, analysis.relType(call.type()), position);
  }

  /** Adds a call of GROUPING. */
  public Placeholder addGrouping(List<RexNode> arguments, int argumentPosition, int position) {
    // Equal calls share a number, so that DISTINCT ON and ORDER BY find each other's calls.
    int number = groupings.stream().map(Grouping::arguments).toList().indexOf(arguments);
    if (number < 0) {
      number = groupings.size();
      groupings.add(new Grouping(List.copyOf(arguments), argumentPosition));
    }
    return new Placeholder(
        Placeholder.GROUPINGS + number, analysis.relType(BuiltinTypes.INT4), position);
  }

  /** An argument of an aggregate that is computed only for the rows that its FILTER admits. */
  public static RexNode guarded(Analysis analysis, RexNode argument, @Nullable RexNode filter) {
    return filter == null || !(Failures.mayFail(argument) || Volatility.isVolatile(argument))
        ? argument
        : whenTrue(analysis, argument, filter);
  }

  /** Guards an argument over some rows, whose columns may be computed in the aggregate's place. */
  public static RexNode guarded(
      Analysis analysis, RexNode argument, @Nullable RexNode filter, RelNode rows) {
    return filter != null && Failures.readsRiskyColumn(argument, rows)
        ? whenTrue(analysis, argument, filter)
        : guarded(analysis, argument, filter);
  }

  private static RexNode whenTrue(Analysis analysis, RexNode argument, RexNode filter) {
    if (Volatility.isVolatile(filter)) {
      // Computed once more, it might admit other rows.
      return argument;
    }
    RexNode none = analysis.constant(PgRelType.typeOf(argument.getType()), null);
    return analysis.rex.makeCall(
        argument.getType(), SqlStdOperatorTable.CASE, List.of(filter, argument, none));
  }

  /** Adds a direct argument of an ordered-set aggregate, which may read grouped columns only. */
  public void addDirect(RexNode argument) {
    direct.add(argument);
  }

  public List<RexNode> direct() {
    return direct;
  }

  public boolean isEmpty() {
    return calls.isEmpty() && groupings.isEmpty();
  }

  public List<Call> calls() {
    return calls;
  }

  public List<Grouping> groupings() {
    return groupings;
  }

  /** Where the first aggregate call stands. */
  public int firstPosition() {
    return firstPosition;
  }
}

package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;

/**
 * Runs a LATERAL or a subquery for many outer rows at once, if it makes its rows of the outer row
 * alone: by functions such as {@code unnest} or by VALUES, below filters and projections. A run for
 * each outer row would cost more than its two or three rows do.
 *
 * <p>The outer rows become the input of the plan's lowest node. Each node passes on their positions
 * and the outer columns that the plan reads, before its own columns.
 *
 * <p>Long lists are better left to single runs, which compute an expression of the outer row only
 * once. So outer rows are taken in growing slices, while their lists prove to be short.
 */
public final class ShortLists implements Subplans.Lists {
  /** The most rows that functions may make of an outer row, on average. */
  private static final int ROWS_MAX = 32;

  /** Each value of VALUES takes a vector. */
  private static final int VALUES_MAX = 512;

  private static final int SLICE_GROWTH = 4;

  private final Operators factory;
  private final List<Expr.Outer> outerColumns = new ArrayList<>();
  private final List<ProjectSetOperator> functions = new ArrayList<>();
  private final Operator top;
  private final boolean onlySplits;
  private LongVector allPositions = new LongVector(0);
  private long[] outerPositions = {};
  private @Nullable Batch slice;
  private long outerCount;
  private boolean hasFailed;

  private ShortLists(PhysicalPlan plan, Operators factory) {
    this.factory = factory;
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Outer outer && !outerColumns.contains(outer)) {
            outerColumns.add(outer);
          }
        });
    this.top = operator(plan);
    this.onlySplits = functions.stream().allMatch(ProjectSetOperator::onlySplits);
  }

  /** The lists of a plan; null for a plan of another shape, and when its runs are counted. */
  public static @Nullable ShortLists of(PhysicalPlan plan, int correlation, Operators factory) {
    return factory.context().measures() == null
            && isList(plan)
            && !Plans.hasExpression(
                plan,
                node -> node instanceof Expr.Outer outer && outer.correlation() != correlation)
        ? new ShortLists(plan, factory)
        : null;
  }

  private static boolean isList(PhysicalPlan plan) {
    boolean hasShape =
        switch (plan) {
          // A condition on the outer row alone guards the functions below it.
          case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
              isList(input) && !Exprs.any(Exprs.conjuncts(condition), Exprs::isSameForAllRows);
          case PhysicalPlan.Project project -> isList(project.input());
          case PhysicalPlan.ProjectSet sets -> isList(sets.input());
          case PhysicalPlan.FunctionScan _ -> true;
          case PhysicalPlan.Values values ->
              values.rows().size() > 0
                  && values.rows().size() <= VALUES_MAX / Math.max(1, values.types().size());
          default -> false;
        };
    return hasShape && Plans.expressions(plan).stream().allMatch(FunctionRows::hasNoTrace);
  }

  /** How many columns come before those of a node. */
  private int outerWidth() {
    return 1 + outerColumns.size();
  }

  private Operator operator(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
          new FilterOperator(operator(input), moved(condition), factory.expressions());
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> columns) ->
          project(operator(input), columns);
      case PhysicalPlan.ProjectSet(PhysicalPlan input, List<Expr.Call> calls) ->
          counted(
              new ProjectSetOperator(
                  moved(calls), factory, operator(input), outerWidth() + input.types().size()));
      case PhysicalPlan.FunctionScan(var calls, boolean withOrdinality, var types) -> {
        var scan = new PhysicalPlan.FunctionScan(moved(calls), withOrdinality, types);
        yield counted(new ProjectSetOperator(scan, factory, new Slices(), outerWidth()));
      }
      case PhysicalPlan.Values values -> {
        int rowCount = values.rows().size();
        var cells = new ArrayList<Expr>();
        for (int row = 0; row < rowCount; row++) {
          cells.addAll(values.rows().row(row, Expr.Constant::new));
        }
        Operator wide = project(new Slices(), cells);
        yield rowCount == 1
            ? wide
            : new UnpivotOperator(wide, outerWidth(), values.types(), rowCount);
      }
      default -> throw Invariant.broken("not a list");
    };
  }

  private Operator counted(ProjectSetOperator calls) {
    functions.add(calls);
    return calls;
  }

  private Operator project(Operator input, List<Expr> columns) {
    var all = new ArrayList<Expr>();
    all.add(new Expr.Input(0, BuiltinTypes.INT8));
    outerColumns.forEach(each -> all.add(moved(each)));
    columns.forEach(each -> all.add(moved(each)));
    return new ProjectOperator(input, all, factory.expressions());
  }

  private List<Expr.Call> moved(List<Expr.Call> calls) {
    return calls.stream().map(call -> (Expr.Call) moved(call)).toList();
  }

  private Expr moved(Expr expression) {
    return Exprs.withColumns(
        expression,
        input -> new Expr.Input(outerWidth() + input.index(), input.type()),
        outer -> new Expr.Input(1 + outerColumns.indexOf(outer), outer.type()));
  }

  /** Whether its functions cost less than remembering their results would. */
  public boolean isCheap() {
    return onlySplits;
  }

  /** Whether the lists so far were short. */
  public boolean areShort() {
    long made = 0;
    for (ProjectSetOperator each : functions) {
      made += each.madeCount();
    }
    return made <= ROWS_MAX * outerCount;
  }

  /** Begins the lists of a slice of a batch's rows; returns the index behind the slice. */
  public int start(Batch outer, int from) {
    int to = (int) Math.min(outer.size(), from + SLICE_GROWTH * (outerCount + 1));
    if (allPositions.capacity() < outer.rowCount()) {
      allPositions = new LongVector(LongStream.range(0, outer.rowCount()).toArray());
    }
    var columns = new Vector[outerWidth()];
    columns[0] = allPositions;
    for (int i = 0; i < outerColumns.size(); i++) {
      columns[i + 1] = outer.column(outerColumns.get(i).index());
    }
    var all = new Batch(columns, outer.rowCount());
    all.select(outer.selection(), outer.size());
    Invariant.check(top.rewind(), "a list cannot start over");
    slice = to - from == outer.size() ? all : all.range(from, to);
    outerCount += to - from;
    return to;
  }

  /** The slice's next rows, in the order of their outer rows; null at the end. */
  public @Nullable Batch next() {
    Batch wide = top.next();
    if (wide == null) {
      return null;
    }
    Vector[] columns = wide.columns();
    outerPositions = ((LongVector) columns[0]).values();
    var rows =
        new Batch(Arrays.copyOfRange(columns, outerWidth(), columns.length), wide.rowCount());
    rows.select(wide.selection(), wide.size());
    return rows;
  }

  /** The position of the outer row that a position in the last batch of {@link #next} is for. */
  public int outerPosition(int position) {
    return (int) outerPositions[position];
  }

  @Override
  public int exist(Batch outer, LongVector result) {
    int done = 0;
    try {
      while (done < outer.size() && onlySplits && !hasFailed && areShort()) {
        int end = start(outer, done);
        for (int i = done; i < end; i++) {
          result.setLong(outer.position(i), 0);
        }
        for (Batch rows = next(); rows != null; rows = next()) {
          for (int i = 0; i < rows.size(); i++) {
            result.setLong(outerPosition(rows.position(i)), 1);
          }
        }
        done = end;
      }
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // Single runs end at their first row, so they tell whether the failing row is reached.
      hasFailed = true;
    }
    return done;
  }

  /** Ends the calls that are under way. */
  public void close() {
    top.close();
  }

  /** Gives each slice once. */
  private final class Slices implements Operator {
    @Override
    public @Nullable Batch next() {
      Batch rows = slice;
      slice = null;
      return rows;
    }

    @Override
    public boolean rewind() {
      return true;
    }

    @Override
    public void close() {
      slice = null;
    }
  }
}

package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashAggregate;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.Window;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;

/**
 * Follows the columns of a scan up to the top of a plan. A column that nothing on the way reads may
 * have any values without a change to the plan's other columns.
 *
 * @param sources for each column of the plan the scan's column that it is, or -1
 * @param read the scan's columns that something on the way reads
 * @param over makes the plan with another in the scan's place, once {@code read} is complete
 */
public record PassedColumns(int[] sources, BitSet read, UnaryOperator<PhysicalPlan> over) {

  /**
   * Null unless each row of the plan has one row of the scan, and the scan's key among its columns.
   *
   * @param key a column of the scan that is unique and not NULL
   */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  public static @Nullable PassedColumns of(PhysicalPlan plan, TableScan scan, int key) {
    if (plan == scan) {
      var sources = new int[scan.types().size()];
      Arrays.setAll(sources, i -> i);
      return new PassedColumns(sources, new BitSet(), UnaryOperator.identity());
    }
    List<PhysicalPlan> inputs = Plans.inputs(plan);
    for (int side = 0; side < inputs.size(); side++) {
      PassedColumns below = of(inputs.get(side), scan, key);
      if (below != null) {
        PassedColumns passed = below.through(plan, side == 0);
        return passed != null && passed.placeOf(key) >= 0 ? passed : null;
      }
    }
    return null;
  }

  /** The plan's first column that is a column of the scan; -1 for none. */
  public int placeOf(int source) {
    for (int column = 0; column < sources.length; column++) {
      if (sources[column] == source) {
        return column;
      }
    }
    return -1;
  }

  /** Notes that a column of the plan is read. */
  public void note(int column) {
    if (column >= 0 && column < sources.length && sources[column] >= 0) {
      read.set(sources[column]);
    }
  }

  private void note(@Nullable Expr expression, int first) {
    if (expression != null) {
      Exprs.inputs(expression).forEach(column -> note(column - first));
    }
  }

  private void noteKeys(List<SortKey> keys) {
    keys.forEach(key -> note(key.column()));
  }

  private @Nullable PassedColumns through(PhysicalPlan plan, boolean isLeft) {
    return switch (plan) {
      case PhysicalPlan.Filter(var _, Expr condition) -> {
        note(condition, 0);
        yield at(0, plan, rows -> new PhysicalPlan.Filter(rows, condition));
      }
      case PhysicalPlan.Project(var _, List<Expr> outputs) -> project(outputs);
      case Window window -> window(window);
      // The key is among the keys, so the scan's other columns tell no groups apart.
      case HashAggregate groups
          when groups.groupingSets().size() == 1
              && groups.groupingSets().getFirst().size() == groups.keys().size() ->
          groups(groups);
      case HashJoin join when join.ifFew() == null -> join(join, isLeft);
      case NestedLoop loop when isLeft && !loop.kind().keepsRight() -> loop(loop);
      default -> null;
    };
  }

  /** The same columns from a place on, among those of a node above. */
  private PassedColumns at(int first, PhysicalPlan node, UnaryOperator<PhysicalPlan> above) {
    var places = new int[node.types().size()];
    Arrays.fill(places, -1);
    System.arraycopy(sources, 0, places, first, sources.length);
    return with(places, above);
  }

  private PassedColumns with(int[] places, UnaryOperator<PhysicalPlan> above) {
    return new PassedColumns(places, read, rows -> above.apply(over.apply(rows)));
  }

  private PassedColumns project(List<Expr> outputs) {
    var places = new int[outputs.size()];
    for (int i = 0; i < places.length; i++) {
      if (outputs.get(i) instanceof Expr.Input(int column, var _)) {
        places[i] = sources[column];
      } else {
        places[i] = -1;
        note(outputs.get(i), 0);
      }
    }
    return with(places, rows -> new PhysicalPlan.Project(rows, outputs));
  }

  private PassedColumns window(Window window) {
    noteKeys(window.partition());
    noteKeys(window.order());
    for (WindowCall call : window.calls()) {
      call.arguments().forEach(this::note);
      call.limits().forEach(this::note);
      note(call.filter());
    }
    return at(
        0,
        window,
        rows ->
            new Window(rows, window.partition(), window.order(), window.calls(), window.first()));
  }

  private PassedColumns groups(HashAggregate groups) {
    for (AggregateCall call : groups.calls()) {
      call.arguments().forEach(this::note);
      noteKeys(call.order());
      note(call.filter());
    }
    List<Integer> keys = groups.keys();
    var places = new int[groups.types().size()];
    Arrays.setAll(places, i -> i < keys.size() ? sources[keys.get(i)] : -1);
    return with(places, rows -> byReadKeys(groups, rows));
  }

  /** Groups of other rows, with NULL in the keys that are unread columns of the scan. */
  private PhysicalPlan byReadKeys(HashAggregate groups, PhysicalPlan rows) {
    List<Integer> keys =
        Each.kept(groups.keys(), key -> sources[key] < 0 || read.get(sources[key]));
    var outputs = new ArrayList<Expr>();
    for (SqlType type : groups.types()) {
      int i = outputs.size();
      int dropped = groups.keys().size() - keys.size();
      int place = i < groups.keys().size() ? keys.indexOf(groups.keys().get(i)) : i - dropped;
      outputs.add(place < 0 ? new Expr.Constant(null, type) : new Expr.Input(place, type));
    }
    List<Integer> all = IntStream.range(0, keys.size()).boxed().toList();
    return new PhysicalPlan.Project(
        new HashAggregate(rows, keys, List.of(all), groups.calls()), outputs);
  }

  private @Nullable PassedColumns join(HashJoin join, boolean isLeft) {
    boolean isInEachRow =
        switch (join.kind()) {
          case INNER -> true;
          case LEFT, SEMI, ANTI -> isLeft;
          case RIGHT, RIGHT_SEMI, RIGHT_ANTI -> !isLeft;
          case FULL -> false;
        };
    if (!isInEachRow) {
      return null;
    }
    int first = isLeft ? 0 : join.left().types().size();
    note(join.residual(), first);
    join.alternatives().forEach(keys -> (isLeft ? keys.left() : keys.right()).forEach(this::note));
    return at(
        join.kind().givesPairs() ? first : 0,
        join,
        rows -> isLeft ? join.with(rows, join.right()) : join.with(join.left(), rows));
  }

  private @Nullable PassedColumns loop(NestedLoop loop) {
    if (!loop.kind().givesPairs()) {
      return null;
    }
    note(loop.condition(), 0);
    Plans.visitExpressions(
        loop.right(),
        node -> {
          if (node instanceof Expr.Outer outer && outer.correlation() == loop.correlation()) {
            note(outer.index());
          }
        });
    return at(
        0,
        loop,
        rows ->
            new NestedLoop(loop.kind(), rows, loop.right(), loop.correlation(), loop.condition()));
  }
}

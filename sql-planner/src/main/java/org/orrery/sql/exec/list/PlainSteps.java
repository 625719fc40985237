package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.window.WindowOperator;
import org.orrery.sql.function.FunctionDef;

/**
 * The steps over a list that read nothing of the outer row themselves: joins, LATERALs, windows,
 * and select lists with subqueries. ORMs nest their relations with these. The usual operators run
 * them, and pass the {@linkplain OuterSlice owner} on as a last column.
 */
final class PlainSteps {
  private final OuterSlice slice;
  private final Operators factory;

  PlainSteps(OuterSlice slice, Operators factory) {
    this.slice = slice;
    this.factory = factory;
  }

  /** The input of such a step that is the list; null for any other node. */
  static @Nullable PhysicalPlan listOf(PhysicalPlan node) {
    return switch (node) {
      case PhysicalPlan.Project(var input, var outputs)
          when Exprs.any(outputs, Exprs::hasSubquery) ->
          isOnItsOwn(new PhysicalPlan.Project(rowsOf(input), outputs)) ? input : null;
      case PhysicalPlan.Window window ->
          !(window.calls().isEmpty() && window.order().isEmpty())
                  && window.calls().stream().allMatch(call -> Oids.isBuiltIn(call.function().oid()))
                  && isOnItsOwn(byOwner(window))
              ? window.input()
              : null;
      case PhysicalPlan.NestedLoop loop ->
          loop.correlation() >= 0 && loop.condition() == null && isOnItsOwn(withOwner(loop))
              ? loop.left()
              : null;
      case HashJoin join -> {
        HashJoin overList = overList(join);
        yield overList == null || !isOnItsOwn(overList)
            ? null
            : isListLeft(join) ? join.left() : join.right();
      }
      default -> null;
    };
  }

  private static boolean isOnItsOwn(PhysicalPlan step) {
    return Plans.isClosed(step)
        && Plans.isPure(step)
        && !Plans.has(
            step,
            node -> node instanceof PhysicalPlan.LockRows || node instanceof PhysicalPlan.Spool);
  }

  /** Whether such a step costs little for the rows that single runs would not get to, too. */
  static boolean isCheap(PhysicalPlan node, boolean mayEndEarly, Operators factory) {
    if (node instanceof HashJoin join) {
      HashJoin overList = Objects.requireNonNull(overList(join));
      return Pipelines.scan(overList.left()) != null
          && !Plans.hasSubqueries(overList)
          && new FewRows(factory.context().access())
              .finds(overList.left(), overList.alternatives().getFirst().left());
    }
    return !mayEndEarly
        || node instanceof PhysicalPlan.Window
        || isLimited(Plans.inputs(node).getFirst());
  }

  private static boolean isLimited(PhysicalPlan list) {
    return switch (list) {
      case PhysicalPlan.Limit limit -> limit.fetch() != null;
      case PhysicalPlan.Project _, PhysicalPlan.NestedLoop _ ->
          isLimited(Plans.inputs(list).getFirst());
      default -> false;
    };
  }

  /** Stands for the rows of a list, with their owners behind. */
  private static PhysicalPlan rowsOf(PhysicalPlan list) {
    var types = new ArrayList<>(list.types());
    types.add(BuiltinTypes.INT8);
    return new PhysicalPlan.Values(List.of(), types);
  }

  private static PhysicalPlan.Window byOwner(PhysicalPlan.Window window) {
    int owner = window.input().types().size();
    var partition = new ArrayList<>(window.partition());
    // Integers are ordered without their operator.
    FunctionDef unused =
        window.order().isEmpty()
            ? window.calls().getFirst().function()
            : window.order().getFirst().lessThan();
    partition.addFirst(new SortKey(owner, unused, false, false));
    return new PhysicalPlan.Window(
        rowsOf(window.input()), partition, window.order(), window.calls());
  }

  private static PhysicalPlan.NestedLoop withOwner(PhysicalPlan.NestedLoop loop) {
    return new PhysicalPlan.NestedLoop(
        loop.kind(), rowsOf(loop.left()), loop.right(), loop.correlation(), null);
  }

  private static boolean isListLeft(HashJoin join) {
    return Plans.isClosed(join.right());
  }

  /**
   * The join with the list as its right input; null if it may give a row without one of the list.
   */
  private static @Nullable HashJoin overList(HashJoin join) {
    boolean isLeft = isListLeft(join);
    JoinKind kind =
        switch (join.kind()) {
          case INNER -> JoinKind.INNER;
          case LEFT -> isLeft ? JoinKind.RIGHT : null;
          case SEMI -> isLeft ? JoinKind.RIGHT_SEMI : null;
          case ANTI -> isLeft ? JoinKind.RIGHT_ANTI : null;
          case RIGHT, RIGHT_SEMI, RIGHT_ANTI -> isLeft ? null : join.kind();
          case FULL -> null;
        };
    if (kind == null
        || join.residual() != null
        || join.nullsMatch()
        || join.alternatives().size() > 1) {
      return null;
    }
    HashJoin.Keys keys = join.alternatives().getFirst();
    var turned = new HashJoin.Keys(/* left= */ keys.right(), /* right= */ keys.left());
    PhysicalPlan table = isLeft ? join.right() : join.left();
    PhysicalPlan list = rowsOf(isLeft ? join.left() : join.right());
    return new HashJoin(kind, table, list, List.of(isLeft ? turned : keys), false, null);
  }

  /** Runs a step over the lists of its input, which have so many columns beside the owner. */
  Operator of(PhysicalPlan node, Operator lists, int width) {
    Operator rows = new ChangedBatches(lists, batch -> OuterSlice.withOwnersLast(batch, width));
    return switch (node) {
      case PhysicalPlan.Project project -> {
        var outputs = new ArrayList<>(project.expressions());
        outputs.addFirst(new Expr.Input(width, BuiltinTypes.INT8));
        yield new ProjectOperator(rows, outputs, factory.expressions());
      }
      case PhysicalPlan.Window window -> {
        PhysicalPlan.Window plan = byOwner(window);
        var computed =
            new ForEachSlice(rows, input -> new WindowOperator(plan, factory, () -> input));
        yield new ChangedBatches(computed, batch -> OuterSlice.withOwnersFirst(batch, width));
      }
      case PhysicalPlan.NestedLoop loop -> {
        PhysicalPlan plan = withOwner(loop);
        var joined = new ForEachSlice(rows, input -> factory.join(plan, input));
        yield new ChangedBatches(
            joined,
            batch -> slice.admits(batch.size()) ? OuterSlice.withOwnersFirst(batch, width) : null);
      }
      case HashJoin join ->
          new JoinedLists(
              join,
              Objects.requireNonNull(overList(join)),
              isListLeft(join),
              lists,
              slice,
              factory);
      default -> throw Invariant.broken("not a step over a list");
    };
  }

  /** An operator that cannot start over, made anew for each slice. */
  private static final class ForEachSlice implements Operator {
    private final Operator input;
    private final UnaryOperator<Operator> start;
    private @Nullable Operator current;

    ForEachSlice(Operator input, UnaryOperator<Operator> start) {
      this.input = input;
      this.start = start;
    }

    @Override
    public @Nullable Batch next() {
      current = current == null ? start.apply(input) : current;
      return current.next();
    }

    @Override
    public boolean rewind() {
      return input.rewind();
    }

    @Override
    public void close() {
      if (current != null) {
        current.close();
        current = null;
      }
      input.close();
    }
  }
}

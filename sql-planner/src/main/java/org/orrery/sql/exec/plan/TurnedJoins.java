package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;

/** Hash joins with their inputs exchanged, so that the left rows are the ones in memory. */
public final class TurnedJoins {

  /** The place in a turned pair of each column of a pair. */
  private final IntUnaryOperator place;

  private boolean isComplete = true;

  private TurnedJoins(HashJoin join) {
    int leftWidth = join.left().types().size();
    int rightWidth = join.right().types().size();
    this.place = column -> column < leftWidth ? column + rightWidth : column - leftWidth;
  }

  /** The turned join; null when it would mark the rows in memory, or its condition is unusual. */
  public static @Nullable HashJoin of(HashJoin join) {
    JoinKind kind =
        switch (join.kind()) {
          case INNER -> JoinKind.INNER;
          case RIGHT -> JoinKind.LEFT;
          case RIGHT_SEMI -> JoinKind.SEMI;
          case RIGHT_ANTI -> JoinKind.ANTI;
          case LEFT, FULL, SEMI, ANTI -> null;
        };
    var columns = new TurnedJoins(join);
    Expr residual = join.residual() == null ? null : columns.moved(join.residual());
    if (kind == null || !columns.isComplete) {
      return null;
    }
    List<HashJoin.Keys> keys =
        join.alternatives().stream()
            .map(each -> new HashJoin.Keys(/* left= */ each.right(), /* right= */ each.left()))
            .toList();
    return new HashJoin(
        kind,
        /* left= */ join.right(),
        /* right= */ join.left(),
        keys,
        join.nullsMatch(),
        residual);
  }

  /** The rows of a turned join, with the columns of the first join. */
  public static PhysicalPlan restored(HashJoin join, HashJoin turned) {
    if (!join.kind().givesPairs()) {
      return turned;
    }
    IntUnaryOperator place = new TurnedJoins(join).place;
    List<SqlType> types = join.types();
    return new PhysicalPlan.Project(
        turned,
        IntStream.range(0, types.size())
            .<Expr>mapToObj(column -> new Expr.Input(place.applyAsInt(column), types.get(column)))
            .toList());
  }

  private Expr moved(Expr node) {
    return switch (node) {
      case Expr.Input(int index, SqlType type) -> new Expr.Input(place.applyAsInt(index), type);
      case Expr.Call call -> new Expr.Call(call.function(), moved(call.arguments()), call.type());
      case Expr.Relabel(Expr operand, SqlType type) -> new Expr.Relabel(moved(operand), type);
      case Expr.TextCast(Expr operand, SqlType type, int typmod) ->
          new Expr.TextCast(moved(operand), type, typmod);
      case Expr.And(List<Expr> operands) -> new Expr.And(moved(operands));
      case Expr.Or(List<Expr> operands) -> new Expr.Or(moved(operands));
      case Expr.Not(Expr operand) -> new Expr.Not(moved(operand));
      case Expr.IsNull(Expr operand, boolean isNegated) ->
          new Expr.IsNull(moved(operand), isNegated);
      case Expr.Coalesce(List<Expr> operands, SqlType type) ->
          new Expr.Coalesce(moved(operands), type);
      case Expr.IsDistinct(Expr left, Expr right, var equality, boolean isNegated) ->
          new Expr.IsDistinct(moved(left), moved(right), equality, isNegated);
      case Expr.Quantified(Expr operand, Expr array, var operator, boolean isAll, boolean isIn) ->
          new Expr.Quantified(moved(operand), moved(array), operator, isAll, isIn);
      default -> {
        isComplete &= !Exprs.has(node, Expr.Input.class::isInstance) && !Exprs.hasSubquery(node);
        yield node;
      }
    };
  }

  private List<Expr> moved(List<Expr> nodes) {
    return nodes.stream().map(this::moved).toList();
  }
}

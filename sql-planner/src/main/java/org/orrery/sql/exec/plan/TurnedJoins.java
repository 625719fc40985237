package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;

/** Hash joins with their inputs exchanged, so that the left rows are the ones in memory. */
public final class TurnedJoins {

  private TurnedJoins() {}

  /** The turned join; null when it would mark the rows in memory, or tests a subquery. */
  public static @Nullable HashJoin of(HashJoin join) {
    return join.kind().turned().keepsRight()
            || (join.residual() != null && Exprs.hasSubquery(join.residual()))
        ? null
        : ofAny(join);
  }

  /** The turned join, whatever that costs. */
  public static HashJoin ofAny(HashJoin join) {
    Expr residual =
        join.residual() == null
            ? null
            : Exprs.withLeaves(
                join.residual(),
                leaf ->
                    leaf instanceof Expr.Input(int index, var type)
                        ? moved(join, index, type)
                        : leaf);
    List<HashJoin.Keys> keys =
        join.alternatives().stream()
            .map(each -> new HashJoin.Keys(/* left= */ each.right(), /* right= */ each.left()))
            .toList();
    return new HashJoin(
        join.kind().turned(),
        /* left= */ join.right(),
        /* right= */ join.left(),
        keys,
        join.nullsMatch(),
        residual);
  }

  /** Whether a join by keys alone can be turned, and only reads tables, which it may do twice. */
  public static boolean isPlain(HashJoin join) {
    return join.alternatives().size() == 1
        && !join.alternatives().getFirst().left().isEmpty()
        && join.residual() == null
        && of(join) != null
        && readsTables(join)
        && Plans.isPure(join)
        && !Plans.hasSubqueries(join);
  }

  private static boolean readsTables(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> !scan.withRowIds();
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, HashJoin _ ->
          Plans.inputs(plan).stream().allMatch(TurnedJoins::readsTables);
      default -> false;
    };
  }

  /** The rows of a turned join, with the columns of the first join. */
  public static PhysicalPlan restored(HashJoin join, HashJoin turned) {
    if (!join.kind().givesPairs()) {
      return turned;
    }
    List<SqlType> types = join.types();
    return new PhysicalPlan.Project(
        turned,
        IntStream.range(0, types.size())
            .mapToObj(column -> moved(join, column, types.get(column)))
            .toList());
  }

  /** The place in a turned pair of a column of a pair. */
  private static Expr moved(HashJoin join, int column, SqlType type) {
    int leftWidth = join.left().types().size();
    int rightWidth = join.right().types().size();
    return new Expr.Input(column < leftWidth ? column + rightWidth : column - leftWidth, type);
  }
}

package org.orrery.sql.exec.join;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.TurnedJoins;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.spool.SpillScanOperator;

/**
 * A hash join of two files that no hash divides: most right rows have one key, or the join has no
 * single key. One file is kept in memory piece by piece, and the other is read once for each piece.
 *
 * <p>Whether a row has a partner is known only for kept rows. So the side whose lonely rows matter
 * is the kept one, and a FULL join takes two passes.
 */
final class JoinInPieces implements Operator {
  private final HashJoin join;
  private final Operators factory;
  private final SpillFile left;
  private final SpillFile right;
  private final Queue<Pass> passes = new ArrayDeque<>();
  private SpillFile.@Nullable Reader kept;
  private @Nullable JoinBuild piece;
  private @Nullable Operator joined;

  /** A join that keeps its right input, which is the left file if it is turned. */
  private record Pass(HashJoin join, boolean isTurned) {}

  /** Takes finished files, and closes them. */
  JoinInPieces(HashJoin join, Operators factory, SpillFile left, SpillFile right) {
    this.join = join;
    this.factory = factory;
    this.left = left;
    this.right = right;
    passes.addAll(
        switch (join.kind()) {
          case INNER -> List.of(pass(JoinKind.INNER, left.position() < right.position()));
          case RIGHT, RIGHT_SEMI, RIGHT_ANTI -> List.of(pass(join.kind(), false));
          case LEFT, SEMI, ANTI -> List.of(pass(join.kind(), true));
          case FULL -> List.of(pass(JoinKind.RIGHT, false), pass(JoinKind.ANTI, true));
        });
  }

  private Pass pass(JoinKind kind, boolean isTurned) {
    var ofKind =
        new HashJoin(
            kind,
            join.left(),
            join.right(),
            join.alternatives(),
            join.nullsMatch(),
            join.residual());
    return new Pass(isTurned ? TurnedJoins.ofAny(ofKind) : ofKind, isTurned);
  }

  @Override
  public @Nullable Batch next() {
    while (!passes.isEmpty()) {
      Pass pass = passes.element();
      Batch batch = joined == null ? null : joined.next();
      if (batch != null) {
        return pass.isTurned && join.kind().givesPairs() ? turnedBack(batch, pass) : batch;
      }
      endPiece();
      kept = kept == null ? (pass.isTurned ? left : right).reader() : kept;
      piece = JoinBuild.ofPiece(pass.join, factory, kept::next);
      if (piece == null) {
        passes.remove();
        kept = null;
      } else {
        SpillFile probing = pass.isTurned ? right : left;
        joined =
            new HashJoinOperator(
                piece, factory, _ -> SpillScanOperator.keeping(probing), false, null);
      }
    }
    return null;
  }

  /** Puts the left columns first; the right ones are NULL if the pass gives no pairs. */
  private Batch turnedBack(Batch rows, Pass pass) {
    int leftWidth = left.types().size();
    int rightWidth = right.types().size();
    boolean arePairs = pass.join.kind().givesPairs();
    var columns = new Vector[leftWidth + rightWidth];
    System.arraycopy(rows.columns(), arePairs ? rightWidth : 0, columns, 0, leftWidth);
    for (int column = 0; column < rightWidth; column++) {
      columns[leftWidth + column] =
          arePairs ? rows.column(column) : nulls(right.types().get(column), rows.rowCount());
    }
    var pairs = new Batch(columns, rows.rowCount());
    pairs.select(rows.selection(), rows.size());
    return pairs;
  }

  private static Vector nulls(SqlType type, int count) {
    Vector column = Vector.allocate(type.kind(), count);
    column.setAllNull(count);
    return column;
  }

  private void endPiece() {
    if (joined != null) {
      joined.close();
      joined = null;
    }
    if (piece != null) {
      piece.close();
      piece = null;
    }
  }

  @Override
  public void close() {
    endPiece();
    left.close();
    right.close();
  }
}

package org.orrery.sql.exec.join;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;

/**
 * The output side of a hash join in which one partner of a left row is all that counts, as with a
 * foreign key. The left columns are passed on as they are, and the partners' values are put beside
 * them. Used by one thread.
 */
final class SinglePartners {

  private final JoinBuild build;
  private final JoinKind kind;
  private final List<SqlType> rightTypes;
  private final int leftWidth;
  private final @Nullable Evaluator residual;

  /** The right columns that are read. */
  private final int[] copied;

  private final BitSet rightMatched;
  private final Vector[] columns;
  private int[] partners = new int[0];
  private int[] passing = new int[0];
  private int[] unmatched = new int[0];

  /**
   * The output side of a join.
   *
   * @param read the columns of a pair that are read
   * @param rightMatched takes the right rows that have a partner
   */
  SinglePartners(
      JoinBuild build,
      JoinKind kind,
      @Nullable Evaluator residual,
      BitSet read,
      BitSet rightMatched) {
    this.build = build;
    this.kind = kind;
    this.rightTypes = build.rows().types();
    this.leftWidth = build.join().left().types().size();
    this.residual = residual;
    this.copied = read.get(leftWidth, leftWidth + rightTypes.size()).stream().toArray();
    this.rightMatched = rightMatched;
    this.columns = new Vector[leftWidth + rightTypes.size()];
  }

  /** What a left batch gives, of whose rows a finder has found so many; null for nothing. */
  @Nullable Batch join(Batch left, JoinTable.Finder finder, int foundCount) {
    int count = foundCount;
    int[] matched = finder.positions();
    makeRoom(left.rowCount());
    System.arraycopy(left.columns(), 0, columns, 0, leftWidth);
    // Under a further condition, each row that passes it must tell its partner.
    boolean isByRuns = finder.runCount() > 0 && (residual == null || !kind.keepsRight());
    if (isByRuns) {
      copyRuns(finder, matched[count - 1] + 1);
    } else if (copied.length > 0 || kind.keepsRight()) {
      copyRows(finder, count);
    }
    var pairs = new Batch(columns, left.rowCount());
    int[] kept = matched;
    if (residual != null && count > 0) {
      count = residual.filter(pairs, matched, count, passing);
      kept = passing;
    }
    if (kind.keepsRight() && !isByRuns) {
      for (int i = 0, found = 0; i < count; i++) {
        while (matched[found] != kept[i]) {
          found++;
        }
        rightMatched.set(partners[found]);
      }
    }
    return switch (kind) {
      case INNER, RIGHT -> selected(pairs, kept, count);
      case SEMI -> selected(new Batch(left.columns(), left.rowCount()), kept, count);
      case ANTI ->
          selected(
              new Batch(left.columns(), left.rowCount()), unmatched, unmatched(left, kept, count));
      case LEFT, FULL -> padded(pairs, left, unmatched(left, kept, count));
      case RIGHT_SEMI, RIGHT_ANTI -> null;
    };
  }

  boolean isLeft(int column) {
    return column < leftWidth;
  }

  private void copyRows(JoinTable.Finder finder, int count) {
    for (int i = 0; i < count; i++) {
      partners[i] = finder.first(i);
    }
    for (int column : copied) {
      columns[leftWidth + column].clear();
      build
          .columns()
          .get(column)
          .copy(partners, finder.positions(), count, columns[leftWidth + column]);
    }
  }

  private void copyRuns(JoinTable.Finder finder, int end) {
    for (int run = 0; run < finder.runCount(); run++) {
      partners[run] = finder.partnerOfRun(run);
      if (kind.keepsRight()) {
        rightMatched.set(partners[run]);
      }
    }
    for (int column : copied) {
      columns[leftWidth + column].clear();
      build
          .columns()
          .get(column)
          .copyRuns(
              partners, finder.runRows(), finder.runCount(), end, columns[leftWidth + column]);
    }
  }

  private void makeRoom(int rowCount) {
    if (partners.length < rowCount) {
      int capacity = Math.max(rowCount, Math.min(Batch.ROWS_MAX, 2 * partners.length));
      partners = new int[capacity];
      passing = new int[capacity];
      unmatched = new int[capacity];
      for (int column : copied) {
        columns[leftWidth + column] = Vector.allocate(rightTypes.get(column).kind(), capacity);
      }
    }
  }

  private int unmatched(Batch left, int[] matched, int count) {
    return count == left.size()
        ? 0
        : Selections.minus(left.selection(), left.size(), matched, count, unmatched);
  }

  private Batch padded(Batch pairs, Batch left, int unmatchedCount) {
    for (int column : copied) {
      for (int i = 0; i < unmatchedCount; i++) {
        columns[leftWidth + column].setNull(unmatched[i]);
      }
    }
    pairs.select(left.selection(), left.size());
    return pairs;
  }

  private static @Nullable Batch selected(Batch rows, int[] positions, int count) {
    if (count < rows.rowCount()) {
      rows.select(positions, count);
    }
    return count == 0 ? null : rows;
  }
}

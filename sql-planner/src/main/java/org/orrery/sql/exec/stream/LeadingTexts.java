package org.orrery.sql.exec.stream;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;

/**
 * Leaves out the rows that cannot be among the first by a text under a language's collation, before
 * their sort keys are made. A comparison ends at the first difference, so it costs a small part of
 * a key. One thread.
 */
final class LeadingTexts {

  /** Bounds the texts that are held, which count for no query's memory. */
  private static final int ROWS_MAX = Batch.ROWS_MAX;

  private static final int TEXT_BYTES_MAX = 512;

  /**
   * After so many rows it gives up if most have passed, as rows do that come in the wrong order.
   */
  private static final int TRIAL_ROWS = 16 * Batch.ROWS_MAX;

  private final int column;
  private final int rowsWanted;
  private final Comparator<String> order;

  /** The best texts so far; the worst of them is the head. */
  private final PriorityQueue<String> best;

  private int[] selection = {};
  private long testedCount;
  private long passedCount;

  private LeadingTexts(int column, Comparator<String> order, int rowsWanted) {
    this.column = column;
    this.rowsWanted = rowsWanted;
    this.order = order;
    this.best = new PriorityQueue<>(order.reversed());
  }

  /** For a top-N whose first key is an output of a projection; null unless that is such a key. */
  static @Nullable LeadingTexts of(SortKey key, List<Expr> outputs, int rowsWanted) {
    if (rowsWanted == 0
        || rowsWanted > ROWS_MAX
        || !(outputs.get(key.column()) instanceof Expr.Call call)) {
      return null;
    }
    Collation collation = SortKeys.collationOf(call.function());
    if (collation == null || collation.isBytewise()) {
      return null;
    }
    Expr text = call.arguments().getFirst();
    int column = ProjectOperator.passed(text);
    if (column < 0 || (text.type() != BuiltinTypes.TEXT && text.type() != BuiltinTypes.VARCHAR)) {
      return null;
    }
    Comparator<String> order = collation.order();
    return new LeadingTexts(column, key.isDescending() ? order.reversed() : order, rowsWanted);
  }

  /** The input column that has the texts. */
  int column() {
    return column;
  }

  /** Whether it still leaves out enough rows. */
  boolean pays() {
    return testedCount < TRIAL_ROWS || 2 * passedCount < testedCount;
  }

  /** The rows of a batch that the wanted number of earlier rows do not beat; maybe none. */
  Batch of(Batch batch) {
    var texts = (BytesVector) batch.column(column);
    selection = selection.length < batch.size() ? new int[batch.size()] : selection;
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (texts.isNull(row)
          || texts.lengths()[row] > TEXT_BYTES_MAX
          || mayLead(texts.getString(row))) {
        selection[count++] = row;
      }
    }
    testedCount += batch.size();
    passedCount += count;
    return batch.at(selection, count);
  }

  /** Texts that the language finds equal pass, since their bytes or further keys decide. */
  private boolean mayLead(String text) {
    if (best.size() < rowsWanted) {
      best.add(text);
      return true;
    }
    int place = order.compare(text, best.element());
    if (place < 0) {
      best.remove();
      best.add(text);
    }
    return place <= 0;
  }
}

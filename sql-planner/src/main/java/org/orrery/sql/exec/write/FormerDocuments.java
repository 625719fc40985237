package org.orrery.sql.exec.write;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.storage.api.Transaction;

/**
 * The {@code tsvector} that an index keeps for an updated row. Parsing and stemming a text costs
 * many times as much as the update, so a row whose texts are unchanged takes the former row's.
 * Values decide, not the SET list: triggers change rows, and ORMs assign to all columns.
 */
final class FormerDocuments implements Evaluator {

  private final TableTarget target;
  private final Transaction transaction;
  private final Evaluator anew;

  /** The columns that the document is made of, and last its own. */
  private final int[] columns;

  private final List<SqlType> types;

  private FormerDocuments(
      TableTarget target, Transaction transaction, TableTarget.Computed key, Evaluator anew) {
    this.target = target;
    this.transaction = transaction;
    this.anew = anew;
    this.columns =
        IntStream.concat(
                Exprs.inputs(key.value()).stream().mapToInt(Integer::intValue),
                IntStream.of(key.column()))
            .toArray();
    List<SqlType> own = target.columnTypes();
    this.types =
        IntStream.rangeClosed(0, key.column())
            .mapToObj(i -> i < own.size() ? own.get(i) : key.type())
            .toList();
  }

  /** What computes a column for updated rows, which name their former rows behind the columns. */
  static Evaluator orAnew(
      TableTarget target, Transaction transaction, TableTarget.Computed key, Evaluator anew) {
    int width = target.columnTypes().size();
    return key.column() >= width
            && key.type() == BuiltinTypes.TSVECTOR
            && Exprs.inputs(key.value()).stream().allMatch(input -> input < width)
        ? new FormerDocuments(target, transaction, key, anew)
        : anew;
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    Batch rows = selection == null ? input.range(0, count) : input.at(selection, count);
    Vector[] former =
        FormerRows.named(target, transaction, rows, target.columnTypes().size())
            .read(types, columns);
    Vector kept = former[columns[columns.length - 1]];
    Vector result = Vector.allocate(kept.kind(), input.rowCount());
    var changed = new int[count];
    int changedCount = 0;
    for (int i = 0; i < count; i++) {
      if (!kept.isNull(i) && hasSameTexts(former, rows, i)) {
        result.copyFrom(kept, i, rows.position(i));
      } else {
        changed[changedCount++] = rows.position(i);
      }
    }
    if (changedCount > 0) {
      Vector computed = anew.evaluate(input, changed, changedCount);
      for (int i = 0; i < changedCount; i++) {
        result.copyFrom(computed, changed[i], changed[i]);
      }
    }
    return result;
  }

  private boolean hasSameTexts(Vector[] former, Batch rows, int index) {
    for (int i = 0; i < columns.length - 1; i++) {
      int column = columns[i];
      if (!FormerKeys.isSame(former[column], index, rows.column(column), rows.position(index))) {
        return false;
      }
    }
    return true;
  }
}

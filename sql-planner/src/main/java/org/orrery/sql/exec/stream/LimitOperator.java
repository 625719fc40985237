package org.orrery.sql.exec.stream;

import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/** OFFSET and LIMIT, WITH TIES included. */
public final class LimitOperator implements Operator {

  private final Operator input;

  /** The input without the columns of rows that are skipped; null for a short offset. */
  private final @Nullable DeferredInput skipping;

  private final PhysicalPlan.Limit limit;
  private final RowOrder ties;

  /** The types of {@link #lastRow}, which only ties need. */
  private final List<SqlType> tiedTypes;

  private RowStore lastRow;
  private int[] selection = new int[0];
  private long toSkip;
  private long toKeep;

  /** Whether a row behind the last kept one was seen. One more batch may cost a whole sort. */
  private boolean isPastLast;

  public LimitOperator(Operator input, PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    this(limit, expressions, _ -> input);
  }

  /** A limit over an input that may ask how many more rows are needed. */
  public LimitOperator(
      PhysicalPlan.Limit limit,
      ExpressionCompiler expressions,
      Function<LongSupplier, Operator> input) {
    this.limit = limit;
    this.tiedTypes = limit.tieKeys().isEmpty() && !limit.isDense() ? List.of() : limit.types();
    this.ties = new RowOrder(limit.tieKeys(), tiedTypes);
    this.lastRow = new RowStore(tiedTypes);
    this.toSkip = count(limit.offset(), expressions, 0, false);
    this.toKeep = count(limit.fetch(), expressions, Long.MAX_VALUE, true);
    this.input =
        input.apply(() -> toKeep > Long.MAX_VALUE - toSkip ? Long.MAX_VALUE : toKeep + toSkip);
    this.skipping =
        toSkip > Batch.ROWS_MAX && tiedTypes.isEmpty()
            ? new DeferredInput(this.input, BitSet::new)
            : null;
  }

  /**
   * The limit for one run, with volatile counts computed. Several operators may ask for the counts,
   * and all must get the same.
   */
  public static PhysicalPlan.Limit steady(
      PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    if (isSteady(limit.offset()) && isSteady(limit.fetch())) {
      return limit;
    }
    long offset = rowsSkipped(limit, expressions);
    long fetch = count(limit.fetch(), expressions, Long.MAX_VALUE, true);
    return new PhysicalPlan.Limit(
        limit.input(),
        new Expr.Constant(offset, BuiltinTypes.INT8),
        limit.fetch() == null ? null : new Expr.Constant(fetch, BuiltinTypes.INT8),
        limit.tieKeys(),
        limit.isDense(),
        limit.neighbours());
  }

  private static boolean isSteady(@Nullable Expr count) {
    return count == null || Exprs.isSteady(count);
  }

  /** Rows of the input that can matter; {@code Long.MAX_VALUE} for all. */
  public static long rowsNeeded(PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    long offset = count(limit.offset(), expressions, 0, false);
    long fetch = count(limit.fetch(), expressions, Long.MAX_VALUE, true);
    return fetch > Long.MAX_VALUE - offset ? Long.MAX_VALUE : fetch + offset;
  }

  /** Rows of the input that are left out before the first is given. */
  public static long rowsSkipped(PhysicalPlan.Limit limit, ExpressionCompiler expressions) {
    return count(limit.offset(), expressions, 0, false);
  }

  private static long count(
      @Nullable Expr expression, ExpressionCompiler expressions, long absent, boolean isLimit) {
    if (expression == null) {
      return absent;
    }
    Object value = expressions.valueOf(expression);
    if (value == null) {
      return absent;
    }
    long count = (Long) value;
    if (count < 0) {
      throw isLimit
          ? OrreryException.of(
              SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE, "LIMIT must not be negative")
          : OrreryException.of(
              SqlState.INVALID_ROW_COUNT_IN_RESULT_OFFSET_CLAUSE, "OFFSET must not be negative");
    }
    return count;
  }

  @Override
  public @Nullable Batch next() {
    while (toKeep > 0) {
      Batch batch = skipping == null ? input.next() : skipping.next();
      if (batch == null) {
        return null;
      }
      int first = (int) Math.min(toSkip, batch.size());
      toSkip -= first;
      if (first == batch.size()) {
        continue;
      }
      if (limit.isDense()) {
        return cut(batch, 0, keepDense(batch));
      }
      int kept = (int) Math.min(toKeep, batch.size() - first);
      toKeep -= kept;
      if (toKeep == 0 && !limit.tieKeys().isEmpty()) {
        lastRow.appendRow(batch.columns(), batch.position(first + kept - 1));
        kept += tiesIn(batch, first + kept);
      }
      Batch rows = cut(batch, first, kept);
      return skipping == null ? rows : skipping.complete(rows, null);
    }
    Batch rest = lastRow.rowCount() > 0 && !isPastLast ? nextTies() : null;
    if (rest == null) {
      // Later calls return no rows, so scans below need not stay open until the statement ends.
      input.close();
      lastRow = new RowStore(tiedTypes);
    }
    return rest;
  }

  /** Counts the sets of tied rows that begin in a batch; returns how many rows are kept. */
  private int keepDense(Batch batch) {
    Vector[] columns = batch.columns();
    int index = lastRow.rowCount() > 0 ? tiesIn(batch, 0) : 0;
    for (; index < batch.size() && toKeep > 0; toKeep--) {
      int head = batch.position(index++);
      while (index < batch.size()
          && ties.compare(columns, batch.position(index), columns, head) == 0) {
        index++;
      }
    }
    lastRow = new RowStore(tiedTypes);
    lastRow.appendRow(columns, batch.position(index - 1));
    return index;
  }

  private @Nullable Batch nextTies() {
    Batch batch = input.next();
    if (batch == null) {
      return null;
    }
    int kept = tiesIn(batch, 0);
    return kept == 0 ? null : cut(batch, 0, kept);
  }

  private int tiesIn(Batch batch, int first) {
    int index = first;
    while (index < batch.size()
        && ties.compare(batch.columns(), batch.position(index), lastRow.pageOf(0), 0) == 0) {
      index++;
    }
    return index - first;
  }

  private Batch cut(Batch batch, int first, int kept) {
    isPastLast = first + kept < batch.size();
    if (first == 0 && kept == batch.size()) {
      return batch;
    }
    if (selection.length < kept) {
      selection = new int[kept];
    }
    for (int i = 0; i < kept; i++) {
      selection[i] = batch.position(first + i);
    }
    return batch.at(selection, kept);
  }

  @Override
  public void close() {
    input.close();
  }
}

package org.orrery.sql.exec.scan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.derived.Derivation;
import org.orrery.sql.exec.derived.DerivedConditions;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.stream.LateError;
import org.orrery.storage.api.RowFacts;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.kernel.RangeKernels;

/**
 * The filter of a table scan. Comparisons of integers and times with what is known at the start are
 * one range a column: a block whose statistics lie inside of it is not tested, one whose statistics
 * lie outside is not decoded, others are tested by one loop. The keys that joins want are tested
 * next. Everything else is evaluated last, conjunct by conjunct, so that a column is decoded only
 * when rows remain.
 */
final class ScanFilter {

  /** Where rows in and out of a range take turns more often, they are quicker one by one. */
  private static final int RUN_ROWS_MIN = 32;

  /** At most this part of a block's rows is few. */
  private static final int FEW_DIVISOR = 2;

  private final List<Range> ranges;
  private final @Nullable KeyTests keys;
  private final List<Condition> rest;
  private final LateError late;
  private final ConditionOrder order;
  private final ExpressionCompiler expressions;
  private boolean isWeighed;
  private int rowsBeforeDeriving = DeferredInput.ROWS_BEFORE;
  private @Nullable DerivedConditions derived;

  /** By column of the scan, whether it has strings. */
  private final boolean[] hasStrings;

  /** The rows that have reached the present conjunct, if it reads strings and they are few. */
  private @Nullable Batch few;

  /** Values from {@code low} to {@code high}, both included, of a column of the output. */
  private record Range(int column, long low, long high) {}

  /**
   * A conjunct and the columns that it reads.
   *
   * @param wantsNull whether it is IS NULL of a column
   * @param wantsValue whether it is IS NOT NULL of a column
   * @param proof the bit by which storage says that a block's rows satisfy it; 0 for none
   */
  private record Condition(
      Expr conjunct,
      Evaluator test,
      int[] columns,
      boolean wantsNull,
      boolean wantsValue,
      long proof) {}

  private ScanFilter(
      List<Range> ranges,
      @Nullable KeyTests keys,
      List<Condition> rest,
      List<Expr> conjuncts,
      List<SqlType> types,
      ExpressionCompiler expressions) {
    this.hasStrings = new boolean[types.size()];
    for (int column = 0; column < hasStrings.length; column++) {
      hasStrings[column] = types.get(column).kind() == PhysicalKind.BYTES;
    }
    this.expressions = expressions;
    this.late = new LateError(conjuncts);
    this.order = new ConditionOrder(conjuncts);
    this.ranges = ranges;
    this.rest = rest;
    this.keys = keys;
  }

  /** Decodes columns of the current block on demand. */
  @FunctionalInterface
  interface Columns {
    void load(int column);
  }

  /**
   * The filter of a scan, or null when it has none.
   *
   * @param known what the scan's bounds came to
   */
  static @Nullable ScanFilter of(
      TableScan scan,
      List<ColumnRange> known,
      List<KeyFilter> ofJoins,
      ExpressionCompiler expressions) {
    KeyTests keys = KeyTests.of(ofJoins, scan.columnTypes());
    boolean isOfWindow = scan.indexes().asked().window() != null;
    if (scan.filter() == null && !isOfWindow) {
      return keys == null
          ? null
          : new ScanFilter(List.of(), keys, List.of(), List.of(), List.of(), expressions);
    }
    var isRanged = new boolean[scan.columns().size()];
    List<Expr> rest = new ArrayList<>();
    for (Expr conjunct : scan.filter() == null ? List.<Expr>of() : Exprs.conjuncts(scan.filter())) {
      Bound bound = LongBounds.saying(conjunct, scan);
      if (bound != null) {
        isRanged[scan.columns().indexOf(bound.column())] = true;
        continue;
      }
      Expr open = SettledConditions.of(conjunct, expressions);
      if (!open.equals(SettledConditions.ALWAYS)) {
        rest.add(open);
      }
    }
    if (isOfWindow || !scan.indexes().optional().isEmpty()) {
      // A window, or the conjunct behind an optional bound, costs more than testing the range.
      for (ColumnRange range : known) {
        int column = scan.columns().indexOf(range.column());
        if (column >= 0 && (range.low() instanceof Long || range.high() instanceof Long)) {
          isRanged[column] = true;
        }
      }
    }
    List<Range> ranges = new ArrayList<>();
    for (int column = 0; column < isRanged.length; column++) {
      if (isRanged[column]) {
        ranges.add(range(column, scan.columns().get(column), known));
      }
    }
    List<Condition> conditions = new ArrayList<>(rest.size());
    for (Expr conjunct : rest) {
      int[] inputs = inputs(conjunct, isRanged.length);
      Expr.IsNull test =
          conjunct instanceof Expr.IsNull own
                  && own.operand() instanceof Expr.Input
                  && inputs.length == 1
              ? own
              : null;
      conditions.add(
          new Condition(
              conjunct,
              expressions.forScan(conjunct).compile(conjunct),
              inputs,
              test != null && !test.isNegated(),
              test != null && test.isNegated(),
              TermConditions.proofOf(conjunct, scan)));
    }
    return new ScanFilter(ranges, keys, conditions, rest, scan.columnTypes(), expressions);
  }

  private static int[] inputs(Expr expression, int columnCount) {
    var read = new BitSet();
    Exprs.visit(
        expression,
        node -> {
          if (node instanceof Expr.Input input && input.index() < columnCount) {
            read.set(input.index());
          }
        });
    var columns = new int[read.cardinality()];
    for (int i = 0, column = -1; i < columns.length; i++) {
      column = read.nextSetBit(column + 1);
      columns[i] = column;
    }
    return columns;
  }

  private static Range range(int column, int schemaColumn, List<ColumnRange> known) {
    long low = Long.MIN_VALUE;
    long high = Long.MAX_VALUE;
    for (ColumnRange range : known) {
      if (range.column() == schemaColumn) {
        low = range.low() instanceof Long value ? Math.max(low, value) : low;
        high = range.high() instanceof Long value ? Math.min(high, value) : high;
      }
    }
    return new Range(column, low, high);
  }

  /** Whether it has nothing but ranges of integers and times. */
  private boolean isOfRanges() {
    return rest.isEmpty() && keys == null;
  }

  /** Whether statistics say that all rows of a block pass. */
  boolean passesAll(RowFacts block) {
    if (!isOfRanges()) {
      return false;
    }
    for (Range range : ranges) {
      if (!isInside(block.statistics(range.column()), range)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Selects rows of a block.
   *
   * @param batch the block's rows, with its visible ones selected; columns that are read get loaded
   * @param target takes the positions; the batch's selection stays
   * @return how many rows pass; when that is all of them, {@code target} is not written
   */
  int filter(ScanCursor block, Batch batch, Derivation.Source source, int[] target) {
    if (derived == null && !rest.isEmpty()) {
      rowsBeforeDeriving -= batch.rowCount();
      derived =
          rowsBeforeDeriving > 0
              ? null
              : new DerivedConditions(Each.mapped(rest, Condition::conjunct), expressions);
    }
    if (derived != null) {
      derived.begin(batch, source);
    }
    Columns columns = source::load;
    isWeighed = order.beginBlock();
    try {
      return select(block, batch, columns, target, true);
    } catch (OrreryException e) {
      Batch before = late.rowsBefore(e, batch, row -> select(block, row, columns, target, false));
      System.arraycopy(requireNonNull(before.selection()), 0, target, 0, before.size());
      return select(block, before, columns, target, false);
    }
  }

  /**
   * The only rows whose strings have to be unpacked of a column that is being loaded; null for all.
   * No later conjunct and no reader of the scan gets other rows.
   */
  @Nullable Batch fewRows(int column) {
    return few != null && hasStrings[column] ? few : null;
  }

  private @Nullable Batch fewOf(Batch batch, Condition reader, int @Nullable [] rows, int count) {
    if (rows != null && count * FEW_DIVISOR <= batch.rowCount()) {
      for (int column : reader.columns()) {
        if (hasStrings[column]) {
          // The conjunct may write over its selection before it reads all its columns.
          return batch.at(Arrays.copyOf(rows, count), count);
        }
      }
    }
    return null;
  }

  /** Throws the error of a row that comes behind the rows that {@link #filter} has let pass. */
  void raiseLateError() {
    late.raise();
  }

  /** Rows that are tested again after an error are not all rows, so {@code isFirst} is false. */
  private int select(
      ScanCursor block, Batch batch, Columns columns, int[] target, boolean isFirst) {
    few = null;
    if ((keys != null && keys.exclude(block)) || lacksNulls(block)) {
      return 0;
    }
    int[] selection = batch.selection();
    int count = batch.size();
    for (Range range : ranges) {
      BlockStatistics statistics = block.statistics(range.column());
      if (isOutside(statistics, range)) {
        return 0;
      }
      if (isInside(statistics, range)) {
        continue;
      }
      columns.load(range.column());
      int kept =
          inRange(
              (LongVector) batch.column(range.column()),
              range.low(),
              range.high(),
              selection,
              count,
              target);
      if (kept == 0) {
        return 0;
      }
      if (kept < count) {
        selection = target;
        count = kept;
      }
    }
    if (keys != null) {
      int kept = keys.select(block, batch, columns, selection, count, target);
      selection = kept < count ? target : selection;
      count = kept;
    }
    for (int place = 0; place < rest.size() && count > 0; place++) {
      int i = order.at(place);
      if (isKnown(rest.get(i), block)) {
        continue;
      }
      few = isFirst ? fewOf(batch, rest.get(i), selection, count) : null;
      int kept = test(i, batch, columns).filter(batch, selection, count, target);
      if (isWeighed) {
        order.weigh(i, few == null ? batch : few, rest.get(i).columns());
      }
      selection = kept < count ? target : selection;
      count = kept;
    }
    return count;
  }

  /** Whether statistics or an index say that all rows of a block satisfy a conjunct. */
  private static boolean isKnown(Condition condition, ScanCursor block) {
    return (condition.wantsValue() && hasNoNull(block, condition))
        || (condition.proof() != 0 && (block.proofs() & condition.proof()) != 0);
  }

  /** The evaluator of a conjunct, ready for a batch. */
  private Evaluator test(int conjunct, Batch batch, Columns columns) {
    Evaluator deriving = derived == null ? null : derived.test(conjunct);
    if (deriving != null) {
      return deriving;
    }
    Condition condition = rest.get(conjunct);
    for (int column : condition.columns()) {
      columns.load(column);
    }
    if (derived != null && derived.takesOver(conjunct, batch)) {
      order.weigh(conjunct, few == null ? batch : few, condition.columns());
    }
    return condition.test();
  }

  /** Whether statistics say that a column has no NULL where a conjunct wants one. */
  private boolean lacksNulls(ScanCursor block) {
    for (int i = 0; i < rest.size(); i++) {
      if (rest.get(i).wantsNull() && hasNoNull(block, rest.get(i))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasNoNull(ScanCursor block, Condition ofColumn) {
    BlockStatistics statistics = block.statistics(ofColumn.columns()[0]);
    return statistics != null && statistics.nullCount() == 0;
  }

  private static boolean isOutside(@Nullable BlockStatistics statistics, Range range) {
    return statistics != null
        && statistics.min() instanceof Long min
        && statistics.max() instanceof Long max
        && (min > range.high() || max < range.low());
  }

  private static boolean isInside(@Nullable BlockStatistics statistics, Range range) {
    return statistics != null
        && statistics.nullCount() == 0
        && statistics.min() instanceof Long min
        && statistics.max() instanceof Long max
        && min >= range.low()
        && max <= range.high();
  }

  /** Selects the rows whose values lie from {@code low} to {@code high}. */
  static int inRange(
      LongVector column, long low, long high, int @Nullable [] selection, int count, int[] target) {
    long[] values = column.values();
    if (low > high) {
      return 0;
    }
    long base = low ^ Long.MIN_VALUE;
    long width = (high - low) ^ Long.MIN_VALUE;
    int kept = 0;
    int done = 0;
    if (selection == null) {
      for (int runs = 0; done < count && runs <= 2 + done / RUN_ROWS_MIN; runs++) {
        int first = RangeKernels.endOfOutside(values, done, count, low, high);
        done = RangeKernels.endOfInside(values, first, count, low, high);
        RangeKernels.select(null, first, done, target, kept);
        kept += done - first;
      }
    }
    for (int i = done; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long value = values[row];
      target[kept] = row;
      // One comparison, as of unsigned numbers, for both ends: two would need a branch.
      kept += value - base <= width ? 1 : 0;
    }
    return column.mayHaveNulls() ? Selections.whereNull(column, false, target, kept, target) : kept;
  }
}

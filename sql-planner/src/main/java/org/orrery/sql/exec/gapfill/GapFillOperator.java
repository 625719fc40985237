package org.orrery.sql.exec.gapfill;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.storage.kernel.RadixSort;

/**
 * Fills missing buckets, group by group. The grouped input is read whole, since a value may depend
 * on the next row of its group.
 */
public final class GapFillOperator implements Operator {

  private final GapFill plan;
  private final Operators factory;
  private final Supplier<Operator> source;
  private final QueryMemory.Share memory;
  private final List<Integer> groupColumns = new ArrayList<>();
  private final List<ColumnFiller> fillers = new ArrayList<>();
  private @Nullable FilledBuckets buckets;
  private @Nullable RowStore input;

  /** The place behind the last row of each group. */
  private int[] groupEnds = new int[0];

  private int nextGroup;

  public GapFillOperator(GapFill plan, Operators factory) {
    this(plan, factory, () -> factory.create(plan.input()));
  }

  /** Over other rows than all of the plan's input: whole groups may be missing. */
  public GapFillOperator(GapFill plan, Operators factory, Supplier<Operator> source) {
    this.source = source;
    this.plan = plan;
    this.factory = factory;
    this.memory = factory.context().memory().share("Gap filling");
    for (int column = 0; column < plan.columns().size(); column++) {
      if (plan.columns().get(column) instanceof GapFill.Role.GroupKey) {
        groupColumns.add(column);
      }
    }
  }

  @Override
  public @Nullable Batch next() {
    buckets = buckets == null ? prepare() : buckets;
    factory.context().checkCancelled();
    while (!buckets.next()) {
      if (nextGroup == groupEnds.length) {
        return null;
      }
      int first = buckets.beginGroup(groupEnds[nextGroup++]);
      fillers.clear();
      for (int column = 0; column < plan.columns().size(); column++) {
        fillers.add(filler(column, Objects.requireNonNull(input), first));
      }
    }
    Vector[] columns = VectorCopy.allocate(Objects.requireNonNull(input).types(), buckets.count());
    for (int column = 0; column < columns.length; column++) {
      fillers.get(column).fill(buckets, columns[column]);
    }
    return new Batch(columns, buckets.count());
  }

  private FilledBuckets prepare() {
    Object width = required(plan.width(), "bucket_width");
    var steps = new BucketSteps(plan.types().get(plan.bucketColumn()), width, zone());
    if (!steps.isPositive()) {
      throw invalid("bucket_width must be greater than 0");
    }
    long start = (Long) required(plan.start(), "start");
    long finish = (Long) required(plan.finish(), "finish");
    if (!steps.isBucket(start) && start < finish) {
      throw invalid("start must be finite");
    }
    try (Operator rows = source.get()) {
      input = SpoolOperator.readAll(factory.context(), rows, plan.types(), memory);
    }
    HeapGuard.require((long) SortedRows.SCRATCH_BYTES * input.rowCount());
    var sortedRows = new int[input.rowCount()];
    var sortedBuckets = new long[input.rowCount()];
    sortByGroupAndBucket(input, sortedRows, sortedBuckets);
    return new FilledBuckets(sortedRows, sortedBuckets, steps, start, finish);
  }

  private Object required(Expr argument, String name) {
    Object value = evaluate(argument);
    if (value == null) {
      throw name.equals("bucket_width")
          ? invalid(name + " cannot be NULL")
          : invalid(name + " cannot be NULL")
              .withHint("Specify start and finish as arguments or in the WHERE clause.");
    }
    return value;
  }

  private @Nullable ZoneOffsets zone() {
    Object name = plan.timeZone() == null ? null : evaluate(plan.timeZone());
    return name == null ? null : factory.context().format().zone(Kernels.text(name));
  }

  private @Nullable Object evaluate(Expr expression) {
    return factory.expressions().valueOf(expression);
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "invalid time_bucket_gapfill argument: %s", message);
  }

  private void sortByGroupAndBucket(RowStore rows, int[] sortedRows, long[] sortedBuckets) {
    var groups = new int[rows.rowCount()];
    groupEnds = new int[groupColumns.isEmpty() ? 1 : number(rows, groups)];
    for (int group : groups) {
      groupEnds[group]++;
    }
    for (int group = 1; group < groupEnds.length; group++) {
      groupEnds[group] += groupEnds[group - 1];
    }
    int[] starts = groupEnds.clone();
    for (int row = groups.length - 1; row >= 0; row--) {
      int place = --starts[groups[row]];
      sortedRows[place] = row;
      sortedBuckets[place] = bucket(rows, row, plan.bucketColumn());
    }
    var radix = new RadixSort(sortedRows, sortedBuckets);
    for (int group = 0; group < starts.length; group++) {
      radix.sort(starts[group], groupEnds[group]);
    }
  }

  private int number(RowStore rows, int[] groups) {
    var table = new KeyTable(groupColumns.stream().map(plan.types()::get).toList());
    var numbers = new int[Batch.ROWS_MAX];
    RowStore.Reader reader = rows.reader();
    int row = 0;
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      table.assign(batch.columns(groupColumns), null, batch.size(), numbers);
      System.arraycopy(numbers, 0, groups, row, batch.size());
      row += batch.size();
    }
    return table.count();
  }

  /** A row's bucket; NULL buckets, which nothing can be filled between, sort last. */
  private static long bucket(RowStore rows, int row, int column) {
    var buckets = (LongVector) rows.columnOf(row, column);
    int position = RowStore.positionOf(row);
    return buckets.isNull(position) ? Long.MAX_VALUE : buckets.getLong(position);
  }

  private ColumnFiller filler(int column, RowStore rows, int first) {
    return switch (plan.columns().get(column)) {
      case GapFill.Role.Bucket _ -> ColumnFiller.buckets(rows, column);
      case GapFill.Role.GroupKey _ -> ColumnFiller.constant(rows, column, first);
      case GapFill.Role.Missing _ -> ColumnFiller.missing(rows, column);
      case GapFill.Role.Locf(var previous, boolean treatsNullAsMissing) ->
          new CarriedValues(
              rows, column, () -> groupValue(previous, rows, first), treatsNullAsMissing);
      case GapFill.Role.Interpolate(var previous, var next) ->
          new Interpolation(
              plan,
              rows,
              column,
              () -> groupValue(previous, rows, first),
              () -> groupValue(next, rows, first));
    };
  }

  /** Value of a lookup expression over the group's first row. */
  private @Nullable Object groupValue(@Nullable Expr expression, RowStore rows, int first) {
    if (expression == null) {
      return null;
    }
    Evaluator evaluator = factory.expressions().compile(expression);
    if (first == RowStore.NO_ROW) {
      var nulls = new Vector[plan.types().size()];
      for (int i = 0; i < nulls.length; i++) {
        nulls[i] = Vector.allocate(plan.types().get(i).kind(), 1);
        nulls[i].setNull(0);
      }
      return evaluator.evaluate(new Batch(nulls, 1), null, 1).get(0);
    }
    int position = RowStore.positionOf(first);
    int[] selection = {position};
    var batch = new Batch(rows.pageOf(first), position + 1);
    return evaluator.evaluate(batch, selection, 1).get(position);
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
      input = null;
    }
    buckets = null;
    fillers.clear();
    memory.close();
  }
}

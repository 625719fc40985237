package org.orrery.sql.exec.gapfill;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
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
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Fills missing buckets, group by group. The grouped input is read whole, since a value may depend
 * on the next row of its group.
 */
public final class GapFillOperator implements Operator {

  /** Bound on made-up rows of one group: a wrong bound or width must not run for ever. */
  static final int BUCKETS_MAX = 100_000_000;

  private final GapFill plan;
  private final Operators factory;
  private final Supplier<Operator> source;
  private final QueryMemory.Share memory;
  private final List<Integer> groupColumns = new ArrayList<>();
  private @Nullable GapFilledRows output;
  private @Nullable RowStore input;
  private int[] sortedRows = new int[0];
  private int[] groupStarts = new int[0];
  private int nextGroup;
  private long start;
  private long finish;
  private @Nullable BucketSteps steps;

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
    if (input == null) {
      prepare();
    }
    while (true) {
      factory.context().checkCancelled();
      if (output == null) {
        if (nextGroup + 1 >= groupStarts.length) {
          return null;
        }
        output = group(nextGroup++);
      }
      Batch batch = output.next();
      if (batch != null) {
        return batch;
      }
      output = null;
    }
  }

  private void prepare() {
    Object width = required(plan.width(), "bucket_width");
    steps = new BucketSteps(plan.types().get(plan.bucketColumn()), width, zone());
    if (!steps.isPositive()) {
      throw invalid("bucket_width must be greater than 0");
    }
    start = (Long) required(plan.start(), "start");
    finish = (Long) required(plan.finish(), "finish");
    if (!steps.isBucket(start) && start < finish) {
      throw invalid("start must be finite");
    }
    try (Operator rows = source.get()) {
      input = SpoolOperator.readAll(factory.context(), rows, plan.types(), memory);
    }
    sortByGroupAndBucket(input);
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

  private void sortByGroupAndBucket(RowStore rows) {
    var groups = new int[rows.rowCount()];
    int groupCount = 1;
    if (!groupColumns.isEmpty()) {
      groupCount = number(rows, groups);
    } else if (rows.rowCount() == 0) {
      groupCount = 1;
    }
    sortedRows = new int[rows.rowCount()];
    for (int i = 0; i < sortedRows.length; i++) {
      sortedRows[i] = i;
    }
    int bucketColumn = plan.bucketColumn();
    MergeSort.sort(
        sortedRows,
        (a, b) -> {
          int byGroup = Integer.compare(groups[a], groups[b]);
          return byGroup != 0
              ? byGroup
              : Long.compare(bucket(rows, a, bucketColumn), bucket(rows, b, bucketColumn));
        });
    groupStarts = new int[groupCount + 1];
    for (int row : groups) {
      groupStarts[row + 1]++;
    }
    for (int group = 0; group < groupCount; group++) {
      groupStarts[group + 1] += groupStarts[group];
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
  static long bucket(RowStore rows, int row, int column) {
    var buckets = (LongVector) rows.columnOf(row, column);
    int position = RowStore.positionOf(row);
    return buckets.isNull(position) ? Long.MAX_VALUE : buckets.getLong(position);
  }

  private GapFilledRows group(int number) {
    RowStore rows = Objects.requireNonNull(input);
    BucketSteps step = Objects.requireNonNull(steps);
    int[] members = Arrays.copyOfRange(sortedRows, groupStarts[number], groupStarts[number + 1]);
    var fillers = new ArrayList<ColumnFiller>();
    for (int column = 0; column < plan.columns().size(); column++) {
      fillers.add(filler(column, rows, members));
    }
    return new GapFilledRows(plan, rows, members, fillers, step, start, finish);
  }

  private ColumnFiller filler(int column, RowStore rows, int[] members) {
    return switch (plan.columns().get(column)) {
      case GapFill.Role.Bucket _ -> ColumnFiller.buckets(rows, column);
      case GapFill.Role.GroupKey _ -> ColumnFiller.constant(rows, column, members);
      case GapFill.Role.Missing _ -> ColumnFiller.missing(rows, column);
      case GapFill.Role.Locf(var previous, boolean treatsNullAsMissing) ->
          ColumnFiller.locf(
              rows,
              column,
              plan.types().get(column),
              start,
              () -> groupValue(previous, rows, members),
              treatsNullAsMissing);
      case GapFill.Role.Interpolate(var previous, var next) ->
          new Interpolation(
              plan,
              rows,
              column,
              start,
              () -> groupValue(previous, rows, members),
              () -> groupValue(next, rows, members));
    };
  }

  /** Value of a lookup expression over the group's first row. */
  private @Nullable Object groupValue(@Nullable Expr expression, RowStore rows, int[] members) {
    if (expression == null) {
      return null;
    }
    Evaluator evaluator = factory.expressions().compile(expression);
    if (members.length == 0) {
      var nulls = new Vector[plan.types().size()];
      for (int i = 0; i < nulls.length; i++) {
        nulls[i] = Vector.allocate(plan.types().get(i).kind(), 1);
        nulls[i].setNull(0);
      }
      return evaluator.evaluate(new Batch(nulls, 1), null, 1).get(0);
    }
    int row = members[0];
    int position = RowStore.positionOf(row);
    int[] selection = {position};
    var batch = new Batch(rows.pageOf(row), position + 1);
    return evaluator.evaluate(batch, selection, 1).get(position);
  }

  @Override
  public void close() {
    if (input != null) {
      input.close();
      input = null;
    }
    memory.close();
  }
}

package org.orrery.sql.exec.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.exec.fragment.StateReader;
import org.orrery.sql.exec.fragment.StateWriter;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.Counter;
import org.orrery.sql.function.Extreme;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RankAccumulator;
import org.orrery.sql.function.UnsortedAccumulator;

/** One aggregate call over all groups: FILTER, DISTINCT and ORDER BY before its accumulator. */
public final class GroupedCall implements AutoCloseable {

  private final AggregateCall call;
  private final List<SqlType> inputTypes;
  private final ExecutionContext context;
  private final AggregateFunction aggregate;
  private final List<SqlType> argumentTypes;

  /** The aggregate, or another form of it. */
  private AggregateFunction form;

  private Accumulator accumulator;
  private int groupCount;
  private final Vector[] arguments;
  private final RunSlices slices = new RunSlices();
  private int[] selection = new int[0];
  private int[] filteredGroups = new int[0];

  /** The input's columns that follow the group in a kept row: arguments, then further keys. */
  private final List<Integer> rowColumns;

  /** Rows of group, arguments and ORDER BY. */
  private final @Nullable CallValues distinct;

  /** Such rows, those kept for ORDER BY or since memory is short. */
  private @Nullable CallRows waiting;

  /** Whether the accumulator has got rows before others began to wait. */
  private boolean isBegun;

  /** The waiting rows in their order, once there are no more. */
  private @Nullable OrderedGroups ordered;

  /** Another node's {@link #distinct} rows. */
  private @Nullable RowStore received;

  private @Nullable KeyRuns equalRows;
  private LongVector groupVector = new LongVector(0);

  /** Takes the values of {@link #addValue}. */
  private final Vector one;

  GroupedCall(
      AggregateCall call, List<SqlType> inputTypes, boolean isExact, ExecutionContext context) {
    if (!(call.function().implementation()
        instanceof FunctionDef.Implementation.Aggregate(var function))) {
      throw Invariant.broken(call.function().name() + " is not an aggregate");
    }
    this.call = call;
    this.inputTypes = inputTypes;
    this.context = context;
    this.aggregate = function;
    List<SqlType> types = Each.mapped(call.arguments(), inputTypes::get);
    this.argumentTypes = types;
    AggregateFunction unsorted = unsorted(call, inputTypes);
    AggregateFunction other = unsorted == null && isExact ? function.exact() : unsorted;
    this.form = other == null ? function : other;
    this.accumulator = form.accumulator(context, types, call.type());
    this.arguments = new Vector[types.size()];
    this.one = Vector.allocate(types.isEmpty() ? PhysicalKind.LONG : types.getFirst().kind(), 1);
    this.rowColumns = call.order().isEmpty() ? call.arguments() : rowColumns(call);
    this.distinct =
        call.isDistinct() ? new CallValues(rowTypes(), 1 + types.size(), context) : null;
    if ((!call.order().isEmpty() && unsorted == null) || accumulator instanceof RankAccumulator) {
      this.waiting = newCallRows();
    }
  }

  private static List<Integer> rowColumns(AggregateCall call) {
    var columns = new ArrayList<>(call.arguments());
    for (SortKey key : call.order()) {
      if (!columns.contains(key.column())) {
        columns.add(key.column());
      }
    }
    return columns;
  }

  private List<SqlType> rowTypes() {
    var types = new ArrayList<>(List.of(BuiltinTypes.INT8));
    rowColumns.forEach(column -> types.add(inputTypes.get(column)));
    return types;
  }

  private CallRows newCallRows() {
    var keys = new ArrayList<>(call.moved(column -> 1 + rowColumns.indexOf(column)).order());
    // Integers are ordered without their operator.
    keys.addFirst(new SortKey(0, call.function(), false, false));
    return new CallRows(
        rowTypes(), keys, accumulator instanceof RankAccumulator ? arguments.length : -1, context);
  }

  private Accumulator newAccumulator() {
    return form.accumulator(context, argumentTypes, call.type());
  }

  /** See {@link Grouping#mayPartitionValues}. */
  void mayPartitionValues(LongSupplier inputRows) {
    if (distinct != null && waiting == null) {
      distinct.mayPartition(
          inputRows,
          () -> {
            accumulator = newAccumulator();
            accumulator.ensureGroups(groupCount);
          });
    }
  }

  void ensureGroups(int count) {
    groupCount = count;
    if (waiting == null || isBegun) {
      accumulator.ensureGroups(count);
    }
  }

  void addToGroup(Batch batch, int group) {
    if (takesRuns() && call.filter() < 0) {
      accumulator.addToGroup(arguments(batch), batch.selection(), batch.size(), group);
      return;
    }
    if (takesRuns()) {
      addRuns(batch, Math.min(1, batch.size()), new int[] {0, batch.size()}, new int[] {group});
      return;
    }
    var groups = new int[batch.size()];
    Runs.fill(groups, 0, groups.length, group);
    add(batch, groups);
  }

  /** Counts rows or values of the first group, of which nothing else matters. */
  void addCount(long count) {
    if (!(accumulator instanceof Counter counter)) {
      throw Invariant.broken(call.function().name() + " does not count");
    }
    counter.addCount(count, 0);
  }

  /** Whether a value, as given by {@link Vector#get}, would become the first group's result. */
  boolean isBetter(Object value) {
    return !(accumulator instanceof Extreme extreme) || extreme.isBetter(value, 0);
  }

  /** Adds a value to the first group, as given by {@link Vector#get}. */
  void addValue(@Nullable Object value) {
    if (value != null) {
      one.set(0, value);
      arguments[0] = one;
      accumulator.addToGroup(arguments, null, 1, 0);
    }
  }

  /** Whether the rows that pass FILTER go straight to the accumulator. */
  boolean takesRuns() {
    return distinct == null && waiting == null;
  }

  /**
   * Adds rows by runs of one group.
   *
   * @param runStarts index, among the batch's selected rows, of each run's first row; after the
   *     last run their number
   */
  void addRuns(Batch batch, int runs, int[] runStarts, int[] runGroups) {
    Vector[] columns = arguments(batch);
    for (int run = 0; run < runs; run++) {
      int start = runStarts[run];
      int count = runStarts[run + 1] - start;
      int firstRow = batch.position(start);
      if (call.filter() >= 0 && addPassing(batch, start, count, runGroups[run])) {
        continue;
      }
      boolean isContiguous = batch.position(start + count - 1) - firstRow == count - 1;
      if (isContiguous && accumulator.addRange(columns, firstRow, count, runGroups[run])) {
        continue;
      }
      if (isContiguous && slices.fit(columns)) {
        accumulator.addToGroup(slices.cut(columns, firstRow, count), null, count, runGroups[run]);
      } else {
        int[] rows = slices.select(batch.selection(), start, count);
        accumulator.addToGroup(columns, rows, count, runGroups[run]);
      }
    }
  }

  /** Adds the rows of a run that pass FILTER. If these are many and all, returns false instead. */
  private boolean addPassing(Batch batch, int start, int count, int group) {
    var admits = (LongVector) batch.column(call.filter());
    int firstRow = batch.position(start);
    int end = batch.position(start + count - 1) + 1;
    if (count >= Grouping.RUN_ROWS_MIN && Runs.end(admits, firstRow, end) == end) {
      return admits.isNull(firstRow) || admits.getLong(firstRow) == 0;
    }
    ensureSelection(count);
    int kept = Selections.whereTrue(admits, batch.selection(), start, start + count, selection, 0);
    if (kept > 0) {
      accumulator.addToGroup(arguments, selection, kept, group);
    }
    return true;
  }

  private void ensureSelection(int count) {
    if (selection.length < count) {
      selection = new int[Batch.ROWS_MAX];
      filteredGroups = new int[Batch.ROWS_MAX];
    }
  }

  void add(Batch batch, int[] groups) {
    if (call.filter() < 0) {
      addFiltered(batch, batch.selection(), batch.size(), groups);
      return;
    }
    Vector admits = batch.column(call.filter());
    ensureSelection(batch.size());
    int[] rows = batch.selection();
    int kept = 0;
    if (rows == null) {
      kept = Selections.whereTrue(admits, null, batch.size(), selection);
      for (int i = 0; i < kept; i++) {
        filteredGroups[i] = groups[selection[i]];
      }
    } else {
      long[] booleans = ((LongVector) admits).values();
      for (int i = 0; i < batch.size(); i++) {
        filteredGroups[kept] = groups[i];
        selection[kept] = rows[i];
        kept += admits.isNull(rows[i]) ? 0 : (int) booleans[rows[i]];
      }
    }
    if (kept > 0) {
      addFiltered(batch, selection, kept, filteredGroups);
    }
  }

  private void setGroups(int @Nullable [] rows, int count, int[] groups) {
    if (groupVector.capacity() < Selections.extent(rows, count)) {
      groupVector = new LongVector(Batch.ROWS_MAX);
    }
    for (int i = 0; i < count; i++) {
      groupVector.setLong(rows == null ? i : rows[i], groups[i]);
    }
  }

  private void addFiltered(Batch batch, int @Nullable [] rows, int count, int[] groups) {
    if (distinct == null && waiting == null) {
      accumulator.add(arguments(batch), rows, count, groups);
      return;
    }
    setGroups(rows, count, groups);
    var columns = new Vector[1 + rowColumns.size()];
    columns[0] = groupVector;
    for (int i = 1; i < columns.length; i++) {
      columns[i] = batch.column(rowColumns.get(i - 1));
    }
    var chosen = new Batch(columns, Selections.extent(rows, count));
    chosen.select(rows, count);
    if (distinct != null) {
      equalRows = equalRows == null ? new KeyRuns() : equalRows;
      if (equalRows.findLong(columns, rows, count)) {
        chosen.select(equalRows.firstRows(rows), equalRows.count());
      }
      distinct.add(chosen, this::deliver);
    } else {
      deliver(chosen);
    }
  }

  /** Takes rows of group, arguments and ORDER BY. */
  private void deliver(Batch rows) {
    if (rows.size() == 0) {
      return;
    }
    if (waiting != null) {
      waiting.add(rows);
      return;
    }
    accumulate(rows);
  }

  private void accumulate(Batch rows) {
    var groups = new int[rows.size()];
    long[] groupNumbers = ((LongVector) rows.column(0)).values();
    for (int i = 0; i < groups.length; i++) {
      groups[i] = (int) groupNumbers[rows.position(i)];
    }
    System.arraycopy(rows.columns(), 1, arguments, 0, arguments.length);
    accumulator.add(arguments, rows.selection(), groups.length, groups);
  }

  /** Whether memory grows with the rows, in the states or in rows that wait. */
  boolean grows() {
    return waiting != null || (distinct == null && accumulator.grows());
  }

  /** Lets the rows that wait for ORDER BY go to files. */
  void spill() {
    if (waiting != null) {
      waiting.spill();
    }
  }

  /**
   * Whether the states grow, and {@link #stopGrowing} helps. A single state would be as large in
   * the end.
   */
  boolean mayStopGrowing(boolean hasKeys) {
    return takesRuns()
        && accumulator.grows()
        && (hasKeys || accumulator instanceof UnsortedAccumulator);
  }

  /**
   * Has all further rows wait in files. No states are merged afterwards.
   *
   * @param recount is run when states have given memory back
   */
  void stopGrowing(Runnable recount) {
    if (!(accumulator instanceof UnsortedAccumulator unsorted)) {
      isBegun = true;
      waiting = newCallRows();
      waiting.spill();
      return;
    }
    form = aggregate;
    accumulator = newAccumulator();
    waiting = newCallRows();
    waiting.spill();
    Vector[] columns = VectorCopy.allocate(rowTypes(), Batch.ROWS_MAX);
    Vector[] given = Arrays.copyOfRange(columns, 1, columns.length);
    for (int group = 0; group < groupCount; group++) {
      for (int count; (count = unsorted.takeRows(group, given, Batch.ROWS_MAX)) > 0; ) {
        context.checkCancelled();
        Arrays.fill(((LongVector) columns[0]).values(), 0, count, group);
        waiting.add(new Batch(columns, count));
        Arrays.stream(given).forEach(Vector::clear);
      }
    }
    recount.run();
  }

  /**
   * Ends the input. The rows that wait are sorted.
   *
   * @param recount is run whenever the states have grown while results are made
   */
  void finish(Runnable recount) {
    if (distinct != null) {
      if (distinct.hasFiles()) {
        spill();
      }
      distinct.finish(this::deliver);
    }
    if (waiting != null) {
      ordered =
          new OrderedGroups(
              waiting,
              arguments.length,
              this::newAccumulator,
              isBegun ? accumulator : null,
              isBegun
                  ? () -> {
                    context.checkCancelled();
                    recount.run();
                  }
                  : context::checkCancelled);
    }
  }

  /** How many of some groups may have their results in one batch: at least one. */
  int groupsTogether(int first, int countMax) {
    return waiting == null ? countMax : waiting.groupsTogether(first, countMax);
  }

  /**
   * Adds another part's states. With DISTINCT all its values count instead, as far as they are new.
   */
  void merge(GroupedCall other, int[] sources, int[] groups) {
    if (other.distinct == null) {
      accumulator.merge(other.accumulator, sources, groups);
    } else if (other.received == null) {
      other.distinct.takeAll(rows -> mergeDistinct(rows, groups));
    } else {
      CallValues.drain(other.received.reader()::next, rows -> mergeDistinct(rows, groups));
    }
  }

  private void mergeDistinct(Batch rows, int[] groups) {
    context.checkCancelled();
    long[] ofOther = ((LongVector) rows.column(0)).values();
    var renumbered = new int[rows.size()];
    Arrays.setAll(renumbered, i -> groups[(int) ofOther[rows.position(i)]]);
    setGroups(rows.selection(), rows.size(), renumbered);
    Vector[] columns = rows.columns().clone();
    columns[0] = groupVector;
    var values = new Batch(columns, Selections.extent(rows.selection(), rows.size()));
    values.select(rows.selection(), rows.size());
    Objects.requireNonNull(distinct).add(values, this::deliver);
  }

  /** The values that DISTINCT holds. */
  long distinctCount() {
    return distinct == null ? 0 : distinct.heldCount();
  }

  /** Writes what {@link #merge} needs. */
  void write(StateWriter states) {
    if (distinct == null) {
      ((PortableAccumulator) accumulator).transfer(states);
    } else {
      states.rows(distinct.portable());
    }
  }

  /** Reads what {@link #write} has written. */
  void read(StateReader states) {
    if (distinct == null) {
      ((PortableAccumulator) accumulator).transfer(states);
    } else {
      received = states.rows(distinct.portable().types());
    }
  }

  /** Whether a {@link #merge} into another call leaves this one as it is. */
  boolean isReusable() {
    return isFolding(call)
        && accumulator instanceof PortableAccumulator portable
        && portable.outlivesMerge();
  }

  /** Whether another node can send a call's states, which it cannot where they hold all values. */
  public static boolean isPortable(
      AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
    if (!isMergeable(call, inputTypes)) {
      return false;
    }
    try (var empty = new GroupedCall(call, inputTypes, true, context)) {
      return empty.distinct != null || empty.accumulator instanceof PortableAccumulator;
    }
  }

  /** Writes the results of the next groups. */
  void results(int firstGroup, int count, Vector target) {
    if (ordered == null) {
      accumulator.results(firstGroup, count, target);
    } else {
      ordered.results(firstGroup, count, target);
    }
  }

  private Vector[] arguments(Batch batch) {
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = batch.column(call.arguments().get(i));
    }
    return arguments;
  }

  /** Whether parts of the input may be aggregated apart and merged. */
  public static boolean isMergeable(AggregateCall call, List<SqlType> inputTypes) {
    return ignoresOrder(call) || sortsDistinctValues(call) || unsorted(call, inputTypes) != null;
  }

  /**
   * Whether the distinct values alone say in which order they are added. A user's aggregate needs
   * the session's thread even to begin.
   */
  private static boolean sortsDistinctValues(AggregateCall call) {
    return call.isDistinct()
        && !call.order().isEmpty()
        && Oids.isBuiltIn(call.function().oid())
        && call.order().stream().allMatch(key -> call.arguments().contains(key.column()));
  }

  private static @Nullable AggregateFunction unsorted(
      AggregateCall call, List<SqlType> inputTypes) {
    // An order by a user's operator has a column of its own.
    if (call.order().size() != 1
        || call.isDistinct()
        || call.arguments().isEmpty()
        || call.order().getFirst().column() != call.arguments().getLast()) {
      return null;
    }
    return call.function().implementation()
            instanceof FunctionDef.Implementation.Aggregate(var aggregate)
        ? aggregate.unsorted(
            inputTypes.get(call.arguments().getLast()), call.order().getFirst().isDescending())
        : null;
  }

  private static boolean ignoresOrder(AggregateCall call) {
    return call.order().isEmpty()
        && !(call.function().implementation()
                instanceof FunctionDef.Implementation.Aggregate(var aggregate)
            && aggregate.keepsOrder());
  }

  /** Whether a call keeps none of its values, and takes them in any order. */
  public static boolean isFolding(AggregateCall call) {
    return !call.isDistinct() && ignoresOrder(call);
  }

  /** Whether a call is merged only in its {@link AggregateFunction#exact} form. */
  public static boolean hasExactForm(AggregateCall call) {
    return call.function().implementation()
            instanceof FunctionDef.Implementation.Aggregate(var aggregate)
        && aggregate.exact() != null;
  }

  /** Bytes of heap held, roughly; without DISTINCT, which counts its own. */
  long retainedBytes() {
    return accumulator.retainedBytes()
        + (waiting == null ? 0 : waiting.retainedBytes())
        + (received == null ? 0 : received.retainedBytes());
  }

  @Override
  public void close() {
    if (distinct != null) {
      distinct.close();
    }
    if (waiting != null) {
      waiting.close();
    }
  }

  /** Rows and users' types may have casts and orders that only the session can run. */
  public static boolean runsOnAnyThread(AggregateCall call, List<SqlType> types) {

    Predicate<Integer> isPlain =
        column ->
            Oids.isBuiltIn(types.get(column).oid())
                && types.get(column).variety() == SqlType.Variety.BASE
                && !types.get(column).isArray();
    return Oids.isBuiltIn(call.function().oid())
        && Each.all(call.arguments(), isPlain)
        && Each.all(call.order(), key -> isPlain.test(key.column()));
  }
}

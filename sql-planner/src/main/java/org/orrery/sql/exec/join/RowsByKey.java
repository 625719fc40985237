package org.orrery.sql.exec.join;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.OuterRuns;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.eval.SubqueryLists;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.RowWidths;

/**
 * The rows of a subquery for each row around it. Once they were asked for often enough, it reads
 * the rows for all keys and from then on finds them in a hash table. Until then it may read the
 * rows for the keys of one batch together. Used by one thread.
 */
public final class RowsByKey implements Subplans.Keyed {

  /** How many times as long it takes to read rows that are sorted for a LIMIT. */
  private static final int SORT_COST = 3;

  /** The same for rows that are collected, as by {@code json_agg}, and mostly built as text. */
  private static final int COLLECT_COST = 16;

  private final PhysicalPlan.KeyedRows plan;
  private final Operators factory;
  private final QueryMemory.Share memory;
  private RowStore rows;
  private KeyTable keys;

  /** The first and the last row of each key; the last slot is for keys without a row. */
  private int[] firstRow = new int[16];

  private int[] lastRow = new int[16];
  private int[] nextRow = new int[16];

  /** For each key, how many rows are kept, where a LIMIT bounds them. */
  private int[] rowCounts = new int[0];

  private boolean isWeighed;
  private boolean isRead;
  private boolean isHopeless;

  /** See {@link #takeOver}. */
  private boolean isUrged;

  /** Whether the keys of a batch are looked up together; not after that has failed once. */
  private boolean isListing;

  /** Whether a run scans a table, because no index finds its rows. */
  private boolean isSearched;

  private boolean hasSearchedLists;

  /** What there is for a key that no row has, and whether {@link #rows} has it. */
  private @Nullable RowStore nothing;

  private boolean hasNothing;
  private boolean haveKeysRepeated;
  private double rowsARun;

  /** What reading the rows for all keys costs, in rows of a plain scan. */
  private double cost;

  /** See {@link RowWidths#surcharge}; negative until it is needed. */
  private double surcharge = -1;

  private double runs;

  /** How many rows the runs for single keys, and searches for lists, have looked at. */
  private long rowsSearched;

  /** How many of the next starts are for rows that {@link #find} has counted. */
  private int countedRuns;

  private int[] found = new int[1];

  /** Evaluators of the keys over a batch of rows around, by the number that these are bound as. */
  private @Nullable List<Evaluator> ofRowsAround;

  private @Nullable List<Evaluator> ofBoundRow;

  public RowsByKey(PhysicalPlan.KeyedRows plan, Operators factory) {
    this.plan = plan;
    this.factory = factory;
    this.memory = factory.context().shareOfExecution("A subquery");
    this.rows = new RowStore(plan.types());
    this.keys = new KeyTable(keyTypes());
  }

  /** Finds out what each way costs. That takes as long as a look-up, so one run does without. */
  private void weigh() {
    if (isWeighed) {
      return;
    }
    isWeighed = true;
    TableSizes tables = factory.context().hasTables() ? factory.context() : null;
    boolean isCollected = collects(plan.all());
    rowsARun = Plans.rowsARun(plan.each(), plan.rowsRead(), tables);
    cost =
        plan.rowsRead()
                * (isCollected ? COLLECT_COST : plan.rowsMax() == Long.MAX_VALUE ? 1 : SORT_COST)
            + (tables == null ? 0 : SearchCosts.ofAll(plan.each(), tables));
    isSearched = !SearchCosts.needsNoSearch(plan.each());
    isListing = plan.isListable() || (isSearched && isCollected);
    isHopeless = !factory.keepsScanValues(plan.each());
  }

  /** Whether a plan has an aggregate that takes each value in its turn, or builds JSON. */
  private static boolean collects(PhysicalPlan plan) {
    return Plans.has(
        plan,
        node ->
            switch (node) {
              case PhysicalPlan.HashAggregate groups ->
                  !Each.all(groups.calls(), GroupedCall::isFolding);
              case PhysicalPlan.Project project ->
                  Each.any(project.expressions(), RowsByKey::buildsJson);
              default -> false;
            });
  }

  private static boolean buildsJson(Expr column) {
    return column instanceof Expr.Call
        && (column.type() == BuiltinTypes.JSON || column.type() == BuiltinTypes.JSONB);
  }

  /** Whether the rows for all keys are there, now that {@code count} more rows ask for theirs. */
  private boolean isReady(double count) {
    runs += count;
    if (runs <= 1 && !hasSearchedLists) {
      return isRead;
    }
    weigh();
    if (!isRead
        && !isHopeless
        && (isUrged || isDue())
        && factory.context().mayReadMore((int) count)) {
      isRead = readAll();
      isHopeless = !isRead;
      if (isHopeless) {
        forget();
      }
    }
    return isRead;
  }

  /**
   * Reads the rows for all keys at the next start, because the runs would otherwise read them for
   * themselves. False when it cannot.
   */
  public boolean takeOver() {
    weigh();
    isUrged = true;
    return !isHopeless;
  }

  /** Whether the runs so far have cost as much as reading the rows for all keys does. */
  private boolean isDue() {
    // Runs that look at many rows may unpack its strings too.
    if (searchCost() > cost) {
      return true;
    }
    if (surcharge < 0 && runs * rowsARun > cost) {
      surcharge = RowWidths.surcharge(plan.each(), plan.all(), plan.rowsRead(), factory);
    }
    return surcharge >= 0 && runs * rowsARun > cost + surcharge;
  }

  /** No plan tells how many blocks of a hypertable a key's search leaves out; its runs do. */
  private double searchCost() {
    return (double) rowsSearched / Plans.SEARCHES_A_TABLE;
  }

  /** The keys as expressions whose input is a batch of a correlation's rows. */
  private List<Expr> keysOver(int correlation) {
    UnaryOperator<Expr> asInput =
        leaf ->
            leaf instanceof Expr.Outer outer && outer.correlation() == correlation
                ? new Expr.Input(outer.index(), outer.type())
                : leaf;
    return plan.keys().stream().map(key -> Exprs.withLeaves(key, asInput)).toList();
  }

  @Override
  public int @Nullable [] find(
      int correlation,
      Batch around,
      int @Nullable [] selection,
      int count,
      @Nullable SubqueryLists lists) {
    if (count == 1 && runs == 0) {
      runs = 1;
      countedRuns = 1;
      return null;
    }
    weigh();
    Vector[] key = null;
    int asked = count;
    if (!isRead
        && !isHopeless
        && count > OuterRuns.RUNS_A_KEY
        && OuterRuns.areShared(plan.keys())) {
      key = keysOf(correlation, around, selection, count);
      asked = key == null ? count : OuterRuns.of(keyTypes(), key, selection, count);
    }
    haveKeysRepeated = asked < count;
    Subplans.Lists serving = isRead || lists == null ? null : lists.lookingUp(count);
    boolean mayList =
        isListing
            && count >= Subplans.LISTED_MIN
            && serving == null
            && factory.context().mayReadMore(asked);

    boolean isReady =
        isReady(
            serving != null
                ? serving.cost(asked) / rowsARun
                : mayList ? Plans.costOfListed(asked, 0) / rowsARun : asked);
    if (!isReady && !mayList) {
      countedRuns = asked;
      return null;
    }
    key = key == null ? keysOf(correlation, around, selection, count) : key;
    if (key == null) {
      return null;
    }
    if (!isReady && !readListed(key, selection, count)) {
      // The rows now count as single runs, which may cost more than reading for all keys.
      return find(correlation, around, selection, count, lists);
    }
    find(key, selection, count);
    for (int i = 0; i < count && !hasNothing; i++) {
      if (found[i] == keys.count()) {
        factory.context().bindOuter(correlation, around, selection == null ? i : selection[i]);
        readNothing();
        factory.context().leaveOuter(correlation);
      }
    }
    return found;
  }

  /** Reads the rows for the keys of a batch; false when it gives that up. */
  private boolean readListed(Vector[] key, int @Nullable [] selection, int count) {
    forget();
    long before = factory.context().scannedRows();
    isListing = factory.readListed(plan.all(), key, selection, count, isSearched, this::keep);
    if (!isListing) {
      forget();
    } else if (isSearched) {
      rowsSearched += factory.context().scannedRows() - before;
      hasSearchedLists = true;
    }
    return isListing;
  }

  /** Whether most rows of the last {@link #find} had the keys of others. */
  public boolean haveKeysRepeated() {
    return haveKeysRepeated;
  }

  private List<SqlType> keyTypes() {
    return plan.all().types().subList(0, plan.keys().size());
  }

  /** The keys of some rows around; null when one fails, after which each row has its own run. */
  private Vector @Nullable [] keysOf(
      int correlation, Batch around, int @Nullable [] selection, int count) {
    if (ofRowsAround == null) {
      ofRowsAround = factory.expressions().compileAll(keysOver(correlation));
    }
    try {
      return evaluate(ofRowsAround, around, selection, count);
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      // The runs for each row tell whether any row of the subquery reaches the failing key.
      isRead = false;
      isListing = false;
      isHopeless = true;
      return null;
    }
  }

  /** The rows for the row around that is bound now. */
  public Operator start() {
    return start(() -> factory.create(plan.each()), UnaryOperator.identity());
  }

  /**
   * What is made of these rows.
   *
   * @param alone makes it without the rows for all keys
   * @param ofKept makes it of the rows that are kept for the key
   */
  public Operator start(Supplier<Operator> alone, UnaryOperator<Operator> ofKept) {
    if (factory.context().isOutdated(plan.each())) {
      return alone.get();
    }
    int counted = Math.min(1, countedRuns);
    countedRuns -= counted;
    if (isReady(1 - counted)) {
      return ofKept.apply(new Run(firstOfBoundRow()));
    }
    return isHopeless ? alone.get() : new Search(alone.get());
  }

  private int firstOfBoundRow() {
    if (ofBoundRow == null) {
      ofBoundRow = factory.expressions().compileAll(plan.keys());
    }
    find(evaluate(ofBoundRow, Batch.withoutColumns(1), null, 1), null, 1);
    if (found[0] == keys.count()) {
      readNothing();
    }
    return first(found[0]);
  }

  private static Vector[] evaluate(
      List<Evaluator> evaluators, Batch around, int @Nullable [] selection, int count) {
    var key = new Vector[evaluators.size()];
    for (int i = 0; i < key.length; i++) {
      key[i] = evaluators.get(i).evaluate(around, selection, count);
    }
    return key;
  }

  /** Puts the number of each row's key into {@link #found}: one more than there are for none. */
  private void find(Vector[] key, int @Nullable [] selection, int count) {
    if (found.length < count) {
      found = new int[Batch.ROWS_MAX];
    }
    keys.find(key, selection, count, found);
    for (int i = 0; i < count; i++) {
      boolean isKnown = found[i] >= 0;
      for (Vector column : key) {
        isKnown &= !column.isNull(selection == null ? i : selection[i]);
      }
      found[i] = isKnown ? found[i] : keys.count();
    }
  }

  @Override
  public RowStore rows() {
    return rows;
  }

  @Override
  public int first(int key) {
    return firstRow[key] - 1;
  }

  @Override
  public int next(int row) {
    return nextRow[row] - 1;
  }

  /** Reads the rows for all keys; false when they do not fit or cannot be computed. */
  private boolean readAll() {
    forget();
    return read(() -> factory.create(plan.all()), this::keep);
  }

  /**
   * Gives rows to a reader, as long as it accepts them. False when it does not, or when a value
   * fails. Something like a division by zero may come from rows that nobody asks for. If it does
   * not, running the subquery for the row that it concerns says so.
   */
  public static boolean read(Supplier<Operator> start, Predicate<Batch> reader) {
    try (Operator rows = start.get()) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        if (!reader.test(batch)) {
          return false;
        }
      }
      return true;
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      return false;
    }
  }

  /** Drops the rows that were read for other keys. */
  private void forget() {
    if (rows.rowCount() > 0 || hasNothing) {
      rows = new RowStore(plan.types());
      keys = new KeyTable(keyTypes());
      Arrays.fill(firstRow, 0);
      Arrays.fill(lastRow, 0);
      Arrays.fill(nextRow, 0);
      Arrays.fill(rowCounts, 0);
      hasNothing = false;
      memory.set(0);
    }
  }

  /** Keeps rows of the plan for all keys; false when memory is short. */
  private boolean keep(Batch batch) {
    factory.context().checkCancelled();
    add(batch);
    memory.set(
        rows.retainedBytes()
            + keys.retainedBytes()
            + Integer.BYTES * ((long) firstRow.length + lastRow.length + nextRow.length));
    return !memory.isTight();
  }

  private void add(Batch batch) {
    int width = plan.keys().size();
    var numbers = new int[batch.size()];
    keys.assign(Arrays.copyOf(batch.columns(), width), batch.selection(), batch.size(), numbers);
    int[] selection = batch.selection();
    int count = batch.size();
    if (plan.rowsMax() < Long.MAX_VALUE) {
      selection = new int[count];
      count = keepFirst(batch, numbers, selection);
    }
    var values =
        new Batch(
            Arrays.copyOfRange(batch.columns(), width, batch.columns().length), batch.rowCount());
    values.select(selection, count);
    append(values, numbers);
  }

  /** Selects the rows whose keys have room for them, moves their numbers up and counts them. */
  private int keepFirst(Batch batch, int[] numbers, int[] selection) {
    rowCounts = withRoom(rowCounts, keys.count());
    int count = 0;
    for (int i = 0; i < numbers.length; i++) {
      if (rowCounts[numbers[i]] < plan.rowsMax()) {
        rowCounts[numbers[i]]++;
        selection[count] = batch.position(i);
        numbers[count++] = numbers[i];
      }
    }
    return count;
  }

  /** Reads what there is for a key that no row has, such as the count of nothing. */
  private void readNothing() {
    if (hasNothing) {
      return;
    }
    if (nothing == null) {
      var read = new RowStore(plan.types());
      try (Operator run = factory.create(plan.each())) {
        for (Batch batch = run.next(); batch != null; batch = run.next()) {
          read.append(batch);
        }
      }
      nothing = read;
    }
    RowStore.Reader reader = nothing.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      var numbers = new int[batch.size()];
      Arrays.fill(numbers, keys.count());
      append(batch, numbers);
    }
    hasNothing = true;
  }

  private void append(Batch batch, int[] numbers) {
    int first = rows.rowCount();
    rows.append(batch);
    firstRow = withRoom(firstRow, keys.count() + 1);
    lastRow = withRoom(lastRow, keys.count() + 1);
    nextRow = withRoom(nextRow, rows.rowCount());
    for (int i = 0; i < batch.size(); i++) {
      int row = first + i + 1;
      int last = lastRow[numbers[i]];
      if (last == 0) {
        firstRow[numbers[i]] = row;
      } else {
        nextRow[last - 1] = row;
      }
      lastRow[numbers[i]] = row;
    }
  }

  private static int[] withRoom(int[] numbers, int count) {
    return count <= numbers.length
        ? numbers
        : Arrays.copyOf(numbers, Math.max(count, numbers.length * 2));
  }

  /** A run for one key, which counts the rows that its scans look at. */
  private final class Search implements Operator {
    private final Operator input;

    Search(Operator input) {
      this.input = input;
    }

    @Override
    public @Nullable Batch next() {
      long before = factory.context().scannedRows();
      Batch batch = input.next();
      rowsSearched += factory.context().scannedRows() - before;
      return batch;
    }

    @Override
    public void readLate(Needs needs) {
      input.readLate(needs);
    }

    @Override
    public boolean rewind() {
      return input.rewind();
    }

    @Override
    public void close() {
      input.close();
    }
  }

  /** Gives the rows of one key. */
  private final class Run implements Operator {
    private int next;

    Run(int first) {
      this.next = first;
    }

    @Override
    public @Nullable Batch next() {
      if (next == NONE) {
        return null;
      }
      int page = next / Batch.ROWS_MAX;
      var selected = new int[1];
      int count = 0;
      while (next != NONE && next / Batch.ROWS_MAX == page) {
        if (count == selected.length) {
          selected = Arrays.copyOf(selected, count * 2);
        }
        selected[count++] = RowStore.positionOf(next);
        next = RowsByKey.this.next(next);
      }
      int before = page * Batch.ROWS_MAX;
      var batch =
          new Batch(rows.pageOf(before), Math.min(Batch.ROWS_MAX, rows.rowCount() - before));
      batch.select(selected, count);
      return batch;
    }

    @Override
    public boolean rewind() {
      next = firstOfBoundRow();
      return true;
    }

    @Override
    public void close() {}
  }
}

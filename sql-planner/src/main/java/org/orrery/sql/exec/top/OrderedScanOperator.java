package org.orrery.sql.exec.top;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.PlanMeasures.InOrder;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.LookupBudget;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.TermCondition;

/**
 * The rows of a sort, looked up in the order of an index as far as they are read. When the rows
 * that are needed do not come soon, since a filter leaves out most, all are read and sorted
 * instead.
 */
public final class OrderedScanOperator implements Operator {

  /** Tables with fewer rows are read as fast. */
  private static final int TABLE_ROWS_MIN = Batch.ROWS_MAX / 2;

  /** The part of the rows that another index finds, roughly. */
  private static final int SHARE = 64;

  /** Fewer rows that are equal in the index's keys are read and sorted. */
  private static final int GROUP_ROWS_MIN = 128;

  /** So many rows of one value are read and sorted in the time of trying another index's order. */
  private static final int RARE_ROWS_MAX = 256;

  /** So many rows that an index of words proves are sorted in the time of testing one document. */
  private static final int PROVED_ROWS_A_TEST = 16;

  /** How many rows a cursor is expected to give at least. */
  private static final int CURSOR_ROWS = 32;

  /** How many rows may be read beyond the needed rows. */
  private enum Demand {
    NO_MORE,
    SOME_MORE,
    /** Perhaps all rows, of which the later ones are sooner sorted than looked up. */
    ANY
  }

  /**
   * An index for a sort.
   *
   * @param rareRows see {@link RareValues#rowsBeside}
   */
  private record Choice(
      PhysicalPlan.TableScan scan, ScanSplits splits, IndexOrders.Match match, double rareRows) {}

  private final PhysicalPlan.Sort sort;
  private final List<SqlType> types;
  private final long rowsNeeded;
  private final Demand demand;
  private final Operators factory;
  private final OrderedChunks input;
  private final LookupBudget budget;
  private final Supplier<Operator> whole;
  private final QueryMemory.Share memory;
  private final RowOrder order;
  private final int keyCount;
  private final boolean isComplete;

  /** See {@link IndexOrders.Match#padded}. */
  private final int padded;

  private boolean isMisordered;

  /** The order by the keys that the index has. */
  private final RowOrder prefix;

  /** Rows in the order of the index, the last of which may be followed by more of their keys. */
  private RowStore rows;

  private @Nullable Supplier<@Nullable Batch> ready;

  /**
   * Gives, after {@link #ready}, the rows that are equal to {@link #groupRow} in the index's keys.
   */
  private @Nullable Operator group;

  private Vector @Nullable [] groupRow;
  private boolean mayGroup;
  private @Nullable Operator instead;
  private boolean hasBegun;
  private boolean isAtEnd;
  private long rowsGiven;

  private OrderedScanOperator(
      PhysicalPlan.Sort sort,
      IndexOrders.Match match,
      long rowsNeeded,
      Demand demand,
      Operators factory,
      OrderedChunks input,
      LookupBudget budget,
      Supplier<Operator> whole) {
    this.sort = sort;
    this.types = sort.types();
    this.rowsNeeded = rowsNeeded;
    this.demand = demand;
    this.factory = factory;
    this.input = input;
    this.budget = budget;
    this.whole = whole;
    this.memory = factory.context().memory().share("A sort");
    this.order = new RowOrder(sort.keys(), types);
    this.keyCount = match.keyCount();
    this.padded = match.padded();
    this.prefix = new RowOrder(sort.keys().subList(0, keyCount), types);
    // A sort can take over only behind the last of some equal rows.
    this.isComplete = keyCount == sort.keys().size() && demand != Demand.ANY && padded < 0;
    this.mayGroup = !isComplete && demand != Demand.ANY && padded < 0;
    this.rows = new RowStore(types);
    if (factory.context().measures() != null) {
      noteOrder(inOrder(sort, match));
    }
  }

  private void noteOrder(@Nullable InOrder given) {
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measures.of(Objects.requireNonNull(Pipelines.scan(sort.input()))).goesIn(given);
    }
  }

  /** Whether an index may give the values of a type in order. */
  public static boolean mayOrder(SqlType type) {
    return ScanOrder.isRanged(type) || type == BuiltinTypes.BPCHAR;
  }

  /**
   * All rows of a sort; null when no index helps.
   *
   * @param rowsNeeded how many are needed at least
   */
  public static @Nullable Operator all(PhysicalPlan.Sort sort, long rowsNeeded, Operators factory) {
    return of(sort, rowsNeeded, Demand.SOME_MORE, factory, () -> factory.sorted(sort));
  }

  /** All rows of a sort for a cursor, which may read few or all; null when no index helps. */
  public static @Nullable Operator ofCursor(PhysicalPlan.Sort sort, Operators factory) {
    return of(sort, CURSOR_ROWS, Demand.ANY, factory, () -> factory.sorted(sort));
  }

  /**
   * The first rows of a sort, which more may follow; null when no index helps.
   *
   * @param whole finds these rows without an index
   */
  public static @Nullable Operator first(
      PhysicalPlan.Sort sort, long rowsNeeded, Operators factory, Supplier<Operator> whole) {
    return of(sort, rowsNeeded, Demand.NO_MORE, factory, whole);
  }

  /** The order in which a run would now look the first rows of a sort up; null for none. */
  public static @Nullable InOrder expected(
      PhysicalPlan.Sort sort, long rowsNeeded, Operators factory) {
    Choice choice = choose(sort, rowsNeeded, factory);
    return choice == null ? null : inOrder(sort, choice.match());
  }

  private static InOrder inOrder(PhysicalPlan.Sort sort, IndexOrders.Match match) {
    return new InOrder(match.index(), match.keyCount() == sort.keys().size());
  }

  /** Null unless an index has the order, and looking rows up in it is likely to pay. */
  private static @Nullable Choice choose(
      PhysicalPlan.Sort sort, long rowsNeeded, Operators factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(sort.input());
    if (scan == null
        || rowsNeeded == 0
        || scan.isByKey()
        || !Pipelines.mayReadAgain(sort.input())) {
      return null;
    }
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    ScanRequest request = splits.request();
    long rowCount = splits.roughRows();
    IndexOrders.Match match =
        request == null
                || rowCount < TABLE_ROWS_MIN
                || rowsNeeded > rowCount / LookupBudget.LOOKUP_COST
            ? null
            : IndexOrders.best(sort, scan, request, rowsNeeded);
    if (request == null || match == null) {
      return null;
    }
    IndexOrder index = match.index();
    if (rowsNeeded * LookupBudget.LOOKUP_COST
        > rowCount * OrderedChunks.shareInTime(request, index, splits.all())) {
      return null;
    }
    double rareRows = RareValues.rowsBeside(index, scan, request, rowCount, factory.context());
    // Storage counts the rows, as one value may be frequent. A top-N by time ends at the first
    // chunk that has many.
    if (rareRows <= RARE_ROWS_MAX
        && (OrderedChunks.isByTime(scan.table(), index)
            || factory.findsAtMost(scan, RARE_ROWS_MAX))) {
      return null;
    }
    return !OrderedChunks.isByTime(scan.table(), index) && termsFindFew(splits, rowsNeeded, factory)
        ? null
        : new Choice(scan, splits, match, rareRows);
  }

  /**
   * Whether indexes of terms find fewer rows than an order would pass until it has the needed ones.
   */
  private static boolean termsFindFew(ScanSplits splits, long rowsNeeded, Operators factory) {
    List<TermCondition> terms = Objects.requireNonNull(splits.request()).lookups().terms();
    if (terms.isEmpty()) {
      return false;
    }
    int gain = Each.all(terms, each -> each.proof() != 0) ? PROVED_ROWS_A_TEST : 1;
    long rowsMax = (long) Math.sqrt((double) gain * rowsNeeded * splits.roughRows());
    return new FewRows(factory.context()).hasAtMost(splits, rowsMax);
  }

  private static @Nullable Operator of(
      PhysicalPlan.Sort sort,
      long rowsNeeded,
      Demand demand,
      Operators factory,
      Supplier<Operator> whole) {
    Choice choice = choose(sort, rowsNeeded, factory);
    if (choice == null) {
      return null;
    }
    PhysicalPlan.TableScan scan = choice.scan();
    ScanSplits splits = choice.splits();
    IndexOrders.Match match = choice.match();
    IndexOrder index = match.index();
    long rowCount = splits.roughRows();
    ScanIndexes others = scan.indexes();
    boolean isOther =
        match.valueCount() == 0 && (others.ofBounds() != 0 || !others.asked().excluded().isEmpty());
    long rowsMin =
        (long)
            Math.min(
                choice.rareRows() * LookupBudget.LOOKUP_COST,
                (double) rowCount / (isOther ? SHARE : 1));
    long lookupsMax =
        demand == Demand.ANY ? Math.max(Batch.ROWS_MAX, rowCount / SHARE) : Long.MAX_VALUE;
    var budget = new LookupBudget(rowsNeeded, rowCount, rowsMin, lookupsMax);
    // A top-N by time reads only some chunks.
    if (!OrderedChunks.isByTime(scan.table(), index)) {
      budget.askBy(rows -> new FewRows(factory.context()).costsAtMost(splits, rows));
    }
    int oid =
        scan.indexes()
            .byFirstColumn()
            .getOrDefault(scan.table().indexOf(index.columnIds().getFirst()), 0);
    ScanSplits.Reads reads =
        oid == 0
            ? splits.reads()
            : new ScanSplits.Reads(
                factory.context().session(TransactionCounters.class).lookupsBy(oid), oid);
    ScanRequest request = Objects.requireNonNull(splits.request());
    OrderedChunks input =
        OrderedChunks.of(sort, factory, reads, request, index, splits.all(), budget);
    return input == null
        ? null
        : new OrderedScanOperator(sort, match, rowsNeeded, demand, factory, input, budget, whole);
  }

  @Override
  public @Nullable Batch next() {
    if (!hasBegun) {
      hasBegun = true;
      begin();
    }
    while (instead == null) {
      Batch batch = ready == null ? null : ready.get();
      if (batch == null && group != null) {
        batch = group.next();
        if (batch == null) {
          closeGroup();
        }
      }
      if (batch != null || isAtEnd) {
        rowsGiven += batch == null ? 0 : batch.size();
        return batch;
      }
      read(1);
      if (isMisordered || budget.isSpent()) {
        giveUp();
      }
    }
    return instead.next();
  }

  /** Reads the rows that are needed, or gives up. */
  private void begin() {
    boolean isDamaged = false;
    try {
      read(rowsNeeded);
    } catch (OrreryException e) {
      // An index is not needed: damage in a table's own rows is met again.
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      isDamaged = true;
    }
    if (isDamaged || isMisordered || budget.isSpent()) {
      giveUp();
    }
    budget.lift();
  }

  /** Has the rows that are not given yet found without the index. */
  private void giveUp() {
    noteOrder(null);
    input.close();
    rows = new RowStore(types);
    ready = null;
    closeGroup();
    if (demand == Demand.ANY) {
      factory.context().forgetNamings();
    }
    instead = rowsGiven == 0 ? whole.get() : behind(sort, rowsGiven, factory);
  }

  /** The rows of a sort behind its first ones, the last of which has no equal in the rest. */
  public static Operator behind(PhysicalPlan.Sort sort, long rowCount, Operators factory) {
    var rest =
        new PhysicalPlan.Limit(
            sort, new Expr.Constant(rowCount, BuiltinTypes.INT8), null, List.of());
    return new LimitOperator(factory.sorted(sort), rest, factory.expressions());
  }

  /** Makes so many rows ready, if there are, and sorts them by the keys that the index lacks. */
  private void read(long wanted) {
    RowStore complete = rows;
    while (true) {
      Batch batch = input.next();
      if (batch == null) {
        isAtEnd = true;
        rows = new RowStore(types);
        break;
      }
      factory.context().checkCancelled();
      isMisordered = padded >= 0 && hasControlCharacter(batch);
      if (isMisordered) {
        return;
      }
      batch = afterGroup(batch);
      if (batch.size() == 0) {
        continue;
      }
      int end = isComplete ? batch.size() : endOfComplete(batch, complete);
      if (end >= 0 && complete.rowCount() + end >= wanted) {
        complete.append(batch.range(0, end));
        rows = new RowStore(types);
        rows.append(batch.range(end, batch.size()));
        break;
      }
      complete.append(batch);
      budget.found(complete.rowCount());
      memory.set(complete.retainedBytes());
      if (end < 0
          && complete.rowCount() >= wanted + GROUP_ROWS_MIN
          && startGroup(complete, wanted)) {
        complete = before(complete);
        rows = new RowStore(types);
        break;
      }
    }
    ready =
        isComplete
            ? complete.reader()::next
            : SortedRows.sort(complete, order, factory.context())::next;
  }

  /**
   * Whether a padded key has a byte that sorts before the padding. Two values whose bytes are in
   * the wrong order are such a value and its beginning, and all values between them are such too.
   * So a row is in its place once it and a row of a later key have none.
   */
  private boolean hasControlCharacter(Batch batch) {
    var keys = (BytesVector) batch.column(padded);
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      for (int at = 0; !keys.isNull(row) && at < keys.lengths()[row]; at++) {
        if ((keys.data()[keys.offsets()[row] + at] & 0xff) < ' ') {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Reads the rows that are equal to the last one in the index's keys in an order of their own, if
   * another index has the next key, or the same index has its NULLs at the other end.
   */
  private boolean startGroup(RowStore read, long wanted) {
    if (!mayGroup) {
      return false;
    }
    var last = new RowStore(types);
    last.appendRow(read.pageOf(read.rowCount() - 1), RowStore.positionOf(read.rowCount() - 1));
    PhysicalPlan.Sort within = IndexOrders.within(sort, keyCount, last.pageOf(0));
    group = within == null ? null : all(within, wanted, factory);
    mayGroup = group != null;
    groupRow = mayGroup ? last.pageOf(0) : null;
    return mayGroup;
  }

  /** The rows that come before the group that has been started. */
  private RowStore before(RowStore read) {
    var before = new RowStore(types);
    for (int row = 0; !isOfGroup(read.pageOf(row), RowStore.positionOf(row)); row++) {
      before.appendRow(read.pageOf(row), RowStore.positionOf(row));
    }
    return before;
  }

  /** The rows of a batch that come after the last group that has been started. */
  private Batch afterGroup(Batch batch) {
    int first = 0;
    while (first < batch.size() && isOfGroup(batch.columns(), batch.position(first))) {
      first++;
    }
    return first == 0 ? batch : batch.range(first, batch.size());
  }

  private boolean isOfGroup(Vector[] columns, int position) {
    return groupRow != null && prefix.compare(columns, position, groupRow, 0) == 0;
  }

  /**
   * How many rows of a batch are followed by one of other keys, so that those before can be sorted;
   * -1 when not even the rows before the batch can.
   */
  private int endOfComplete(Batch batch, RowStore before) {
    Vector[] columns = batch.columns();
    int last = batch.position(batch.size() - 1);
    int end = batch.size() - 1;
    while (end > 0 && prefix.compare(columns, batch.position(end - 1), columns, last) == 0) {
      end--;
    }
    if (end > 0 || before.rowCount() == 0) {
      return end;
    }
    int row = before.rowCount() - 1;
    return prefix.compare(before.pageOf(row), RowStore.positionOf(row), columns, last) == 0
        ? -1
        : 0;
  }

  private void closeGroup() {
    if (group != null) {
      group.close();
      group = null;
    }
  }

  @Override
  public void close() {
    closeGroup();
    input.close();
    if (instead != null) {
      instead.close();
    }
    memory.close();
  }
}

package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The first rows of an order that a subquery wants for each row around it, such as the latest price
 * before each sale. Once it has been asked for often enough, it reads the table once, groups the
 * rows by the columns that must be equal to values of the row around, sorts each group, and from
 * then on finds the first row by a binary search. The conditions are tested as ever. Used by one
 * thread.
 */
public final class RepeatedOrder {

  private static final int STARTS_MIN = 16;

  /** The least number of starts where storage knows the rows. */
  private static final int STARTS_MIN_KNOWN = 4;

  /** Rows that are read and sorted while a start merges the index of one more chunk, roughly. */
  private static final int ROWS_PER_MERGED_CHUNK = 64;

  /** The same where only the first rows of keys are looked for, which later queries find kept. */
  private static final int ROWS_PER_SKIP = 4_096;

  /** Starts that each scan a chunk, in the time in which one is read and sorted, roughly. */
  private static final long STARTS_A_CHUNK = 8;

  /** First rows of keys that are read and grouped in the time of such a start, roughly. */
  private static final int KEYS_PER_LOOKUP = 64;

  /** Fewer keys get a start each, which reads one row even of a key that has many. */
  private static final int LISTED_KEYS_MIN = 32;

  private final PhysicalPlan.Limit limit;
  private final PhysicalPlan.Sort sort;
  private final PhysicalPlan.TableScan scan;
  private final Operators factory;
  private final Runnable onKept;
  private final OuterBounds bounds;
  private final List<Integer> keyColumns;

  /** Bounds of the first column that rows are sorted by. */
  private final List<Bound> edges;

  /** What a comparison of rows says of the first sort keys, one bound for each; else none. */
  private final List<Bound> rowEdge;

  private long starts;

  /** How many rows the execution had scanned before the first start. */
  private final long scannedBefore;

  /** The rows for all rows around; negative until there were {@link #STARTS_MIN} starts. */
  private long allRows = -1;

  /** How many of them are read and sorted in the time of a start. */
  private long rowsAStart;

  private boolean isHopeless;

  /** The start at which storage is next asked for the first rows of all keys. */
  private long startOfAsking = STARTS_MIN_KNOWN;

  /** The same for {@link #firsts}. */
  private long startOfFirsts = STARTS_MIN_KNOWN;

  /** The same for {@link #readSkipped}. */
  private long startOfSkipping = STARTS_MIN;

  /** The same for {@link #hasFewRows}. */
  private long startOfCounting = STARTS_MIN;

  private @Nullable AskedFirstRows firsts;

  /** The same by look-ups, where storage knows no first rows or too many. */
  private @Nullable AskedFirstRows listedFirsts;

  /** The starts that these look-ups have spared. */
  private long listedStarts;

  /** See {@link #giveWayTo}. */
  private BooleanSupplier rival = () -> false;

  private @Nullable Run current;
  private @Nullable Groups groups;

  private RepeatedOrder(
      PhysicalPlan.Limit limit,
      PhysicalPlan.Sort sort,
      PhysicalPlan.TableScan scan,
      Operators factory,
      Runnable onKept) {
    this.limit = limit;
    this.sort = sort;
    this.scan = scan;
    this.factory = factory;
    this.onKept = onKept;
    this.scannedBefore = factory.context().scannedRows();
    this.bounds = new OuterBounds(scan);
    this.keyColumns = bounds.keyColumns();
    this.edges = bounds.edges(sortColumn(0));
    this.rowEdge = bounds.rowEdge(scanOrder());
    isHopeless =
        keyColumns.size() + edges.size() == 0
            || scan.withRowIds()
            // Its branches find a row among many that are equal in the first key.
            || (scan.indexes().asked().branchesReadAround() && isLookup() && rowEdge.isEmpty())
            || !OuterBounds.servesAllRuns(sort.input())
            || !isFixed(limit.offset())
            || !isFixed(limit.fetch());
    for (int key = 0; key < sort.keys().size(); key++) {
      int column = sortColumn(key);
      isHopeless |= column < 0 || !ScanOrder.isKept(scan.columnTypes().get(column));
    }
  }

  /** The order of a limit over a sort over a scan; null when it is over something else. */
  static @Nullable RepeatedOrder of(PhysicalPlan.Limit limit, Operators factory, Runnable onKept) {
    PhysicalPlan below = limit.input();
    while (below instanceof PhysicalPlan.Project project) {
      below = project.input();
    }
    PhysicalPlan.TableScan scan =
        below instanceof PhysicalPlan.Sort sort ? Pipelines.scan(sort.input()) : null;
    return scan != null && below instanceof PhysicalPlan.Sort sort
        ? new RepeatedOrder(limit, sort, scan, factory, onKept)
        : null;
  }

  /** The order of a sort's first row; null unless the row around says where it begins. */
  static @Nullable RepeatedOrder ofEdge(
      PhysicalPlan.Sort sort, Operators factory, Runnable onKept) {
    PhysicalPlan.TableScan scan = Pipelines.scan(sort.input());
    if (scan == null || scan.bounds().isEmpty()) {
      return null;
    }
    var one = new Expr.Constant(1L, BuiltinTypes.INT8);
    var order =
        new RepeatedOrder(
            new PhysicalPlan.Limit(sort, null, one, List.of()), sort, scan, factory, onKept);
    return !order.isHopeless && !order.edges.isEmpty() ? order : null;
  }

  private int sortColumn(int key) {
    return Pipelines.scanColumn(sort.input(), sort.keys().get(key).column());
  }

  private static boolean isFixed(@Nullable Expr expression) {
    return expression == null
        || expression instanceof Expr.Constant
        || expression instanceof Expr.Parameter;
  }

  /** Asks {@code takesOver} when it is time to read all rows, and reads none if that agrees. */
  public void giveWayTo(BooleanSupplier takesOver) {
    rival = takesOver;
  }

  /** The limit's rows for the row around that is bound now; null when a plain run is better. */
  public @Nullable Operator start() {
    Groups kept = after(1);
    if (kept == null) {
      return null;
    }
    kept.begin();
    current = new Run(kept);
    return current;
  }

  /** Counts work done otherwise as starts, if the row around says where the order begins. */
  boolean isKeptAfter(long startCount) {
    return !edges.isEmpty() && groups == null && after(startCount) != null;
  }

  private @Nullable Groups after(long startCount) {
    starts += startCount;
    isHopeless |=
        factory.context().isOutdated(limit) || (groups != null && groups.isSearchedLong());
    if (isHopeless
        || current != null
        || starts < STARTS_MIN_KNOWN
        || !factory.context().mayReadMore(0)) {
      return null;
    }
    try {
      readIfDue();
    } catch (OrreryException e) {
      giveUp(e);
    }
    return groups;
  }

  /** The rows for all rows around, if they were read and the scan alone tests them; else null. */
  @Nullable KeptScan kept() {
    SortedGroups sorted = groups == null || isHopeless ? null : groups.sorted;
    return groups == null
            || sorted == null
            || Plans.has(sort.input(), PhysicalPlan.Filter.class::isInstance)
        ? null
        : new KeptScan(sorted, true, groups.fetch);
  }

  PhysicalPlan.TableScan scan() {
    return scan;
  }

  /** Leaves an error of the rows for all rows around to the plain run that reaches it, if any. */
  public void giveUp(OrreryException error) {
    if (!ValueErrors.mayWaitForRow(error)) {
      throw error;
    }
    isHopeless = true;
    firsts = null;
    listedFirsts = null;
  }

  private void readIfDue() {
    readKnown();
    readSkipped();
    if (allRows < 0 && starts >= STARTS_MIN) {
      ScanSplits splits = TableScanOperator.splits(bounds.alone(), factory);
      List<Split> chunks = splits.all();
      allRows = splits.rows();
      long opened = opensAllChunks() ? Math.max(1, chunks.size()) : 1;
      boolean isMerged =
          opensAllChunks()
              && SearchCosts.leadsOrder(scan.table(), scan.columns().get(sortColumn(0)));
      int rowsAChunk = isMerged ? ROWS_PER_MERGED_CHUNK : OuterBounds.rowsPerStart(allRows);
      rowsAStart = isLookup() ? OuterBounds.ROWS_PER_LOOKUP : rowsAChunk * opened;
      // Starts at a time look their rows up, or else tell by the rows that they scan.
      boolean isAtTime = edges.size() == 1 && !opensAllChunks();
      if (scan.table().partitioning() != null && keyColumns.isEmpty() && !isMerged && !isAtTime) {
        long startsMax = STARTS_A_CHUNK * Math.max(1, chunks.size());
        rowsAStart = Math.max(rowsAStart, allRows / startsMax);
      }
    }
    if (groups == null
        && allRows >= 0
        && (bounds.isDue(starts - STARTS_MIN, allRows, rowsAStart, factory) || hasFewRows())
        && !rival.getAsBoolean()) {
      groups = read(TableScanOperator.splits(bounds.alone(), factory), Long.MAX_VALUE);
      isHopeless = groups == null;
    }
  }

  /**
   * Whether the scan's own bounds, such as one device, leave rows that cost less than the starts so
   * far. It asks storage ever more seldom.
   */
  private boolean hasFewRows() {
    if (starts < startOfCounting) {
      return false;
    }
    startOfCounting = 2 * starts;
    return bounds.hasFewRows(starts, factory);
  }

  /** Whether neither the order nor the row around spares a start any chunk of a hypertable. */
  private boolean opensAllChunks() {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    if (partitioning == null) {
      return false;
    }
    int time = scan.table().indexOf(partitioning.timeColumnId());
    return scan.columns().get(sortColumn(0)) != time
        && scan.bounds().stream()
            .noneMatch(bound -> bound.column() == time && OuterBounds.readsAround(bound.value()));
  }

  private boolean isLookup() {
    return bounds.isLookup(edges);
  }

  /** Whether the table, or each of its chunks, finds a key's rows without a search. */
  private boolean findsKeys() {
    return isLookup()
        || Each.any(keyBounds(), each -> SearchCosts.leadsOrder(scan.table(), each.column()));
  }

  /**
   * How many first rows are read in the time of some starts. A start in a hypertable may ask
   * several chunks.
   */
  private long firstRowsWorth(long startCount) {
    return startCount * (isLookup() ? KEYS_PER_LOOKUP : OuterBounds.ROWS_PER_LOOKUP);
  }

  /**
   * Reads the first rows of the keys, if they are enough and storage knows them. Where an index
   * serves each start, or a filter may make storage give all rows, they must not cost more than the
   * starts so far; it then tries again later.
   */
  private void readKnown() {
    if (groups == null && starts >= startOfAsking) {
      ScanSplits known = isFirstEnough() ? firstOfKeys(told()) : null;
      boolean isBounded = known != null && (findsKeys() || bounds.alone().filter() != null);
      startOfAsking = isBounded ? 4 * starts : Long.MAX_VALUE;
      long searched =
          (factory.context().scannedRows() - scannedBefore) / SearchCosts.REJECTED_A_KEPT_ROW;
      long rowsMax = Math.max(firstRowsWorth(starts), findsKeys() ? 0 : searched);
      groups = known == null ? null : read(known, isBounded ? rowsMax : Long.MAX_VALUE);
    }
  }

  /**
   * Reads one row for each value of the first sort column, where the starts go from value to value
   * and each would merge the indexes of all chunks. It is bounded as in {@link #readKnown}, and
   * waits longer where chunks are large: the first query that asks reads them whole.
   */
  private void readSkipped() {
    if (groups != null || starts < startOfSkipping) {
      return;
    }
    ScanSplits known = isSkipping() ? firstOfKeys(toldOfValues()) : null;
    if (known == null) {
      startOfSkipping = Long.MAX_VALUE;
      return;
    }
    long chunks = known.all().size();
    long rows = known.all().stream().mapToLong(Split::rowsEstimate).sum();
    startOfSkipping = rows / (chunks * ROWS_PER_SKIP);
    if (starts >= startOfSkipping) {
      startOfSkipping = 4 * starts;
      groups = read(known, starts * chunks * KEYS_PER_LOOKUP);
    }
  }

  /** Whether a start wants the first row of the next value, as {@code min(a) WHERE a > outer}. */
  private boolean isSkipping() {
    return !edges.isEmpty()
        && opensAllChunks()
        && conditionsOnAround().stream()
            .allMatch(each -> keysAndEdge().containsAll(Exprs.inputs(each)))
        && (sort.input() instanceof PhysicalPlan.Project project ? project.input() : sort.input())
            instanceof PhysicalPlan.TableScan
        && LimitOperator.rowsNeeded(limit, factory.expressions()) == 1;
  }

  private List<Integer> keysAndEdge() {
    var columns = new ArrayList<>(keyColumns);
    columns.add(sortColumn(0));
    return columns;
  }

  /** The scan {@link OuterBounds#alone}, told that the first row of each value is enough. */
  private PhysicalPlan toldOfValues() {
    if (sort.keys().size() == 1) {
      return FirstOfKeys.anyRow(bounds.alone(), keysAndEdge());
    }
    SortKey key = sort.keys().get(1);
    return FirstOfKeys.below(
        bounds.alone(), keysAndEdge(), sortColumn(1), key.isDescending(), key.nullsFirst());
  }

  /**
   * The first rows of keys, for a caller that knows {@link #isFirstEnough}; null when plain runs
   * are better. They are bounded as in {@link #readKnown}.
   *
   * @param startCount how many starts the caller is spared
   * @param wanted the same at each call
   */
  public @Nullable AskedFirstRows firsts(int startCount, AskedFirstRows.Wanted wanted) {
    long asked = starts + listedStarts + startCount;
    if ((firsts == null || firsts.hasGivenUp()) && !isHopeless && asked >= startOfFirsts) {
      ScanSplits known = firstOfKeys(told());
      boolean isBounded = known != null && findsKeys();
      startOfFirsts = isBounded ? 4 * asked : Long.MAX_VALUE;
      startOfAsking = isBounded ? Math.max(startOfAsking, startOfFirsts) : startOfAsking;
      // Storage gives listed keys few rows, unless it cannot tell their first ones.
      long worth =
          asked <= AskedFirstRows.LISTED_KEYS_MAX ? asked * KEYS_PER_LOOKUP : firstRowsWorth(asked);
      long rowsMax = isBounded ? worth : Long.MAX_VALUE;
      firsts =
          known == null
              ? null
              : new AskedFirstRows(
                  told(), known, keyColumns, scanOrder(), wanted, rowsMax, factory);
    } else if (firsts != null) {
      firsts.allow(firstRowsWorth(startCount));
    }
    return firsts == null || firsts.hasGivenUp() ? listedFirsts(startCount, wanted) : firsts;
  }

  private @Nullable AskedFirstRows listedFirsts(int startCount, AskedFirstRows.Wanted wanted) {
    boolean isPlain = scan.table().partitioning() == null;
    if (listedFirsts == null
        && !isHopeless
        && groups == null
        && startCount >= LISTED_KEYS_MIN
        && keyColumns.size() == 1
        && (firsts == null ? isPlain : !isPlain && firsts.isByTime())
        && !bounds.isNarrowedBeyond(edges)
        && KeyFilter.canList(scan.columnTypes().get(keyColumns.getFirst()))
        && (isPlain
            ? AskedFirstRows.mayLookUp(bounds.alone(), keyColumns.getFirst(), factory.context())
            : findsKeys())) {
      listedFirsts =
          new AskedFirstRows(
              isPlain ? bounds.alone() : told(), null, keyColumns, scanOrder(), wanted, 0, factory);
    }
    listedStarts += listedFirsts == null || listedFirsts.hasGivenUp() ? 0 : startCount;
    return listedFirsts;
  }

  /** The sort's keys as columns of the scan. */
  private List<SortKey> scanOrder() {
    List<SortKey> order = new ArrayList<>();
    for (int i = 0; i < sort.keys().size(); i++) {
      SortKey key = sort.keys().get(i);
      order.add(new SortKey(sortColumn(i), key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    return order;
  }

  /** The bounds that say which values of the row around the keys must have. */
  public List<Bound> keyBounds() {
    return bounds.keyBounds();
  }

  /** The scan's conditions that read the row around. */
  public List<Expr> conditionsOnAround() {
    return bounds.conditionsOnAround();
  }

  /** Whether the first row of a group is all that anybody wants of it. */
  public boolean isFirstEnough() {
    return !isHopeless
        && edges.isEmpty()
        && conditionsOnAround().size() == keyColumns.size()
        && conditionsOnAround().stream().allMatch(Expr.Call.class::isInstance)
        && !Plans.has(sort.input(), PhysicalPlan.Filter.class::isInstance)
        && LimitOperator.rowsNeeded(limit, factory.expressions()) == 1;
  }

  private @Nullable ScanSplits firstOfKeys(PhysicalPlan told) {
    ScanSplits splits = TableScanOperator.splits((PhysicalPlan.TableScan) told, factory);
    ScanRequest request = splits.request();
    return request == null || request.firstOf() == null ? null : splits;
  }

  /** The scan {@link OuterBounds#alone}, told that the first row of each key is enough. */
  private PhysicalPlan.TableScan told() {
    SortKey key = sort.keys().getFirst();
    return (PhysicalPlan.TableScan)
        FirstOfKeys.below(
            bounds.alone(), keyColumns, sortColumn(0), key.isDescending(), key.nullsFirst());
  }

  /** All rows, grouped and sorted; null when they are too many, do not fit or raise an error. */
  private @Nullable Groups read(ScanSplits splits, long rowsMax) {
    RowStore rows = bounds.read(splits, rowsMax, factory);
    return rows == null ? null : new Groups(rows);
  }

  /** The table's rows by group and order, and the range that belongs to the current outer row. */
  private final class Groups {
    private final ExecutionContext context = factory.context();
    private final RowStore rows;
    private final KeyGroups groups;

    /** Null unless the row around bounds a first key of integers or times. */
    private final @Nullable SortedGroups sorted;

    private final List<Evaluator> edgeValues = KeyGroups.compile(edges, factory);
    private final List<Evaluator> rowEdgeValues = KeyGroups.compile(rowEdge, factory);

    /** The orders by the first key, by the first two, and so on. */
    private final List<RowOrder> byFirst = new ArrayList<>();

    private final Source source = new Source();
    private final Operator chain = Pipelines.over(sort.input(), factory, source);
    private final long offset;
    private final long fetch;
    private final boolean hasOtherIndex = bounds.isNarrowedBeyond(edges);
    private long testedCount;

    Groups(RowStore rows) {
      this.rows = rows;
      List<SortKey> sortKeys = scanOrder();
      List<SqlType> types = scan.columnTypes();
      for (int count = 1; count <= Math.max(1, rowEdge.size()); count++) {
        byFirst.add(new RowOrder(sortKeys.subList(0, count), types));
      }
      SortKey first = sortKeys.getFirst();
      boolean isOfLongs = !edges.isEmpty() && TypeOrder.isOfLongs(types.get(first.column()));
      int[] order =
          isOfLongs && sortKeys.size() == 1
              ? IntStream.range(0, rows.rowCount()).toArray()
              : SortedRows.sort(rows, new RowOrder(sortKeys, types), context).order();
      this.sorted =
          isOfLongs
              ? new SortedGroups(rows, order, first.column(), first.isDescending(), bounds, factory)
              : null;
      this.groups = sorted == null ? new KeyGroups(rows, order, bounds, factory) : sorted.groups();
      onKept.run();
      this.offset = LimitOperator.rowsSkipped(limit, factory.expressions());
      this.fetch = LimitOperator.rowsNeeded(limit, factory.expressions());
    }

    /** Whether the starts test more rows here than plain runs by another index would cost. */
    boolean isSearchedLong() {
      return hasOtherIndex && testedCount > starts * ((double) fetch + OuterBounds.ROWS_PER_START);
    }

    /** Turns to the rows for the row around that is bound now. */
    void begin() {
      int group = groups.current();
      if (sorted != null) {
        sorted.turnTo(group);
      }
      int from = groups.start(group);
      int to = groups.end(group);
      for (int i = 0; i < edges.size(); i++) {
        Object value = ExpressionCompiler.evaluateOnce(edgeValues.get(i));
        if (value == null) {
          to = from;
          break;
        }
        Comparison comparison = edges.get(i).comparison();
        if (comparison == Comparison.EQUAL) {
          continue;
        }
        boolean isLow =
            comparison == Comparison.GREATER || comparison == Comparison.GREATER_OR_EQUAL;
        boolean isOpen = isOpen(comparison, value);
        List<Object> bound = List.of(value);
        if (isLow == sort.keys().getFirst().isDescending()) {
          to = place(from, to, bound, !isOpen);
        } else {
          from = place(from, to, bound, isOpen);
        }
      }
      if (!rowEdge.isEmpty() && from < to) {
        from = placeOfRow(from, to);
      }
      source.begin(from, to, Math.min(fetch, Batch.ROWS_MAX));
      // A filter tests its conditions on the row around only when it starts.
      Invariant.check(chain.rewind(), "filters and projections can start over");
    }

    /** As for storage, only a bound of integers or times leaves its own value out. */
    private static boolean isOpen(Comparison comparison, Object value) {
      return value instanceof Long
          && (comparison == Comparison.GREATER || comparison == Comparison.LESS);
    }

    /** The first of some rows that may pass the comparison of rows. */
    private int placeOfRow(int from, int to) {
      var values = new ArrayList<Object>(rowEdgeValues.size());
      for (Evaluator each : rowEdgeValues) {
        Object value = ExpressionCompiler.evaluateOnce(each);
        if (value == null) {
          // No row passes that is equal in the fields before.
          return values.isEmpty() ? to : place(from, to, values, true);
        }
        values.add(value);
      }
      return place(from, to, values, isOpen(rowEdge.getLast().comparison(), values.getLast()));
    }

    /** The first of some rows that does not come before values of the first keys, or is behind. */
    private int place(int from, int to, List<Object> values, boolean isBehind) {
      var bound = new Vector[scan.columns().size()];
      for (int key = 0; key < values.size(); key++) {
        int column = sortColumn(key);
        bound[column] = Vector.allocate(scan.columnTypes().get(column).kind(), 1);
        bound[column].set(0, values.get(key));
      }
      RowOrder order = byFirst.get(values.size() - 1);
      int low = from;
      int high = to;
      while (low < high) {
        int middle = (low + high) >>> 1;
        int row = groups.order()[middle];
        int compared = order.compare(rows.pageOf(row), RowStore.positionOf(row), bound, 0);
        if (compared < 0 || (isBehind && compared == 0)) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }

    /** Gives the rows of a part of the order, in batches that grow. */
    private final class Source implements Operator {
      private int next;
      private int end;
      private int size;

      void begin(int from, int to, long rowsNeeded) {
        next = from;
        end = to;
        size = (int) Math.max(1, rowsNeeded);
      }

      @Override
      public @Nullable Batch next() {
        context.checkCancelled();
        int count = Math.min(size, end - next);
        if (count <= 0) {
          return null;
        }
        Batch batch = groups.batch(groups.order(), next, count);
        next += count;
        testedCount += count;
        size = Math.min(Batch.ROWS_MAX, 4 * size);
        return batch;
      }

      /** {@link #begin} has said which rows come next. */
      @Override
      public boolean rewind() {
        return true;
      }

      @Override
      public void close() {
        end = next;
      }
    }
  }

  /** The rows for one row around. */
  private final class Run implements Operator {
    private final Groups groups;
    private long skipped;
    private long given;

    Run(Groups groups) {
      this.groups = groups;
    }

    @Override
    public @Nullable Batch next() {
      while (skipped + given < groups.fetch) {
        Batch batch = groups.chain.next();
        if (batch == null) {
          return null;
        }
        int from = (int) Math.min(groups.offset - skipped, batch.size());
        int to = (int) Math.min(batch.size(), from + groups.fetch - groups.offset - given);
        skipped += from;
        given += Math.max(0, to - from);
        if (to > from) {
          return batch.range(from, to);
        }
      }
      return null;
    }

    @Override
    public void close() {
      if (equals(current)) {
        current = null;
      }
    }
  }
}

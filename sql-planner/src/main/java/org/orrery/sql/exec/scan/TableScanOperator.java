package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.data.term.TermKind;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.LongRowSlices;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.UnreadColumns;
import org.orrery.sql.exec.derived.Derivation;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.exec.plan.WindowRange;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.RowFacts;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TupleIds;
import org.orrery.storage.api.UnreadValues;

/**
 * Reads a table. Decodes the filter's columns first, the others only for blocks in which rows
 * remain.
 */
public final class TableScanOperator implements Operator {

  private static final int SMALL_ROWS = 64;

  /** Fewer rows are read sooner than the first ones of each key are looked for. */
  static final long FIRST_ROWS_MIN = 16L * Batch.ROWS_MAX;

  /** So many rows of a block are read while one is copied from among others. */
  private static final int ROWS_A_GATHERED_ROW = 8;

  private static final Vector[] NO_COLUMNS = {};
  private static final int[] NO_ROWS = {};

  private final PhysicalPlan.TableScan scan;
  private final ExecutionContext context;
  private final ScanSplits splits;
  private final @Nullable ScanFilter filter;
  private final PlanMeasures.@Nullable Measure measure;
  private int[] selection = NO_ROWS;

  /** The rows that reach the bound of a top-N. */
  private int[] reaching = NO_ROWS;

  private LongVector chunkIds = new LongVector(0);
  private ScanSplits.@Nullable Reading reading;
  private @Nullable Predicate<RowFacts> summary;
  private final VisibleRows visibleRows = new VisibleRows();
  private final LongRowSlices slices = new LongRowSlices();
  private final GatheredSlices gathered = new GatheredSlices();
  private @Nullable Contenders contenders;
  private @Nullable UnreadColumns unread;
  private @Nullable NullTestedColumns nullTested;
  private boolean hasBegun;

  /** Whether other readers have taken over. */
  private boolean hasLeft;

  private boolean isAtEnd;
  private boolean isLate;
  private boolean isDeferring;

  /** The cursor's rows: the rows that an index has found, else all rows that were looked at. */
  private long rowsRead;

  private long rejectedCount;

  /** Whether the block's visible rows are moved together. */
  private boolean isMoved;

  /** Whether strings are read, which need not be decoded for unwanted rows. */
  private final boolean hasText;

  /** Whether a join's filter may need the values of strings. */
  private final boolean hasKeyOfText;

  public TableScanOperator(PhysicalPlan.TableScan scan, Operators factory, ScanSplits splits) {
    this(scan, factory, splits, List.of());
  }

  /** A scan that may leave out the rows that fail the filters of joins. */
  public TableScanOperator(
      PhysicalPlan.TableScan scan, Operators factory, ScanSplits splits, List<KeyFilter> keys) {
    this.scan = scan;
    this.context = factory.context();
    this.splits = splits;
    this.hasText = hasText(scan);
    this.hasKeyOfText = Each.any(keys, key -> !key.isOfLongs());
    PlanMeasures measures = context.measures();
    this.measure = measures == null ? null : measures.of(scan);
    ScanRequest request = splits.request();
    this.filter =
        request == null ? null : ScanFilter.of(scan, request.ranges(), keys, factory.expressions());
  }

  private static boolean hasText(PhysicalPlan.TableScan scan) {
    for (int column : scan.columns()) {
      if (scan.table().columns().get(column).kind() == PhysicalKind.BYTES) {
        return true;
      }
    }
    return false;
  }

  /** Evaluates the scan's bounds and finds its splits. */
  public static ScanSplits splits(PhysicalPlan.TableScan scan, Operators factory) {
    return splits(scan, factory, List.of());
  }

  /** Splits for rows that are in further ranges too. */
  public static ScanSplits splits(
      PhysicalPlan.TableScan scan, Operators factory, List<ScanRequest.ColumnRange> further) {
    return splitsAt(factory.context().snapshotOfScan(), scan, factory, further);
  }

  /**
   * The same for counting rows in order to choose a way. A serializable transaction does not note
   * them as read, so they must not reach the answer.
   */
  public static ScanSplits splitsToCount(
      PhysicalPlan.TableScan scan, Operators factory, List<ScanRequest.ColumnRange> further) {
    return splitsAt(factory.context().snapshot().unwatched(), scan, factory, further);
  }

  private static ScanSplits splitsAt(
      Snapshot snapshot,
      PhysicalPlan.TableScan scan,
      Operators factory,
      List<ScanRequest.ColumnRange> further) {
    var failures = new ArrayList<ScanBounds.Failure>(0);
    List<ScanRequest.ColumnRange> ranges =
        SettledConditions.admitNoRow(scan.filter(), factory.expressions())
            ? null
            : ScanBounds.ranges(scan, factory.expressions(), failures::add);
    for (ScanRequest.ColumnRange range : further) {
      ranges = ranges == null ? null : ScanBounds.with(ranges, range);
    }
    WindowRange window = scan.indexes().asked().window();
    ranges =
        ranges == null || window == null
            ? ranges
            : Margins.narrowed(ranges, further, window, factory);
    ScanSplits.Reads reads = reads(scan, factory.context(), further);
    List<ScanRequest.TermCondition> terms =
        TermConditions.of(scan.indexes().asked().terms(), factory);
    List<ScanRequest.Branch> oneOf =
        ranges == null ? null : ScanBounds.oneOf(scan.indexes().asked(), factory.expressions());
    if (ranges == null || terms == null || oneOf == null) {
      return new ScanSplits(null, List.of(), null, reads);
    }
    var columns = new int[scan.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = scan.columns().get(i);
    }
    var request =
        new ScanRequest(
            scan.table(),
            columns,
            snapshot,
            ranges,
            scan.chunks(),
            terms,
            scan.indexes().asked().nullColumns());
    if (!oneOf.isEmpty()) {
      request = request.inOneOf(oneOf);
    }
    request = request.takingAtLeast(factory.context().firstRows());
    List<Split> splits = factory.context().access().splits(request);
    TupleIds.Range tids = ScanBounds.tids(scan.indexes().asked(), factory.expressions());
    if (tids != null) {
      var names = factory.context().session(TupleId.Names.class);
      splits.forEach(split -> names.fix(split.chunk().chunkId(), factory.context().access()));
      request = request.within(tids);
    }
    FirstOf first = scan.indexes().firstOf();
    if (first != null && ScanSplits.roughRows(splits) >= FIRST_ROWS_MIN) {
      request = request.with(first);
    }
    var found = new ScanSplits(request, splits, null, reads);
    found.endWith(ListedSeries.of(scan, request, splits.size()));
    return failures.isEmpty() ? found : despite(failures, scan, factory, found);
  }

  /**
   * The splits of a scan whose bounds have failed. The filter raises their errors, except where it
   * leaves a conjunct to a bound. Then any row that passes the other conjuncts is an error.
   */
  private static ScanSplits despite(
      List<ScanBounds.Failure> failures,
      PhysicalPlan.TableScan scan,
      Operators factory,
      ScanSplits splits) {
    var others =
        new ArrayList<>(scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter()));
    OrreryException error = null;
    for (ScanBounds.Failure failure : failures) {
      boolean isLeftToBound =
          others.removeIf(
              each -> {
                PhysicalPlan.TableScan.Bound bound = LongBounds.saying(each, scan);
                return bound != null && bound.value().equals(failure.value());
              });
      error = error == null && isLeftToBound ? failure.error() : error;
    }
    if (error == null) {
      return splits;
    }
    PhysicalPlan.TableScan rest = scan.withFilter(others.isEmpty() ? null : new Expr.And(others));
    try (var rows = new TableScanOperator(rest, factory, splits)) {
      if (rows.next() != null) {
        throw error;
      }
    }
    return new ScanSplits(null, List.of(), null, splits.reads());
  }

  private static ScanSplits.Reads reads(
      PhysicalPlan.TableScan scan,
      ExecutionContext context,
      List<ScanRequest.ColumnRange> further) {
    var counters = context.session(TransactionCounters.class);
    int index = scan.indexes().with(further);
    return index == 0
        ? new ScanSplits.Reads(counters.scansOf(scan.table().tableOid()), 0)
        : new ScanSplits.Reads(counters.lookupsBy(index), index);
  }

  /**
   * What a scan would read now, by range, if subqueries had no say; null when that depends on rows
   * of other tables.
   */
  public static @Nullable List<Split> chunks(PhysicalPlan.TableScan scan, Operators factory) {
    WindowRange window = scan.indexes().asked().window();
    if (scan.indexes().asked().branchesReadAround() || (window != null && window.countsRows())) {
      return null;
    }
    var known = new ArrayList<PhysicalPlan.TableScan.Bound>();
    for (PhysicalPlan.TableScan.Bound bound : scan.bounds()) {
      if (Exprs.has(bound.value(), each -> each instanceof Expr.Outer)) {
        return null;
      }
      if (!Exprs.hasSubquery(bound.value())) {
        known.add(bound);
      }
    }
    return splits(scan.withBounds(known), factory).all();
  }

  /** Splits from the best chunk of a top-N on, which leave out what its bound excludes. */
  public static ScanSplits splits(
      PhysicalPlan.TableScan scan,
      Operators factory,
      List<ScanRequest.ColumnRange> further,
      TopBound bound) {
    ScanRequest.ColumnRange times = bound.timeRange(scan);
    ScanSplits plain =
        splits(
            scan,
            factory,
            times == null ? further : Stream.concat(further.stream(), Stream.of(times)).toList());
    return new ScanSplits(plain.request(), plain.all(), bound, plain.reads());
  }

  /**
   * Has blocks all of whose rows pass offered to {@code taker}; those it takes are not read. It
   * must take whole segments, whose rows are all visible.
   */
  public void summarise(Predicate<RowFacts> taker) {
    summary = taker;
  }

  /** Lets the rows of a block come in any order, which is faster where some are deleted. */
  public void inAnyOrder() {
    if (!hasText) {
      visibleRows.inAnyOrder();
    }
  }

  @Override
  public void readLate(Needs needs) {
    isLate = true;
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    // An index of words may spare the filter all reading of its long documents.
    boolean hasWords =
        Each.any(scan.indexes().asked().terms(), each -> each.kind() == TermKind.WORDS);
    int rowsBefore = hasWords ? 1 : DeferredInput.ROWS_BEFORE;
    unread = scan.filter() == null ? null : new UnreadColumns(scan.filter(), use, rowsBefore);
    nullTested = hasText && !hasKeyOfText ? new NullTestedColumns(scan, use) : null;
  }

  @Override
  public void defer() {
    isDeferring = true;
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    DerivedValues stored =
        reading == null || column >= scan.columns().size()
            ? null
            : reading.cursor().derived(column);
    return stored != null && isMoved ? visibleRows.moved(stored) : stored;
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (isDeferring && reading != null) {
      int loaded = loadAll(reading.cursor(), rows, columns);
      if (measure != null) {
        measure.read(reading.chunkOfBlock(), loaded, 0, 0);
      }
    }
  }

  @Override
  public void readFirst(List<SortKey> order, int rows) {
    int width = scan.columns().size();
    boolean hasOthers = order.size() < width && Each.all(order, key -> key.column() < width);
    contenders = hasOthers && rows > 0 ? new Contenders(scan, hasText, order, rows, context) : null;
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = slices.next();
    if (batch != null) {
      return batch;
    }
    do {
      batch = nextOfBlock();
    } while (batch == null && !isAtEnd);
    return hasText ? slices.first(batch) : batch;
  }

  /** The rows that pass in the next block; null when there are none, or it {@link #isAtEnd}. */
  public @Nullable Batch nextOfBlock() {
    if (!hasBegun) {
      hasBegun = true;
      splits.begin();
      if (measure != null) {
        measure.goesBy(splits.reads().index());
      }
    }
    context.checkCancelled();
    if (filter != null) {
      filter.raiseLateError();
    }
    ScanCursor block = reading != null && gathered.hasMore() ? reading.cursor() : nextBlock();
    isAtEnd = block == null;
    return block == null ? null : read(block);
  }

  /** Whether the last look for a block has found none. */
  public boolean isAtEnd() {
    return isAtEnd;
  }

  private @Nullable ScanCursor nextBlock() {
    while (!hasLeft) {
      if (reading != null) {
        if (splits.leave(reading, rowsRead)) {
          hasLeft = true;
          reading = null;
          rowsRead = 0;
          return null;
        }
        if (!splits.isClosed() && reading.cursor().next()) {
          return reading.cursor();
        }
        close();
      }
      reading = splits.next(context);
      if (reading == null) {
        return null;
      }
      UnreadValues later = hasText ? context.unread() : null;
      if (later != null) {
        reading.cursor().leaveUnread(later);
      }
      if (scan.withRowIds()) {
        chunkIds = new LongVector(0);
      }
    }
    return null;
  }

  private @Nullable Batch read(ScanCursor block) {
    ScanBound bound = splits.bound();
    if (bound != null && bound.excludes(block)) {
      return null;
    }
    boolean passes = filter == null || filter.passesAll(block);
    if (passes && summary != null && (isSegmentSummarised(block) || isSummarised(block))) {
      return null;
    }
    if (!gathered.hasMore()) {
      begin(block);
    }
    Batch batch = withoutValues(block);
    Vector[] columns = batch.columns();
    boolean isTakenWhole =
        !gathered.hasMore() && (bound != null || summary != null || contenders != null);
    RowSelection slice =
        !isTakenWhole && gathered.select(block, batch, context.firstRows()) ? wanted(batch) : null;
    int tested = batch.size();
    context.scanned(tested * (block.isGathered() ? ROWS_A_GATHERED_ROW : 1));
    if (bound instanceof TopBound top && top.cuts(block)) {
      load(block, columns, top.column(), null);
      reaching = withRoom(reaching, batch);
      batch.select(reaching, top.select(batch, reaching));
    }
    if (filter != null && !passes && batch.size() > 0) {
      selection = withRoom(selection, batch);
      int kept = filter.filter(block, batch, source(block, columns, slice), selection);
      if (kept < batch.size()) {
        batch.select(selection, kept);
      } else if (isSummarised(block)) {
        return null;
      }
    }
    if (batch.size() == 0) {
      count(tested, 0);
      measure(columns, 0, 0, tested);
      return null;
    }
    int passed = batch.size();
    ListedSeries listed = splits.listed();
    if (listed != null) {
      listed.meet(batch, column -> load(block, columns, column, wanted(batch)));
    }
    if (contenders != null) {
      contenders.select(
          batch, block.isGathered(), column -> load(block, columns, column, wanted(batch)));
    }
    int spared = unread == null ? 0 : unread.replaceIn(batch);
    if (!isDeferring) {
      int _ = loadAll(block, batch, null);
    }
    count(tested, passed);
    measure(columns, spared, passed, tested - passed);
    return batch;
  }

  private void begin(ScanCursor block) {
    splits.beginsBlock(block.visibleCount(), context);
    if (nullTested != null) {
      nullTested.begin(block.rowCount());
    }
  }

  /** A block's visible rows, with nothing but their ids. */
  private Batch withoutValues(ScanCursor block) {
    int columnCount = scan.columns().size();
    var columns = new Vector[columnCount + (scan.withRowIds() ? 2 : 0)];
    isMoved = visibleRows.areScattered(block);
    var batch = new Batch(columns, isMoved ? block.visibleCount() : block.rowCount());
    if (!isMoved) {
      batch.select(block.visible(), block.visibleCount());
    }
    if (scan.withRowIds()) {
      columns[columnCount] = chunkIds(block);
      columns[columnCount + 1] = moved(new LongVector(block.rowIds()));
    }
    return batch;
  }

  private Derivation.Source source(
      ScanCursor block, Vector[] columns, @Nullable RowSelection slice) {
    return new Derivation.Source() {
      @Override
      public @Nullable DerivedValues derived(int column) {
        return TableScanOperator.this.derived(column);
      }

      @Override
      public void load(int column) {
        Batch few = filter == null ? null : filter.fewRows(column);
        TableScanOperator.this.load(block, columns, column, few == null ? slice : wanted(few));
      }
    };
  }

  private static int[] withRoom(int[] positions, Batch batch) {
    return positions.length >= batch.rowCount()
        ? positions
        : new int[batch.rowCount() <= SMALL_ROWS ? batch.rowCount() : Batch.ROWS_MAX];
  }

  /** The block's chunk for each of its rows. */
  private LongVector chunkIds(ScanCursor block) {
    long chunkId = Objects.requireNonNull(reading).chunkOfBlock();
    if (chunkIds.capacity() < block.rowCount() || chunkIds.values()[0] != chunkId) {
      if (!splits.hasPieces()) {
        context.named(chunkId, block.naming());
      }
      chunkIds = new LongVector(block.rowCount() <= SMALL_ROWS ? block.rowCount() : Batch.ROWS_MAX);
      Arrays.fill(chunkIds.values(), chunkId);
    }
    return chunkIds;
  }

  private void count(int tested, int kept) {
    rowsRead += splits.reads().index() == 0 ? tested : kept;
    rejectedCount += tested - kept;
  }

  @Override
  public boolean rewind() {
    gathered.rewind();
    return splits.isLane();
  }

  @Override
  public long rejectedCount() {
    return rejectedCount;
  }

  private boolean isSegmentSummarised(ScanCursor block) {
    RowFacts segment = block.passSegment(facts -> filter == null || filter.passesAll(facts));
    Invariant.check(
        segment == null || isSummarised(segment), "the facts of a segment are complete");
    return segment != null;
  }

  /** Whether the taker of summaries has no need of a block whose visible rows all pass. */
  private boolean isSummarised(RowFacts block) {
    if (summary == null || !summary.test(block)) {
      return false;
    }
    count(block.visibleCount(), block.visibleCount());
    measure(NO_COLUMNS, 0, 0, 0);
    return true;
  }

  private void measure(Vector[] columns, int spared, int kept, int removed) {
    if (measure != null && reading != null) {
      int loaded =
          (int)
              Arrays.stream(columns).limit(scan.columns().size()).filter(Objects::nonNull).count();
      measure.read(reading.chunkOfBlock(), loaded - spared, kept, removed);
    }
  }

  /** The batch's rows as the block has them; null for all. */
  private @Nullable RowSelection wanted(Batch batch) {
    int[] rows = batch.selection();
    if (rows == null) {
      return null;
    }
    if (isMoved) {
      return new RowSelection(visibleRows.inBlock(rows, batch.size()), batch.size());
    }
    // A late column keeps the positions, and a reader may change its own.
    return new RowSelection(
        isLate && isDeferring ? Arrays.copyOf(rows, batch.size()) : rows, batch.size());
  }

  /** Loads some columns, or all for null, for a batch's rows; returns how many it lacked. */
  private int loadAll(ScanCursor block, Batch rows, @Nullable BitSet chosen) {
    Vector[] columns = rows.columns();
    RowSelection wanted = null;
    int loaded = 0;
    for (int column = 0; column < scan.columns().size(); column++) {
      if (columns[column] != null || (chosen != null && !chosen.get(column))) {
        continue;
      }
      if (loaded++ == 0 && (hasText || !isMoved)) {
        wanted = wanted(rows);
      }
      if (isLate && !isMoved && !isNullTested(column)) {
        columns[column] = block.lateColumn(column, wanted);
        splits.hasLoaded();
      } else {
        load(block, columns, column, wanted);
      }
    }
    return loaded;
  }

  private void load(ScanCursor block, Vector[] columns, int column, @Nullable RowSelection wanted) {
    if (columns[column] == null) {
      columns[column] =
          moved(isNullTested(column) ? block.nulls(column, wanted) : block.column(column, wanted));
      splits.hasLoaded();
    }
  }

  private boolean isNullTested(int column) {
    return nullTested != null && nullTested.has(column);
  }

  private Vector moved(Vector vector) {
    if (isMoved) {
      visibleRows.moveTogether(vector);
    }
    return vector;
  }

  @Override
  public void close() {
    gathered.endBlock();
    if (reading != null) {
      splits.end(reading, rowsRead);
      reading = null;
      rowsRead = 0;
    }
  }
}

package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.RowFacts;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;

/** Scans one {@code ChunkVersion}: each container in turn, block by block, alone or with others. */
final class ChunkCursor implements ScanCursor {

  private final ScanRequest request;
  private List<BlockSource> sources;
  private final ColumnSchema[] columns;
  private final @Nullable Vector[] vectors;
  private final @Nullable Vector[] missing;
  private @Nullable Vector noNulls;

  /** Columns of the current stripe's container that are read later. */
  private final DoubleVector.@Nullable Late[] late;

  private final int vectorRows;
  private final boolean[] isLoaded;
  private final BlockVisibility visibility;
  private final long[] rowIds;
  private final Object naming;
  private final Stripes stripes;
  private @Nullable Function<Stripes, @Nullable HeldScan> handOver;

  /** Where the last container ends for this cursor, once it is {@link #split}; else -1. */
  private int splitBlock = -1;

  /** Whether it is one of the two cursors of a split, which lack some containers. */
  private boolean isOfSplit;

  private int nextSource;

  /** The last container of which a column was read. */
  private int readSource = -1;

  /** Stripes of the containers before the next one. */
  private int stripesBefore;

  private @Nullable BlockSource source;
  private int block;

  /** Behind the last block of the stripe. */
  private int end;

  private int rowCount;
  private int visibleCount;

  /**
   * A cursor over some containers.
   *
   * @param naming by what the rows are called
   * @param stripes of these containers, shared by all who read them together
   * @param handOver see {@link ScanCursor#handOver}; null when the cursor keeps all blocks
   */
  ChunkCursor(
      ScanRequest request,
      List<BlockSource> sources,
      int vectorRows,
      Object naming,
      Stripes stripes,
      @Nullable Function<Stripes, @Nullable HeldScan> handOver) {
    this.request = request;
    this.naming = naming;
    this.stripes = stripes;
    this.handOver = handOver;
    this.vectorRows = vectorRows;
    this.sources = sources;
    this.visibility = new BlockVisibility(vectorRows);
    this.rowIds = new long[vectorRows];
    this.columns = columnsOf(request);
    this.vectors = new @Nullable Vector[columns.length];
    this.missing = new @Nullable Vector[columns.length];
    this.late = new DoubleVector.@Nullable Late[columns.length];
    this.isLoaded = new boolean[columns.length];
  }

  /** The columns that a scan wants. */
  static ColumnSchema[] columnsOf(ScanRequest request) {
    var columns = new ColumnSchema[request.columns().length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = request.schema().columns().get(request.columns()[i]);
    }
    return columns;
  }

  @Override
  public boolean next() {
    Arrays.fill(isLoaded, false);
    while (true) {
      if (source != null) {
        block = source.nextCandidate(block + 1);
        if (block >= end + Stripes.BLOCKS) {
          // Nobody need look at the stripes before the candidate.
          int _ = stripes.takeUpTo(stripesBefore + block / Stripes.BLOCKS);
        }
      }
      if (source == null || block >= end) {
        if (!nextStripe()) {
          source = null;
          return false;
        }
        continue;
      }
      if (splitBlock >= 0 && block >= splitBlock && nextSource == sources.size() - 1) {
        source = null;
        nextSource++;
        return false;
      }
      rowCount = source.rows(block);
      visibleCount = source.visible(block, visibility);
      if (visibleCount > 0) {
        return true;
      }
    }
  }

  /** Goes before the first block of the next stripe; false when there is none. */
  private boolean nextStripe() {
    int stripe = stripes.take();
    while (nextSource < sources.size()) {
      BlockSource next = sources.get(nextSource);
      int within = stripe - stripesBefore;
      if (within < Stripes.of(next)) {
        enter(next, within);
        return true;
      }
      stripesBefore += Stripes.of(next);
      nextSource++;
    }
    return false;
  }

  private void enter(BlockSource container, int stripe) {
    Arrays.fill(late, null);
    source = container;
    block = stripe * Stripes.BLOCKS - 1;
    end = Math.min(container.blockCount(), (stripe + 1) * Stripes.BLOCKS);
  }

  @Override
  public @Nullable ScanCursor join() {
    if (isOfSplit || !stripes.hasMore()) {
      return null;
    }
    var own = new ArrayList<BlockSource>();
    for (BlockSource each : sources) {
      BlockSource again = each.again();
      if (again == null) {
        own.forEach(BlockSource::close);
        return null;
      }
      own.add(again.proving(each.proofs()));
    }
    return new ChunkCursor(request, own, vectorRows, naming, stripes, handOver);
  }

  @Override
  public @Nullable ScanCursor split(int blocks) {
    int left = blocks;
    int before = stripesBefore;
    for (int index = nextSource; splitBlock < 0 && index < sources.size(); index++) {
      BlockSource each = sources.get(index);
      int[] ahead = unread(each, before).limit(left + 1L).toArray();
      BlockSource again = ahead.length > left ? each.again() : null;
      if (again != null) {
        return splitAt(index, before, ahead[left], again.proving(each.proofs()));
      }
      left = Math.max(0, left - ahead.length);
      before += Stripes.of(each);
    }
    return null;
  }

  /** The blocks of a container that this cursor would still go to. */
  @SuppressWarnings("ReferenceEquality") // A source has no value.
  private IntStream unread(BlockSource container, int firstStripe) {
    int takenEnd = container == source ? end : 0;
    return container
        .candidates(container == source ? block + 1 : 0)
        .filter(at -> at < takenEnd || stripes.isLeft(firstStripe + at / Stripes.BLOCKS));
  }

  /** Gives a container from a block on, and all later containers, to a new cursor. */
  private ChunkCursor splitAt(int index, int firstStripe, int firstBlock, BlockSource again) {
    var given = new ArrayList<>(sources.subList(index, sources.size()));
    given.set(0, again);
    int within = firstBlock / Stripes.BLOCKS;
    Stripes behind = stripes.leftBehind(firstStripe + within);
    var later = new ChunkCursor(request, given, vectorRows, naming, behind, handOver);
    later.isOfSplit = true;
    later.stripesBefore = firstStripe;
    later.enter(again, within);
    later.block = firstBlock - 1;
    sources = List.copyOf(sources.subList(0, index + 1));
    isOfSplit = true;
    splitBlock = firstBlock;
    handOver = null;
    return later;
  }

  @Override
  public @Nullable HeldScan handOver() {
    return handOver != null && stripes.hasMore() ? handOver.apply(stripes) : null;
  }

  private BlockSource current() {
    if (source == null) {
      throw new IllegalStateException("no current block");
    }
    return source;
  }

  @Override
  public int rowCount() {
    return rowCount;
  }

  @Override
  public int @Nullable [] visible() {
    return visibility.selection();
  }

  @Override
  public int @Nullable [] gaps() {
    return visibility.gaps();
  }

  @Override
  public int visibleCount() {
    return visibleCount;
  }

  @Override
  public long proofs() {
    return current().proofs();
  }

  @Override
  public boolean isGathered() {
    return source instanceof FoundRowsSource;
  }

  @Override
  public Vector column(int index) {
    return column(index, null);
  }

  @Override
  public Vector column(int index, @Nullable RowSelection wanted) {
    ColumnSchema column = columns[index];
    if (!current().hasColumn(column.columnId())) {
      return missing(index, column);
    }
    Vector vector = vector(index);
    if (!isLoaded[index]) {
      beginReading();
      current().read(column.columnId(), block, wanted, vector);
      isLoaded[index] = wanted == null;
    }
    return vector;
  }

  private void beginReading() {
    if (readSource != nextSource) {
      readSource = nextSource;
      current().expect(columns, block);
    }
  }

  @Override
  public Vector nulls(int index, @Nullable RowSelection wanted) {
    int columnId = columns[index].columnId();
    if (isLoaded[index]
        || !(source instanceof SegmentSource segment)
        || !segment.hasColumn(columnId)) {
      return column(index, wanted);
    }
    BlockStatistics known = statistics(index);
    if (known != null && known.nullCount() == 0) {
      if (noNulls == null) {
        noNulls = Vector.repeated(PhysicalKind.BYTES, new byte[0], vectorRows);
      }
      return noNulls;
    }
    beginReading();
    segment.reader().readNulls(columnId, block, vector(index));
    return vector(index);
  }

  private Vector vector(int index) {
    Vector vector = vectors[index];
    if (vector == null) {
      vector = Vector.allocate(columns[index].kind(), vectorRows);
      vectors[index] = vector;
    }
    return vector;
  }

  @Override
  public Vector lateColumn(int index, @Nullable RowSelection wanted) {
    if (!isLoaded[index]
        && current().hasColumn(columns[index].columnId())
        && vector(index) instanceof DoubleVector vector) {
      DoubleVector.Late column = late[index];
      if (column == null) {
        column = current().late(columns[index].columnId());
        late[index] = column;
      }
      if (column != null && !column.hasNulls(block)) {
        vector.readLater(column, block, wanted);
        return vector;
      }
    }
    return column(index, wanted);
  }

  @Override
  public void leaveUnread(UnreadValues values) {
    for (BlockSource each : sources) {
      each.leaveUnread(values);
    }
  }

  @Override
  public @Nullable DerivedValues derived(int index) {
    int columnId = columns[index].columnId();
    return current().hasColumn(columnId) ? current().derived(columnId, block) : null;
  }

  private Vector missing(int index, ColumnSchema column) {
    Vector vector = missing[index];
    if (vector == null) {
      vector = Vector.repeated(column.kind(), column.missingValue(), vectorRows);
      missing[index] = vector;
    }
    return vector;
  }

  @Override
  public @Nullable BlockStatistics statistics(int index) {
    ColumnSchema column = columns[index];
    if (!current().hasColumn(column.columnId())) {
      return ofMissing(column, rowCount);
    }
    return current().statistics(column.columnId(), block);
  }

  @Override
  public @Nullable RowFacts passSegment(Predicate<RowFacts> isEnough) {
    if (block > 0 || !(source instanceof SegmentSource segment) || !segment.givesAllRows()) {
      return null;
    }
    var facts = new SegmentFacts(segment, List.of(columns));
    if (!isEnough.test(facts)
        || !stripes.takeAll(stripesBefore + 1, stripesBefore + Stripes.of(segment))) {
      return null;
    }
    source = null;
    return facts;
  }

  private record SegmentFacts(SegmentSource segment, List<ColumnSchema> columns)
      implements RowFacts {
    @Override
    public int rowCount() {
      return segment.rowCount();
    }

    @Override
    public int visibleCount() {
      return rowCount();
    }

    @Override
    public BlockStatistics statistics(int index) {
      ColumnSchema column = columns.get(index);
      return segment.hasColumn(column.columnId())
          ? segment.reader().summary(column.columnId())
          : ofMissing(column, rowCount());
    }
  }

  private static BlockStatistics ofMissing(ColumnSchema column, int rowCount) {
    Object value = column.missingValue();
    return new BlockStatistics(value == null ? rowCount : 0, value, value);
  }

  @Override
  public long[] rowIds() {
    current().rowIds(block, rowIds);
    return rowIds;
  }

  @Override
  public Object naming() {
    return naming;
  }

  @Override
  public void close() {
    for (BlockSource each : sources) {
      each.close();
    }
    nextSource = sources.size();
    source = null;
  }
}

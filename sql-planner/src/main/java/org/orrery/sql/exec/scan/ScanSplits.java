package org.orrery.sql.exec.scan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.rows.HelperMemory;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.statistics.ReadCounters;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;
import org.orrery.storage.api.TableAccess;

/**
 * The splits of a scan, shared by the operators that read it together. Each operator takes the next
 * split; when none is left, it helps another operator with its split.
 */
public final class ScanSplits implements SharedWork {

  /** Blocks of a column after which others are asked for help: about a millisecond's work. */
  private static final int LOADED_BEFORE_HELP = 256;

  /** Fewer rows that are costly stay with one thread, so small tables give theirs in one order. */
  private static final int COSTLY_ROWS_MIN = 16 * Batch.ROWS_MAX;

  /** The time of a scan's first rows does not count: it holds the start of the operators. */
  private static final int UNTIMED_ROWS = 4 * Batch.ROWS_MAX;

  /** A reader that has worked for so long asks for help, however little it has decoded. */
  private static final long NANOS_BEFORE_HELP = 2_000_000;

  /** The size of a scan is predicted after this part of the blocks that make it very much. */
  private static final int SAMPLE_DIVISOR = 16;

  /** Fetching bytes of a segment from another node takes as long as reading so many blocks. */
  private static final int AWAY_READ_BLOCKS = 128;

  private final @Nullable ScanRequest request;
  private final List<Split> all;

  /** The splits in the order in which they are read. */
  private final List<Split> ordered;

  private final @Nullable ScanBound bound;
  private final Reads reads;
  private final List<Reading> readings = new ArrayList<>();

  /** The readings that their readers have left. */
  private final List<Reading> aside = new ArrayList<>();

  /** What this node reads after the splits, once they were cut into pieces. */
  private @Nullable Queue<Opener> pieces;

  private final boolean isNewestFirst;
  private int nextIndex;

  /** The only rows that are given; null for all. */
  private @Nullable Portion portion;

  private @Nullable Function<Portion, List<Opener>> dealtPortions;

  /** The range of time around all splits that were given. */
  private long givenStart = Long.MAX_VALUE;

  private long givenEnd = Long.MIN_VALUE;
  private @Nullable BooleanSupplier isEnough;
  private @Nullable ListedSeries listed;
  private @Nullable Function<Split, ScanCursor> firstRows;
  private @Nullable Runnable help;

  /** What must hold before there is a second reader; null once it has held. */
  private @Nullable BooleanSupplier mayShare;

  private @Nullable BooleanSupplier spread;

  /** Several threads count without a lock: it only has to be about right. */
  private long loadedForSpread;

  /** When {@link #loadedForSpread} is looked at next. */
  private long loadedBeforeLook;

  private long blocksOfVeryMuch;

  /** How often bytes were fetched from other nodes since the scan began; null if none count. */
  private @Nullable LongSupplier awayReads;

  /** Rows of the splits that were given. */
  private long givenRows;

  /** Rows of all splits; 0 until they are needed. */
  private long allRows;

  private @Nullable Map<Long, Long> rowsOfChunks;
  private @Nullable Reading opened;
  private int loaded;
  private long rowsBeforeHelp;
  private long timedFromNanos;
  private BooleanSupplier mayShareCostly = () -> false;
  private BooleanSupplier wantsHelp = () -> true;
  private boolean hasBegun;
  private boolean isCut;

  /** The scan that this is a {@link #lane} of. */
  private @Nullable ScanSplits whole;

  private @Nullable SplitsAhead ahead;

  private volatile boolean isClosed;

  /** What one operator reads; it alone moves the cursor. */
  record Reading(long chunkId, ScanCursor cursor) {
    /** The chunk of the cursor's block. */
    long chunkOfBlock() {
      return cursor instanceof OrderedScan merged ? merged.chunkId() : chunkId;
    }
  }

  /** Opens some rows of a chunk; null from it when there are none. */
  public record Opener(long chunkId, Supplier<@Nullable ScanCursor> cursor) {}

  /**
   * What counts the scan and its rows.
   *
   * @param index OID of the index that says which rows to look at; 0 for none
   */
  public record Reads(ReadCounters counters, int index) {}

  /**
   * The splits of a request.
   *
   * @param request null when no row can be wanted
   * @param bound leaves out splits; null for none
   */
  public ScanSplits(
      @Nullable ScanRequest request, List<Split> all, @Nullable ScanBound bound, Reads reads) {
    this.request = request;
    this.bound = bound;
    this.all = all;
    this.reads = reads;
    ScanRequest.FirstOf first = request == null || bound != null ? null : request.firstOf();
    this.isNewestFirst = first != null && first.isDescending();
    if (bound instanceof TopBound top && top.isOfLongs()) {
      this.ordered = TopBound.bestFirst(all, top.isDescending());
    } else {
      this.ordered = first == null ? all : TopBound.bestFirst(all, isNewestFirst);
    }
  }

  /**
   * For the only reader of the first rows of keys: no split is given while {@code isEnough} holds.
   * It is asked only where all rows that were read are better by time than all that are left.
   */
  public void pauseWhen(BooleanSupplier isEnough) {
    this.isEnough = isEnough;
    listed = null;
  }

  /** Has the splits end once each of some series has its first row. */
  void endWith(@Nullable ListedSeries series) {
    listed = series;
  }

  @Nullable ListedSeries listed() {
    return listed;
  }

  /** Whether splits are left after the reader has been given none. */
  public synchronized boolean isPaused() {
    return nextIndex < ordered.size();
  }

  public @Nullable ScanRequest request() {
    return request;
  }

  @Nullable ScanBound bound() {
    return bound;
  }

  /** What counts the rows that are read. */
  public Reads reads() {
    return reads;
  }

  /** Rows are wanted: counts the scan, once for all who read it together. */
  public synchronized void begin() {
    if (!hasBegun) {
      hasBegun = true;
      reads.counters().addScan();
    }
  }

  /** The splits there were at the start. */
  public List<Split> all() {
    return all;
  }

  /**
   * Ascending times that no chunk reaches across, with so many rows at least before and between
   * them.
   */
  public List<Long> betweenChunks(long rowsMin) {
    var cuts = new ArrayList<Long>();
    long rows = 0;
    long end = Long.MIN_VALUE;
    for (Split split : all()) {
      if (rows >= rowsMin && split.chunk().rangeStart() >= end) {
        cuts.add(split.chunk().rangeStart());
        rows = 0;
      }
      rows += split.rowsEstimate();
      end = Math.max(end, split.chunk().rangeEnd());
    }
    return cuts;
  }

  /**
   * The splits that are read first and begin at one time, as the chunks of a space dimension do.
   */
  public List<Split> first() {
    int count = 0;
    while (count < ordered.size()
        && ordered.get(count).chunk().rangeStart() == ordered.getFirst().chunk().rangeStart()) {
      count++;
    }
    return ordered.subList(0, count);
  }

  /** About how many rows {@link #all} have. */
  public synchronized long rows() {
    if (allRows == 0) {
      allRows = all.stream().mapToLong(Split::rowsEstimate).sum();
    }
    return allRows;
  }

  /** Like {@link #rows}, for a reader that may need few of many chunks. */
  public long roughRows() {
    return roughRows(all);
  }

  static long roughRows(List<Split> splits) {
    if (splits instanceof SuccessiveSplits many) {
      return many.roughRows();
    }
    long rows = 0;
    for (int i = 0; i < splits.size(); i++) {
      rows += splits.get(i).rowsEstimate();
    }
    return rows;
  }

  @Override
  public void onMuch(Runnable action) {
    help = action;
  }

  @Override
  public void shareOnce(BooleanSupplier condition) {
    BooleanSupplier earlier = mayShare;
    mayShare =
        earlier == null ? condition : () -> condition.getAsBoolean() && earlier.getAsBoolean();
  }

  /**
   * Lets the time that rows take call for help, while a condition holds, which the reader tests.
   */
  public void shareCostlyWhile(BooleanSupplier condition) {
    mayShareCostly = condition;
  }

  /** Holds back other threads, but not nodes, until the reader finds that they would pay. */
  public void helpOnce(BooleanSupplier condition) {
    wantsHelp = condition;
    mayShareCostly = () -> true;
  }

  /**
   * Counts the blocks of an earlier scan towards {@link #onMuch}, if that has not called for help.
   */
  void countOnFrom(ScanSplits earlier) {
    loaded = earlier.loaded;
  }

  /** Whether somebody is reading a split. */
  boolean hasReaders() {
    return !readings().isEmpty();
  }

  private boolean mayShare() {
    if (mayShare != null && mayShare.getAsBoolean()) {
      mayShare = null;
    }
    return mayShare == null;
  }

  /** The only reader there is has decoded a block of a column; readers who help may say so too. */
  void hasLoaded() {
    ScanSplits all = whole == null ? this : whole;
    SplitsAhead known = all.ahead;
    if (known != null) {
      known.readsBlocks();
    }
    if (loaded < LOADED_BEFORE_HELP && ++loaded == LOADED_BEFORE_HELP) {
      askForHelp();
    }
    if (all.spread != null) {
      all.loadedForSpread++;
      spreadIfVeryMuch();
    }
  }

  void spreadIfVeryMuch() {
    if (spread != null && loadedForSpread >= loadedBeforeLook && isVeryMuch()) {
      spread();
    }
  }

  /**
   * A reader begins a block. Rows may cost far more than their decoding, as with JSON or regular
   * expressions, and only the clock shows that.
   */
  void beginsBlock(int rowCount, EvaluationContext context) {
    if (help == null || loaded == LOADED_BEFORE_HELP) {
      return;
    }
    long before = rowsBeforeHelp;
    rowsBeforeHelp += rowCount;
    if (before < UNTIMED_ROWS && rowsBeforeHelp >= UNTIMED_ROWS) {
      timedFromNanos = context.clock().nanos();
    } else if (before >= COSTLY_ROWS_MIN
        && context.clock().nanos() - timedFromNanos >= NANOS_BEFORE_HELP
        && mayShareCostly.getAsBoolean()) {
      askForHelp();
    }
  }

  private void askForHelp() {
    rowsBeforeHelp = 0;
    if (help != null && mayShare() && wantsHelp.getAsBoolean()) {
      loaded = LOADED_BEFORE_HELP;
      help.run();
    } else {
      loaded = 0;
    }
  }

  /** About how many blocks of columns were read before {@link #onVeryMuch} acted. */
  public long blocksRead() {
    return loadedForSpread;
  }

  /**
   * Takes the splits that were given as a sample of all, and as if they were read to their ends.
   */
  private synchronized boolean isVeryMuch() {
    double given = givenRows == 0 ? 1 : givenRows / (double) rows();
    loadedBeforeLook = (long) (blocksOfVeryMuch * given);
    return loadedForSpread >= loadedBeforeLook;
  }

  /**
   * Has {@code action} run by the reader who finds that the scan reads so many blocks of columns.
   * Until it says true, it runs again each time that twice as many were read.
   *
   * @param awayReads null unless the readers take all rows. Then the first splits predict the
   *     others, and the reads from other nodes that this counts weigh as blocks. So a scan that
   *     decodes next to nothing is shared too, before it has pulled much over the network.
   */
  public void onVeryMuch(long blocks, @Nullable LongSupplier awayReads, BooleanSupplier action) {
    spread = action;
    blocksOfVeryMuch = blocks;
    this.awayReads = bound == null ? awayReads : null;
    // The best chunks give most first rows, so they predict nothing.
    boolean isPredicted =
        this.awayReads != null && Objects.requireNonNull(request).firstOf() == null;
    loadedBeforeLook = isPredicted ? blocks / SAMPLE_DIVISOR : blocks;
    if (blocks == 0) {
      spread();
    }
  }

  private void spread() {
    if (!mayShare()) {
      return;
    }
    BooleanSupplier action;
    synchronized (this) {
      action = spread;
      spread = null;
    }
    if (action != null && !action.getAsBoolean()) {
      synchronized (this) {
        loadedBeforeLook = 2 * loadedForSpread;
        spread = action;
      }
    }
  }

  /**
   * Takes away all that nobody has begun to read. The taker closes what is held, and gives back by
   * {@link #add} what this node should read.
   *
   * @param stays which chunks this node reads as they are, by their ids
   */
  public void handOver(TableAccess access, LongPredicate stays, ObjLongConsumer<HeldScan> taker) {
    for (Reading other : readings()) {
      HeldScan held = stays.test(other.chunkId()) ? null : other.cursor().handOver();
      if (held != null) {
        taker.accept(held, other.chunkId());
      }
    }
    ScanRequest whole = Objects.requireNonNull(request);
    var kept = new ArrayList<Opener>();
    for (Split next = nextSplit(); next != null; next = nextSplit()) {
      Split split = next;
      HeldScan held = stays.test(split.chunk().chunkId()) ? null : access.hold(whole, split);
      if (held == null) {
        kept.add(new Opener(split.chunk().chunkId(), () -> open(split, access)));
      } else {
        taker.accept(held, split.chunk().chunkId());
      }
    }
    add(kept);
  }

  /** Gives its reader nothing more, and returns what that is reading. See {@link Stretches}. */
  List<Reading> cut() {
    isCut = true;
    return readings();
  }

  /** See {@link Stretches#lane}. */
  ScanSplits lane() {
    var lane = new ScanSplits(request, List.of(), null, reads);
    lane.whole = this;
    lane.hasBegun = true;
    lane.rowsOfChunks = rowsOfChunks;
    return lane;
  }

  /** Whether its reader gets further rows after it has ended. */
  boolean isLane() {
    return whole != null;
  }

  /** Splits for one reader of some of the rows. All portions count as one scan. Any thread. */
  public ScanSplits only(Portion rows) {
    ScanRequest narrow = rows.of(Objects.requireNonNull(request));
    var part = new ScanSplits(narrow, chunksOf(rows), null, reads);
    part.portion = rows;
    part.hasBegun = true;
    part.rowsOfChunks = rowsOfChunks;
    if (dealtPortions != null && narrow != null) {
      part.add(dealtPortions.apply(rows));
    }
    return part;
  }

  /** The splits that may have rows of a portion. */
  public List<Split> chunksOf(Portion rows) {
    ScanRequest narrow = rows.of(Objects.requireNonNull(request));
    ScanRequest.ColumnRange times = narrow == null ? null : narrow.timeRange();
    if (times == null) {
      return narrow == null ? List.of() : all;
    }
    var wanted = new ScanRequest.Branch(List.of(times), List.of());
    return Each.kept(all, split -> !wanted.excludes(times.column(), split.chunk()));
  }

  /** Says what a node that has no splits reads for {@link #only}. */
  public void addToPortions(Function<Portion, List<Opener>> dealt) {
    dealtPortions = dealt;
  }

  /** Adds something to read after the splits. */
  public synchronized void add(List<Opener> more) {
    if (pieces == null) {
      pieces = new ArrayDeque<>();
    }
    pieces.addAll(more);
  }

  /** Whether the scan was cut up for several nodes. Its row ids mean nothing from then on. */
  public synchronized boolean hasPieces() {
    return pieces != null;
  }

  /** Begins again with other pieces, after all readers have ended. */
  public synchronized void reopen(List<Opener> others) {
    pieces = new ArrayDeque<>(others);
    spread = null;
    loaded = 0;
    rowsBeforeHelp = 0;
    isClosed = false;
    isCut = false;
  }

  synchronized @Nullable Opener nextPiece() {
    return isClosed || pieces == null ? null : pieces.poll();
  }

  /** Something to read, to be given back to {@link #end}; null when there is nothing left. */
  @Nullable Reading next(ExecutionContext context) {
    Invariant.check(dealtPortions == null, "dealt portions are read one by one");
    if (isCut) {
      return null;
    }
    Reading first = opened;
    if (first != null) {
      opened = null;
      return begin(first);
    }
    Reading left = help == null ? null : takeAside();
    if (left != null) {
      return left;
    }
    if (spread != null
        && awayReads != null
        && AWAY_READ_BLOCKS * awayReads.getAsLong() >= blocksOfVeryMuch) {
      spread();
    }
    Split split = nextSplit();
    if (split != null) {
      if (ordered.size() > 2) {
        lookAhead(context.access());
      }
      return begin(new Reading(split.chunk().chunkId(), open(split, context.access())));
    }
    for (Opener piece = nextPiece(); piece != null; piece = nextPiece()) {
      ScanCursor cursor = piece.cursor().get();
      if (cursor != null) {
        return begin(new Reading(piece.chunkId(), cursor));
      }
    }
    for (Reading other : readings()) {
      ScanCursor cursor = other.cursor().join();
      if (cursor != null) {
        return begin(new Reading(other.chunkId(), cursor));
      }
    }
    return null;
  }

  synchronized void lookAhead(TableAccess access) {
    if (ahead == null) {
      ahead =
          new SplitsAhead(
              access,
              Objects.requireNonNull(request),
              ordered,
              split -> bound == null || !bound.excludes(split.chunk()));
    }
    ahead.tookOne();
  }

  ScanCursor open(Split split, TableAccess access) {
    ScanRequest asked = Objects.requireNonNull(request);
    if (portion != null) {
      return new PortionCursor(access.open(asked, split), portion);
    }
    return asked.firstOf() == null
        ? access.open(asked, split)
        : firstRows(access, asked).apply(split);
  }

  private synchronized Function<Split, ScanCursor> firstRows(
      TableAccess access, ScanRequest asked) {
    if (firstRows == null) {
      firstRows = access.firstRows(asked);
    }
    return firstRows;
  }

  synchronized @Nullable Split nextSplit() {
    while (!isClosed && nextIndex < ordered.size()) {
      Split split = ordered.get(nextIndex);
      ChunkInfo chunk = split.chunk();
      if (listed != null && listed.excludes(chunk)) {
        nextIndex = ordered.size();
        return null;
      }
      boolean isApart =
          isNewestFirst ? chunk.rangeEnd() <= givenStart : chunk.rangeStart() >= givenEnd;
      if (isApart && isEnough != null && isEnough.getAsBoolean()) {
        return null;
      }
      nextIndex++;
      if (bound == null || !bound.excludes(chunk)) {
        givenRows += split.rowsEstimate();
        givenStart = Math.min(givenStart, chunk.rangeStart());
        givenEnd = Math.max(givenEnd, chunk.rangeEnd());
        return split;
      }
      if (bound instanceof TopBound && all instanceof SuccessiveSplits) {
        // All further chunks are worse still.
        nextIndex = ordered.size();
      }
    }
    return null;
  }

  private synchronized List<Reading> readings() {
    return isClosed ? List.of() : List.copyOf(readings);
  }

  /** Has all splits read by a cursor that is open already. */
  public void begin(OrderedScan cursor) {
    nextIndex = all.size();
    opened = new Reading(all.getFirst().chunk().chunkId(), cursor);
  }

  synchronized Reading begin(Reading reading) {
    readings.add(reading);
    return reading;
  }

  /** From now on adds the rows that this node reads to a concurrent map by chunk. */
  public synchronized void countInto(Map<Long, Long> rows) {
    rowsOfChunks = rows;
  }

  /**
   * Takes a cursor from a helper that {@linkplain HelperMemory holds too much}, and counts its rows
   * so far. One of the readers that stay goes on with it.
   *
   * @return false if the reader has to go on
   */
  boolean leave(Reading reading, long rows) {
    if (help == null || !HelperMemory.shouldLeave() || !putAside(reading)) {
      return false;
    }
    count(reading, rows);
    return true;
  }

  private synchronized boolean putAside(Reading reading) {
    return !isClosed && readings.size() - aside.size() > 1 && aside.add(reading);
  }

  private synchronized @Nullable Reading takeAside() {
    return aside.isEmpty() ? null : aside.removeLast();
  }

  /** Closes what was read, and counts its rows. */
  void end(Reading reading, long rows) {
    forget(reading);
    count(reading, rows);
    reading.cursor().close();
  }

  synchronized void forget(Reading reading) {
    readings.remove(reading);
  }

  private void count(Reading reading, long rows) {
    synchronized (this) {
      if (rowsOfChunks != null && rows > 0) {
        rowsOfChunks.merge(reading.chunkId(), rows, Long::sum);
      }
    }
    reads.counters().addRows(rows);
  }

  /** Whether readers should end. */
  boolean isClosed() {
    return isClosed;
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    for (Reading left = takeAside(); left != null; left = takeAside()) {
      end(left, 0);
    }
  }
}

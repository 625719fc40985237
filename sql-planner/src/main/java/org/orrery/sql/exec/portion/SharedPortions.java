package org.orrery.sql.exec.portion;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeyFilterOperator;
import org.orrery.sql.exec.scan.PartRows;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;

/**
 * The portions of one run of a plan. One reader gives their rows in order. Where the order does not
 * count, further readers take portions too, and other nodes may get the last ones.
 */
public final class SharedPortions implements SharedWork {
  private final SeparablePlan whole;
  private final List<KeyFilter> filters;
  private final Function<ScanSplits, @Nullable CutScan> cutter;
  private final Portioning.Factory factory;
  private final @Nullable GroupTrial trial;
  private boolean isTried;
  private @Nullable PortionSource source;
  private @Nullable PhysicalPlan overGivenRows;
  private @Nullable ScanSplits splits;
  private @Nullable Map<Long, Long> rowsOfChunks;
  private int count;
  private double rows;
  private long startNanos;

  /** This object's lock guards the portions that nobody has begun, and {@link #helpersLeft}. */
  private final Deque<Portion> waiting = new ArrayDeque<>();

  private int helpersLeft;
  private boolean isHelped;
  private boolean isUnordered;
  private @Nullable Runnable help;
  private BooleanSupplier mayShare = () -> true;
  private @Nullable Look look;

  /** Decides whether other nodes get portions. */
  @FunctionalInterface
  public interface Look {
    /** Takes the part of all portions that has begun, and its time. False to be asked again. */
    boolean isSettled(double part, long nanos);
  }

  /**
   * Holds nothing before it is read or {@link #cut}.
   *
   * @param filters on the plan's rows; those that fail one may be left out
   * @param cutter gives null if all rows are one portion
   */
  SharedPortions(
      SeparablePlan whole,
      List<KeyFilter> filters,
      Function<ScanSplits, @Nullable CutScan> cutter,
      Portioning.Factory factory) {
    this(whole, filters, cutter, null, factory);
  }

  /** The portions of a trial, in case it gives up. */
  SharedPortions(GroupTrial trial, Portioning.Factory factory) {
    this(trial.plan(), List.of(), _ -> trial.cut(), trial, factory);
  }

  private SharedPortions(
      SeparablePlan whole,
      List<KeyFilter> filters,
      Function<ScanSplits, @Nullable CutScan> cutter,
      @Nullable GroupTrial trial,
      Portioning.Factory factory) {
    this.whole = whole;
    this.filters = KeyFilter.moved(filters, whole::sourceColumn);
    this.cutter = cutter;
    this.trial = trial;
    this.factory = factory;
  }

  /** An operator for the portions that no other takes. The session's thread makes the first. */
  public Operator reader() {
    return new PortionOperator(this, isHelped, factory.context());
  }

  /** The only reader of these portions, as an operator that releases them when it is closed. */
  public Operator owning(Operator reader) {
    return new Operator() {
      @Override
      public @Nullable Batch next() {
        return reader.next();
      }

      @Override
      public void close() {
        SharedPortions.this.close();
        reader.close();
        release();
      }
    };
  }

  /** Whether several readers may come, so that the rows have no order. */
  public boolean isUnordered() {
    return isUnordered;
  }

  /** The next operator that runs the plan as a whole; null when only portions are left, if any. */
  @Nullable Operator nextWhole() {
    if (trial != null && !isTried) {
      isTried = true;
      return trial;
    }
    if (source != null || (trial != null && !trial.isGivenUp()) || cut()) {
      return null;
    }
    return over(Objects.requireNonNull(source)::start, factory.context());
  }

  /** Prepares the source and cuts its scan; false if all rows are one portion. */
  boolean cut() {
    PortionSource prepared = factory.prepare(whole.source(), filters);
    source = prepared;
    overGivenRows = whole.overGivenRows(factory.context().measures());
    ScanSplits planned = prepared.plannedSplits();
    CutScan cut = planned == null || planned.request() == null ? null : cutter.apply(planned);
    if (planned == null || cut == null) {
      return false;
    }
    planned.begin();
    if (rowsOfChunks != null) {
      planned.countInto(rowsOfChunks);
    }
    splits = planned;
    count = cut.portions().size();
    rows = cut.rows();
    startNanos = factory.context().clock().nanos();
    putBack(cut.portions());
    return true;
  }

  /** The plan over one portion. */
  Operator start(Portion portion, ExecutionContext own) {
    PortionSource all = Objects.requireNonNull(source);
    return over(
        () -> {
          Operator part = new PartRows(all::start, splits(), () -> splits().only(portion));
          // The scan may leave out some rows of a key that fails, so all of them have to go.
          return filters.isEmpty() ? part : new KeyFilterOperator(part, filters);
        },
        own);
  }

  private Operator over(Supplier<Operator> given, ExecutionContext context) {
    return factory.with(context, Portioning.over(given)).create(plan());
  }

  /** The plan as it runs for each portion. */
  PhysicalPlan plan() {
    return Objects.requireNonNull(overGivenRows);
  }

  /** The next portion; null when none is left. */
  synchronized @Nullable Portion take() {
    return waiting.poll();
  }

  /**
   * The first reader has ended a portion. Asks other nodes for help, and other threads.
   *
   * @param threads how many may compute portions at once
   * @return whether other readers take portions by themselves
   */
  boolean share(int threads) {
    if ((look == null && help == null) || countLeft() == 0 || !mayShare.getAsBoolean()) {
      return isHelped;
    }
    long nanos = factory.context().clock().nanos() - startNanos;
    if (look != null && look.isSettled(1 - countLeft() / (double) count, nanos)) {
      look = null;
    }
    Runnable action = help;
    if (action != null && threads > 1) {
      help = null;
      isHelped = true;
      admit(threads - 1);
      action.run();
    }
    return isHelped;
  }

  private synchronized void admit(int helpers) {
    helpersLeft = helpers;
  }

  /** Whether the memory suffices for one more reader that helps. */
  synchronized boolean admitsHelper() {
    return helpersLeft-- > 0;
  }

  @Override
  public void onMuch(Runnable action) {
    isUnordered = true;
    help = action;
  }

  @Override
  public boolean holdsRows() {
    return true;
  }

  @Override
  public void shareOnce(BooleanSupplier condition) {
    BooleanSupplier earlier = mayShare;
    mayShare = () -> condition.getAsBoolean() && earlier.getAsBoolean();
  }

  /** Has the first reader take a look after each of its portions, until that is settled. */
  public void afterSome(Look action) {
    // Row ids must come from this node's cursors.
    look = whole.scan().withRowIds() ? null : action;
  }

  /** See {@link ScanSplits#countInto}. */
  public void countInto(Map<Long, Long> rowsRead) {
    rowsOfChunks = rowsRead;
    if (splits != null) {
      splits.countInto(rowsRead);
    }
  }

  /** The scan, once there are portions. */
  public ScanSplits splits() {
    return Objects.requireNonNull(splits);
  }

  /** The types of the scan's columns. */
  public List<SqlType> scannedTypes() {
    return whole.scan().types();
  }

  /** The right inputs of the joins below, once there are portions. */
  public List<RowStore> tables() {
    return Objects.requireNonNull(source).tables();
  }

  /** How many links the plan has, down to its scan. */
  public int linkCount() {
    return Pipelines.links(whole.plan()).size();
  }

  /** The links above the source, which start anew for each portion. */
  public List<PhysicalPlan> ownLinks() {
    return Pipelines.links(whole.plan())
        .subList(0, linkCount() - Pipelines.links(whole.source()).size());
  }

  /** About how many rows the scan reads. */
  public double rows() {
    return rows;
  }

  /** About how many rows so many portions have. */
  public long rowsOf(int portions) {
    return (long) Math.ceil(rows * portions / Math.max(1, count));
  }

  /** How many portions nobody has begun. */
  public synchronized int countLeft() {
    return waiting.size();
  }

  /** Takes away up to so many of these, the last ones, in their order. */
  public synchronized List<Portion> takeLast(int wanted) {
    var last = new ArrayList<Portion>();
    while (last.size() < wanted && !waiting.isEmpty()) {
      last.add(waiting.removeLast());
    }
    return last.reversed();
  }

  /** Adds portions behind those that nobody has begun. */
  public synchronized void putBack(List<Portion> portions) {
    waiting.addAll(portions);
  }

  /** Begins again with other portions, after all readers have ended. */
  public void reopen(List<Portion> others) {
    look = null;
    isHelped = false;
    close();
    putBack(others);
  }

  @Override
  public synchronized void close() {
    waiting.clear();
  }

  /** Frees what the joins below hold, after all readers have ended. */
  public void release() {
    if (source != null) {
      source.close();
    }
  }
}

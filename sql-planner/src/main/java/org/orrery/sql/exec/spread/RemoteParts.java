package org.orrery.sql.exec.spread;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.PlanMeasures.NodeWork;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.portion.SharedPortions;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Reads a scan, or the portions of a plan, with the help of other nodes. The work begins here; once
 * it proves large and help pays, what is left is dealt. The share of a node that fails, refuses or
 * is late is read here at the same snapshot, so errors are always this node's own.
 */
public final class RemoteParts<T> implements AutoCloseable {
  /** Between two looks at a cancel and at the node, while an answer is awaited. */
  private static final long LOOK_NANOS = 20_000_000;

  /** Merging, sorting and sending a value of a result costs about as much as scanning this many. */
  private static final int RESULT_VALUE_COST = 128;

  /** A share that is cut further is over too soon to show this node's speed. */
  private static final double TIMED_PART_MIN = 0.75;

  /** Nor do nodes show theirs if they begin later by more than this part of the work. */
  private static final double TIMED_DELAY_MAX = 0.1;

  private final SpreadInput input;
  private final PartReader<T> reader;
  private final ExecutionContext context;
  private final Division division;
  private final ScanSpread spread;
  private final ScanNodes nodes;

  /** Filled by one of the threads that read, and used when they have all ended. */
  private final List<Sent> sent = new ArrayList<>();

  private final UnfinishedJoins unfinished = new UnfinishedJoins();
  private long sentNanos;
  private @Nullable Dealt dealt;

  /** Rows a nanosecond, by each node's own clock: a busy leader notices answers late. */
  private final Map<String, Double> speeds = new HashMap<>();

  /** When this node began, and the rows of each chunk that it has read. */
  private final long startNanos;

  private final Map<Long, Long> ownRowsOfChunks = new ConcurrentHashMap<>();

  private final Patience patience = new Patience();

  /** How many nodes were waited for. */
  private int awaited;

  /** How the work was shared. */
  private record Dealt(int planHash, Division.Deal deal, double ownPart, double delay) {}

  private record Sent(Division.Share share, CompletableFuture<byte[]> answer) {
    String node() {
      return share.node();
    }
  }

  private RemoteParts(
      SpreadInput input,
      PartReader<T> reader,
      Division division,
      ScanSpread spread,
      ScanNodes nodes) {
    this.input = input;
    this.reader = reader;
    this.context = input.factory().context();
    this.division = division;
    this.spread = spread;
    this.nodes = nodes;
    this.startNanos = context.clock().nanos();
    division.countInto(ownRowsOfChunks);
  }

  /** For an input of which nothing was read; null when no other node can help. */
  public static <T> @Nullable RemoteParts<T> of(SpreadInput input, PartReader<T> reader) {
    ExecutionContext context = input.factory().context();
    ScanSpread spread = context.session(ScanSpread.class);
    ScanNodes nodes = spread.nodes();
    if (nodes == null) {
      return null;
    }
    Division division =
        switch (input.unbegunWork()) {
          case ScanSplits splits -> new PieceDivision(splits, context, nodes);
          case SharedPortions portions -> new PortionDivision(portions, context, nodes);
          case null, default -> null;
        };
    return division == null ? null : new RemoteParts<>(input, reader, division, spread, nodes);
  }

  /** Has the work dealt once it proves large, for a reader that passes rows on. */
  public void watch() {
    watch(false);
  }

  private void watch(boolean readsAll) {
    // Row ids must come from one cursor.
    if (!input.isTurned() && !Pipelines.readsRowIds(input.links())) {
      division.watch(spread.blocksMin(), readsAll, this::look);
    }
  }

  /** Deals the work if that pays; false if it may pay later. */
  private boolean look(Sample sample) {
    boolean isForced = spread.blocksMin() == 0;
    if (!isForced && !reader.isWorthSharing(sample)) {
      return false;
    }
    Set<String> others = nodes.paces().rested(nodes.others(), context.clock().nanos());
    if (others.isEmpty()) {
      return true;
    }
    long delay =
        isForced ? 0 : Sample.delayNanos(FragmentWriter.bytesOf(input.tables()), others.size());
    if (!sample.tellsOf(delay)) {
      return false;
    }
    if (sample.paysAfter(delay)) {
      send(others, sample.partOfRest(delay));
    } else {
      noteAlone("sending the joined tables would take too long");
    }
    return true;
  }

  /** Reads and merges all parts. */
  public T readAll() {
    watch(true);
    var parts = new ArrayList<>(readHere());
    for (Sent each = awaitNext(true); each != null; each = awaitNext(true)) {
      parts.addAll(partsOf(each));
    }
    Operator rest = heldBack();
    if (rest != null) {
      parts.add(reader.read(rest));
    }
    T result = reader.merge(parts);
    if (dealt != null && !sent.isEmpty()) {
      learn(dealt, result);
    }
    return result;
  }

  private void learn(Dealt how, T result) {
    ScanRequest request = request();
    // Looking first rows up shows no speed.
    if (speeds.size() > 1 && request.firstOf() == null && how.delay() <= TIMED_DELAY_MAX) {
      nodes.paces().learn(speeds);
    }
    double scanned = (double) how.deal().rows() * Math.max(1, request.columns().length);
    nodes
        .paces()
        .learnTail(how.planHash(), RESULT_VALUE_COST * reader.valueCount(result) / scanned);
  }

  private ScanRequest request() {
    return Objects.requireNonNull(division.splits().request());
  }

  /** What comes once all nodes' parts are read, as from joins; null for nothing, and next time. */
  private @Nullable Operator heldBack() {
    if (dealt == null) {
      return null;
    }
    boolean hasLast = division.reopenLast();
    return unfinished.release() || hasLast ? input.start() : null;
  }

  private void noteSpeed(String node, long rows, long nanos) {
    if (rows > 0) {
      speeds.put(node, rows / (double) Math.max(1, nanos));
    }
  }

  /**
   * For a reader that passes rows on, after it has read this node's share: the next node's rows, or
   * an operator that reads them here. Null when no node is left.
   */
  public @Nullable Operator next(Function<T, Operator> rowsOf) {
    Sent part = awaitNext(false);
    if (part == null) {
      return heldBack();
    }
    if (isGivenUp(part)) {
      part.share().reopen().run();
      return input.start();
    }
    return rowsOf.apply(decode(part));
  }

  private @Nullable Sent awaitNext(boolean isRaced) {
    if (awaited == sent.size()) {
      return null;
    }
    if (awaited == 0) {
      long now = context.clock().nanos();
      Dealt how = Objects.requireNonNull(dealt);
      patience.noteOwnShare(now - sentNanos, how.ownPart());
      if (how.ownPart() >= TIMED_PART_MIN) {
        noteSpeed(nodes.self(), how.deal().ownRows(), now - sentNanos);
      }
      long rows = ownRowsOfChunks.values().stream().mapToLong(Long::longValue).sum();
      patience.noteCost(rows, now - startNanos);
      note(new NodeWork(nodes.self(), ownRowsOfChunks.size(), rows, now - startNanos, 0, null));
    }
    Sent part = sent.get(awaited++);
    Division.Share share = part.share();
    long nanosMax = share.isKeptHere() ? patience.ofKept() : patience.ofAway(share.rows(), isRaced);
    await(part, sentNanos + nanosMax);
    if (!share.isKeptHere() && !part.answer().isDone()) {
      nodes.askLast(part.node());
    }
    return part;
  }

  private List<T> readHere() {
    return HelpingThreads.read(input::start, context, division.work(), reader::read);
  }

  /** Deals the work; see {@link Sample#partOfRest} for the delay. */
  private void send(Set<String> others, double delay) {
    FragmentWriter fragment;
    NodeWeights weights;
    Division.Deal deal;
    try {
      fragment =
          NotPortable.ifHeapIsShort(
              () -> new FragmentWriter(input, reader, request(), spread.builtins(), others.size()));
      double tail = nodes.paces().tailOf(fragment.planHash());
      weights = new NodeWeights(nodes.self(), others, nodes.paces(), tail - delay);
      deal = division.deal(weights);
    } catch (NotPortable e) {
      noteAlone(e.getMessage());
      return;
    }
    dealt = new Dealt(fragment.planHash(), deal, weights.ownPart(), delay);
    input.holdBack(unfinished);
    sentNanos = context.clock().nanos();
    for (Division.Share share : deal.shares()) {
      sent.add(new Sent(share, call(share, fragment)));
    }
  }

  /** A share that cannot be sent is read here, like one that its node has refused. */
  private CompletableFuture<byte[]> call(Division.Share share, FragmentWriter fragment) {
    try {
      return nodes.run(share.node(), NotPortable.ifHeapIsShort(() -> fragment.with(share.parts())));
    } catch (NotPortable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void noteAlone(@Nullable String reason) {
    note(new NodeWork(null, 0, 0, 0, 0, reason));
  }

  /** Waits until a node has answered, is lost or is late. Its disk may hang while it seems well. */
  private void await(Sent part, long deadlineNanos) {
    while (!part.answer().isDone()) {
      context.checkCancelled();
      long left = deadlineNanos - context.clock().nanos();
      if (left <= 0) {
        return;
      }
      boolean isDone = isDone(part.answer(), Math.min(left, LOOK_NANOS));
      if (!isDone && !nodes.others().contains(part.node())) {
        return;
      }
    }
  }

  /** Waits without a timer, which would wake another thread for each scan. */
  private static boolean isDone(Future<?> answer, long nanos) {
    try {
      var _ = answer.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return answer.isDone();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw OrreryException.of(SqlState.ADMIN_SHUTDOWN, "the node is closed").causedBy(e);
    }
  }

  private List<T> partsOf(Sent part) {
    if (part.answer().state() != Future.State.SUCCESS) {
      // A late node races with this one. Its answer ends the reading here, and no later one.
      part.share().reopen().run();
      reader.keepPartsApart();
      CompletableFuture<Void> ending = part.answer().thenRun(division.work()::close);
      List<T> own = readHere();
      if (isGivenUp(part)) {
        return own;
      }
      ending.join();
    }
    return List.of(decode(part));
  }

  /** Ends the call unless its answer is there. */
  private boolean isGivenUp(Sent part) {
    CompletableFuture<byte[]> answer = part.answer();
    boolean _ = answer.cancel(false);
    if (answer.state() == Future.State.SUCCESS) {
      return false;
    }
    if (answer.isCancelled()) {
      long now = context.clock().nanos();
      noteSpeed(part.node(), part.share().rows(), now - sentNanos);
      if (!part.share().isKeptHere()) {
        nodes.paces().rest(part.node(), now, now - sentNanos);
      }
    }
    String why = answer.isCancelled() ? "no answer in time" : answer.exceptionNow().getMessage();
    note(new NodeWork(part.node(), part.share().chunks(), 0, 0, 0, String.valueOf(why)));
    return true;
  }

  private T decode(Sent part) {
    byte[] answer = part.answer().resultNow();
    var source = new PortableReader(ByteBuffer.wrap(answer), spread.builtins());
    FragmentWork work = source.read(FragmentWork.class);
    division.splits().reads().counters().addRows(work.rows());
    noteSpeed(part.node(), part.share().rows(), work.nanos());
    patience.noteCost(part.share().rows(), work.nanos());
    PlanMeasures measures = context.measures();
    if (measures != null) {
      count(work.counts(), measures);
      note(
          new NodeWork(
              part.node(), part.share().chunks(), work.rows(), work.nanos(), answer.length, null));
    }
    unfinished.read(source);
    return reader.decode(source);
  }

  /** Adds another node's counts, which begin with those of the reader's own operators. */
  private void count(List<PlanMeasures.Counts> counts, PlanMeasures measures) {
    List<PhysicalPlan> links = input.links();
    List<PhysicalPlan> repeated = Pipelines.repeated(links);
    List<PlanMeasures.Measure> looping =
        Stream.concat(division.looping().stream(), repeated.stream()).map(measures::of).toList();
    List<PlanMeasures.Measure> all =
        Stream.concat(links.stream(), repeated.stream()).map(measures::of).toList();
    for (int i = 0; i < all.size(); i++) {
      PlanMeasures.Measure measure = all.get(i);
      PlanMeasures.Counts more = counts.get(counts.size() - all.size() + i);
      // The sort below DISTINCT ON shares its measure.
      if (all.indexOf(measure) < i) {
        continue;
      }
      if (looping.contains(measure)) {
        measure.addLoops(more);
      } else {
        measure.add(more);
      }
    }
  }

  private void note(NodeWork work) {
    PlanMeasures measures = context.measures();
    if (measures != null) {
      measures.of(input.links().getLast()).add(work);
    }
  }

  /** Ends the other nodes' work, and lets the segments go. */
  @Override
  public void close() {
    sent.forEach(part -> part.answer().cancel(false));
    division.close();
  }
}

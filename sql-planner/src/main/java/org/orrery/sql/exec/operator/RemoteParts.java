package org.orrery.sql.exec.operator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.PlanMeasures.NodeWork;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Reads a scan with the help of other nodes. The scan begins here; once it proves large, what is
 * left is dealt to the nodes that keep it. The share of a node that fails, refuses or is late is
 * read here at the same snapshot, so errors are always this node's own.
 */
final class RemoteParts<T> implements AutoCloseable {
  /** Between two looks at a cancel and at the node, while an answer is awaited. */
  private static final long LOOK_NANOS = 20_000_000;

  /** Merging, sorting and sending a value of a result costs about as much as scanning this many. */
  private static final int RESULT_VALUE_COST = 128;

  /** A share that is cut further is over too soon to show this node's speed. */
  private static final double TIMED_PART_MIN = 0.75;

  private final SharedInput input;
  private final PartReader<T> reader;
  private final ExecutionContext context;
  private final ScanSplits splits;
  private final ScanSpread spread;
  private final ScanNodes nodes;

  /** Filled by one of the threads that read, and used when they have all ended. */
  private final List<HeldScan> held = new ArrayList<>();

  private final List<Sent> sent = new ArrayList<>();
  private final UnfinishedJoins unfinished = new UnfinishedJoins();
  private long sentNanos;
  private @Nullable Deal deal;

  /** Rows a nanosecond, by each node's own clock: a busy leader notices answers late. */
  private final Map<String, Double> speeds = new HashMap<>();

  /** When this node began, and the rows of each chunk that it has read. */
  private final long startNanos;

  private final Map<Long, Long> ownRowsOfChunks = new HashMap<>();

  private final Patience patience = new Patience();

  /** How many nodes were waited for. */
  private int awaited;

  /** How the scan was shared. */
  private record Deal(int planHash, NodeShares shares, int columnCount) {}

  private record Sent(String node, NodeShares.Share share, CompletableFuture<byte[]> answer) {}

  RemoteParts(SharedInput input, PartReader<T> reader, ScanSpread spread, ScanNodes nodes) {
    this.input = input;
    this.reader = reader;
    this.context = input.factory().context();
    this.splits = Objects.requireNonNull(input.splits());
    this.spread = spread;
    this.nodes = nodes;
    this.startNanos = context.clock().nanos();
    splits.countInto(ownRowsOfChunks);
  }

  /** Has the scan dealt once it proves large, if that is worth it then. */
  void watch() {
    watch(null);
  }

  private void watch(@Nullable LongSupplier awayReads) {
    ScanRequest request = splits.request();
    // Terms are looked up, which costs less than asking a node. Row ids must come from one cursor.
    if (request != null
        && request.lookups().terms().isEmpty()
        && !input.joins().isTurned()
        && !Pipelines.readsRowIds(input.links())) {
      splits.onVeryMuch(
          spread.blocksMin(),
          awayReads,
          () -> {
            if (reader.isWorthSharing(splits.blocksRead())) {
              send(request);
            }
          });
    }
  }

  /** Reads and merges all parts. */
  T readAll() {
    long readsBefore = nodes.awayReads();
    watch(() -> nodes.awayReads() - readsBefore);
    var parts = new ArrayList<>(readHere());
    for (Sent each = awaitNext(true); each != null; each = awaitNext(true)) {
      parts.addAll(partsOf(each));
    }
    Operator rest = heldBack();
    if (rest != null) {
      parts.add(reader.read(rest));
    }
    // Looking first rows up shows no speed.
    if (speeds.size() > 1 && Objects.requireNonNull(splits.request()).firstOf() == null) {
      nodes.paces().learn(speeds);
    }
    T result = reader.merge(parts);
    if (deal != null && !sent.isEmpty()) {
      double scanned = (double) deal.shares().rows() * deal.columnCount();
      double tail = RESULT_VALUE_COST * reader.valueCount(result) / scanned;
      nodes.paces().learnTail(deal.planHash(), tail);
    }
    return result;
  }

  /** What joins give once all nodes' parts are read; null for nothing, and the second time. */
  private @Nullable Operator heldBack() {
    if (!unfinished.release()) {
      return null;
    }
    splits.reopen(List.of());
    return input.start();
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
  @Nullable Operator next(Function<T, Operator> rowsOf) {
    Sent part = awaitNext(false);
    if (part == null) {
      return heldBack();
    }
    if (isGivenUp(part)) {
      splits.reopen(part.share().openers());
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
      NodeShares shares = Objects.requireNonNull(deal).shares();
      patience.noteOwnShare(now - sentNanos, shares.ownPart());
      if (shares.ownPart() >= TIMED_PART_MIN) {
        noteSpeed(nodes.self(), shares.of(nodes.self()).rows(), now - sentNanos);
      }
      long rows = ownRowsOfChunks.values().stream().mapToLong(Long::longValue).sum();
      patience.noteCost(rows, now - startNanos);
      note(new NodeWork(nodes.self(), ownRowsOfChunks.size(), rows, now - startNanos, 0, null));
    }
    Sent part = sent.get(awaited++);
    NodeShares.Share share = part.share();
    long nanosMax = share.isKeptHere() ? patience.ofKept() : patience.ofAway(share.rows(), isRaced);
    await(part, sentNanos + nanosMax);
    if (!share.isKeptHere() && !part.answer().isDone()) {
      nodes.askLast(part.node());
    }
    return part;
  }

  private List<T> readHere() {
    return ParallelParts.read(input::start, context, splits, reader::read);
  }

  private void send(ScanRequest request) {
    Set<String> others = nodes.paces().rested(nodes.others(), context.clock().nanos());
    if (others.isEmpty()) {
      return;
    }
    FragmentWriter fragment;
    try {
      fragment = new FragmentWriter(input, reader, request, spread.builtins(), others.size());
    } catch (NotPortable | OrreryException e) {
      if (e instanceof OrreryException error && error.state() != SqlState.OUT_OF_MEMORY) {
        throw error;
      }
      note(new NodeWork(null, 0, 0, 0, 0, e.getMessage()));
      return;
    }
    double tail = nodes.paces().tailOf(fragment.planHash());
    var shares = new NodeShares(nodes.self(), others, nodes.paces(), tail);
    var rests = new ArrayList<ScanSplits.Opener>();
    ScanRequest.FirstOf first = request.firstOf();
    splits.handOver(
        context.access(),
        // First rows stay with open segments, so finding them here costs less than asking a node.
        chunkId -> first != null && nodes.keepers(chunkId).contains(nodes.self()),
        (scan, chunkId) -> {
          held.add(scan);
          if (first == null) {
            shares.add(scan, nodes.keepers(chunkId));
          } else {
            List<SealedPiece> bestFirst =
                first.isDescending() ? scan.pieces().reversed() : scan.pieces();
            shares.addWhole(scan, bestFirst, nodes.keepers(chunkId));
          }
          rests.add(new ScanSplits.Opener(chunkId, scan::openRest));
        });
    shares.finish();
    deal = new Deal(fragment.planHash(), shares, Math.max(1, request.columns().length));
    input.joins().holdBack(unfinished);
    sentNanos = context.clock().nanos();
    for (String node : shares.others()) {
      NodeShares.Share share = shares.of(node);
      sent.add(new Sent(node, share, nodes.run(node, fragment.with(share.sealed()))));
    }
    splits.add(rests);
    splits.add(shares.of(nodes.self()).openers());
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
      splits.reopen(part.share().openers());
      reader.keepPartsApart();
      CompletableFuture<Void> ending = part.answer().thenRun(splits::close);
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
    FragmentRunner.Work work = source.read(FragmentRunner.Work.class);
    splits.reads().counters().addRows(work.rows());
    noteSpeed(part.node(), part.share().rows(), work.nanos());
    patience.noteCost(part.share().rows(), work.nanos());
    PlanMeasures measures = context.measures();
    if (measures != null) {
      Iterator<PlanMeasures.Counts> counts = work.counts().iterator();
      input.links().forEach(link -> measures.of(link).add(counts.next()));
      Pipelines.repeated(input.links()).forEach(each -> measures.of(each).addLoops(counts.next()));
      note(
          new NodeWork(
              part.node(), part.share().chunks(), work.rows(), work.nanos(), answer.length, null));
    }
    unfinished.read(source);
    return reader.decode(source);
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
    held.forEach(HeldScan::close);
  }
}

package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.portion.SharedPortions;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Divides the portions of a plan: each node gets a stretch of them, and this node keeps the first.
 * A portion needs all its rows in one place, so those that are not sealed travel with it. The
 * newest times may have too many of these, and then stay here too.
 */
final class PortionDivision implements Division {
  /** Sorting or grouping a value in a portion costs about as much as scanning this many. */
  private static final int VALUE_COST = 4;

  /** What a value may take in an answer. */
  private static final int VALUE_BYTES = 16;

  /** Sending a row costs so much that at most one in so many may be unsealed. */
  private static final int ROWS_AN_UNSEALED_ROW = 2;

  private final SharedPortions portions;
  private final ExecutionContext context;
  private final ScanNodes nodes;

  /** The chunks that portions of other nodes read; null for one whose segments cannot be held. */
  private final Map<Long, @Nullable HeldScan> held = new HashMap<>();

  private Map<Long, Long> rowsRead = Map.of();

  /** The portions that stay here although their rows come behind those of other nodes. */
  private List<Portion> last = List.of();

  PortionDivision(SharedPortions portions, ExecutionContext context, ScanNodes nodes) {
    this.portions = portions;
    this.context = context;
    this.nodes = nodes;
  }

  @Override
  public SharedWork work() {
    return portions;
  }

  @Override
  public ScanSplits splits() {
    return portions.splits();
  }

  @Override
  public List<PhysicalPlan> looping() {
    return portions.ownLinks();
  }

  @Override
  public void countInto(Map<Long, Long> rows) {
    rowsRead = rows;
    portions.countInto(rows);
  }

  @Override
  public void watch(long blocksMin, boolean readsAll, Predicate<Sample> look) {
    portions.afterSome(
        (part, nanos) -> {
          if (blocksOf(portions.rows()) < blocksMin) {
            return true;
          }
          // The first portion may be nearly empty, as that of NULL often is.
          long rows = rowsRead.values().stream().mapToLong(Long::longValue).sum();
          long valuesMax = (long) (part * FragmentWriter.answerBytesMax(context, 1) / VALUE_BYTES);
          return 2 * rows >= portions.rowsOf(1)
              && look.test(new Sample(blocksOf((double) rows), nanos, part, valuesMax));
        });
  }

  /** How many blocks a scan reads in the time that so many rows take in portions. */
  private long blocksOf(double rows) {
    return (long) (rows * request().columns().length * VALUE_COST / Batch.ROWS_MAX);
  }

  private ScanRequest request() {
    return Objects.requireNonNull(splits().request());
  }

  @Override
  public Deal deal(NodeWeights weights) {
    double part = weights.ofOthers() / (weights.ofOthers() + weights.of(weights.self()));
    int count = portions.countLeft();
    List<Portion> unsealed = takeUnsealed();
    // Where the order counts, this node gets to them only when the others have ended.
    int together = portions.isUnordered() ? count : count - unsealed.size();
    List<Portion> dealt = portions.takeLast((int) Math.ceil(part * together));
    List<Share> shares;
    try {
      shares = NotPortable.ifHeapIsShort(() -> shares(dealt, weights));
    } catch (NotPortable e) {
      portions.putBack(dealt);
      portions.putBack(unsealed);
      throw e;
    }
    if (portions.isUnordered()) {
      portions.putBack(unsealed);
    } else {
      last = unsealed;
    }
    return new Deal(shares, portions.rowsOf(portions.countLeft()));
  }

  /** Takes away the last portions while their rows are mostly unsealed. */
  private List<Portion> takeUnsealed() {
    var taken = new ArrayList<Portion>();
    List<Portion> next = portions.takeLast(1);
    for (; !next.isEmpty() && isUnsealed(next.getFirst()); next = portions.takeLast(1)) {
      taken.addAll(next);
    }
    portions.putBack(next);
    return taken.reversed();
  }

  private boolean isUnsealed(Portion portion) {
    long left = portions.rowsOf(1) / ROWS_AN_UNSEALED_ROW;
    for (Split split : splits().chunksOf(portion)) {
      try (ScanCursor rows = openUnsealed(portion, split)) {
        while (rows != null && left >= 0 && rows.next()) {
          left -= rows.visibleCount();
        }
      }
    }
    return left < 0;
  }

  private @Nullable ScanCursor openUnsealed(Portion portion, Split split) {
    HeldScan scan = hold(split);
    return portion.open(
        request(),
        narrow -> scan == null ? context.access().open(narrow, split) : scan.openRest(narrow));
  }

  private List<Share> shares(List<Portion> dealt, NodeWeights weights) {
    var shares = new ArrayList<Share>();
    double weightSoFar = 0;
    int end = 0;
    for (String node : weights.others()) {
      weightSoFar += weights.of(node);
      int first = end;
      end =
          node.equals(weights.others().getLast())
              ? dealt.size()
              : (int) Math.round(dealt.size() * weightSoFar / weights.ofOthers());
      if (end > first) {
        shares.add(share(node, dealt.subList(first, end)));
      }
    }
    return shares;
  }

  private Share share(String node, List<Portion> own) {
    long rows = portions.rowsOf(own.size());
    var unsealed = new UnsealedRows(portions.scannedTypes(), rows / ROWS_AN_UNSEALED_ROW, context);
    var sealed = new HashMap<Long, List<SealedPiece>>();
    var parts = new ArrayList<DealtPortions.Part>();
    for (Portion portion : own) {
      var chunks = new ArrayList<Long>();
      var ofChunks = new HashMap<Long, byte[]>();
      for (Split split : splits().chunksOf(portion)) {
        long chunkId = split.chunk().chunkId();
        HeldScan scan = hold(split);
        chunks.add(chunkId);
        sealed.putIfAbsent(chunkId, scan == null ? List.of() : scan.pieces());
        byte[] bytes = unsealed.write(openUnsealed(portion, split));
        if (bytes != null) {
          ofChunks.put(chunkId, bytes);
        }
      }
      parts.add(new DealtPortions.Part(portion, chunks, ofChunks));
    }
    return new Share(
        node,
        rows,
        sealed.size(),
        sealed.keySet().stream().allMatch(chunkId -> nodes.keepers(chunkId).contains(nodes.self())),
        new DealtPortions(portions.linkCount(), rows, sealed, parts),
        () -> portions.reopen(own));
  }

  private @Nullable HeldScan hold(Split split) {
    long chunkId = split.chunk().chunkId();
    if (!held.containsKey(chunkId)) {
      held.put(chunkId, context.access().hold(request(), split));
    }
    return held.get(chunkId);
  }

  @Override
  public boolean reopenLast() {
    List<Portion> left = last;
    last = List.of();
    portions.reopen(left);
    return !left.isEmpty();
  }

  @Override
  public void close() {
    held.values().stream().filter(Objects::nonNull).forEach(HeldScan::close);
  }
}

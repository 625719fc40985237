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
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Divides the portions of a plan: each node gets a stretch of them, and this node keeps the first.
 * A portion needs all its rows in one place, so those that are not sealed travel with it.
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
    portions.countInto(rows);
  }

  @Override
  public void watch(long blocksMin, boolean readsAll, Predicate<Sample> look) {
    portions.afterSome(
        (part, nanos) -> {
          double blocks = portions.rows() * request().columns().length / Batch.ROWS_MAX;
          long valuesMax = (long) (part * FragmentWriter.answerBytesMax(context, 1) / VALUE_BYTES);
          return blocks * VALUE_COST < blocksMin
              || look.test(new Sample((long) (part * blocks * VALUE_COST), nanos, part, valuesMax));
        });
  }

  private ScanRequest request() {
    return Objects.requireNonNull(splits().request());
  }

  @Override
  public Deal deal(NodeWeights weights) {
    double ofOthers = weights.ofOthers();
    List<Portion> dealt = portions.takeLast(ofOthers / (ofOthers + weights.of(weights.self())));
    long ownRows = portions.rowsLeft();
    var shares = new ArrayList<Share>();
    boolean isDealt = false;
    try {
      double weightSoFar = 0;
      int end = 0;
      for (String node : weights.others()) {
        weightSoFar += weights.of(node);
        int first = end;
        end = (int) Math.round(dealt.size() * weightSoFar / ofOthers);
        if (end > first) {
          List<Portion> own = dealt.subList(first, end);
          shares.add(NotPortable.ifHeapIsShort(() -> share(node, own)));
        }
      }
      isDealt = true;
      return new Deal(shares, ownRows);
    } finally {
      if (!isDealt) {
        portions.putBack(dealt);
      }
    }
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
        byte[] bytes =
            unsealed.write(
                portion.open(
                    request(),
                    narrow ->
                        scan == null
                            ? context.access().open(narrow, split)
                            : scan.openRest(narrow)));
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
  public void reopenEmpty() {
    portions.reopen(List.of());
  }

  @Override
  public void close() {
    held.values().stream().filter(Objects::nonNull).forEach(HeldScan::close);
  }
}

package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.cluster.ScanNodes;

/** Divides a scan into pieces of segments, each for a node that keeps it. */
final class PieceDivision implements Division {
  private final ScanSplits splits;
  private final ExecutionContext context;
  private final ScanNodes nodes;

  /** Filled by one of the threads that read, and used when they have all ended. */
  private final List<HeldScan> held = new ArrayList<>();

  PieceDivision(ScanSplits splits, ExecutionContext context, ScanNodes nodes) {
    this.splits = splits;
    this.context = context;
    this.nodes = nodes;
  }

  @Override
  public SharedWork work() {
    return splits;
  }

  @Override
  public ScanSplits splits() {
    return splits;
  }

  @Override
  public List<PhysicalPlan> looping() {
    return List.of();
  }

  @Override
  public void countInto(Map<Long, Long> rows) {
    splits.countInto(rows);
  }

  @Override
  public void watch(long blocksMin, boolean readsAll, Predicate<Sample> look) {
    ScanRequest request = splits.request();
    // Terms are looked up, which costs less than asking a node.
    if (request == null || !request.lookups().terms().isEmpty()) {
      return;
    }
    long readsBefore = context.access().awayReads();
    long rowsBefore = context.scannedRows();
    long startNanos = context.clock().nanos();
    splits.onVeryMuch(
        blocksMin,
        readsAll ? () -> context.access().awayReads() - readsBefore : null,
        () -> {
          long blocks = splits.blocksRead();
          if (request.firstOf() != null) {
            // The best chunks give most first rows, so they predict nothing.
            return look.test(new Sample(blocks, Long.MAX_VALUE, 0, Long.MAX_VALUE));
          }
          double part =
              (context.scannedRows() - rowsBefore) / Math.max(1.0, (double) splits.rows());
          long nanos = context.clock().nanos() - startNanos;
          return look.test(new Sample(blocks, nanos, Math.min(1, part), Long.MAX_VALUE));
        });
  }

  @Override
  public Deal deal(NodeWeights weights) {
    var shares = new NodeShares(weights);
    var rests = new ArrayList<ScanSplits.Opener>();
    ScanRequest request = Objects.requireNonNull(splits.request());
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
          rests.add(new ScanSplits.Opener(chunkId, () -> scan.openRest(request)));
        });
    shares.finish();
    NodeShares.Share own = shares.of(nodes.self());
    splits.add(rests);
    splits.add(own.openers());
    return new Deal(Each.mapped(shares.others(), node -> share(node, shares.of(node))), own.rows());
  }

  private Share share(String node, NodeShares.Share pieces) {
    return new Share(
        node,
        pieces.rows(),
        pieces.chunks(),
        pieces.isKeptHere(),
        pieces.sealed(),
        () -> splits.reopen(pieces.openers()));
  }

  @Override
  public boolean reopenLast() {
    splits.reopen(List.of());
    return false;
  }

  @Override
  public void close() {
    held.forEach(HeldScan::close);
  }
}

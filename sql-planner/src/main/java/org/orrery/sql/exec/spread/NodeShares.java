package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.SealedPiece;

/**
 * Deals the pieces of a scan to the nodes that keep them, in proportion to their paces. A large
 * segment is cut among all its keepers. Small segments with the same keepers are lined up and cut
 * like one, so most stay whole and neighbours in time go to one node. The cuts move little from
 * scan to scan, so each node finds its blocks in its caches again.
 */
final class NodeShares {
  /** A segment is large from this many stripes for each keeper on. */
  private static final int LARGE_STRIPES_MIN = 8;

  private final String self;
  private final NodeWeights weights;
  private final Map<List<String>, List<Piece>> smallByReaders = new LinkedHashMap<>();
  private final Map<String, Share> shares = new TreeMap<>();

  private record Piece(SealedPiece sealed, HeldScan held, boolean isKeptHere) {}

  /** What one node reads. */
  static final class Share {
    private final List<Piece> pieces = new ArrayList<>();
    private final double pace;
    private long rows;

    /** The rows that the node would have if stripes could be cut. */
    private double rowsDue;

    private Share(double pace) {
      this.pace = pace;
    }

    long rows() {
      return rows;
    }

    List<SealedPiece> sealed() {
      return pieces.stream().map(Piece::sealed).toList();
    }

    /** What reads the share on this node. */
    List<ScanSplits.Opener> openers() {
      return pieces.stream()
          .map(
              piece ->
                  new ScanSplits.Opener(
                      piece.sealed().chunkId(), () -> piece.held().open(piece.sealed())))
          .toList();
    }

    int chunks() {
      return (int) pieces.stream().mapToLong(piece -> piece.sealed().chunkId()).distinct().count();
    }

    /** Whether this node has all the files too. */
    boolean isKeptHere() {
      return pieces.stream().allMatch(Piece::isKeptHere);
    }
  }

  /** Nothing is dealt yet. */
  NodeShares(NodeWeights weights) {
    this.weights = weights;
    this.self = weights.self();
  }

  /** Takes a chunk's pieces. This node gets those that no keeper can read now. */
  void add(HeldScan held, List<String> keepers) {
    List<String> able = keepers.stream().filter(weights::has).sorted().toList();
    List<String> readers = able.isEmpty() ? List.of(self) : able;
    for (SealedPiece sealed : held.pieces()) {
      var piece = new Piece(sealed, held, keepers.contains(self));
      if (sealed.stripes() >= readers.size() * LARGE_STRIPES_MIN) {
        cut(List.of(piece), readers);
      } else {
        smallByReaders.computeIfAbsent(readers, _ -> new ArrayList<>()).add(piece);
      }
    }
  }

  /**
   * Gives all of some pieces to the first of their keepers that can read now. That keeper is the
   * same from scan to scan, so it finds what it has learnt of the segments.
   */
  void addWhole(HeldScan held, List<SealedPiece> pieces, List<String> keepers) {
    Share share = of(keepers.stream().filter(weights::has).findFirst().orElse(self));
    for (SealedPiece sealed : pieces) {
      share.pieces.add(new Piece(sealed, held, keepers.contains(self)));
      share.rows += sealed.rows();
    }
  }

  /** Completes the shares, after the last chunk. */
  void finish() {
    smallByReaders.forEach((readers, pieces) -> cut(pieces, readers));
    smallByReaders.clear();
  }

  /**
   * Gives each reader a stretch of a line of pieces. Later lines make up for what rounding took.
   */
  private void cut(List<Piece> line, List<String> readers) {
    List<Share> takers = readers.stream().map(this::of).toList();
    long rows = line.stream().mapToLong(piece -> piece.sealed().rows()).sum();
    double allPaces = takers.stream().mapToDouble(share -> share.pace).sum();
    takers.forEach(share -> share.rowsDue += rows * share.pace / allPaces);
    int taker = 0;
    for (Piece piece : line) {
      SealedPiece sealed = piece.sealed();
      int end = sealed.firstStripe();
      while (end < sealed.endStripe()) {
        Share share = takers.get(taker);
        boolean isLast = taker == takers.size() - 1;
        int first = end;
        while (end < sealed.endStripe()
            && (isLast || share.rows + sealed.rowsOf(end) / 2.0 <= share.rowsDue)) {
          share.rows += sealed.rowsOf(end++);
        }
        if (end > first) {
          share.pieces.add(new Piece(sealed.part(first, end), piece.held(), piece.isKeptHere()));
        }
        taker += end < sealed.endStripe() ? 1 : 0;
      }
    }
  }

  /** A node's share, which may be empty. */
  Share of(String node) {
    return shares.computeIfAbsent(node, _ -> new Share(weights.of(node)));
  }

  /** The other nodes that have something to read, by name. */
  List<String> others() {
    return shares.keySet().stream()
        .filter(node -> !node.equals(self) && of(node).rows > 0)
        .toList();
  }
}

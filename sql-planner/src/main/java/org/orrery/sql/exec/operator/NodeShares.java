package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.SealedPiece;

/**
 * Deals the pieces of a scan to the nodes that keep them. A large segment is cut among all its
 * keepers, always in the same way, so that each finds its blocks in its caches again. A small one
 * goes to the keeper that has least so far.
 */
final class NodeShares {
  /** A segment is large from this many stripes for each keeper on. */
  private static final int LARGE_STRIPES_MIN = 8;

  private final String self;
  private final Set<String> nodes;
  private final Map<String, Share> shares = new TreeMap<>();

  private record Piece(SealedPiece sealed, HeldScan held) {}

  /** What one node reads. */
  static final class Share {
    private final List<Piece> pieces = new ArrayList<>();
    private long rows;
    private boolean isKeptHere = true;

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
      return isKeptHere;
    }
  }

  /** Nothing is dealt yet; {@code others} are the nodes that can read now. */
  NodeShares(String self, Set<String> others) {
    this.self = self;
    this.nodes = new HashSet<>(others);
    nodes.add(self);
  }

  /** Deals a chunk's pieces. This node gets those that no keeper can read now. */
  void deal(HeldScan held, List<String> keepers) {
    List<String> able = keepers.stream().filter(nodes::contains).toList();
    List<String> readers = able.isEmpty() ? List.of(self) : able;
    for (SealedPiece piece : held.pieces()) {
      int parts = Math.min(readers.size(), piece.stripes());
      // Parts of few stripes differ much in size, so only the load can say who gets them.
      boolean isLarge = piece.stripes() >= parts * LARGE_STRIPES_MIN;
      for (int part = 0; part < parts; part++) {
        Share share = isLarge ? of(readers.get(part)) : least(readers);
        SealedPiece cut = piece.part(part, parts);
        share.pieces.add(new Piece(cut, held));
        share.rows += cut.rows();
        share.isKeptHere &= keepers.contains(self);
      }
    }
  }

  private Share least(List<String> readers) {
    Share least = of(readers.getFirst());
    for (String reader : readers) {
      least = of(reader).rows < least.rows ? of(reader) : least;
    }
    return least;
  }

  /** A node's share, which may be empty. */
  Share of(String node) {
    return shares.computeIfAbsent(node, _ -> new Share());
  }

  /** The other nodes that have something to read, by name. */
  List<String> others() {
    return shares.keySet().stream()
        .filter(node -> !node.equals(self) && of(node).rows > 0)
        .toList();
  }
}

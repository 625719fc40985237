package org.orrery.sql.exec.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.SealedPiece;

/** Every stripe goes to one node that can read it, and the nodes get like shares. */
class NodeSharesTest {
  private static final List<String> NODES = List.of("a", "b", "c", "d", "e");
  private static final int STRIPE_ROWS = SealedPiece.STRIPE_BLOCKS * Batch.ROWS_MAX;

  private record Held(List<SealedPiece> pieces) implements HeldScan {
    static Held of(long chunkId, int rows) {
      return new Held(
          List.of(
              new SealedPiece(
                  chunkId, "", 1, rows, 0, 0, new byte[0], 0, SealedPiece.stripesOf(rows))));
    }

    @Override
    public ScanCursor open(SealedPiece piece) {
      throw new AssertionError("dealing opens nothing");
    }

    @Override
    public @Nullable ScanCursor openRest() {
      return null;
    }

    @Override
    public void close() {}
  }

  private static List<String> keepers(long chunkId) {
    return LongStream.range(chunkId, chunkId + 3)
        .mapToObj(at -> NODES.get((int) (at % NODES.size())))
        .toList();
  }

  private static long rows(NodeShares shares, String node) {
    return shares.of(node).sealed().stream().mapToLong(SealedPiece::rows).sum();
  }

  @Test
  void keepersGetLikeSharesOfAllRows() {
    var random = new SplittableRandom(1);
    for (int stripesMax : new int[] {1, 5, 100}) {
      var shares = new NodeShares("a", Set.of("b", "c", "d", "e"));
      long all = 0;
      for (long chunkId = 0; chunkId < 200; chunkId++) {
        int rows = 1 + random.nextInt(stripesMax * STRIPE_ROWS);
        shares.deal(Held.of(chunkId, rows), keepers(chunkId));
        all += rows;
      }
      assertThat(NODES.stream().mapToLong(node -> rows(shares, node)).sum()).isEqualTo(all);
      for (String node : NODES) {
        assertThat(shares.of(node).sealed())
            .allMatch(piece -> keepers(piece.chunkId()).contains(node));
        assertThat(rows(shares, node)).isBetween(all * 17 / 100, all * 23 / 100);
      }
    }
  }

  @Test
  void leaderGetsWhatNoKeeperCanRead() {
    var shares = new NodeShares("a", Set.of("e"));
    shares.deal(Held.of(1, 10), keepers(1));
    shares.deal(Held.of(2, 20), keepers(2));
    assertThat(rows(shares, "a")).isEqualTo(10);
    assertThat(shares.others()).containsExactly("e");
    assertThat(shares.of("e").isKeptHere()).isFalse();
  }
}

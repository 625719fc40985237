package org.orrery.sql.exec.spread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.cluster.NodePaces;

/** Every stripe goes to one node that can read it, and the nodes get like shares. */
class NodeSharesTest {
  private static final List<String> NODES = List.of("a", "b", "c", "d", "e");
  private static final int PLAN = -7;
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
    public @Nullable ScanCursor openRest(ScanRequest wanted) {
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
      var shares =
          new NodeShares(new NodeWeights("a", Set.of("b", "c", "d", "e"), new NodePaces(), 0));
      long all = 0;
      for (long chunkId = 0; chunkId < 200; chunkId++) {
        int rows = 1 + random.nextInt(stripesMax * STRIPE_ROWS);
        shares.add(Held.of(chunkId, rows), keepers(chunkId));
        all += rows;
      }
      shares.finish();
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
    var shares = new NodeShares(new NodeWeights("a", Set.of("e"), new NodePaces(), 0));
    shares.add(Held.of(1, 10), keepers(1));
    shares.add(Held.of(2, 20), keepers(2));
    shares.finish();
    assertThat(rows(shares, "a")).isEqualTo(10);
    assertThat(shares.others()).containsExactly("e");
    assertThat(shares.of("e").isKeptHere()).isFalse();
  }

  private static NodeShares ofTwelveSmallSegments(NodePaces paces) {
    var shares = new NodeShares(new NodeWeights("a", Set.of("b", "c"), paces, paces.tailOf(PLAN)));
    for (int chunkId = 0; chunkId < 12; chunkId++) {
      shares.add(Held.of(chunkId, 11 * STRIPE_ROWS), keepers(0));
    }
    shares.finish();
    return shares;
  }

  @Test
  void smallSegmentsStayWholeAndTogether() {
    NodeShares shares = ofTwelveSmallSegments(new NodePaces());

    assertThat(shares.of("b").sealed()).map(SealedPiece::chunkId).containsExactly(4L, 5L, 6L, 7L);
    assertThat(shares.of("b").sealed()).allMatch(piece -> piece.stripes() == 11);
  }

  @Test
  void sharesFollowTheSpeedsOfNodes() {
    var paces = new NodePaces();
    for (int scan = 0; scan < 50; scan++) {
      paces.learn(Map.of("a", 10.0, "b", 20.0, "c", 30.0));
    }

    NodeShares shares = ofTwelveSmallSegments(paces);

    assertThat(keepers(0))
        .map(node -> rows(shares, node) / STRIPE_ROWS)
        .containsExactly(22L, 44L, 66L);
  }

  @Test
  void stalledNodeIsTriedAgain() {
    var paces = new NodePaces();
    for (int scan = 0; scan < 1_000; scan++) {
      paces.learn(Map.of("a", 1.0, "b", 1e-9, "c", 1.0));
    }
    assertThat(paces.of("a")).isLessThan(2);
    assertThat(rows(ofTwelveSmallSegments(paces), "b")).isPositive();

    for (int scan = 0; scan < 30; scan++) {
      paces.learn(Map.of("a", 1.0, "c", 1.0));
    }

    assertThat(paces.of("b")).isGreaterThan(0.9);
  }

  @Test
  void leaderReadsLessByTheWorkThatFollowsTheScan() {
    var paces = new NodePaces();
    paces.learnTail(PLAN, 0.25);

    NodeShares shares = ofTwelveSmallSegments(paces);

    // The tail is worth 33 of the 132 stripes.
    assertThat(keepers(0))
        .map(node -> rows(shares, node) / STRIPE_ROWS)
        .containsExactly(22L, 55L, 55L);
    assertThat(paces.tailOf(PLAN + 256)).isZero();
  }

  @Test
  void leaderReadsMoreWhileOthersBuildTheirJoins() {
    var paces = new NodePaces();
    paces.learnTail(PLAN, -0.25);

    NodeShares shares = ofTwelveSmallSegments(paces);

    // The others begin when the leader has read 33 of the 132 stripes.
    assertThat(keepers(0))
        .map(node -> rows(shares, node) / STRIPE_ROWS)
        .containsExactly(66L, 33L, 33L);
  }

  @Test
  void leaderReadsSomethingHoweverMuchFollows() {
    var paces = new NodePaces();
    paces.learnTail(PLAN, 100);

    assertThat(rows(ofTwelveSmallSegments(paces), "a") / STRIPE_ROWS).isEqualTo(15);
  }
}

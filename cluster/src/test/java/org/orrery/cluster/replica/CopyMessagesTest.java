package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.CopyMessages.Listing;
import org.orrery.cluster.replica.CopyMessages.Opening;
import org.orrery.cluster.replica.CopyMessages.Piece;
import org.orrery.cluster.replica.CopyMessages.Wanted;

/** Requests between nodes arrive as they were sent, and damage in them is told as such. */
class CopyMessagesTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final Peer PEER = new Peer("a", "[::1]:7432");

  private static <T> void check(T message, byte[] encoded, Function<byte[], T> decoder) {
    assertThat(decoder.apply(encoded)).usingRecursiveComparison().isEqualTo(message);
    checkDamaged(encoded, decoder);
  }

  private static void checkDamaged(byte[] encoded, Function<byte[], ?> decoder) {
    var random = new SplittableRandom(SEED);
    for (int round = 0; round < 3_000; round++) {
      byte[] bytes = encoded.clone();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      int length = random.nextBoolean() ? bytes.length : random.nextInt(bytes.length);
      try {
        assertThat(decoder.apply(Arrays.copyOf(bytes, length))).isNotNull();
      } catch (OrreryException e) {
        assertThat(e.state().code()).as("seed %d, round %d", SEED, round).isEqualTo("XX001");
      }
    }
  }

  @Test
  void aListing() {
    var members = new Members(List.of(new Member(PEER, 3, true)));
    var listing =
        new Listing(
            7, new RaftNode.Applied(new EntryId(1, 2), members), List.of(Path.of("a/b")), 9);

    check(listing, listing.encode(), Listing::decode);
    assertThat(Listing.decode(withoutLast(listing.encode(), Long.BYTES)).repeatedEnd()).isZero();
  }

  @Test
  void anOpening() {
    var opening = new Opening(1, new EntryId(2, 3));

    check(opening, opening.encode(), Opening::decode);
    assertThat(Opening.decode(withoutLast(opening.encode(), 2 * Long.BYTES)))
        .isEqualTo(new Opening(1, EntryId.START));
  }

  /** A message as an older version sends it. */
  private static byte[] withoutLast(byte[] message, int bytes) {
    return Arrays.copyOf(message, message.length - bytes);
  }

  @Test
  void aRequest() {
    var wanted = new Wanted(1, 2, Path.of("a/b"), 3, new byte[] {4, 5});

    check(wanted, wanted.encode(), Wanted::decode);
  }

  @Test
  void aPieceThatEndsInZeros() {
    for (int count : new int[] {10, 1_000}) {
      ByteBuffer bytes = Piece.room(count);
      bytes.put(bytes.position() + 1, (byte) 3);
      byte[] encoded = new Piece(1, 2, bytes).encode();

      assertThat(encoded).hasSizeLessThan(100);
      assertThat(Piece.decode(encoded)).isEqualTo(new Piece(1, 2, bytes));
      checkDamaged(encoded, Piece::decode);
    }
  }

  @Test
  void aDescription() {
    var node =
        new NodeDescription(
            NodeDescription.Version.current("1.0"),
            PEER,
            4,
            NodeDescription.Standing.SERVING,
            List.of(PEER),
            5,
            true);

    check(node, node.encode(), NodeDescription::decode);
  }
}

package org.orrery.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.raft.RaftMessage.Stamp;
import org.orrery.data.Wire;

/** Messages on their way between nodes. */
class EnvelopeTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private static final List<RaftMessage> MESSAGES =
      List.of(
          new RaftMessage.Append(
              new Stamp(1, 2),
              new EntryId(3, 4),
              true,
              5,
              6,
              false,
              List.of(new JournalEntry(new EntryId(3, 5), false, new byte[] {7, 8}))),
          new RaftMessage.Appended(
              new Stamp(1, 2),
              RaftMessage.Outcome.FULL,
              3,
              new Fitness(4, true, 5, 6, "0.1 ä", true, true)),
          new RaftMessage.Vote(true, new EntryId(1, 2)),
          new RaftMessage.Voted(false, 1, true, 2),
          new RaftMessage.TakeOver());

  private static byte[] encode(RaftMessage message) {
    return Wire.encode(new Envelope(11, 12, 13, message)::write);
  }

  @Test
  void aMessageArrivesAsItWasSentWhateverALaterVersionAdds() {
    for (RaftMessage message : MESSAGES) {
      byte[] bytes = encode(message);

      assertThat(Envelope.decode(ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + 9))))
          .usingRecursiveComparison()
          .isEqualTo(new Envelope(11, 12, 13, message));
    }
  }

  @Test
  void damageIsToldFromAnyOtherError() {
    var random = new SplittableRandom(SEED);
    for (int round = 0; round < 10_000; round++) {
      byte[] bytes = encode(MESSAGES.get(random.nextInt(MESSAGES.size())));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        int length = random.nextBoolean() ? bytes.length : random.nextInt(bytes.length);
        assertThat(Envelope.decode(ByteBuffer.wrap(bytes, 0, length))).isNotNull();
      } catch (OrreryException e) {
        assertThat(e.state().code()).as("seed %d, round %d", SEED, round).isEqualTo("XX001");
      }
    }
  }
}

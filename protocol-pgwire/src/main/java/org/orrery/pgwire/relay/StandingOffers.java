package org.orrery.pgwire.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.orrery.base.limit.HeapGuard;
import org.orrery.pgwire.codec.MessageKind;
import org.orrery.pgwire.codec.ValuesOffer;
import org.orrery.pgwire.spi.CopyPacker;

/** The {@link ValuesOffer}s that one leader has made last for a session. Safe for all threads. */
final class StandingOffers {

  /** An application writes to a few tables by turns. */
  private static final int OFFERS_MAX = 16;

  /** A session parses shorter texts itself, and may remember their plans. */
  private static final int MESSAGE_BYTES_MIN = 8 << 10;

  /** A longer message is not held. */
  private static final int MESSAGE_BYTES_MAX = 4 << 20;

  /** A held message is in the heap so many times: as bytes, as text, and on its way out. */
  private static final int COPIES = 4;

  private final CopyPacker packer;
  private volatile List<ValuesOffer> offers = List.of();

  StandingOffers(CopyPacker packer) {
    this.packer = packer;
  }

  /** The offer replaces one of the same head. */
  synchronized void add(ValuesOffer offer) {
    offers = Stream.concat(Stream.of(offer), others(offer)).limit(OFFERS_MAX).toList();
  }

  private synchronized void remove(ValuesOffer offer) {
    offers = others(offer).toList();
  }

  private Stream<ValuesOffer> others(ValuesOffer offer) {
    return offers.stream().filter(each -> !Arrays.equals(each.head(), offer.head()));
  }

  /** Whether the message that begins at the position is worth holding until it is whole. */
  boolean mayPack(ByteBuffer input) {
    if (offers.isEmpty() || input.remaining() < MessageBounds.HEADER_BYTES) {
      return false;
    }
    int tag = input.get(input.position());
    int length = input.getInt(input.position() + 1);
    return (tag == MessageKind.QUERY.tag() || tag == MessageKind.PARSE.tag())
        && length >= MESSAGE_BYTES_MIN
        && length <= MESSAGE_BYTES_MAX
        // Else the message passes piece by piece, and the session reads its rows.
        && HeapGuard.hasRoom((long) COPIES * length);
  }

  /** Packs the rows of a whole Query or Parse, if an offer fits, and passes key and rows on. */
  void pack(byte[] bytes, BiConsumer<byte[], byte[]> target) {
    int from = MessageBounds.HEADER_BYTES;
    if (bytes[0] == MessageKind.PARSE.tag()) {
      from = endOfString(bytes, from) + 1;
    }
    int to = endOfString(bytes, from);
    for (ValuesOffer offer : offers) {
      byte[] head = offer.head();
      if (to - from > head.length
          && Arrays.equals(head, 0, head.length, bytes, from, from + head.length)) {
        byte[] rows = packer.packValues(offer.recipe(), new String(bytes, from, to - from, UTF_8));
        if (rows == null) {
          // The session offers again once it has met a statement that could have been packed.
          remove(offer);
        } else {
          target.accept(offer.key(), rows);
        }
        return;
      }
    }
  }

  private static int endOfString(byte[] bytes, int from) {
    int end = from;
    while (end < bytes.length && bytes[end] != 0) {
      end++;
    }
    return end;
  }
}

package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.pgwire.codec.MessageKind;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.ValuesOffer;
import org.orrery.pgwire.spi.CopyPacker;
import org.orrery.pgwire.spi.ResultSink;

/**
 * Moves a relayed client's bytes to one leader. All pass unchanged, except that the data of a COPY
 * go through a {@link CopyPacker} after a {@link PackingOffer}. The session sees them as
 * well-formed CopyData, so its protocol states stay the same.
 *
 * <pre>
 *   client                  this node                          session
 *     COPY FROM STDIN  ------------------------------------->
 *                                      &lt;--- PackingOffer
 *                      &lt;-------------------------------------  CopyInResponse
 *     CopyData ...     --->            CopyData: key, batch --->
 *                                      CopyData: the rest   --->
 *     CopyDone         ------------------------------------->
 * </pre>
 *
 * <p>After a {@link ValuesOffer}, a long INSERT passes unchanged too, behind its packed rows.
 *
 * <p>Threads: one for {@link #offer}, another for {@link #run}.
 */
final class CopyInterceptor {
  private static final int COPY_DATA = MessageKind.COPY_DATA.tag();

  /**
   * Batches leave together once they have so many bytes: each message between nodes wakes three
   * threads. The session's socket has room for them.
   */
  private static final int HELD_BYTES_MAX = 96 << 10;

  /** At most this part of a COPY's batches is held, so a short COPY meets its errors at once. */
  private static final int HELD_DIVISOR = 16;

  private final CopyPacker packer;
  private final StandingOffers standing;
  private volatile @Nullable PackingOffer offer;

  CopyInterceptor(CopyPacker packer) {
    this.packer = packer;
    this.standing = new StandingOffers(packer);
  }

  /** The session has made an offer. */
  void offer(PackingOffer made) {
    ValuesOffer values = ValuesOffer.of(made);
    if (values == null) {
      offer = made;
    } else {
      standing.add(values);
    }
  }

  /**
   * Moves the client's bytes to the session until they end.
   *
   * @param opening bytes that go to {@code opener} first, as they are
   * @param source waits for the client's next bytes; null at their end
   */
  void run(
      ByteBuffer opening,
      Consumer<ByteBuffer> opener,
      Supplier<@Nullable ByteBuffer> source,
      Consumer<ByteBuffer> target) {
    var requests = new Requests(source, target);
    if (opening.hasRemaining()) {
      requests.send(opening, opener);
    }
    requests.run();
  }

  /** The client's bytes on their way. While a COPY is packed, this is the packer's input. */
  private final class Requests implements ResultSink.CopyInput {
    private final Supplier<@Nullable ByteBuffer> source;
    private final Consumer<ByteBuffer> target;

    /** The borders of messages in the bytes that the session gets. */
    private final MessageBounds sent = new MessageBounds();

    /** A CopyData's header while it is incomplete or wrong. */
    private final ByteBuffer header = ByteBuffer.allocate(MessageBounds.HEADER_BYTES);

    private ByteBuffer input = ByteBuffer.allocate(0);

    /** Unread bytes of the CopyData that the packer reads. */
    private int bodyBytesLeft;

    /** The parts of messages that the session has not got yet. */
    private final List<byte[]> held = new ArrayList<>();

    private int heldBytes;
    private long packedBytes;

    Requests(Supplier<@Nullable ByteBuffer> source, Consumer<ByteBuffer> target) {
      this.source = source;
      this.target = target;
    }

    void run() {
      while (hasInput()) {
        PackingOffer open = offer;
        int from = input.position();
        boolean isLongText = false;
        while (input.hasRemaining() && !beginsData(open)) {
          isLongText = sent.isAtType() && standing.mayPack(input);
          if (isLongText) {
            break;
          }
          sent.pass(input);
        }
        if (input.position() > from) {
          target.accept(input.slice(from, input.position() - from));
        }
        if (isLongText) {
          packText();
        } else if (open != null && input.hasRemaining()) {
          pack(open);
        }
      }
    }

    /** Waits for bytes; false at their end. */
    private boolean hasInput() {
      while (!input.hasRemaining()) {
        ByteBuffer more = source.get();
        if (more == null) {
          return false;
        }
        input = more;
      }
      return true;
    }

    /** Whether the input is at the first CopyData of an offer's COPY. */
    private boolean beginsData(@Nullable PackingOffer open) {
      return open != null
          && sent.isAtType()
          && sent.messageCount() == open.messageCount()
          && input.get(input.position()) == COPY_DATA;
    }

    /** Holds a Query or Parse until it is whole, and sends it behind its packed rows. */
    private void packText() {
      var message = new byte[1 + input.getInt(input.position() + 1)];
      int length = 0;
      while (length < message.length && hasInput()) {
        int count = Math.min(message.length - length, input.remaining());
        input.get(message, length, count);
        length += count;
      }
      if (length == message.length) {
        standing.pack(message, this::hold);
      }
      held.add(length == message.length ? message : Arrays.copyOf(message, length));
      heldBytes += length;
      sendHeld();
    }

    private void pack(PackingOffer taken) {
      offer = null;
      packedBytes = 0;
      byte[] rest = packer.pack(taken.recipe(), this, batch -> holdBatch(taken.key(), batch));
      if (rest.length > 0) {
        hold(new byte[0], rest);
      }
      sendHeld();
      // The packer may stop anywhere. The session gets the remainder as a message of its own.
      if (bodyBytesLeft > 0) {
        header.put((byte) COPY_DATA).putInt(Integer.BYTES + bodyBytesLeft);
        bodyBytesLeft = 0;
      }
      if (header.position() > 0) {
        send(ByteBuffer.allocate(header.position()).put(header.flip()).flip(), target);
        header.clear();
      }
    }

    private void holdBatch(byte[] key, byte[] batch) {
      hold(key, batch);
      packedBytes += batch.length;
      if (heldBytes >= Math.min(HELD_BYTES_MAX, packedBytes / HELD_DIVISOR)) {
        sendHeld();
      }
    }

    private void hold(byte[] key, byte[] data) {
      int length = Integer.BYTES + key.length + data.length;
      held.add(
          ByteBuffer.allocate(1 + Integer.BYTES + key.length)
              .put((byte) COPY_DATA)
              .putInt(length)
              .put(key)
              .array());
      held.add(data);
      heldBytes += 1 + length;
    }

    private void sendHeld() {
      if (heldBytes > 0) {
        ByteBuffer messages = ByteBuffer.allocate(heldBytes);
        held.forEach(messages::put);
        held.clear();
        heldBytes = 0;
        send(messages.flip(), target);
      }
    }

    private void send(ByteBuffer written, Consumer<ByteBuffer> way) {
      while (written.hasRemaining()) {
        sent.pass(written);
      }
      way.accept(written.rewind());
    }

    @Override
    public byte @Nullable [] next() {
      while (bodyBytesLeft == 0) {
        requirePacking(hasInput());
        int tag = input.get(input.position());
        if (tag == MessageKind.COPY_DONE.tag()) {
          return null;
        }
        requirePacking(tag == COPY_DATA);
        readHeader();
      }
      requirePacking(hasInput());
      var piece = new byte[Math.min(bodyBytesLeft, input.remaining())];
      input.get(piece);
      bodyBytesLeft -= piece.length;
      return piece;
    }

    private void readHeader() {
      while (header.hasRemaining()) {
        requirePacking(hasInput());
        header.put(input.get());
      }
      int length = header.getInt(1);
      requirePacking(length >= Integer.BYTES && length <= MessageKind.COPY_DATA.bytesMax());
      header.clear();
      bodyBytesLeft = length - Integer.BYTES;
    }

    /** Stops the packer at anything but data. The session decides what it means. */
    private static void requirePacking(boolean isData) {
      if (!isData) {
        throw OrreryException.of(SqlState.PROTOCOL_VIOLATION, "the data of COPY are interrupted");
      }
    }
  }
}

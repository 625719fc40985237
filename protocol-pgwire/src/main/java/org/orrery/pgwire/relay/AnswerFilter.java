package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.TlsOffer;

/**
 * Cuts one leader's bytes into messages, and gives the client whole ones, so that an error can
 * follow whenever that leader is lost. Only the leader's bytes change the state, so no client can
 * confuse it. One thread at a time.
 */
final class AnswerFilter {

  /** A longer message goes to the client piece by piece. */
  static final int HELD_BYTES_MAX = 4 << 20;

  private static final int IDLE_BYTES_MAX = 16 << 10;

  /** Says which messages the client gets. */
  interface Reader {

    /** Takes the body of a message that is meant for this node. */
    void take(int tag, ByteBuffer body);

    /** Whether the client gets the next message, which has this type. */
    boolean passes(int tag);
  }

  private enum State {
    /** At most refusals of encryption and a {@link TlsOffer} have come. */
    NONE,
    /** Messages. */
    PLAIN,
    /** The session's own TLS has begun, or the client was turned away. */
    OPAQUE
  }

  private final Reader reader;
  private final Consumer<TlsOffer> encrypter;
  private State state;

  /** The beginning of a message. */
  private final ByteSink held = new ByteSink(0);

  /** How many bytes must be held before they are worth another look. */
  private int awaitedBytes;

  /** What is still to come of the present message, and whether the client gets it. */
  private int bytesLeft;

  private boolean isPassing;

  /** The key of a {@link TlsOffer} while it is arriving. */
  private @Nullable ByteBuffer partialKey;

  /**
   * A filter that has seen nothing.
   *
   * @param isResumed whether the client has logged in before, so that only messages come
   */
  AnswerFilter(Reader reader, Consumer<TlsOffer> encrypter, boolean isResumed) {
    this.reader = reader;
    this.encrypter = encrypter;
    this.state = isResumed ? State.PLAIN : State.NONE;
  }

  /** Whether the client has a part of a message, and waits for the rest. */
  boolean isInMessage() {
    return bytesLeft > 0 && isPassing;
  }

  /** What the client gets of the leader's next bytes, which may be changed in place. */
  ByteBuffer filter(ByteBuffer next) {
    ByteBuffer bytes = next;
    if (held.length() > 0) {
      hold(next);
      if (held.length() < awaitedBytes) {
        return next;
      }
      bytes = ByteBuffer.wrap(held.toByteArray());
      held.truncate(0);
    }

    int first = bytes.position();
    int kept = first;
    while (state == State.NONE && bytes.hasRemaining()) {
      if (passFirstAnswer(bytes)) {
        bytes.put(kept++, (byte) 'N');
      }
    }
    while (bytes.hasRemaining() && (bytesLeft > 0 || begin(bytes))) {
      int count = Math.min(bytesLeft, bytes.remaining());
      if (isPassing) {
        if (kept < bytes.position()) {
          bytes.put(kept, bytes, bytes.position(), count);
        }
        kept += count;
      }
      bytes.position(bytes.position() + count);
      bytesLeft -= count;
    }
    hold(bytes);
    held.trim(IDLE_BYTES_MAX);
    return bytes.limit(kept).position(first);
  }

  private void hold(ByteBuffer bytes) {
    int count = bytes.remaining();
    held.ensure(count);
    bytes.get(held.array(), held.length(), count);
    held.advance(count);
  }

  /** Decides about the message at the position; false when more of it must come first. */
  private boolean begin(ByteBuffer bytes) {
    if (state == State.OPAQUE) {
      bytesLeft = bytes.remaining();
      isPassing = true;
      return true;
    }
    awaitedBytes = MessageBounds.HEADER_BYTES;
    if (bytes.remaining() < awaitedBytes) {
      return false;
    }

    int at = bytes.position();
    int tag = bytes.get(at);
    boolean isOwn = tag == PackingOffer.TAG || tag == SessionNote.TAG;
    awaitedBytes = 1 + bytes.getInt(at + 1);
    if (bytes.remaining() < awaitedBytes && (isOwn || awaitedBytes <= HELD_BYTES_MAX)) {
      return false;
    }
    bytesLeft = awaitedBytes;
    isPassing = !isOwn && reader.passes(tag);
    if (isOwn) {
      int header = MessageBounds.HEADER_BYTES;
      reader.take(tag, bytes.slice(at + header, bytesLeft - header));
    }
    return true;
  }

  /** Looks at one byte before the first message; true when it is a refusal of encryption. */
  private boolean passFirstAnswer(ByteBuffer bytes) {
    if (partialKey != null) {
      if (!partialKey.put(bytes.get()).hasRemaining()) {
        var key = new byte[TlsOffer.KEY_BYTES];
        partialKey.get(0, key);
        partialKey = null;
        encrypter.accept(new TlsOffer(key));
      }
      return false;
    }
    byte tag = bytes.get(bytes.position());
    switch (tag) {
      case 'N' -> bytes.get();
      case TlsOffer.TAG -> {
        bytes.get();
        partialKey = ByteBuffer.allocate(TlsOffer.KEY_BYTES);
      }
      case 'R', 'v' -> state = State.PLAIN;
      default -> state = State.OPAQUE;
    }
    return tag == 'N';
  }
}

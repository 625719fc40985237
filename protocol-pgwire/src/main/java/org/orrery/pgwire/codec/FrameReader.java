package org.orrery.pgwire.codec;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.form.Ascii;

/**
 * Cuts a client's bytes into frames. Lengths are checked before anything is allocated, and a body's
 * array grows with the bytes received, never with the length claimed. One thread.
 *
 * <p>Its errors ({@code 08P01}) mean that the stream is out of step: the connection must end.
 */
public final class FrameReader {

  /**
   * A message with its type known and its body not yet looked at.
   *
   * @param refusal {@code 53200} when the heap had no room for the body, which was skipped
   */
  public record Frame(MessageKind kind, byte[] body, @Nullable OrreryException refusal) {}

  private static final byte[] EMPTY = new byte[0];

  /** A body's second array holds the pieces in which drivers send a COPY. */
  private static final int BODY_BYTES_SECOND = 128 << 10;

  private final ByteSource source;
  private final byte[] header = new byte[5];
  private long messageCount;
  private long byteCount;

  public FrameReader(ByteSource source) {
    this.source = source;
  }

  /**
   * The body of the next packet without type byte, or null when the client has gone or sent
   * something whose length no such packet has (which is what other protocols' greetings look like).
   */
  public byte @Nullable [] nextStartup() {
    return nextStartup(WireLimits.STARTUP_BYTES_MAX);
  }

  /** As {@link #nextStartup()}, with another limit. */
  public byte @Nullable [] nextStartup(int bytesMax) {
    if (!fill(header, 4)) {
      return null;
    }
    int length = Ascii.readInt(header, 0);
    if (length < 8 || length > bytesMax) {
      return null;
    }
    byteCount += length;
    return body(length - 4);
  }

  /**
   * The next message; null when the client has gone.
   *
   * @param bytesMax a cap that may be lower than the message's own
   */
  public @Nullable Frame next(int bytesMax) {
    if (!fill(header, 5)) {
      return null;
    }
    int tag = header[0] & 0xff;
    MessageKind kind = MessageKind.ofTag(tag);
    if (kind == null) {
      throw OrreryException.of(
          SqlState.PROTOCOL_VIOLATION, "invalid frontend message type %d", tag);
    }
    int length = Ascii.readInt(header, 1);
    if (length < 4 || length > Math.min(bytesMax, kind.bytesMax())) {
      throw OrreryException.of(SqlState.PROTOCOL_VIOLATION, "invalid message length");
    }
    messageCount += PackingOffer.isCounted(tag) ? 1 : 0;
    Frame frame = frame(kind, length - 4);
    byteCount += frame == null ? 0 : 1 + length;
    return frame;
  }

  private @Nullable Frame frame(MessageKind kind, int bodyBytes) {
    try {
      byte[] body = body(bodyBytes);
      return body == null ? null : new Frame(kind, body, null);
    } catch (BodyRefused refused) {
      return skip(refused.rest) ? new Frame(kind, EMPTY, refused.reason) : null;
    }
  }

  /** The place in the client's bytes where the last frame ends. */
  public long byteCount() {
    return byteCount;
  }

  /** The next frame begins at this place in the client's bytes. */
  public void countFrom(long place) {
    byteCount = place;
  }

  /** See {@link PackingOffer#messageCount}. */
  public long messageCount() {
    return messageCount;
  }

  /** There is no room for a body, of which {@code rest} bytes are still to come. */
  private static final class BodyRefused extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient OrreryException reason;
    private final int rest;

    BodyRefused(OrreryException reason, int rest) {
      super(null, reason, false, false);
      this.reason = reason;
      this.rest = rest;
    }
  }

  private boolean skip(int length) {
    byte[] ignored = new byte[WireLimits.BODY_BYTES_FIRST];
    int rest = length;
    while (rest > 0) {
      int count = source.read(ignored, 0, Math.min(rest, ignored.length));
      if (count < 0) {
        return false;
      }
      rest -= count;
    }
    return true;
  }

  private byte @Nullable [] body(int length) {
    if (length == 0) {
      return EMPTY;
    }
    byte[] body = new byte[Math.min(length, WireLimits.BODY_BYTES_FIRST)];
    int received = 0;
    while (received < length) {
      if (received == body.length) {
        body = grown(body, length);
      }
      int count = source.read(body, received, body.length - received);
      if (count < 0) {
        return null;
      }
      received += count;
    }
    return body;
  }

  private static byte[] grown(byte[] body, int length) {
    try {
      return ByteArrays.copy(
          body, 0, (int) Math.min(length, Math.max(BODY_BYTES_SECOND, body.length * 2L)));
    } catch (OrreryException e) {
      throw new BodyRefused(e, length - body.length);
    }
  }

  private boolean fill(byte[] target, int length) {
    int received = 0;
    while (received < length) {
      int count = source.read(target, received, length - received);
      if (count < 0) {
        return false;
      }
      received += count;
    }
    return true;
  }
}

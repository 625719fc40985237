package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import org.orrery.pgwire.codec.PackingOffer;

/**
 * Follows where messages begin in a client's bytes, and keeps none of them. Bytes that are no
 * messages, such as encrypted ones, give meaningless bounds and no error. One thread.
 */
final class MessageBounds {
  /** A type byte and a length. */
  static final int HEADER_BYTES = 5;

  /** A start-up packet's length and code. */
  private static final int STARTUP_HEADER_BYTES = 8;

  /** The upper half of the codes of SSLRequest, GSSENCRequest and CancelRequest. */
  private static final int REQUEST_MAJOR = 1234;

  /** False during the first packets, which have no type. */
  private boolean isStarted;

  private int headerCount;

  /** The last eight bytes of headers. */
  private long header;

  private long bodyBytesLeft;
  private long messageCount;

  /** Whether the next byte is a message's type. */
  boolean isAtType() {
    return isStarted && headerCount == 0 && bodyBytesLeft == 0;
  }

  /** See {@link PackingOffer#messageCount}. */
  long messageCount() {
    return messageCount;
  }

  /** Moves the position to the end of the present message, or to the limit. */
  void pass(ByteBuffer bytes) {
    if (bodyBytesLeft == 0) {
      passHeader(bytes);
    }
    int count = (int) Math.min(bodyBytesLeft, bytes.remaining());
    bytes.position(bytes.position() + count);
    bodyBytesLeft -= count;
  }

  private void passHeader(ByteBuffer bytes) {
    int wanted = isStarted ? HEADER_BYTES : STARTUP_HEADER_BYTES;
    for (; headerCount < wanted; headerCount++) {
      if (!bytes.hasRemaining()) {
        return;
      }
      header = header << Byte.SIZE | (bytes.get() & 0xff);
    }
    headerCount = 0;
    int first = (int) (header >>> Integer.SIZE);
    int second = (int) header;
    if (isStarted) {
      messageCount += PackingOffer.isCounted(first & 0xff) ? 1 : 0;
      bodyBytesLeft = Math.max(0, (long) second - Integer.BYTES);
    } else {
      isStarted = second >>> Short.SIZE != REQUEST_MAJOR;
      bodyBytesLeft = Math.max(0, (long) first - STARTUP_HEADER_BYTES);
    }
  }
}

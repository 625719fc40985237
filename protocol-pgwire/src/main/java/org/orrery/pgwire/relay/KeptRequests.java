package org.orrery.pgwire.relay;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;

/**
 * The bytes that a session was sent and has not answered, as long as they are few. Places count
 * from the connection's first byte. Safe for all threads.
 */
final class KeptRequests {

  /** Longer requests are not sent again. */
  static final int BYTES_MAX = 1 << 20;

  private static final int IDLE_BYTES_MAX = 16 << 10;

  /** The last bytes that were sent. */
  private final ByteSink kept = new ByteSink(256);

  private long sent;
  private long answered;

  /** These bytes go to the session. Leaves the buffer as it is. */
  synchronized void add(ByteBuffer bytes) {
    int count = bytes.remaining();
    if (kept.length() + count > BYTES_MAX) {
      long open = sent - answered;
      kept.removeFirst(
          open + count > BYTES_MAX ? kept.length() : (int) Math.max(0, kept.length() - open));
    }
    sent += count;
    if (count <= BYTES_MAX) {
      kept.ensure(count);
      bytes.get(bytes.position(), kept.array(), kept.length(), count);
      kept.advance(count);
    }
  }

  /** The client has all answers to its bytes before this place. */
  synchronized void answer(long place) {
    answered = place;
    if (answered == sent) {
      kept.truncate(0);
      kept.trim(IDLE_BYTES_MAX);
    }
  }

  synchronized long sent() {
    return sent;
  }

  synchronized long answered() {
    return answered;
  }

  /** Null when they were too many to keep. */
  synchronized byte @Nullable [] unanswered() {
    long open = sent - answered;
    return open > kept.length()
        ? null
        : Arrays.copyOfRange(kept.array(), kept.length() - (int) open, kept.length());
  }
}

package org.orrery.pgwire.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Asks the node that relays a client to pack the data of a COPY. The offer precedes CopyInResponse,
 * and the relaying node keeps it from the client.
 *
 * <pre>
 * offer  '@', i32 length, i64 message count, 16 bytes key, recipe
 * batch  a CopyData that begins with the key
 * </pre>
 *
 * @param messageCount the {@link #isCounted counted} messages that the session has read. If more
 *     are on their way, the next data may be the middle of this COPY or belong to another one.
 * @param key random for each COPY, so that no client can send a batch
 * @param recipe for {@link org.orrery.pgwire.spi.CopyPacker}
 */
public record PackingOffer(long messageCount, byte[] key, byte[] recipe) {
  /** The type byte, which no message of PostgreSQL has. */
  public static final char TAG = '@';

  /** Bytes of a key. */
  public static final int KEY_BYTES = 16;

  /** Whether a client's message counts. A COPY ignores Sync and Flush. */
  public static boolean isCounted(int tag) {
    return tag != MessageKind.SYNC.tag() && tag != MessageKind.FLUSH.tag();
  }

  /** Reads the body of a message. */
  public static PackingOffer decode(ByteBuffer source) {
    long messageCount = source.getLong();
    var key = new byte[KEY_BYTES];
    var recipe = new byte[source.get(key).remaining()];
    source.get(recipe);
    return new PackingOffer(messageCount, key, recipe);
  }

  /** The batch in the body of a CopyData; null when a client made the body. */
  public byte @Nullable [] batchOf(byte[] body) {
    return behindKey(key, body);
  }

  /** What follows a key in the body of a CopyData; null when the body begins otherwise. */
  public static byte @Nullable [] behindKey(byte[] key, byte[] body) {
    return body.length >= KEY_BYTES && MessageDigest.isEqual(key, Arrays.copyOf(body, KEY_BYTES))
        ? Arrays.copyOfRange(body, KEY_BYTES, body.length)
        : null;
  }
}

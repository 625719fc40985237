package org.orrery.pgwire.codec;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the node that relays a client to pack the rows of long statements that begin alike. It
 * stands until the connection ends, and travels as a {@link PackingOffer} of no message count.
 *
 * <pre>
 * recipe  i32 length, head, the packer's recipe
 * rows    a CopyData that begins with the key, just before the statement's Query or Parse
 * </pre>
 *
 * @param key random for each connection, so that no client can send packed rows
 * @param head how the statements begin, in UTF-8
 * @param recipe for {@link org.orrery.pgwire.spi.CopyPacker#packValues}
 */
public record ValuesOffer(byte[] key, byte[] head, byte[] recipe) {

  private static final long NO_COUNT = -1;

  /** The offer as it travels. */
  public PackingOffer wrapped() {
    ByteBuffer both = ByteBuffer.allocate(Integer.BYTES + head.length + recipe.length);
    return new PackingOffer(NO_COUNT, key, both.putInt(head.length).put(head).put(recipe).array());
  }

  /** Null for the offer of a COPY. */
  public static @Nullable ValuesOffer of(PackingOffer offer) {
    if (offer.messageCount() != NO_COUNT) {
      return null;
    }
    ByteBuffer both = ByteBuffer.wrap(offer.recipe());
    var head = new byte[both.getInt()];
    var recipe = new byte[both.get(head).remaining()];
    both.get(recipe);
    return new ValuesOffer(offer.key(), head, recipe);
  }
}

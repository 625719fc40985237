package org.orrery.storage.segment;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.codec.ColumnDecoder;

/**
 * Decoders that nobody uses at the moment, and blocks that lookups have decoded. A decoder is some
 * 64 KB of arrays, far more than a lookup by an index reads. Any thread.
 */
public final class DecoderPool {

  /** Enough for a few sessions that look rows up at the same time. */
  private static final int DECODERS_MAX = 8;

  private final DecodedBlocks decoded;
  private final ArrayBlockingQueue<BlockDecoder> idle = new ArrayBlockingQueue<>(DECODERS_MAX);

  /** A pool whose look-ups keep their blocks in {@code decoded}. */
  public DecoderPool(DecodedBlocks decoded) {
    this.decoded = decoded;
  }

  /** A decoder for one thread, which fails with {@code 53200} where the heap has no room. */
  public BlockDecoder take() {
    @Nullable BlockDecoder decoder = idle.poll();
    return decoder == null ? BlockDecoder.guarded() : decoder;
  }

  /** Takes a decoder back that nobody uses any more; not one that has failed. */
  public void giveBack(BlockDecoder decoder) {
    decoder.forget();
    var _ = idle.offer(decoder);
  }

  /** Has something decoded by a decoder of the pool. */
  <T> T lend(Function<ColumnDecoder, T> decoding) {
    BlockDecoder decoder = take();
    T result = decoding.apply(decoder.columns());
    giveBack(decoder);
    return result;
  }

  DecodedBlocks decoded() {
    return decoded;
  }
}

package org.orrery.storage.chunk.scan;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.orrery.storage.api.SealedPiece;

/**
 * Deals the blocks of a chunk out to the cursors that read it together, {@value #BLOCKS} of one
 * container at a time, in the order in which they ask. Any thread.
 */
final class Stripes {

  static final int BLOCKS = SealedPiece.STRIPE_BLOCKS;

  private final int count;
  private final AtomicInteger taken;

  /** Stripes of containers, which all readers have in this order. */
  Stripes(List<BlockSource> sources) {
    int stripes = 0;
    for (BlockSource source : sources) {
      stripes += of(source);
    }
    this.count = stripes;
    this.taken = new AtomicInteger();
  }

  /** The stripes from {@code first} to before {@code end}. */
  Stripes(int first, int end) {
    this.taken = new AtomicInteger(first);
    this.count = end;
  }

  /** How many stripes a container has. */
  static int of(BlockSource source) {
    return Math.ceilDiv(source.blockCount(), BLOCKS);
  }

  /** The next stripe, counted through all containers; beyond any at the end. */
  int take() {
    for (int stripe = taken.get(); stripe < count; stripe = taken.get()) {
      if (taken.compareAndSet(stripe, stripe + 1)) {
        return stripe;
      }
    }
    return Integer.MAX_VALUE;
  }

  /** Takes the stripes {@code [from, end)} if all of them are left; returns whether it did. */
  boolean takeAll(int from, int end) {
    return from == end || (end <= count && taken.compareAndSet(from, end));
  }

  /** Whether a stripe is left to take. */
  boolean isLeft(int stripe) {
    return stripe >= taken.get() && stripe < count;
  }

  /** Those that are left behind a stripe, for a reader that takes them by itself. */
  Stripes leftBehind(int stripe) {
    return new Stripes(Math.max(taken.get(), stripe + 1), count);
  }

  /** Whether there is something left to take. */
  boolean hasMore() {
    return taken.get() < count;
  }

  /** Takes all that are left before {@code end}; returns the first stripe that was not taken. */
  int takeUpTo(int end) {
    return taken.getAndAccumulate(end, Math::max);
  }
}

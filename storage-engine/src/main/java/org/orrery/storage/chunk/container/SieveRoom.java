package org.orrery.storage.chunk.container;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.limit.HeapGuard;

/** The heap that the {@link KeySieve}s of a node share. Any thread. */
final class SieveRoom {
  private static final int HEAP_DIVISOR = 16;

  private final long bytesMax;
  private final Map<KeySieve, Long> taken = new HashMap<>();
  private long bytes;

  SieveRoom() {
    this(HeapGuard.divisibleBytes() / HEAP_DIVISOR);
  }

  SieveRoom(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** How many bytes a sieve gets: all that it wants, half of that once room is short, or 0. */
  synchronized long take(KeySieve sieve, long wanted) {
    long given = bytes + wanted > bytesMax / 2 ? wanted / 2 : wanted;
    if (bytes + given > bytesMax || !HeapGuard.hasRoom(given)) {
      return 0;
    }
    giveBack(sieve);
    bytes += given;
    taken.put(sieve, given);
    return given;
  }

  /** Whether there is room beside the half that is left to unique keys. */
  synchronized boolean hasSpare() {
    return bytes < bytesMax / 2;
  }

  synchronized void giveBack(KeySieve sieve) {
    bytes -= Objects.requireNonNullElse(taken.remove(sieve), 0L);
  }

  /**
   * Ends sieves that nobody has asked since the last call, while over a quarter of the room is
   * taken.
   */
  synchronized void sweep() {
    for (KeySieve sieve : List.copyOf(taken.keySet())) {
      if (!sieve.takeUse() && bytes > bytesMax / 4) {
        sieve.forget();
      }
    }
  }
}

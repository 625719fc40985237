package org.orrery.cluster.owner;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The chunks of a shard in which transactions hold locks. Only messages of the shard's mailbox look
 * at locks. So a transaction that ends sends no message: it leaves a note, and the next message
 * begins by releasing what was noted. Runs on the mailbox, except for {@link #noteRelease}.
 */
final class ShardLocks {
  /** Notes that may wait for a message. */
  private static final int NOTES_MAX = 64;

  private record Release(long transactionId, int firstSub) {}

  private final Queue<Release> noted = new ConcurrentLinkedQueue<>();
  private final AtomicInteger notedCount = new AtomicInteger();
  private final List<ChunkOwner> locking = new ArrayList<>();

  /** The guard of a chunk's rows, for a message that may take locks there. */
  RowGuard in(ChunkOwner owner) {
    if (!owner.isLocking) {
      owner.isLocking = true;
      locking.add(owner);
    }
    return owner.rows();
  }

  /**
   * Notes that a transaction lets go of what it locked from a sub-transaction on. Any thread.
   *
   * @return whether so many notes wait that the caller is to send a message
   */
  boolean noteRelease(long transactionId, int firstSub) {
    noted.add(new Release(transactionId, firstSub));
    return notedCount.incrementAndGet() % NOTES_MAX == 0;
  }

  /** Releases what was noted. */
  void releaseNoted() {
    for (Release each = noted.poll(); each != null; each = noted.poll()) {
      int _ = notedCount.decrementAndGet();
      int kept = 0;
      for (int i = 0; i < locking.size(); i++) {
        ChunkOwner owner = locking.get(i);
        owner.rows().release(each.transactionId, each.firstSub);
        owner.isLocking = owner.rows().hasLocks();
        if (owner.isLocking) {
          locking.set(kept++, owner);
        }
      }
      while (locking.size() > kept) {
        locking.removeLast();
      }
    }
  }
}

package org.orrery.cluster.txn;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongPredicate;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.owner.RowLockRequest;
import org.orrery.data.Batch;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.chunk.Chunk;

/**
 * Does {@link Transaction#claim}. Versions of a row are not linked. An owner finds the newest one
 * by the table's identity. Without one, it is among the rows that the changing commit has added to
 * the chunk, so all of these are claimed in turn. Thread: the session's.
 */
final class RowClaims {
  /** Asks a chunk's owner to claim rows, and waits for their holders. */
  interface Request {
    RowClaim[] ask(RowLockRequest rows, LongPredicate isFollowed);
  }

  private record Followed(long chunkId, long commit, RowLock lock) {}

  /** The commits whose rows were claimed since a snapshot. Each may have changed many rows. */
  private final Set<Followed> followed = new HashSet<>();

  private long readTimestamp;

  /** Claims at most a batch of rows. */
  RowClaim[] claim(Chunk chunk, boolean hasIdentity, RowLockRequest rows, Request request) {
    if (readTimestamp != rows.snapshot().readTimestamp()) {
      readTimestamp = rows.snapshot().readTimestamp();
      followed.clear();
    }
    long chunkId = chunk.info().chunkId();
    RowLock lock = rows.lock();
    LongPredicate isFollowed = commit -> followed.contains(new Followed(chunkId, commit, lock));
    Deque<long[]> pending = new ArrayDeque<>();
    pending.push(rows.rowIds());
    while (true) {
      try {
        RowClaim[] claims = request.ask(rows.of(pending.element()), isFollowed);
        pending.pop();
        if (pending.isEmpty()) {
          return claims;
        }
      } catch (OrreryException e) {
        if (!(e.getCause() instanceof ConcurrentChange change && change.isKnown())) {
          throw e;
        }
        if (!hasIdentity && followed.add(new Followed(chunkId, change.timestamp(), lock))) {
          push(chunk.addedBy(change.timestamp()), pending);
        }
      }
    }
  }

  /** Puts rows on the stack in batches, the first on top. */
  private static void push(long[] rowIds, Deque<long[]> pending) {
    for (int to = rowIds.length; to > 0; to -= Batch.ROWS_MAX) {
      pending.push(Arrays.copyOfRange(rowIds, Math.max(0, to - Batch.ROWS_MAX), to));
    }
  }
}

package org.orrery.cluster.txn;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.owner.Successors;
import org.orrery.data.Batch;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowClaims;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Claims rows at their owners. Versions of a row are not linked. An owner finds the newest one by
 * the table's identity. Without one, it is among the rows that the changing commit has added to the
 * chunk, so all of these are claimed in turn.
 *
 * <p>Scans give a chunk's rows by their age, and writers do not deadlock while all lock in that
 * order. So the newest versions follow the chunk's other rows, unless the statement has an order of
 * its own. Thread: the session's.
 */
final class OwnerClaims implements RowClaims {
  /** More changed rows do not wait for the end of their chunk. */
  private static final int DEFERRED_ROWS_MAX = 1 << 20;

  private static final Successors NONE = new Successors.Skipped(_ -> true);

  /** Rows of a chunk are to be locked in some way. */
  record Target(TableSchema schema, long chunkId, RowLock lock) {}

  private record Followed(long chunkId, long commit, RowLock lock) {}

  private final OwnerRequests requests;
  private final UnseenCommits unseen;
  private final UnaryOperator<TableSchema> settled;
  private final Snapshot snapshot;
  private final boolean keepsOrder;
  private final Set<Followed> followed = new HashSet<>();
  private boolean hasChanged;

  /** Whose changed rows are in {@link #deferred}; null while there is none. */
  private @Nullable Target deferring;

  private LongStream.Builder deferred = LongStream.builder();
  private int deferredCount;

  OwnerClaims(
      OwnerRequests requests,
      UnseenCommits unseen,
      UnaryOperator<TableSchema> settled,
      Snapshot snapshot,
      boolean keepsOrder) {
    this.settled = settled;
    this.requests = requests;
    this.unseen = unseen;
    this.snapshot = snapshot;
    this.keepsOrder = keepsOrder;
  }

  @Override
  public RowClaim[] take(TableSchema schema, long chunkId, long[] rowIds, RowLock lock) {
    if (deferring != null && (deferring.chunkId() != chunkId || deferring.lock() != lock)) {
      followDeferred();
    }
    var target = new Target(settled.apply(schema), chunkId, lock);
    boolean isInPlace = keepsOrder || lock == RowLock.KEY_SHARE;
    RowClaim[] claims = isInPlace ? follow(target, rowIds, true) : ask(target, rowIds, NONE);
    for (int i = 0; i < claims.length; i++) {
      hasChanged |= claims[i] == RowClaim.CHANGED;
      if (claims[i] == RowClaim.CHANGED && !isInPlace) {
        deferring = target;
        deferred.add(rowIds[i]);
        deferredCount++;
      }
    }
    if (deferredCount >= DEFERRED_ROWS_MAX) {
      followDeferred();
    }
    return claims;
  }

  @Override
  public void finish() {
    followDeferred();
    if (hasChanged) {
      unseen.await();
    }
  }

  private void followDeferred() {
    Target target = deferring;
    if (target != null) {
      long[] rowIds = deferred.build().toArray();
      deferring = null;
      deferred = LongStream.builder();
      deferredCount = 0;
      for (int from = 0; from < rowIds.length; from += Batch.ROWS_MAX) {
        var _ = follow(target, batch(rowIds, from), false);
      }
    }
  }

  private static long[] batch(long[] rowIds, int from) {
    return Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + Batch.ROWS_MAX));
  }

  private RowClaim[] follow(Target target, long[] rowIds, boolean isInPlace) {
    return target.schema().identity() == null
        ? followCommits(target, rowIds, isInPlace)
        : ask(target, rowIds, new Successors.ByKey(isInPlace));
  }

  /** Asks again when a row is changed while the owner is at work. */
  private RowClaim[] ask(Target target, long[] rowIds, Successors successors) {
    while (true) {
      try {
        return requests.claim(target, snapshot, rowIds, successors);
      } catch (OrreryException e) {
        long _ = commitOf(e);
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // the given rows are told from their successors
  private RowClaim[] followCommits(Target target, long[] rowIds, boolean isInPlace) {
    var skipped =
        new Successors.Skipped(
            commit -> followed.contains(new Followed(target.chunkId(), commit, target.lock())));
    Queue<long[]> pending =
        isInPlace
            ? Collections.asLifoQueue(new ArrayDeque<>())
            : new PriorityQueue<>(Comparator.comparingLong(ids -> ids[0]));
    pending.add(rowIds);
    RowClaim[] outcome = {};
    while (!pending.isEmpty()) {
      try {
        RowClaim[] claims = requests.claim(target, snapshot, pending.element(), skipped);
        outcome = pending.remove() == rowIds ? claims : outcome;
      } catch (OrreryException e) {
        long commit = commitOf(e);
        if (followed.add(new Followed(target.chunkId(), commit, target.lock()))) {
          long[] added = requests.chunk(target.chunkId()).addedBy(commit);
          for (int from = 0; from < added.length; from += Batch.ROWS_MAX) {
            pending.add(batch(added, from));
          }
        }
      }
    }
    return outcome;
  }

  /** The commit that has changed a row; throws any other error. */
  private static long commitOf(OrreryException error) {
    if (error.getCause() instanceof ConcurrentChange change && change.isKnown()) {
      return change.timestamp();
    }
    throw error;
  }
}

package org.orrery.cluster.owner;

import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowLock;

/** Locks rows, and for a changed row its newest version. One request, on the owner's mailbox. */
final class NewestVersions {
  private final RowGuard rows;
  private final RowLockRequest request;

  /** For each row the commit that has deleted it; 0 for none. */
  private final long[] commits;

  NewestVersions(RowGuard rows, RowLockRequest request) {
    this.rows = rows;
    this.request = request;
    this.commits = rows.deletingCommits(request.rowIds(), request.ownSnapshot());
  }

  /**
   * Locks rows of a table that has an identity.
   *
   * @param withKeysOf gives the present rows with the keys of deleted ones, or {@link
   *     KeyGuard#NO_CONFLICT}
   */
  RowClaim[] lockByKeys(UnaryOperator<long[]> withKeysOf, boolean areInPlace) {
    long[] ids = request.rowIds().clone();
    int[] changed = IntStream.range(0, ids.length).filter(i -> commits[i] != 0).toArray();
    if (changed.length > 0) {
      long[] newest = withKeysOf.apply(Arrays.stream(changed).mapToLong(i -> ids[i]).toArray());
      for (int i = 0; i < changed.length; i++) {
        ids[changed[i]] = newest[i];
      }
    }
    if (!areInPlace) {
      long[] byAge = present(ids);
      Arrays.sort(byAge);
      var _ = rows.lock(request.of(byAge));
    }
    return lock(ids);
  }

  /**
   * Locks the rows that some commits have not changed.
   *
   * @throws org.orrery.base.error.OrreryException {@code 40001} that names any other commit which
   *     has changed a row; the rows before that one are locked
   */
  RowClaim[] lockSkipping(LongPredicate isSkipped) {
    long[] ids = request.rowIds().clone();
    for (int i = 0; i < ids.length; i++) {
      if (commits[i] != 0 && isSkipped.test(commits[i])) {
        ids[i] = KeyGuard.NO_CONFLICT;
      }
    }
    return lock(ids);
  }

  private static long[] present(long[] ids) {
    return Arrays.stream(ids).filter(id -> id != KeyGuard.NO_CONFLICT).toArray();
  }

  private RowClaim[] lock(long[] ids) {
    boolean[] locked = rows.lock(request.of(present(ids)));
    var claims = new RowClaim[ids.length];
    for (int i = 0, next = 0; i < ids.length; i++) {
      boolean isLocked = ids[i] != KeyGuard.NO_CONFLICT && locked[next++];
      if (commits[i] == 0) {
        claims[i] = isLocked ? RowClaim.LOCKED : RowClaim.DELETED_BY_SELF;
      } else {
        // FOR KEY SHARE keeps no row from being replaced, so any version with the key will do.
        boolean isShared = isLocked && request.lock() == RowLock.KEY_SHARE;
        claims[i] = isShared ? RowClaim.LOCKED : RowClaim.CHANGED;
      }
    }
    return claims;
  }
}

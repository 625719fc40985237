package org.orrery.cluster;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.cluster.replica.ClusterMember;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a follower's log, manifests, checkpoints, maps and catalog, which else only its election
 * would: too late if the node with the sound files is the one that was lost. Damage is mended by a
 * copy of the leader's files. One thread.
 *
 * <p>The files change while they are read, which can look like damage, but not twice in the same
 * place. So a finding counts when the next round has it too.
 */
public final class FollowerScrubbing {

  private static final Logger LOG = LoggerFactory.getLogger(FollowerScrubbing.class);

  /** Between two rounds, at least. */
  public static final long ROUND_NANOS = 60_000_000_000L;

  /** An open transaction may keep gigabytes of log, so a pause is also so many times a round. */
  private static final int PAUSE_FACTOR = 20;

  /** Before the round that looks at new findings again. */
  private static final long AGAIN_NANOS = 2_000_000_000L;

  private final FileStore files;
  private final ClusterMember member;
  private final Clock clock;

  /** What the last round has found. */
  private Set<String> suspected = Set.of();

  /** What the last copy was to mend. If that is still there, the leader's files have it too. */
  private final Set<String> copiedFor = new HashSet<>();

  /** A scrubbing of the data directory {@code files}. */
  public FollowerScrubbing(FileStore files, ClusterMember member, Clock clock) {
    this.files = files;
    this.member = member;
    this.clock = clock;
  }

  /** Reads the files if this node follows; returns the pause before the next round. */
  public long round() {
    Set<String> before = suspected;
    suspected = Set.of();
    if (!member.followsWithFiles()) {
      return ROUND_NANOS;
    }
    long begin = clock.nanos();
    try {
      suspected = NodeVerifier.damageOfStartFiles(files);
      long nanos = clock.nanos() - begin;
      if (before.isEmpty() && !suspected.isEmpty()) {
        return AGAIN_NANOS;
      }
      var damage = new HashSet<>(suspected);
      damage.retainAll(before);
      mend(damage);
      return Math.max(ROUND_NANOS, PAUSE_FACTOR * nanos);
    } catch (IOException | OrreryException e) {
      LOG.warn("scrubbing.failed", e);
      return ROUND_NANOS;
    }
  }

  private void mend(Set<String> damage) throws IOException {
    copiedFor.retainAll(suspected);
    if (!copiedFor.containsAll(damage) && member.followsWithFiles()) {
      LOG.warn("scrubbing.needs_copy: {}", String.join("; ", damage));
      if (member.distrustFilesIfSpare()) {
        copiedFor.addAll(damage);
      }
    }
  }
}

package org.orrery.cluster.owner;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.log.PendingEntry;
import org.orrery.cluster.tso.TimestampOracle;

/** Rows and their commit on their way through the log. The proposing thread finishes them. */
public final class ProposedCommit {

  private final TimestampOracle oracle;
  private final TimestampOracle.Commit commit;
  private final PendingEntry entry;

  ProposedCommit(TimestampOracle oracle, TimestampOracle.Commit commit, PendingEntry entry) {
    this.oracle = oracle;
    this.commit = commit;
    this.entry = entry;
  }

  /** Makes the rows durable, applies them and ends the commit, unless the log fails. */
  public TimestampOracle.Commit finish() {
    try {
      entry.await(() -> oracle.endCommit(commit));
    } catch (OrreryException e) {
      if (e.state() == SqlState.DISK_FULL) {
        // Nothing was logged. After other errors nobody knows: the node has failed.
        oracle.endCommit(commit);
      }
      throw OwnerErrors.ofDecision(e);
    }
    return commit;
  }
}

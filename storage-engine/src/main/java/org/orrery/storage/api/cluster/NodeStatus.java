package org.orrery.storage.api.cluster;

/**
 * One node of a cluster. Numbers that are not known are -1.
 *
 * @param address {@code host:port} for other nodes; empty for a server that is alone
 * @param version of the program that the node runs; empty when not known
 */
public record NodeStatus(
    String name,
    String address,
    Role role,
    State state,
    Progress progress,
    long freeBytes,
    long volumeBytes,
    String version) {

  /** Whether the node copies and has confirmed no change. It may vote, but no commit counts it. */
  public boolean isEmptied() {
    return state == State.COPYING && progress.durableIndex() == 0;
  }

  /** What a node does. */
  public enum Role {
    /** Runs all statements, and has no other nodes. */
    ALONE,
    /** Runs all statements. */
    LEADER,
    /** Votes, and makes all changes of files unless it is copying them. */
    FOLLOWER,
    /** Gets the leader's files, and does not vote yet. */
    LEARNER
  }

  /** How a node keeps up with the leader. */
  public enum State {
    /** Gets changes as they are made. The leader's own state, too. */
    STREAMING,
    /** Gets changes that it has missed. */
    CATCHUP,
    /** Copies the leader's files, or fetches chunks that it is to keep. */
    COPYING,
    /** Has no room for changes. */
    FULL,
    /** Does not answer. */
    UNREACHABLE
  }

  /**
   * How far a node is. Changes are numbered from 1.
   *
   * @param term counts elections
   * @param sentIndex the last change that the node was sent
   * @param durableIndex the last change that it has on its disk
   * @param appliedIndex the last change that it has made to its files
   * @param lagBytes the size of changes that the leader has and the node has not on its disk
   * @param silentMicros since its last answer
   */
  public record Progress(
      long term,
      long sentIndex,
      long durableIndex,
      long appliedIndex,
      long lagBytes,
      long silentMicros) {

    /** The progress of a server that is alone. */
    public static final Progress UNKNOWN = new Progress(-1, -1, -1, -1, -1, -1);
  }
}

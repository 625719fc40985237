package org.orrery.cluster.raft;

import org.jspecify.annotations.Nullable;

/**
 * The leadership as one node sees it.
 *
 * @param leader null while no leader is heard
 * @param isElected whether this node is the leader
 * @param isLeading whether it also has acted on all entries of earlier terms, and may make more
 * @param isServed whether the leader answers clients
 * @param isCopying whether this node must first copy the leader's files
 * @param members as the newest entries name them
 * @param committedMembers as the entries name them that this node knows to be committed
 */
public record RaftView(
    long term,
    @Nullable String leader,
    boolean isElected,
    boolean isLeading,
    boolean isServed,
    boolean isCopying,
    Members members,
    Members committedMembers) {

  /** Before a node has started, and after it has ended. */
  public static final RaftView NONE =
      new RaftView(0, null, false, false, false, false, Members.NONE, Members.NONE);

  /** The leader with its address; null while that is not known. */
  public @Nullable Peer leaderPeer() {
    Member member = leader == null ? null : members.find(leader);
    return member == null ? null : member.peer();
  }
}

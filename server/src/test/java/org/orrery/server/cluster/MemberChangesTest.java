package org.orrery.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.State;

class MemberChangesTest {

  /** Each letter is a node; the capital ones vote. */
  private static Members members(String nodes) {
    Members members = Members.NONE;
    for (int each = 0; each < nodes.length(); each++) {
      String node = nodes.substring(each, each + 1);
      boolean votes = Character.isUpperCase(nodes.charAt(each));
      members = members.with(new Member(new Peer(node, node + ":1"), 1, votes));
    }
    return members;
  }

  private static void remove(String name, String nodes, NodeStatus... statuses) {
    MemberChanges.requireEnoughLeft(members(nodes), name, List.of(statuses));
  }

  private static NodeStatus voter(String name, State state, long durableIndex) {
    var progress = new NodeStatus.Progress(1, 7, durableIndex, durableIndex, 0, 0);
    return new NodeStatus(name, "", NodeStatus.Role.FOLLOWER, state, progress, -1, -1, "");
  }

  @Test
  void aVoterHasJoinedOnceItHasFiles() {
    assertThat(MemberChanges.hasJoined(voter("C", State.COPYING, 0))).isFalse();
    assertThat(MemberChanges.hasJoined(voter("C", State.UNREACHABLE, 0))).isFalse();
    // It still fetches its share of the chunks.
    assertThat(MemberChanges.hasJoined(voter("C", State.COPYING, 7))).isTrue();
  }

  @Test
  void aVoterWithoutFilesSucceedsNoNode() {
    NodeStatus emptied = voter("C", State.COPYING, 0);

    assertThatThrownBy(() -> remove("B", "ABCD", emptied)).hasMessageContaining("all data");
    assertThatCode(() -> remove("C", "ABCD", emptied)).doesNotThrowAnyException();
    assertThatCode(() -> remove("B", "ABCDE", emptied)).doesNotThrowAnyException();
    assertThatCode(() -> remove("B", "ABCD", voter("C", State.COPYING, 7)))
        .doesNotThrowAnyException();
  }

  @Test
  void ofTwoRemovalsThatWereCheckedAtOnceOnlyTheFirstIsMade() {
    Members left = MemberChanges.removal(members("ABCD"), "D").apply(members("ABCD"));

    assertThat(MemberChanges.removal(members("ABCD"), "C").apply(left)).isEqualTo(members("ABC"));
  }

  @Test
  void aNodeIsRemovedOnlyWhenItsSuccessorVotes() {
    assertThatThrownBy(() -> remove("C", "ABC")).hasMessageEndingWith("at least 3 nodes");
    assertThatThrownBy(() -> remove("C", "ABCd")).hasMessageEndingWith("3 nodes that vote");
    assertThatCode(() -> remove("C", "ABCD")).doesNotThrowAnyException();
  }

  @Test
  void aNodeThatNeverVotedCanBeGivenUp() {
    assertThatCode(() -> remove("d", "ABCd")).doesNotThrowAnyException();
    assertThatCode(() -> remove("d", "ABcd")).doesNotThrowAnyException();
    assertThatCode(() -> remove("c", "Abc")).doesNotThrowAnyException();
  }
}
